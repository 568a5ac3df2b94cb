// The sheet in which the categories of a list are put into the order that they have in the shop.
import { useLayoutEffect, useMemo, useRef } from "react";
import type { KeyboardEvent } from "react";
import { traitsOf } from "../../../core/kinds";
import { t } from "../../../i18n/i18n";
import type { ID, Model } from "../../../model/types";
import { textFor } from "../../kinds/words";
import { announce, Dialog, Icon, useStore } from "../../kit";
import { closeOverlay } from "../../overlay";
import { run } from "../../run";
import { aislesOf, rearranged } from "./aisles";
import { Category } from "../rows/Category";
import { pressedWhileDragging } from "../keyboard/rowKeys";
import { groupKey } from "../rows/rows";
import type { Row } from "../rows/rows";
import { ShopChoice } from "./ShopChoice";
import { useGestures } from "../gestures/useGestures";
import { useGlide } from "../gestures/useGlide";
import { useReorder } from "../gestures/useReorder";
import { useWindow } from "../scrolling/useWindow";
import { usualOrder } from "./usualOrder";

export function AislesDialog({ model, list }: { model: Model; list: ID }) {
    const content = useStore(useMemo(() => model.list(list), [model, list]));
    if (!content) return null;
    const all = aislesOf(content, content.shop, usualOrder);
    const inUse = new Set(content.items.map(({ category }) => category));
    const shown = all.filter((category) => inUse.has(category));
    return (
        <Dialog title={textFor(content, "aisles.title")} onClose={closeOverlay}>
            <div className="stack">
                {traitsOf(content).products && <ShopChoice model={model} content={content} />}
                <p className="field-hint">{textFor(content, shown.length > 1 ? "aisles.hint" : "aisles.none")}</p>
                <AisleList key={content.shop.id} aisles={shown}
                    onMove={(order, place) => run(model.arrangeAisles(list, rearranged(all, order, place)))} />
            </div>
        </Dialog>
    );
}

interface AisleListProps {
    aisles: readonly string[];
    /** Gets the categories in their new order, and where the moved one is. */
    onMove: (order: readonly string[], place: number) => Promise<unknown>;
}

function AisleList({ aisles, onMove }: AisleListProps) {
    const container = useRef<HTMLDivElement>(null);
    const base = aisles.map((category): Row => ({ kind: "group", key: groupKey(category), category, count: 0 }));
    const reorder = useReorder(base, [0, base.length - 1], (rows, place) => onMove(rows.flatMap(nameOf), place));
    const { rows, dragged, byKeyboard } = reorder;
    const shown = useWindow(container, rows);
    reorder.attach(shown);
    useGlide(shown, rows, dragged);
    useGestures(container, {
        enabled: aisles.length > 1, onSwipe: () => undefined, onLongPress: () => undefined,
        onDragStart: reorder.begin, onDragMove: reorder.point, onDragEnd: reorder.finish,
    });
    const place = rows.findIndex(({ key }) => key === dragged);
    useLayoutEffect(() => { // moving a row in the page takes the focus away from it
        if (byKeyboard) container.current?.querySelector<HTMLElement>(".item-dragged button")?.focus();
    }, [byKeyboard, place]);

    const press = (event: KeyboardEvent) => {
        const words = (rows: readonly Row[], place: number) => t("list.movedTo", { position: place + 1, of: rows.length });
        if (dragged !== null && pressedWhileDragging(event.key, reorder, words)) event.preventDefault();
    };
    const grip = (row: Row) => {
        if (dragged === null && reorder.begin(row.key, null)) announce(t("list.gripped", { name: nameOf(row).join() }));
    };
    return (
        <div ref={container} role="list" className="aisles" onKeyDown={press}>
            {rows.map((row) => (
                <div key={row.key} role="listitem" className={row.key === dragged ? "aisle item-dragged" : "aisle"} data-key={row.key} data-item="">
                    <Category name={nameOf(row).join()} />
                    {aisles.length > 1 && (
                        <button type="button" className="item-handle" data-handle="" title={t("list.moveHint")}
                            aria-label={t("list.moveItem", { name: nameOf(row).join() })} onClick={(event) => event.detail === 0 && grip(row)}><Icon name="grip" /></button>
                    )}
                </div>
            ))}
        </div>
    );
}

const nameOf = (row: Row): string[] => row.kind === "group" && row.category !== null ? [row.category] : [];
