// Which category an item gets by itself. Pure.
//
// 1. What this person called it before, if that is a word of their own.
// 2. Otherwise the catalogue's aisle, by the name that the list already has for it, be it in another
//    language. So a shared list has one heading for each aisle.
// 3. None in lists that are not for shopping, and in lists that have categories of their own and
//    none of the catalogue's.
import { createStore } from "../store";
import type { Catalogue } from "./catalogue";

/** The catalogue in the person's language; null until it has been fetched. */
export const groceries = createStore<Catalogue | null>(null);

interface Named {
    name: string;
    category: string | null;
}

/** How many of the latest items tell what a list is for. */
const latestMax = 200;
const strangersMax = 2;

/**
 * Whether a list is for shopping. It is, unless more of its items are unknown to the catalogue than
 * known; a few unknown ones do not count yet.
 */
export function isShopping(catalogue: Catalogue, items: readonly Named[]): boolean {
    let strangers = 0;
    for (const { name, category } of items.slice(-latestMax)) {
        const isKnown = catalogue.find(name) !== null || category !== null && catalogue.aisleNamed(category) !== null;
        strangers += isKnown ? -1 : 1;
    }
    return strangers <= strangersMax;
}

/**
 * Tells the category for a new item of a list. `own` is the category that the person gave this name
 * before; empty if they want none, and null if they never said.
 */
export type Categorise = (name: string, own: string | null) => string | null;

export function categoriesFor(catalogue: Catalogue | null, items: readonly Named[]): Categorise {
    if (!catalogue) return (_, own) => own || null;
    const used = new Set(items.flatMap(({ category }) => category ?? []));
    const aisles = new Map([...used].map((category) => [catalogue.aisleNamed(category), category]));
    const isForeign = used.size > 0 && [...aisles.keys()].every((known) => known === null);
    const guesses = !isForeign && isShopping(catalogue, items);
    return (name, own) => {
        if (own !== null && !catalogue.isHeading(own)) return own || null;
        const aisle = own === null ? catalogue.find(name)?.aisle ?? null : catalogue.aisleNamed(own);
        return aisle === null ? null : aisles.get(aisle) ?? (guesses ? catalogue.aisles[aisle] : null);
    };
}
