// The menu of the account, including the other accounts of this browser.
import { t } from "../../i18n/i18n";
import type { Account, Accounts, Model } from "../../model/types";
import { leaveAsGuest } from "../guests/leaveAsGuest";
import { menuEntriesMax, menuGroup } from "../kit/Menu";
import type { MenuItem } from "../kit/Menu";
import { showOverlay } from "../overlay";
import { loginPath, navigate, navigateIn } from "../router";
import { done } from "../run";

export function accountMenu(accounts: Accounts, model: Model, known: readonly Account[]): (MenuItem | false)[] {
    const { guestOf } = model.account;
    const others = known.filter(({ user }) => user !== model.account.user).map(({ user, username }): MenuItem => (
        { label: t("account.switch", { name: username }), icon: "person", onSelect: () => void openAccount(accounts, user) }
    ));
    const adding: MenuItem = { label: t(guestOf ? "guest.logIn" : "account.add"), icon: "people", onSelect: () => navigate(loginPath()) };
    return [
        { label: t("settings.title"), icon: "settings", onSelect: () => navigate("/settings") },
        { label: t("guest.openLink"), icon: "link", onSelect: () => navigate("/join") },
        !guestOf && { label: t("import.title"), icon: "upload", onSelect: () => showOverlay({ kind: "import" }) },
        { label: t("storage.export"), icon: "download", onSelect: () => showOverlay({ kind: "export" }) },
        { label: t("keys.title"), icon: "keyboard", onSelect: () => showOverlay({ kind: "keys" }) },
        { label: t("guide.help"), icon: "info", onSelect: () => showOverlay({ kind: "guide" }) },
        ...guestOf ? [switching(others), adding] : [switching([...others, adding])],
        guestOf ? { label: t("lists.leave"), icon: "leave", onSelect: () => void leaveAsGuest(accounts, model) }
            : { label: t("account.logOut"), icon: "leave", onSelect: () => showOverlay({ kind: "logout" }) },
    ];
}

/** What does not fit into the group beside the way back is in another one at its end. */
function switching(entries: readonly MenuItem[], label = t("account.others")): MenuItem | false {
    const fitting = menuEntriesMax - 2;
    const rest = entries.length > fitting && switching(entries.slice(fitting), t("menu.moreAccounts"));
    return menuGroup(label, "people", [...entries.slice(0, fitting), rest]);
}

export async function openAccount(accounts: Accounts, user: string): Promise<void> {
    if (await done(accounts.open(user))) navigateIn();
}
