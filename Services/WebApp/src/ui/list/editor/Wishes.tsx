// Who wanted what of a row that has several wishes. Each can be taken off by itself.
import { rules, type Wish } from "../../../core/rules";
import { t } from "../../../i18n/i18n";
import type { ID, Item } from "../../../model/types";
import { Avatar, IconButton } from "../../kit";
import { formatSaid } from "../rows/format";
import { cut } from "../words";

/** As in `Wish`: a recipe that was taken off has left it, and it asks for nothing. */
const isOnlyWithinOther = (wish: Wish): boolean => Boolean(wish.recipeAmount && !wish.recipe && wish.within && !rules.said(wish).amount);

/** `onRemove` is null for those who may not edit the list. */
export function Wishes({ item, onRemove }: { item: Item; onRemove: ((wish: ID) => void) | null }) {
    const wishes = item.wishes.filter(({ wish }) => !isOnlyWithinOther(wish));
    if (wishes.length < 2) return null;
    const identities = wishes.map(({ wish }) => wish.origin ?? wish.id);
    return (
        <ul className="wishes" aria-label={t("list.wishesOf", { name: cut(item.name) })}>
            {wishes.map(({ wish, by }, index) => {
                const { name, amount } = rules.said(wish);
                // Beside an amount, only a wording that says more than the row: "onions, chopped".
                const words = amount && name.length <= item.name.length ? "" : cut(name);
                const who = wish.recipe ? cut(wish.recipe) : by ?? t("list.somebody");
                const what = [amount && formatSaid(amount), words].filter(Boolean).join(" ");
                return (
                    <li key={wish.id}>
                        <Avatar name={by ?? "?"} size={28} />
                        <span className="wish-by"><bdi>{who}</bdi></span>
                        {amount && identities.indexOf(identities[index]) < index && <small>{t("list.countedOnce")}</small>}
                        <bdi className="wish-amount">{what}</bdi>
                        {onRemove && (
                            <IconButton icon="trash" label={t("list.removeWish", { what, who: cut(who) })} onClick={(event) => {
                                // The button goes away, and the focus must not leave the dialog with it.
                                event.currentTarget.closest("dialog")?.querySelector("h2")?.focus();
                                onRemove(wish.id);
                            }} />
                        )}
                    </li>
                );
            })}
        </ul>
    );
}
