// The rows of an open list. Most changes leave all items where they are, such as a tick or a new
// amount. Then only the rows of the changed items are made anew.
import { useMemo, useRef } from "react";
import type { Item } from "../../../model/types";
import { buildRows, changedRows } from "./rows";
import type { Look, Row } from "./rows";

/**
 * `look` is asked only if all rows have to be built. It depends on the items and on the values in
 * `looks`.
 */
export function useRows(items: readonly Item[], look: () => Look, looks: readonly unknown[]): readonly Row[] {
    const last = useRef<{ items: readonly Item[]; look: Look; looks: readonly unknown[]; rows: readonly Row[] }>();
    return useMemo(() => {
        const before = last.current;
        const looksSame = before?.looks.every((value, index) => value === looks[index]);
        const changed = looksSame ? changedRows(before!.rows, before!.items, items, before!.look) : null;
        const now = changed ? before!.look : look();
        const rows = changed ?? buildRows(items, now);
        last.current = { items, look: now, looks, rows };
        return rows;
    }, [items, ...looks]);
}
