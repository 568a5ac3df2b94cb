// The menu of the open list: the commands for any list, and commands for all its items.
import { t } from "../../i18n/i18n";
import { isClearable } from "../../model/types";
import type { ID, ListContent, ListSummary, Model } from "../../model/types";
import { listMenu } from "../dashboard/listMenu";
import { toast } from "../kit";
import type { MenuItem } from "../kit";
import { showOverlay } from "../overlay";
import { done, run } from "../run";

interface Commands {
    select(): void;
    history(): void;
}

export function boardMenu(
    model: Model, content: ListContent, summary: ListSummary | undefined, edits: boolean, { select, history }: Commands,
): (MenuItem | false)[] {
    const { id: list, items } = content;
    const whole = summary ? listMenu(model, summary) : [];
    const completed = items.filter((item) => item.checked).map((item) => item.id);
    return [
        edits && { label: t("list.select"), icon: "select", disabled: items.length === 0, onSelect: select },
        edits && { label: t("aisles.title"), icon: "category", onSelect: () => showOverlay({ kind: "aisles", list }) },
        edits && {
            label: t("list.clearCompleted"), icon: "check", disabled: !items.some(isClearable), onSelect: () => void run(model.clearCompleted(list)),
        },
        edits && {
            label: t("list.uncheckAll"), icon: "restore", disabled: completed.length === 0,
            onSelect: () => void run(model.setChecked(list, completed, false)),
        },
        ...[...notifying(model, content), ...whole.slice(0, -1)].map((item, index) => ({ ...item, divided: edits && index === 0 })),
        { label: t("history.title"), icon: "history", onSelect: history },
        { label: t("list.print"), icon: "print", onSelect: () => print() },
        ...whole.slice(-1),
    ];
}

function notifying(model: Model, { id: list, members, trashed }: ListContent): MenuItem[] {
    if (trashed || model.account.guestOf) return [];
    const choose: MenuItem = { label: t("common.notifications"), icon: "bell", onSelect: () => showOverlay({ kind: "notifications", list }) };
    const shop: MenuItem = { label: t("notify.shopping"), icon: "basket", onSelect: () => void goShopping(model, list) };
    return members.length > 1 ? [shop, choose] : [choose];
}

async function goShopping(model: Model, list: ID): Promise<void> {
    if (await done(model.ask("POST", `/v1/lists/${list}/shopping`))) toast({ text: t("notify.shoppingTold") });
}
