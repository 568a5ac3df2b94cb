// Says what the app cannot do on plain HTTP, until that is dismissed once in this browser.
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import { Button, Notice } from "../kit";
import { usePreference } from "../list/usePreference";

export function PlainHttpNotice(): ReactElement | null {
    const [state, setState] = usePreference("plainHttpNotice", ["shown", "dismissed"]);
    if (isSecureContext || state === "dismissed") return null;
    return (
        <Notice icon="cloudOff" action={<Button label={t("common.dismiss")} onClick={() => setState("dismissed")} />}>
            {t("shell.plainHttp")}
        </Notice>
    );
}
