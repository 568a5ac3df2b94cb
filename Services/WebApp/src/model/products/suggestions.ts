// Suggests what to add, from the products and items of this person's lists, and then from the
// catalogue of groceries. It uses nothing that only this device has.
import { daysBetween, today } from "../../core/dates";
import { fold, folding } from "../../core/fold";
import { traitsOf } from "../../core/kinds";
import type { Wish } from "../../core/rules";
import { bareName, thingOf } from "../../core/things";
import { groceries, type GuessingWish } from "../../groceries/catalogue";
import type { Library } from "../library";
import { isClearable, type ID, type Suggestion } from "../types";

/** How many things are offered to buy again, and how many are looked at to find them. */
const usualMax = 60;
const consideredMax = 500;
/** After this time a thing counts half as usual. */
const halfLifeDays = 45;

/** A product of a list, or an item that it has no product for. */
interface Known {
    list: ID;
    thing: string;
    name: string;
    /** Empty if it is to have none, and null if nobody has said. */
    category: string | null;
    /** How often it was bought, and when last. */
    uses: number;
    day: string;
    isHidden: boolean;
    photo?: string;
}

const foldedName = folding(({ name }: Known) => name);
const ofList = new WeakMap<object, { products: object; known: Known[] }>();
const ofLists = new WeakMap<object, Map<string, Known[]>>();

function knownOn(library: Library, list: ID): Known[] {
    const [items, products] = [library.items(list), library.products(list)];
    const cached = ofList.get(items);
    if (cached?.products === products) return cached.known;
    const things = new Map(products.all.map(({ name, category = null, uses, lastUsed = "1970-01-01", hidden = false, photo }): [string, Known] =>
        [thingOf(name), { list, thing: thingOf(name), name, category, uses, day: lastUsed, isHidden: hidden, photo }]));
    for (const item of items) {
        const [thing, day] = [thingOf(products.of(item.thing)?.name ?? item.name), today(new Date(item.updatedMilliseconds))];
        const known = things.get(thing) ?? { list, thing, name: bareName(item.name), category: item.wishes.every(({ wish }) => wish.guessed) ? null : item.category, uses: 0, day, isHidden: false };
        // It is bought, though nobody has put it away yet.
        things.set(thing, isClearable(item) ? { ...known, uses: known.uses + 1, day: day > known.day ? day : known.day } : known);
    }
    const known = [...things.values()];
    ofList.set(items, { products, known });
    return known;
}

/** What the lists with products know, by thing, with the list that has bought it most often first. */
function everywhere(library: Library): Map<string, Known[]> {
    const lists = library.lists.get();
    let things = ofLists.get(lists);
    if (things) return things;
    ofLists.set(lists, things = new Map());
    for (const { id } of lists.filter((list) => traitsOf(list).products)) {
        for (const known of knownOn(library, id)) {
            const others = things.get(known.thing);
            if (!others) things.set(known.thing, [known]);
            else if (known.uses > others[0].uses) others.unshift(known);
            else others.push(known);
        }
    }
    return things;
}

/** One for each thing that is not hidden: the list's own, if it has one. */
function offered(library: Library, list: ID): Known[] {
    const { kind } = library.settings(list);
    if (!traitsOf({ kind }).pictures) {
        const alike = library.lists.get().flatMap((other) => other.kind === kind ? knownOn(library, other.id) : []);
        return [...new Map(alike.map((known) => [known.thing, known])).values()].filter(({ isHidden }) => !isHidden);
    }
    const products = library.products(list);
    return [...everywhere(library)].flatMap(([thing, all]) => {
        const own = all.find((known) => known.list === list);
        return own?.isHidden || !own && (products.of(thing) || all.some(({ isHidden }) => isHidden)) ? [] : own ?? all[0];
    });
}

/** The lists that make a name be suggested for this one. */
export function sources(library: Library, list: ID, name: string): ID[] {
    const lists = [...new Set(everywhere(library).get(thingOf(name))?.map((known) => known.list))];
    return lists.includes(list) ? [list] : lists;
}

/** Empty if the thing is to have none, and null if nobody has said. */
export const categoryOnOtherLists = (library: Library, thing: string): string | null =>
    everywhere(library).get(thing)?.find(({ category }) => category !== null)?.category ?? null;

/** The categories that items of these names get on the list if none is given. */
export function categoriesOf(library: Library, list: ID, names: readonly string[]): (string | null)[] {
    const { kind } = library.settings(list);
    if (!traitsOf({ kind }).products || names.length === 0) return names.map(() => null);
    const things = names.map(thingOf);
    const products = things.map((thing) => library.products(list).of(thing)?.category ?? null);
    const elsewhere = things.map((thing) => categoryOnOtherLists(library, thing));
    return groceries.get().categories(names, wishesForGuessing(library, list, things), kind, { products, elsewhere });
}

/** As `ListStore.wishesForGuessing`. A list with a kind needs of its latest items only their languages. */
export function wishesForGuessing(library: Library, list: ID, things: readonly string[]): GuessingWish[] {
    const wishes = library.wishes(list);
    const wanted = new Set(things);
    const firstLatest = wishes.length - groceries.get().latestMax;
    const hasKind = Boolean(library.settings(list).kind);
    const categories = new Set<Wish["category"]>();
    const languages = new Set<Wish["language"]>();
    const telling: GuessingWish[] = [];
    wishes.forEach(({ id, name, category, guessed, language }, index) => {
        const isLatest = index >= firstLatest;
        const tellsOfList = isLatest && (!hasKind || !languages.has(language));
        if (tellsOfList || !categories.has(category) || wanted.has(thingOf(name))) telling.push({ id, name, category, guessed, language });
        categories.add(category);
        if (isLatest) languages.add(language);
    });
    return telling;
}

