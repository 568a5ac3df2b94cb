// One item of the list. It renders again only when something that it shows has changed.
import { memo, useEffect, useRef, useState } from "react";
import { formatRelative, t } from "../../../i18n/i18n";
import { isGuestName } from "../../../model/guestNames";
import type { Conflict, Item, Shop } from "../../../model/types";
import { Avatar, Icon, useMedia } from "../../kit";
import { PhotoButton } from "../../photos/Photo";
import { isPlanned, PlanNote } from "../../plan/PlanNote";
import { Category } from "./Category";
import { ConflictNote } from "./ConflictNote";
import { formatQuantity } from "./format";
import type { EditorContext } from "../editor/ItemEditor";
import { ShopNote } from "../editor/ItemShops";
import { Note, recipeWords } from "./Note";
import { Picture } from "./Picture";
import { shopNames } from "../shopping/shopWords";
import { cut } from "../words";

/**
 * The commands that a row can call. It stays the same object while the list is open, so that rows
 * do not render again because of it.
 */
export interface RowActions {
    toggle(item: Item): void;
    /** Changes the amount to buy by one step. */
    step(item: Item, by: 1 | -1): void;
    /** Opens who wanted what, and what was taken so far. */
    count(item: Item): void;
    edit(item: Item | null): void;
    select(item: Item, range: boolean): void;
    grip(item: Item): void;
    resolve(conflict: Conflict, chosen: Conflict["standing"]): void;
    editor: EditorContext;
}

export interface ItemRowProps {
    item: Item;
    position: number;
    count: number;
    /** Whether the row is the first or the last of a block of items, which has rounded corners. */
    first: boolean;
    last: boolean;
    /** Whether it stands among the completed rows, which follows a tick after a while. */
    completed?: boolean;
    showsCategory: boolean;
    /** Those of the list, if the row may have to name any. */
    shops?: readonly Shop[];
    shared: boolean;
    readOnly: boolean;
    /** Who has just changed the item: a name, empty if it is not known. Null if nobody has. */
    live: string | null;
    /** Whether the item has just been added. */
    added?: boolean;
    /** Whether the Tab key reaches this row. */
    current: boolean;
    dragged: boolean;
    draggable: boolean;
    /** Whether the item is selected; null while nothing is being selected. */
    selected: boolean | null;
    actions: RowActions;
}

export const ItemRow = memo(function ItemRow(props: ItemRowProps) {
    const { item, position, count, live, dragged, selected, actions, readOnly } = props;
    const classes = ["item", props.first && "item-first", props.last && "item-last",
        dragged && "item-dragged", live !== null && "item-live", props.added && "item-added",
        selected && "item-selected"];
    return (
        <div role="listitem" className={classes.filter(Boolean).join(" ")} data-key={item.id} data-item="" data-checked={item.checked || undefined}
            aria-posinset={position} aria-setsize={count}>
            <Face {...props} />
            {item.conflicts.map((conflict) => (
                <ConflictNote key={conflict.field + conflict.wishes[0]} conflict={conflict} shops={props.shops} readOnly={readOnly}
                    onResolve={(chosen) => actions.resolve(conflict, chosen)} />
            ))}
        </div>
    );
});

function Face(props: ItemRowProps) {
    const { item, readOnly, selected, current, actions, shared, live, draggable } = props;
    const tabIndex = current ? 0 : -1;
    const press = (event: React.MouseEvent) => {
        if (selected !== null || event.shiftKey || event.ctrlKey || event.metaKey) actions.select(item, event.shiftKey);
        else if ((event.currentTarget as HTMLElement).dataset.col === "check") actions.toggle(item);
        else actions.edit(item);
    };
    const quantity = formatQuantity(item);
    const selecting = selected !== null;
    return (
        <div className="item-face">
            {readOnly
                ? <span className="item-check" role="img" aria-label={t(item.checked ? "list.isChecked" : "list.isOpen")}><Mark /></span>
                : (
                    <button type="button" role="checkbox" aria-checked={selected ?? item.checked} className="item-check"
                        data-col="check" tabIndex={tabIndex}
                        aria-label={selecting ? t("list.selectItem", { name: item.name }) : [item.name, quantity].filter(Boolean).join(", ")}
                        onClick={press}>
                        <Mark />
                    </button>
                )}
            {item.pending && <span className="item-pending" role="img" aria-label={t("list.pending")} title={t("list.pending")} />}
            {item.photo && !selecting ? <PhotoButton photos={actions.editor.photos} id={item.photo} name={item.name} tabIndex={tabIndex} /> : <Picture name={item.name} item={item} />}
            <div className="item-main">
                <div className="item-words">
                    {readOnly ? <span className="item-name" dir="auto">{item.name}</span> : (
                        <button type="button" className="item-name" dir="auto" data-col="name" tabIndex={tabIndex} onClick={press}
                            aria-description={t("list.editHint")}>{item.name}</button>
                    )}
                    <Details item={item} showsCategory={props.showsCategory} shops={shopNames(item.shops, props.shops)} />
                </div>
                {shared && <By item={item} live={live} />}
                {quantity && (item.quantity && !readOnly && !props.completed && !selecting
                    ? <Stepper item={item} text={quantity} tabIndex={tabIndex} actions={actions} />
                    : item.wishes.length > 1 && !selecting
                    ? <Sum item={item} text={quantity} tabIndex={tabIndex} actions={actions} />
                    : <span className="item-quantity"><bdi>{quantity}</bdi></span>)}
            </div>
            {!readOnly && !draggable && <span className="item-handle" />}
            {draggable && (
                <button type="button" className="item-handle" data-handle="" data-col="handle" tabIndex={tabIndex}
                    aria-label={t("list.moveItem", { name: item.name })}
                    aria-description={t("list.moveHint")} aria-pressed={props.dragged} onKeyDown={(event) => {
                        if (event.key !== " " || props.dragged) return;
                        event.preventDefault();
                        event.stopPropagation();
                        actions.grip(item);
                    }}>
                    <Icon name="grip" size={20} />
                </button>
            )}
        </div>
    );
}

