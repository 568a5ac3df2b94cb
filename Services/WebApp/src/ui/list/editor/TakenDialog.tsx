// What lies behind the amount of an item: who wanted what, and how much was taken so far. When it is
// all, the item is ticked and this closes.
import { useEffect } from "react";
import { rules } from "../../../core/rules";
import { t } from "../../../i18n/i18n";
import type { Item, ListContent, Model } from "../../../model/types";
import { Dialog, IconButton } from "../../kit";
import { run } from "../../run";
import { follow } from "../gestures/follow";
import { formatAmount } from "../rows/format";
import { Wishes } from "./Wishes";
import { cut } from "../words";

interface TakenDialogProps {
    model: Model;
    content: ListContent;
    /** The item as it was when the dialog opened. */
    opened: Item;
    readOnly: boolean;
    onClose: () => void;
}

export function TakenDialog({ model, content, opened, readOnly, onClose }: TakenDialogProps) {
    const item = follow(content.items, opened);
    const quantity = item?.checked || readOnly ? null : item?.quantity;
    const isShared = item !== undefined && item.wishes.length > 1;
    const isOver = item?.checked !== opened.checked || !quantity && !isShared;
    useEffect(() => {
        if (isOver) onClose();
    }, [isOver]);
    if (!item || isOver) return null;
    const taken = t("list.takenOf", { name: cut(item.name) });
    const take = (from: number, by: 1 | -1) => void run(model.take(content.id, item.id, rules.next(from, item.unit, by) - from));
    return (
        <Dialog title={isShared ? t("list.wishesOf", { name: cut(item.name) }) : taken} onClose={onClose}>
            <Wishes item={item} onRemove={readOnly ? null : (wish) => void run(model.removeWish(content.id, wish))} />
            {quantity && isShared && <h3 className="taken-title">{taken}</h3>}
            {quantity && (
                <div className="taken">
                    <IconButton icon="minus" label={t("list.less")} disabled={quantity.acquired <= 0} onClick={() => take(quantity.acquired, -1)} />
                    <output>
                        {t("list.acquired", { acquired: formatAmount(quantity.acquired, item.unit), target: formatAmount(quantity.target, item.unit) })}
                    </output>
                    <IconButton icon="plus" label={t("list.more")} data-autofocus onClick={() => take(quantity.acquired, 1)} />
                </div>
            )}
        </Dialog>
    );
}
