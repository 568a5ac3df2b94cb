// Marks the items that other people changed in the last few seconds. A removed item has no row to
// mark, so the heading of the list tells about it.
import { useEffect, useRef, useState } from "react";
import { plural, t } from "../../../i18n/i18n";
import type { ID, Item, ListContent, Model } from "../../../model/types";
import { tell } from "../../shell/Undo";
import { cut } from "../words";

const shownMilliseconds = 4000;
/** Changes within this time are shown together. */
const gatherMilliseconds = 120;
const none: ReadonlyMap<ID, string> = new Map();

/** The name of the person by item; empty if it is not known. */
export function useLiveMarks(model: Model, { id: list, items }: ListContent): ReadonlyMap<ID, string> {
    const [shown, setShown] = useState(none);
    const drawn = useRef({ items, before: items });
    if (drawn.current.items !== items) drawn.current = { items, before: drawn.current.items };
    useEffect(() => {
        const removed = new Map<ID, { item: Item; by: string }>();
        const marks = new Map<ID, { by: string; until: number }>();
        let timer: ReturnType<typeof setTimeout> | undefined;
        let due = Infinity;
        const schedule = (wait: number) => {
            const at = performance.now() + wait;
            if (at >= due) return;
            due = at;
            clearTimeout(timer);
            timer = setTimeout(refresh, wait);
        };
        const refresh = () => {
            due = Infinity;
            const now = performance.now();
            tellRemoved(removed, model.list(list).get()?.items ?? []);
            for (const [id, mark] of marks) if (mark.until <= now) marks.delete(id);
            setShown(new Map([...marks].map(([id, mark]) => [id, mark.by])));
            const until = Math.min(...[...marks.values()].map((mark) => mark.until));
            if (marks.size > 0) schedule(until - now + 10);
        };
        const stop = model.onRemoteChange((change) => {
            if (change.list !== list) return;
            const until = performance.now() + shownMilliseconds;
            const { items, before } = drawn.current;
            const now = model.list(list).get()?.items ?? [];
            for (const id of change.items) {
                const there = rowsByWish(now).get(id);
                const was = there ? undefined : rowsByWish(items).get(id) ?? rowsByWish(before).get(id);
                const row = there ?? was?.wishes.map(({ wish }) => rowsByWish(now).get(wish.id)).find(Boolean);
                if (row) marks.set(row.id, { by: change.by ?? "", until });
                else if (was && change.by) removed.set(was.id, { item: was, by: change.by });
            }
            schedule(gatherMilliseconds);
        });
        return () => {
            stop();
            clearTimeout(timer);
            setShown(none);
        };
    }, [model, list]);
    return shown;
}

const indexed = new WeakMap<readonly Item[], Map<ID, Item>>();

function rowsByWish(items: readonly Item[]): ReadonlyMap<ID, Item> {
    let rows = indexed.get(items);
    if (!rows) {
        rows = new Map();
        for (const item of items) for (const { wish } of item.wishes) rows.set(wish.id, item);
        indexed.set(items, rows);
    }
    return rows;
}

/** A ticked item that has made way for a new wish for the same thing is not missing. */
function tellRemoved(removed: Map<ID, { item: Item; by: string }>, items: readonly Item[]): void {
    if (removed.size === 0) return;
    const open = new Set(items.flatMap(({ checked, thing }) => checked ? [] : thing));
    const all = [...removed.values()].filter(({ item }) => !item.checked || !open.has(item.thing));
    removed.clear();
    for (const by of new Set(all.map((each) => each.by))) {
        const theirs = all.filter((each) => each.by === by);
        const what = theirs.length === 1 ? cut(theirs[0].item.name) : plural("items", theirs.length);
        tell(`${by}: ${t("undo.remove", { what })}`, true);
    }
}
