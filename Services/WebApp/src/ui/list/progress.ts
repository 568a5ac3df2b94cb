// What the progress of a list counts.
import { useMemo } from "react";
import { groceries } from "../../groceries/catalogue";
import type { Item, ListSummary, Model } from "../../model/types";

const tripMilliseconds = 12 * 3_600_000;

/** On a list for shopping, what was ticked on an earlier trip does not count. On a packing list it does. */
export function counted(items: readonly Item[], now = Date.now()): readonly Item[] {
    const current = items.filter(({ checked, updatedMilliseconds }) => !checked || now - updatedMilliseconds < tripMilliseconds);
    return current.length < items.length && groceries.get().isShopping(items) ? current : items;
}

/** For a list that is not open. */
export function useProgress(model: Model, list: ListSummary): { done: number; count: number } {
    const { id, itemCount, openCount } = list;
    const count = useMemo(() => openCount > 0 && openCount < itemCount ? counted(model.peek(id)?.items ?? []).length : itemCount, [list]);
    return { done: count - openCount, count };
}
