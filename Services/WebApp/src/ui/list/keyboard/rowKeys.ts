// Handles the keys that are pressed while a row has the focus.
import type { KeyboardEvent } from "react";
import { t } from "../../../i18n/i18n";
import type { Item, ListContent, Model } from "../../../model/types";
import { announce, isTyping } from "../../kit";
import { run } from "../../run";
import { carryOut } from "../gestures/carryOut";
import { categoryAt, changesCategory, dropAt, moved, places } from "../gestures/drop";
import type { RowActions } from "../rows/ItemRow";
import type { Row, View } from "../rows/rows";
import { isSorted } from "../rows/rows";
import type { Reorder } from "../gestures/useReorder";
import type { RowFocus } from "./useRowFocus";
import type { Selection } from "../useSelection";

interface Surroundings {
    model: Model;
    content: ListContent;
    view: View;
    readOnly: boolean;
    rows: readonly Row[];
    focus: RowFocus;
    selection: Selection;
    reorder: Reorder;
    actions: RowActions;
}

export function pressedInRow(event: KeyboardEvent, around: Surroundings): void {
    if (event.defaultPrevented || isTyping(event.target)) return;
    const { rows, focus } = around;
    const index = rows.findIndex((row) => row.key === (event.target as HTMLElement).closest<HTMLElement>("[data-key]")?.dataset.key);
    if (index < 0) return;
    const handled = around.reorder.dragged !== null
        ? pressedWhileDragging(event.key, around.reorder, placeWords)
        : pressedToGo(event, index, around) || (!around.readOnly && pressedToDo(event, index, around));
    if (!handled) return;
    event.preventDefault();
    event.stopPropagation();
    if (handled === "stay") focus.focus(index);
}

type Handled = boolean | "stay";

/**
 * Handles keys while a row is being moved by the keyboard. `words` says where the row is now.
 */
export function pressedWhileDragging(key: string, reorder: Reorder, words: (rows: readonly Row[], place: number) => string): Handled {
    if (!reorder.byKeyboard) return false;
    if (key === "ArrowDown" || key === "ArrowUp") {
        const moved = reorder.step(key === "ArrowDown" ? 1 : -1);
        if (moved) announce(words(moved.rows, moved.place));
    } else if (key === " " || key === "Enter") {
        reorder.finish(false);
        announce(t("list.dropped"));
    } else if (key === "Escape" || key === "Tab") {
        reorder.finish(true);
        announce(t("list.moveCancelled"));
        return key === "Escape";
    }
    return true;
}

function placeWords(rows: readonly Row[], place: number): string {
    const isOpen = (row: Row): boolean => row.kind === "item" && !row.completed;
    const category = categoryAt(rows, place);
    const params = { position: rows.slice(0, place + 1).filter(isOpen).length, of: rows.filter(isOpen).length };
    return category === undefined ? t("list.movedTo", params) : t("list.movedToCategory", { ...params, category: category ?? t("list.noCategory") });
}

function pressedToGo(event: KeyboardEvent, index: number, { rows, focus, selection, readOnly }: Surroundings): Handled {
    if (event.altKey || event.ctrlKey || event.metaKey) return false;
    const by = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -index, End: rows.length - 1 - index }[event.key];
    if (by === undefined) return false;
    const row = rows[index];
    if (event.shiftKey && !readOnly && row.kind === "item") {
        if (!selection.ids?.has(row.key)) selection.toggle(row.key, false);
        const next = rows[index + by];
        if (next?.kind === "item") selection.toggle(next.key, true);
    }
    focus.step(by);
    return true;
}

function pressedToDo(event: KeyboardEvent, index: number, around: Surroundings): Handled {
    const { rows, actions, selection, model, content } = around;
    const row = rows[index];
    if (row.kind !== "item" || event.ctrlKey || event.metaKey) return false;
    if (event.altKey) {
        const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (by === undefined || row.completed) return false;
        step(row.item, index, by, around);
        return "stay";
    }
    switch (event.key) {
    case "x":
        if (selection.ids) selection.toggle(row.key, false);
        else actions.toggle(row.item);
        return true;
    case "e":
        actions.edit(row.item);
        return true;
    case "t":
        actions.count(row.item);
        return true;
    case "+":
    case "-":
        if (!row.item.quantity || row.item.checked) return false;
        actions.step(row.item, event.key === "+" ? 1 : -1);
        return true;
    case "Delete":
    case "Backspace":
        void run(model.removeItems(content.id, selection.ids?.size ? [...selection.ids] : [row.key]));
        return "stay";
    default:
        return false;
    }
}

/** Moves an item one place up or down. Past the heading of a category it gets that category. */
function step(item: Item, index: number, by: number, { rows, content, view, model }: Surroundings): void {
    if (isSorted(view)) return;
    const [first, last] = places(rows, view);
    const place = index + by;
    if (place < first || place > last) return;
    const drop = dropAt(content.items, moved(rows, index, place), place);
    void carryOut(model, content.id, item, drop);
    const { category } = drop;
    const key = changesCategory(item, drop) ? "list.nowIn" : by > 0 ? "list.movedDown" : "list.movedUp";
    announce(t(key, { name: item.name, category: category ?? t("list.noCategory") }));
}
