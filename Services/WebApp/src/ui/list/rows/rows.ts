// Makes the rows of a list from its items, its view and its filter. Pure.
import { byDate, dueGroup } from "../../../core/dates";
import { fold, folding } from "../../../core/fold";
import type { Traits } from "../../../core/kinds";
import type { ID, Item } from "../../../model/types";

export type View = "due" | "category" | "hand" | "name";

/** The first is the usual one. */
export const viewsOf = ({ tasks }: Traits): [View, ...View[]] => tasks ? ["due", "category", "hand", "name"] : ["category", "hand", "name"];
/** Whether rows cannot be arranged in it. */
export const isSorted = (view: View): boolean => view === "due" || view === "name";

export type Row =
    | { kind: "item"; key: ID; item: Item; category: string | null; completed: boolean }
    | { kind: "group"; key: string; category: string | null; count: number; due?: string }
    | { kind: "completed"; key: "completed"; count: number };

export interface Look {
    view: View;
    traits?: Traits;
    compareNames?(a: string, b: string): number;
    filter: string;
    /** Whether the completed items are shown. */
    expanded: boolean;
    /**
     * Whether the item is among the completed ones. An item that has just been ticked stays where
     * it was for a moment.
     */
    isPlacedCompleted(item: Item): boolean;
    /** The time by which a completed item is sorted, if not that of its last change. */
    completedAt?(item: Item): number | undefined;
    /** An item that is shown even if it is completed, because the person has looked for it. */
    wanted?: ID | null;
    /** The categories in the order of the shop. */
    aisles: readonly string[];
}

/** Whether categories are headings. Sections are sorted by name one by one. */
export const hasHeadings = ({ view, traits }: Pick<Look, "view" | "traits">): boolean => view === "category" || view === "name" && traits?.sections === true;

export function buildRows(items: readonly Item[], look: Look): Row[] {
    const words = fold(look.filter);
    const shown = words === "" ? items : items.filter((item) => foldedText(item).includes(words));
    const open: Item[] = [];
    const completed: Item[] = [];
    for (const item of shown) (look.isPlacedCompleted(item) ? completed : open).push(item);
    if (look.view === "name") open.sort((a, b) => look.compareNames!(a.name, b.name));
    const rows = look.view === "due" ? groupedByDate(open) : hasHeadings(look) ? grouped(open, look) : open.map((item) => itemRow(item, false));
    if (completed.length === 0) return rows;
    rows.push({ kind: "completed", key: "completed", count: completed.length });
    const time = (item: Item): number => look.completedAt?.(item) ?? item.updatedMilliseconds;
    completed.sort((a, b) => time(b) - time(a));
    for (const item of completed) if (look.expanded || words !== "" || item.id === look.wanted) rows.push(itemRow(item, true));
    return rows;
}

/** If more items change at once, building all rows is as fast. */
const changesMax = 50;

/**
 * The rows of `items`, if they differ from `before` only in items that stay in their places; null
 * if any may have moved. `rows` are those of `before`.
 */
export function changedRows(rows: readonly Row[], before: readonly Item[], items: readonly Item[], look: Look): Row[] | null {
    if (items.length !== before.length || look.filter.trim() !== "") return null;
    const result = rows.slice();
    let changes = 0;
    for (let place = 0; place < items.length; place++) {
        const old = before[place];
        const item = items[place];
        if (old === item) continue;
        const stays = old.id === item.id && old.category === item.category && old.name === item.name && byDate(old, item) === 0
            && !look.isPlacedCompleted(old) && !look.isPlacedCompleted(item);
        const index = stays && ++changes <= changesMax ? rows.findIndex(({ key }) => key === item.id) : -1;
        if (index < 0) return null;
        result[index] = itemRow(item, false);
    }
    return result;
}

/** The rows without some items, and without the headings that have none left. */
export function rowsWithout(rows: readonly Row[], isLeftOut: (item: Item) => boolean): Row[] {
    const left = rows.filter((row) => row.kind !== "item" || !isLeftOut(row.item));
    const counts = new Map<string | null, number>();
    for (const row of left) if (row.kind === "item" && !row.completed) counts.set(row.category, (counts.get(row.category) ?? 0) + 1);
    const completedOut = rows.filter((row) => row.kind === "item" && row.completed && isLeftOut(row.item)).length;
    return left.flatMap((row): Row[] => {
        if (row.kind === "item") return [row];
        const count = row.kind === "group" ? counts.get(row.category) : row.count - completedOut;
        return count ? [{ ...row, count }] : [];
    });
}

function groupBy<Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, Item[]> {
    const groups = new Map<Key, Item[]>();
    for (const item of items) if (!groups.get(keyOf(item))?.push(item)) groups.set(keyOf(item), [item]);
    return groups;
}

function groupedByDate(items: Item[]): Row[] {
    const groups = groupBy(items.sort(byDate), ({ due }) => dueGroup(due));
    return [...groups].flatMap(([due, members]): Row[] => {
        const rows = members.map((item) => itemRow(item, false));
        return items[0].due ? [{ kind: "group", key: due, due, category: null, count: rows.length }, ...rows] : rows;
    });
}

function grouped(items: readonly Item[], look: Look): Row[] {
    const groups = groupBy(look.traits?.takesRecipes ? [...groupBy(items, ({ thing }) => thing).values()].flat() : items, ({ category }) => category);
    const places = new Map<string | null, number>(look.aisles.map((category, place) => [category, place]));
    const place = (category: string | null): number => places.get(category) ?? (look.traits?.servings ? -1 : places.size);
    const sorted = [...groups].sort(([a], [b]) => place(a) - place(b));
    const onlyOthers = sorted.length === 1 && sorted[0][0] === null;
    return sorted.flatMap(([category, members]) => {
        const rows = members.map((item) => itemRow(item, false));
        return onlyOthers || category === null && look.traits?.servings ? rows : [{ kind: "group", key: groupKey(category), category, count: members.length } as Row, ...rows];
    });
}

/**
 * The key of a category's heading. It differs from the ids of items and from other
 * categories' keys.
 */
export const groupKey = (category: string | null) => category === null ? "others" : `group ${category}`;

function itemRow(item: Item, completed: boolean): Row {
    return { kind: "item", key: item.id, item, category: item.category, completed };
}

/** The words of an item by which it is found. */
export const foldedText = folding((item: Item) => [item.name, item.note, item.category].join("\n"));
