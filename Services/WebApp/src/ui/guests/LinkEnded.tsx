// Tells a guest that their link no longer works, and which of their changes were never sent.
import { useMemo } from "react";
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { Button, Notice, useStore } from "../kit";
import { cut } from "../list/words";
import { showOverlay } from "../overlay";

export function LinkEnded({ model, list }: { model: Model; list: ID }): ReactElement {
    const { pending } = useStore(model.sync);
    const content = useStore(useMemo(() => model.list(list), [model, list]));
    const names = (content?.items ?? []).filter((item) => item.pending).map(({ name }) => name).join(", ");
    return (
        <Notice icon="alert" kind="warning" action={<>
            <Button icon="download" label={t("export.title")} onClick={() => showOverlay({ kind: "export", list })} />
            <Button icon="sync" label={t("common.tryAgain")} onClick={() => location.reload()} />
        </>}>
            {t("error.link_ended")}
            {pending > 0 && <><br /><strong>{t("guest.unsent", { count: pending })}</strong> <bdi>{cut(names, 300)}</bdi></>}
        </Notice>
    );
}
