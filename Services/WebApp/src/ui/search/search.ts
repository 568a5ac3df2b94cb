// Finds lists and items by words in their names, methods, notes and categories. Pure.
import { fold } from "../../core/fold";
import type { ID, Item, ListSummary } from "../../model/types";
import { foldedText } from "../list/rows/rows";

export interface FoundList {
    list: ListSummary;
    /** The items found in the list, open ones first. None if only its name or its method was found. */
    items: Item[];
}

/** Lists in use come first, then templates, then archived ones. */
const rank = ({ template, archived }: ListSummary): number => archived ? 2 : template ? 1 : 0;

/**
 * All words must be in an item, or in the name and the method of a list. Case and accents do not matter. At most
 * `max` items are returned; `left` counts the others.
 */
export function search(
    lists: readonly ListSummary[], itemsOf: (list: ID) => readonly Item[], text: string, max: number,
    methodOf: (list: ID) => string = () => "",
): { found: FoundList[]; count: number; left: number } {
    const words = fold(text).split(/\s+/u).filter(Boolean);
    const has = (text: string): boolean => words.every((word) => text.includes(word));
    const found: FoundList[] = [];
    let [count, shown] = [0, 0];
    if (words.length === 0) return { found, count, left: 0 };
    for (const list of lists.filter(({ trashed }) => !trashed).sort((a, b) => rank(a) - rank(b))) {
        const items = itemsOf(list.id).filter((item) => has(foldedText(item)));
        const ordered = [...items.filter(({ checked }) => !checked), ...items.filter(({ checked }) => checked)].slice(0, max - shown);
        if (ordered.length > 0 || has(fold(`${list.name}\n${methodOf(list.id)}`))) found.push({ list, items: ordered });
        count += items.length;
        shown += ordered.length;
    }
    return { found, count: count + found.filter(({ items }) => items.length === 0).length, left: count - shown };
}
