// Tells somebody who has logged in that their account could not take over what they had as a guest.
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import type { Accounts } from "../../model/types";
import { Button } from "../kit/Button";
import { Notice } from "../kit/Show";
import { useStore } from "../kit/store";
import { openAccount } from "../shell/accountMenu";

export function KeptGuest({ accounts }: { accounts: Accounts }): ReactElement | null {
    const user = useStore(accounts.keptGuest);
    const guest = useStore(accounts.known).find((known) => known.user === user);
    if (!guest) return null;
    const dismiss = (): void => accounts.keptGuest.set(null);
    const open = (): void => {
        dismiss();
        void openAccount(accounts, guest.user);
    };
    return (
        <Notice icon="alert" kind="warning" action={<>
            <Button label={t("account.switch", { name: guest.username })} onClick={open} />
            <Button label={t("common.dismiss")} onClick={dismiss} />
        </>}>
            {t("guest.kept")}
        </Notice>
    );
}
