// An item in shopping mode: a large row that is ticked by a press anywhere.
import type { ReactElement } from "react";
import type { Item } from "../../../model/types";
import { PhotoButton } from "../../photos/Photo";
import type { Photos } from "../../photos/Photo";
import { formatQuantity } from "../rows/format";
import { Mark } from "../rows/ItemRow";
import { ShopNote } from "../editor/ItemShops";
import { linksIn, recipeWords } from "../rows/Note";
import { Picture } from "../rows/Picture";

interface ShopRowProps {
    item: Item;
    position: number;
    count: number;
    current: boolean;
    /** Whether the item has just been added, or changed by somebody else. */
    live: boolean;
    /** The names of its shops, if this one is not among them. */
    elsewhere: string;
    pictured: boolean;
    photos: Photos;
    onTick: () => void;
}

export function ShopRow({ item, position, count, current, live, elsewhere, pictured, photos, onTick }: ShopRowProps): ReactElement {
    const quantity = formatQuantity(item);
    return (
        <div role="listitem" className={live ? "shop-item item-live" : "shop-item"} data-key={item.id} data-item="" data-checked={item.checked || undefined}
            aria-posinset={position} aria-setsize={count}>
            <button type="button" role="checkbox" aria-checked={item.checked} data-col="check" tabIndex={current ? 0 : -1} onClick={onTick}
                aria-label={[item.name, quantity].filter(Boolean).join(", ")} aria-description={[elsewhere, item.note].filter(Boolean).join(", ") || undefined}>
                <Mark />
                {pictured && <Picture name={item.name} item={item} />}
                <span className="shop-words">
                    <span className="item-name" dir="auto">{item.name}</span>
                    {recipeWords(item) && <span className="item-recipes">{recipeWords(item)}</span>}
                    {item.note && <span className="item-note" dir="auto">{item.note}</span>}
                    {elsewhere && <ShopNote names={elsewhere} />}
                </span>
                {quantity && <bdi className="shop-quantity">{quantity}</bdi>}
            </button>
            {linksIn(item.note).map((link, index) => <a key={index} className="shop-link" href={link} target="_blank" rel="noreferrer">{link.split("/")[2]}</a>)}
            {item.photo && <PhotoButton photos={photos} id={item.photo} name={item.name} tabIndex={current ? 0 : -1} />}
        </div>
    );
}
