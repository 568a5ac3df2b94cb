// The open list for the shop: large rows that are ticked by a press anywhere, and nothing else. The
// screen stays on.
import { useLayoutEffect, useMemo, useRef } from "react";
import type { KeyboardEvent, MouseEvent } from "react";
import { plural, t } from "../../i18n/i18n";
import type { ID, Item, ListContent, Model } from "../../model/types";
import { Dialog, Empty, Progress } from "../kit";
import { isPutOff } from "../plan/words";
import { run } from "../run";
import { formatQuantity } from "./format";
import { GroupHead } from "./Heads";
import { Mark } from "./ItemRow";
import { rowsWithout } from "./rows";
import type { Row } from "./rows";
import { ShopChoice } from "./ShopChoice";
import { useGlide } from "./useGlide";
import { useRowFocus } from "./useRowFocus";
import { useWakeLock } from "./useWakeLock";
import { useWindow } from "./useWindow";

interface ShoppingModeProps {
    model: Model;
    content: ListContent;
    /** The rows of the list, with the completed ones at the end. */
    rows: readonly Row[];
    live: ReadonlyMap<ID, string>;
    onClose: () => void;
}

/** Right after rows have moved, a finger may hit another one than it was meant for. */
const settlingMilliseconds = 350;

export function ShoppingMode({ model, content, rows: all, live, onClose }: ShoppingModeProps) {
    useWakeLock();
    const rows = useMemo(() => rowsWithout(all, isPutOff), [all]);
    const settled = useRef({ rows, at: 0 });
    useLayoutEffect(() => {
        const { rows: before } = settled.current;
        const hasMoved = before.some(({ key }, index) => rows[index]?.key !== key);
        settled.current = { rows, at: hasMoved ? performance.now() + settlingMilliseconds : settled.current.at };
    }, [rows]);
    const container = useRef<HTMLDivElement>(null);
    const focus = useRowFocus(container, rows);
    const shown = useWindow(container, rows, [focus.current]);
    useGlide(shown, rows, null);
    const items = content.items.filter((item) => !isPutOff(item));
    const left = items.filter((item) => !item.checked).length;
    const words = left > 0 ? t("shopping.left", { count: left }) : t("dashboard.done");
    const press = (event: KeyboardEvent) => {
        if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
        event.preventDefault();
        focus.step(event.key === "ArrowDown" ? 1 : -1);
    };
    const draw = (row: Row, index: number) => {
        const place = { position: index + 1, count: rows.length };
        if (row.kind === "group") return <GroupHead key={row.key} row={row} {...place} />;
        if (row.kind === "completed") {
            return (
                <div key={row.key} role="listitem" className="group-head" data-key={row.key} aria-posinset={index + 1} aria-setsize={rows.length}>
                    <h2><span>{plural("list.completed", row.count)}</span></h2>
                </div>
            );
        }
        return (
            <ShopRow key={row.key} item={row.item} {...place} current={focus.current === row.key} live={live.has(row.key)}
                onTick={({ detail }) => {
                    if (detail === 0 || performance.now() > settled.current.at) void run(model.setChecked(content.id, [row.key], !row.item.checked));
                }} />
        );
    };
    return (
        <Dialog full title={content.name} onClose={onClose} head={
            <div className="shopping-head">
                <strong role="status">{words}</strong>
                <Progress value={items.length - left} max={items.length} label={words} />
                <ShopChoice model={model} content={content} />
            </div>
        }>
            {left === 0 && <Empty icon="check" title={t("dashboard.done")} />}
            <div ref={container} role="list" aria-label={content.name} className="rows shopping" onFocus={focus.onFocus} onBlur={focus.onBlur}
                onKeyDown={press}>
                {shown.segments.map((segment) => segment.kind === "spacer"
                    ? <div key={`spacer ${segment.first}`} style={{ blockSize: segment.height }} aria-hidden="true" />
                    : rows.slice(segment.first, segment.last + 1).map((row, index) => draw(row, segment.first + index)))}
            </div>
        </Dialog>
    );
}

interface ShopRowProps {
    item: Item;
    position: number;
    count: number;
    current: boolean;
    /** Whether somebody else has just changed the item. */
    live: boolean;
    onTick: (event: MouseEvent) => void;
}

function ShopRow({ item, position, count, current, live, onTick }: ShopRowProps) {
    const quantity = formatQuantity(item);
    return (
        <div role="listitem" className={live ? "shop-item item-live" : "shop-item"} data-key={item.id} data-item="" data-checked={item.checked || undefined}
            aria-posinset={position} aria-setsize={count}>
            <button type="button" role="checkbox" aria-checked={item.checked} data-col="check" tabIndex={current ? 0 : -1} onClick={onTick}
                aria-label={[item.name, quantity].filter(Boolean).join(", ")} aria-description={item.note ?? undefined}>
                <Mark />
                <span className="shop-words">
                    <span className="item-name" dir="auto">{item.name}</span>
                    {item.note && <span className="item-note" dir="auto">{item.note}</span>}
                </span>
                {quantity && <bdi className="shop-quantity">{quantity}</bdi>}
            </button>
        </div>
    );
}
