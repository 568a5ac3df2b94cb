// Finds a row again after the list has changed. Its id is that of its first wish, which may be gone.
import type { Item } from "../../../model/types";

export function follow(items: readonly Item[], before: Item): Item | undefined {
    const ids = new Set(before.wishes.map(({ wish }) => wish.id));
    return items.find(({ id }) => id === before.id) ?? items.find(({ wishes }) => wishes.some(({ wish }) => ids.has(wish.id)));
}
