// Reads the text of a kept recipe again, to correct what was misread. Its ingredients and method are replaced.
import { useMemo, useState } from "react";
import type { ReactElement } from "react";
import { today } from "../../core/dates";
import { rules } from "../../core/rules";
import type { Correction } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { Button, Dialog } from "../kit";
import { closeOverlay } from "../overlay";
import { withCorrection } from "../reading/corrections";
import { LinePreview } from "../reading/LinePreview";
import { run } from "../run";

export function ReadAgainDialog({ model, list }: { model: Model; list: ID }): ReactElement {
    const [text] = useState(() => model.peek(list)?.original ?? "");
    const [corrections, setCorrections] = useState<readonly Correction[]>([]);
    const typed = useMemo(() => ({ text, isRecipe: true, corrections }), [corrections]);
    const { lines, drafts } = useMemo(() => rules.lines(typed, today(), { kind: "recipe" }), [typed]);
    const save = async (): Promise<void> => {
        if (await run(model.replaceRecipe(list, typed))) closeOverlay();
    };
    return (
        <Dialog title={t("recipe.readAgain")} onClose={closeOverlay} onSubmit={() => void save()} footer={<>
            <Button label={t("common.cancel")} onClick={closeOverlay} />
            <Button kind="primary" type="submit" label={t("common.save")} disabled={drafts.length === 0} />
        </>}>
            <p>{t("recipe.readAgainHint")}</p>
            <LinePreview lines={lines} drafts={drafts} purpose="recipe" onCorrect={(added) => setCorrections(withCorrection(corrections, added, true))} />
        </Dialog>
    );
}