/** Those of the catalogue's names that are not among `taken`, in singular or plural. */
function without(names: readonly string[], taken: readonly string[]): string[] {
    if (names.length === 0) return [];
    const catalogue = groceries.get();
    const [keys, takenKeys] = [catalogue.keys(names), new Set(catalogue.keys(taken))];
    return names.filter((_, index) => !takenKeys.has(keys[index]));
}

const byName = (left: Known, right: Known): number => left.thing < right.thing ? -1 : 1;

/**
 * Suggests names that contain what was typed. Names that begin with it come first, then names with
 * a word that does; within these, those of this list and often bought ones. What is left of `limit`
 * is filled from the catalogue.
 */
export function suggest(library: Library, list: ID, typed: string, limit: number): Suggestion[] {
    const wanted = fold(typed);
    if (wanted === "") return [];
    const open = library.items(list).filter(({ checked }) => !checked);
    const openThings = new Set(open.map(({ thing }) => thing));
    const found = offered(library, list).flatMap((known) => {
        const name = foldedName(known);
        const place = name.indexOf(wanted);
        if (place < 0 || openThings.has(known.thing)) return [];
        const starts = place === 0 ? 1_000 : name[place - 1] === " " ? 500 : 0;
        return { known, rank: starts + (known.list === list ? 200 : 0) + Math.min(known.uses, 100) };
    });
    found.sort((left, right) => right.rank - left.rank || daysBetween(left.known.day, right.known.day) || byName(left.known, right.known));
    const names = found.slice(0, limit).map(({ known }) => known.name);
    const catalogue = groceries.get();
    const more = names.length < limit && catalogue.isShopping(library.items(list), library.settings(list).kind) ? catalogue.suggest(typed) : [];
    names.push(...without(more, [...names, ...open.map(({ name }) => name)]).slice(0, limit - names.length));
    const categories = categoriesOf(library, list, names);
    const isForgettable = (name: string): boolean => {
        const good = catalogue.find(name);
        return !(good && catalogue.key(good.name) === catalogue.key(name)) && sources(library, list, name).some((each) => library.mayEdit(each));
    };
    return names.map((name, place) => ({ name, category: categories[place], isForgettable: place < found.length && isForgettable(name) }));
}

/**
 * What may be wanted again, the most usual first: what is bought often and lately, then the commonest
 * things of the catalogue. Of what was only on other lists, groceries are offered. All that was
 * bought from this list in the week before its last trip is there.
 */
export function usual(library: Library, list: ID, day: string): Suggestion[] {
    const catalogue = groceries.get();
    const ranked = offered(library, list).map((known) =>
        ({ known, rank: (known.uses || 0.5) * 0.5 ** (Math.max(0, daysBetween(known.day, day)) / halfLifeDays) * (known.list === list ? 3 : 1) }));
    const all = ranked.sort((left, right) => right.rank - left.rank || byName(left.known, right.known)).map(({ known }) => known);
    const bought = all.filter((known) => known.list === list && known.uses > 0);
    const last = bought.reduce((last, known) => known.day > last ? known.day : last, "");
    const lately = new Set(bought.filter((known) => daysBetween(known.day, last) < 7).slice(0, consideredMax));
    const best = all.slice(0, consideredMax).filter((known) => known.list === list || catalogue.find(known.name)).slice(0, usualMax);
    const own = [...new Set([...best, ...lately])];
    const hidden = library.products(list).all.filter((product) => product.hidden);
    const common = without(catalogue.common, [...own, ...hidden].map(({ name }) => name)).slice(0, Math.max(0, usualMax - own.length));
    const names = [...own.map(({ name }) => name), ...common];
    const categories = categoriesOf(library, list, names);
    const suggestion = (name: string): Suggestion => {
        const aisle = catalogue.find(name)?.aisle;
        return { name, category: categories[names.indexOf(name)] ?? (aisle === undefined ? null : catalogue.aisles[aisle]) };
    };
    return [
        ...own.map((known) => ({ ...suggestion(known.name), uses: known.uses, isRecent: lately.has(known), photo: known.photo })),
        ...common.map(suggestion),
    ];
}

export function categories(library: Library, list: ID): string[] {
    const here = library.items(list).flatMap(({ category }) => category ?? []);
    if (traitsOf(library.settings(list)).sections) return [...new Set(here)];
    const known = [...everywhere(library).values()].flat().sort((left, right) => Number(right.list === list) - Number(left.list === list) || right.uses - left.uses);
    const used = [...new Set([...here, ...known.map(({ category }) => category)])].filter((category): category is string => Boolean(category));
    const catalogue = groceries.get();
    if (!catalogue.isShopping(library.items(list), library.settings(list).kind)) return used;
    const named = new Set(used.map((category) => catalogue.aisleNamed(category)));
    return [...used, ...catalogue.aisles.filter((_, aisle) => !named.has(aisle))];
}
