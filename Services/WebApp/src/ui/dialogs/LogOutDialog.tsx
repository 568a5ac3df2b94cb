// Asks before logging out. It says what has not been sent yet, and what stays on this device.
import { useState } from "react";
import { t } from "../../i18n/i18n";
import type { Accounts, Model } from "../../model/types";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { Checkbox } from "../kit/Field";
import { Notice } from "../kit/Show";
import { useStore } from "../kit/store";
import { endNotifications } from "../notifications/choices";
import { closeOverlay } from "../overlay";
import { navigate } from "../router";
import { done, run } from "../run";

export function LogOutDialog({ model, accounts }: { model: Model; accounts: Accounts }) {
    const { pending } = useStore(model.sync);
    const [keeps, setKeeps] = useState(false);
    const [busy, setBusy] = useState(false);
    const logOut = async () => {
        setBusy(true);
        const isOut = await done(accounts.logOut(keeps));
        setBusy(false);
        if (!isOut) return;
        void run(endNotifications(model.account.user));
        closeOverlay();
        navigate("/");
    };
    return (
        <Dialog title={t("account.logOut")} onClose={closeOverlay} onSubmit={() => void logOut()} footer={<>
            <Button label={t("common.cancel")} onClick={closeOverlay} />
            <Button kind="primary" type="submit" busy={busy} label={t("account.logOut")} />
        </>}>
            <div className="stack">
                {pending > 0 && (
                    <Notice icon="alert" kind="warning"
                        action={<Button icon="sync" label={t("sync.now")} onClick={() => void run(model.syncNow())} />}>
                        <strong>{t("logout.pending", { count: pending })}</strong> {t("logout.pendingKept")}
                    </Notice>
                )}
                <p>{t(keeps ? "logout.textKeep" : "logout.text")}</p>
                <Checkbox label={t("logout.keep")} hint={t("logout.keepHint")} checked={keeps} onChange={setKeeps} />
            </div>
        </Dialog>
    );
}