export const Mark = () => <span className="item-mark"><Icon name="check" size={18} /></span>;

function Details({ item, showsCategory, shops }: { item: Item; showsCategory: boolean; shops: string }) {
    const category = showsCategory ? item.category : null;
    const recipes = recipeWords(item);
    if (!item.note && !recipes && !category && !shops && !isPlanned(item)) return null;
    return (
        <div className="item-details">
            <PlanNote item={item} />
            {shops && <ShopNote names={shops} />}
            {recipes && <span className="item-recipes">{recipes}</span>}
            {item.note && <Note text={item.note} />}
            {category && <span className="chip"><Category name={category} /></span>}
        </div>
    );
}

interface AmountProps {
    item: Item;
    text: string;
    tabIndex: number;
    actions: RowActions;
}

/** The amount of several wishes, where plus and minus do not apply. */
function Sum({ item, text, tabIndex, actions }: AmountProps) {
    return (
        <button type="button" className="item-quantity item-sum" data-col="amount" tabIndex={tabIndex} aria-haspopup="dialog"
            aria-description={t("list.wishesHint")} onClick={() => actions.count(item)}><bdi>{text}</bdi></button>
    );
}

/** On a phone the name needs the room, so minus and plus show from a press on the amount until one elsewhere. */
function Stepper({ item, text, tabIndex, actions }: AmountProps) {
    const isSum = item.wishes.length > 1;
    const isNarrow = useMedia("(width < 37.5em)");
    const [isOpen, setOpen] = useState(false);
    const isFolded = isNarrow && !isOpen;
    const group = useRef<HTMLDivElement>(null);
    useEffect(() => {
        if (!isOpen) return;
        const stopped = new AbortController();
        const fold = (event: Event) => event.composedPath().includes(group.current!) || setOpen(false);
        for (const kind of ["click", "keyup"]) document.addEventListener(kind, fold, { signal: stopped.signal });
        return () => stopped.abort();
    }, [isOpen]);
    // A finger opens what was taken by a long press (see gestures.ts). A mouse, the keyboard and
    // screen readers have none.
    const press = (event: React.MouseEvent) => {
        if (isFolded && !item.checked) setOpen(true);
        else if ((event.nativeEvent as PointerEvent).pointerType === "touch" && !isSum) actions.edit(item);
        else actions.count(item);
    };
    return (
        <div ref={group} className="item-stepper" data-folded={isFolded || undefined} role="group" aria-label={t("list.amountOf", { name: item.name })}>
            <button type="button" data-col="minus" tabIndex={tabIndex} aria-label={t("list.less")} onClick={() => actions.step(item, -1)}>
                <Icon name="minus" size={18} />
            </button>
            <button type="button" data-col="amount" tabIndex={tabIndex} className={isSum ? "item-sum" : undefined} onClick={press}
                aria-haspopup={isFolded ? undefined : "dialog"} aria-expanded={isNarrow ? isOpen : undefined}
                aria-description={t(isFolded ? "list.stepHint" : isSum ? "list.wishesHint" : "list.takenHint")}><bdi>{text}</bdi></button>
            <button type="button" data-col="plus" tabIndex={tabIndex} aria-label={t("list.more")} onClick={() => actions.step(item, 1)}>
                <Icon name="plus" size={18} />
            </button>
        </div>
    );
}

const recentMilliseconds = 86_400_000;

/**
 * The other person who changed the item within the last day. While the change is new, the name is
 * written out.
 */
function By({ item, live }: { item: Item; live: string | null }) {
    const isRecent = !item.updatedByMe && Date.now() - item.updatedMilliseconds < recentMilliseconds;
    const name = live || (isRecent ? item.updatedBy : null);
    if (name === null) return null;
    return (
        <span className="item-by" title={t("list.lastBy", { name, when: formatRelative(item.updatedMilliseconds) })}>
            <Avatar name={name} size={24} />
            {isGuestName(name) && <span className="item-guest">{t("guest.mark")}</span>}
            {live !== null && <span className="item-live-name"><bdi>{cut(name || t("list.somebody"), 20)}</bdi></span>}
        </span>
    );
}
