// The menu of the open list: the commands for any list, and commands for all its items.
import { traitsOf } from "../../core/kinds";
import { t } from "../../i18n/i18n";
import { hasProgress, isClearable } from "../../model/types";
import type { ID, ListContent, ListSummary, Model } from "../../model/types";
import { listCommands, noCommands } from "../dashboard/listMenu";
import { textFor } from "../kinds/words";
import { menuGroup, toast } from "../kit";
import type { MenuItem } from "../kit";
import { showOverlay } from "../overlay";
import { done, run } from "../run";
import { viewsOf } from "./rows/rows";
import type { View } from "./rows/rows";

interface Commands {
    select(): void;
    history(): void;
    view(view: View): void;
}

export function boardMenu(
    model: Model, content: ListContent, summary: ListSummary | undefined, edits: boolean, { select, history, view }: Commands,
): (MenuItem | false)[] {
    const { first, share, naming, copying, puttingAway } = summary ? listCommands(model, summary) : noCommands;
    const printing: MenuItem = { label: t("list.print"), icon: "print", onSelect: () => print() };
    const traits = traitsOf(content);
    const views = viewsOf(traits).map((each): MenuItem => ({ label: textFor(content, `list.switchTo.${each}`), icon: "list", onSelect: () => view(each) }));
    return [
        edits && { label: t("list.select"), icon: "select", disabled: content.items.length === 0, onSelect: select },
        menuGroup(t(edits ? "menu.tidying" : "list.order"), "check", [...edits ? tidying(model, content) : [], ...views]),
        edits && traits.products && { label: t("shops.title"), icon: "shop", onSelect: () => showOverlay({ kind: "shops", list: content.id }) },
        traits.products && { label: t("products.title"), icon: "basket", onSelect: () => showOverlay({ kind: "products", list: content.id }) },
        menuGroup(t("menu.sharing"), "people", [share, ...notifying(model, content)]),
        { label: t("history.title"), icon: "history", onSelect: history },
        menuGroup(t("menu.copying"), "copy", [...copying, printing]),
        menuGroup(t("menu.managing"), "settings", [first, ...naming, ...puttingAway]),
    ];
}

function tidying(model: Model, { id: list, items, kind }: ListContent): (MenuItem | false)[] {
    return [
        { label: textFor({ kind }, "aisles.title"), icon: "category", onSelect: () => showOverlay({ kind: "aisles", list }) },
        !traitsOf({ kind }).keepsTicked
            && { label: t("list.clearCompleted"), icon: "check", disabled: !items.some(isClearable), onSelect: () => void run(model.clearCompleted(list)) },
        {
            label: textFor({ kind }, "list.uncheckAll"), icon: "restore", disabled: !items.some(hasProgress),
            onSelect: () => void run(model.startAgain(list)),
        },
    ];
}

function notifying(model: Model, { id: list, members, trashed, kind }: ListContent): MenuItem[] {
    if (trashed || model.account.guestOf) return [];
    const choose: MenuItem = { label: t("common.notifications"), icon: "bell", onSelect: () => showOverlay({ kind: "notifications", list }) };
    const shop: MenuItem = { label: t("notify.shopping"), icon: "basket", onSelect: () => void goShopping(model, list) };
    return members.length > 1 && traitsOf({ kind }).products ? [shop, choose] : [choose];
}

async function goShopping(model: Model, list: ID): Promise<void> {
    if (await done(model.ask("POST", `/v1/lists/${list}/shopping`))) toast({ text: t("notify.shoppingTold") });
}
