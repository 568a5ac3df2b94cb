// Tells that a newer version of the app is installed, and loads it when the person agrees.
import { useEffect } from "react";
import { language, t } from "../../i18n/i18n";
import type { Accounts } from "../../model/types";
import { reloadIntoUpdate } from "../../offline";
import { useStore } from "../kit/store";
import { toast } from "../kit/Toasts";

let dismissOffer: (() => void) | undefined;

export function offerUpdate(): void {
    dismissOffer?.();
    const action = { label: t("common.reload"), onSelect: () => void reloadIntoUpdate() };
    dismissOffer = toast({ text: t("update.ready"), stays: true, staysBelowDialogs: true, action });
}

export function useUpdateToast(accounts: Accounts): void {
    const ready = useStore(accounts.updateReady);
    const lang = useStore(language);
    useEffect(() => {
        if (ready) offerUpdate();
    }, [ready, lang]);
}
