// Remembers the names of items that this person has added, and the categories that they gave them,
// to suggest them later. This stays on the device. The catalogue of groceries suggests the rest.
import { fold, folding } from "../core/fold";
import { groceries } from "../groceries/catalogue";
import type { Transaction } from "./storage/database";
import type { Replica } from "./storage/replica";
import type { HabitRow } from "./storage/rows";
import type { ItemDraft, Suggestion } from "./types";

const listsMax = 20;
/** How many things are offered to buy again, and how many names are looked at to find them. */
const usualMax = 60;
const consideredMax = 500;
/** After this time a thing counts half as usual. */
const halfLifeMilliseconds = 45 * 86_400_000;

export { fold };

/** The key of a stored row, in every release. It keeps accents, so "avô" and "avó" have a row each. */
const keyOf = (name: string): string => name.trim().toLocaleLowerCase();

const foldedName = folding(({ shown }: HabitRow) => shown);

/**
 * Remembers added items, in the transaction that adds them. The caller keeps the returned rows in
 * memory once it is committed. `uses` is 0 if an item was not added, but only got a category.
 */
export function note(
    transaction: Transaction, known: (name: string) => HabitRow | undefined, list: string, drafts: readonly ItemDraft[], uses = 1,
): HabitRow[] {
    const noted = new Map<string, HabitRow>();
    for (const draft of drafts) {
        const name = keyOf(draft.name);
        const before = noted.get(name) ?? known(name);
        const row: HabitRow = {
            ...before, name, shown: draft.name.trim(), category: draft.category ?? before?.category ?? null,
            count: (before?.count ?? 0) + uses, at: Date.now(), lists: [list, ...(before?.lists ?? []).filter((id) => id !== list)].slice(0, listsMax),
        };
        noted.set(name, row);
        transaction.put("habit", row);
    }
    return [...noted.values()];
}

/** Takes a name out of the suggestions, or puts it back. */
export async function setForgotten(replica: Replica, name: string, isForgotten: boolean): Promise<void> {
    const known = replica.habits.get(keyOf(name));
    if (!known) return;
    const row = { ...known, isForgotten };
    await replica.run(async (transaction) => transaction.put("habit", row));
    replica.habits.set(row.name, row);
}

/** Tells the category that an item of a name gets on the list if none is given. */
export function categoriser(replica: Replica, list: string): (name: string) => string | null {
    const categorise = groceries.get().categoriser(replica.library.items(list));
    return (name) => categorise(name, replica.habits.get(keyOf(name))?.category ?? null);
}

/** Those of the catalogue's names that are not among `taken`, in singular or plural. */
function without(offered: readonly string[], taken: readonly string[]): string[] {
    if (offered.length === 0) return [];
    const catalogue = groceries.get();
    const [keys, takenKeys] = [catalogue.keys(offered), new Set(catalogue.keys(taken))];
    return offered.filter((_, index) => !takenKeys.has(keys[index]));
}

/**
 * Suggests names that contain what was typed. Names that begin with it come first, then names with
 * a word that does; within these, names used on this list and often used ones. What is left of
 * `limit` is filled from the catalogue.
 */
export function suggest(replica: Replica, list: string, typed: string, limit: number): Suggestion[] {
    const wanted = fold(typed);
    if (wanted === "") return [];
    const open = new Set(replica.library.items(list).filter(({ checked }) => !checked).map(({ name }) => keyOf(name)));
    const found: { row: HabitRow; rank: number }[] = [];
    for (const row of replica.habits.values()) {
        const name = foldedName(row);
        const place = name.indexOf(wanted);
        if (place < 0 || row.isForgotten || open.has(row.name)) continue;
        const starts = place === 0 ? 1_000 : name[place - 1] === " " ? 500 : 0;
        found.push({ row, rank: starts + (row.lists.includes(list) ? 200 : 0) + Math.min(row.count, 100) });
    }
    found.sort((left, right) => right.rank - left.rank || right.row.at - left.row.at);
    const names = found.slice(0, limit).map(({ row }) => row.shown);
    const catalogue = groceries.get();
    const offered = names.length < limit && catalogue.isShopping(replica.library.items(list)) ? catalogue.suggest(typed) : [];
    names.push(...without(offered, [...names, ...open]).slice(0, limit - names.length));
    const categoryOf = categoriser(replica, list);
    const isListed = (name: string): boolean => {
        const thing = catalogue.find(name);
        return Boolean(thing && catalogue.key(thing.name) === catalogue.key(name));
    };
    return names.map((name, place) => ({ name, category: categoryOf(name), isForgettable: place < found.length && !isListed(name) }));
}

/**
 * What this person may want to buy again, the most usual first: what they add often and lately, then
 * the commonest things of the catalogue. Of what was only on other lists, groceries are offered.
 */
export function usual(replica: Replica, list: string, now: number): Suggestion[] {
    const catalogue = groceries.get();
    const ranked = [...replica.habits.values()].filter((row) => !row.isForgotten).map((row) =>
        ({ row, rank: row.count * 0.5 ** ((now - row.at) / halfLifeMilliseconds) * (row.lists.includes(list) ? 3 : 1) }));
    ranked.sort((left, right) => right.rank - left.rank);
    const names = ranked.slice(0, consideredMax).filter(({ row }) => row.lists.includes(list) || catalogue.find(row.name))
        .slice(0, usualMax).map(({ row }) => row.shown);
    names.push(...without(catalogue.common, names).slice(0, usualMax - names.length));
    const categoryOf = categoriser(replica, list);
    return names.map((name) => {
        const aisle = catalogue.find(name)?.aisle;
        const category = categoryOf(name) ?? (aisle === undefined ? null : catalogue.aisles[aisle]);
        return { name, category, isOwn: replica.habits.has(keyOf(name)) };
    });
}

export function categories(replica: Replica, list: string): string[] {
    const here = replica.library.items(list).map(({ category }) => category);
    const elsewhere = [...replica.habits.values()].sort((left, right) => right.count - left.count).map(({ category }) => category);
    const used = [...new Set([...here, ...elsewhere])].filter((category): category is string => Boolean(category));
    const catalogue = groceries.get();
    if (!catalogue.isShopping(replica.library.items(list))) return used;
    const named = new Set(used.map((category) => catalogue.aisleNamed(category)));
    return [...used, ...catalogue.aisles.filter((_, aisle) => !named.has(aisle))];
}

/**
 * Also suggests the names of items that are on this device's lists without having been typed here.
 */
export function learnFrom(replica: Replica): void {
    for (const list of replica.library.shelved) {
        for (const item of replica.library.items(list)) {
            const name = keyOf(item.name);
            if (replica.habits.has(name)) continue;
            replica.habits.set(name, {
                name, shown: item.name, category: item.category, count: 1, at: item.updatedMilliseconds, lists: [list],
            });
        }
    }
}
