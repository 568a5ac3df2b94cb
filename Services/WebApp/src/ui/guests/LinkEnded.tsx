// Tells a guest that their link no longer works, and which of their changes were never sent.
import { useEffect, useMemo } from "react";
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { Button, Notice, useStore } from "../kit";
import { cut } from "../list/words";
import { showOverlay } from "../overlay";
import { run } from "../run";

/** A link works again when its list leaves the trash, or links are allowed again. */
const askAgainMilliseconds = 30_000;

export function LinkEnded({ model, list }: { model: Model; list: ID }): ReactElement {
    const { pending } = useStore(model.sync);
    const content = useStore(useMemo(() => model.list(list), [model, list]));
    const names = (content?.items ?? []).filter((item) => item.pending).map(({ name }) => name).join(", ");
    useEffect(() => {
        scrollTo(0, 0);
        const ask = (): void => {
            if (!document.hidden) model.renewSession().catch((error: unknown) => console.info("The link does not work yet:", error));
        };
        const timer = setInterval(ask, askAgainMilliseconds);
        document.addEventListener("visibilitychange", ask);
        return () => {
            clearInterval(timer);
            document.removeEventListener("visibilitychange", ask);
        };
    }, [model]);
    return (
        <Notice icon="alert" kind="warning" action={<>
            <Button icon="download" label={t("export.title")} onClick={() => showOverlay({ kind: "export", list })} />
            <Button icon="sync" label={t("common.tryAgain")} onClick={() => void run(model.renewSession())} />
        </>}>
            {t("error.link_ended")}
            {pending > 0 && <><br /><strong>{t("guest.unsent", { count: pending })}</strong> <bdi>{cut(names, 300)}</bdi></>}
        </Notice>
    );
}
