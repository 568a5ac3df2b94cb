// Says why nothing happens while another tab keeps the lists to itself, even before the app starts.
import type { ReactElement } from "react";
import { t } from "../i18n/i18n";
import type { Store } from "../model/types";
import { Notice } from "./kit/Show";
import { useStore } from "./kit/store";

export function HeldUp({ isHeldUp }: { isHeldUp: Store<boolean> }): ReactElement | null {
    if (!useStore(isHeldUp)) return null;
    return <div className="held-up"><Notice icon="clock" kind="danger">{t("storage.heldUp")}</Notice></div>;
}
