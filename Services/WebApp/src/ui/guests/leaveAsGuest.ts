// Ends a guest's visit, after asking.
import { t } from "../../i18n/i18n";
import type { Accounts, Model } from "../../model/types";
import { confirmDialog } from "../kit/Confirm";
import { navigate } from "../router";
import { done } from "../run";

export async function leaveAsGuest(accounts: Accounts, model: Model): Promise<void> {
    const { pending } = model.sync.get();
    const text = `${t("guest.leaveText")} ${pending > 0 ? t("logout.pending", { count: pending }) : ""}`;
    if (await confirmDialog({ title: t("lists.leave"), text, confirm: t("lists.leave"), danger: true }) && await done(accounts.logOut(false))) navigate("/");
}
