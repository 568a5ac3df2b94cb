// Asks a guest for a name, before their first edit.
import { useState } from "react";
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import { Button, Dialog, Field } from "../kit";

/** As `Guest.nameLengthMax`. */
const lengthMax = 40;

export function GuestNameDialog({ answer }: { answer: (name: string | null) => void }): ReactElement {
    const [name, setName] = useState("");
    const [isWrong, setWrong] = useState(false);
    // The server may hear of the name much later, so it has to be one that it takes.
    const submit = (): void => /[\p{L}\p{N}\p{S}\p{P}]/u.test(name.replace(/\p{DI}/gu, ""))
        ? answer(name.trim().slice(0, lengthMax).replace(/\p{Cs}/gu, "")) : setWrong(true);
    return (
        <Dialog title={t("guest.nameTitle")} onClose={() => answer(null)} onSubmit={submit} footer={<>
            <Button label={t("common.cancel")} onClick={() => answer(null)} />
            <Button kind="primary" type="submit" label={t("guest.continue")} />
        </>}>
            <Field label={t("guest.name")} hint={t("guest.nameHint")} error={isWrong ? t("error.name_needed") : null} value={name}
                maxLength={lengthMax} autoComplete="given-name" data-autofocus onChange={(event) => setName(event.target.value)} />
        </Dialog>
    );
}
