// The order of the categories in a shop: as people have arranged it, and as it is learnt from their
// trips. Pure.
import { traitsOf } from "../../../core/kinds";
import type { Item, Kind, Shop, Tick } from "../../../model/types";

/** Compares two categories by where a shop usually has them. */
export type UsualOrder = (a: string, b: string) => number;

/** The categories of the list and those that the shop knows, in the order of the shop. New sections come last. */
export function aislesOf({ items, kind }: { items: readonly Item[]; kind?: Kind | null }, shop: Shop, usualOrder: UsualOrder): string[] {
    const used = items.flatMap(({ category }) => category ?? []);
    return kind && traitsOf({ kind }).sections ? [...new Set([...shop.aisles, ...used])] : inOrder(shop.aisles, used, usualOrder);
}

/**
 * Adds categories that the shop does not know yet to those that it knows. Each gets the place where
 * it agrees with the usual order of as many others as possible.
 */
export function inOrder(known: readonly string[], categories: readonly string[], usualOrder: UsualOrder): string[] {
    const aisles = [...known];
    const fresh = new Set(categories);
    for (const category of known) fresh.delete(category);
    for (const category of [...fresh].sort(usualOrder)) {
        let [place, best, agreeing] = [0, 0, 0];
        aisles.forEach((other, index) => {
            agreeing += usualOrder(other, category) < 0 ? 1 : -1;
            if (agreeing >= best) [place, best] = [index + 1, agreeing];
        });
        aisles.splice(place, 0, category);
    }
    return aisles;
}

/** The order after the category at `place` of `shown` has been moved there. `shown` are some of all `aisles`. */
export function rearranged(aisles: readonly string[], shown: readonly string[], place: number): string[] {
    const category = shown[place];
    const others = aisles.filter((other) => other !== category);
    others.splice(place > 0 ? others.indexOf(shown[place - 1]) + 1 : others.indexOf(shown[1]), 0, category);
    return others;
}

/**
 * The categories in which a person ticked something off on a trip, in that order. What has been
 * unticked since was a mistake.
 */
export function tickedCategories(trip: readonly Tick[], items: readonly Item[]): string[] {
    const open = new Set(items.filter(({ checked }) => !checked).map(({ id }) => id));
    return trip.filter(({ item }) => !open.has(item)).map(({ category }) => category);
}

/** How far a category moves after one trip. So something forgotten and fetched later changes little. */
const placesMax = 3;

/**
 * What a trip teaches about the order of a shop. `ticked` are the categories of the items, in the
 * order in which they were ticked off.
 *
 * Most categories were ticked in the order that is known already, and stay where they are. Each of
 * the others moves towards the place between them where it was ticked, but only a few places.
 * Categories that were not ticked stay too.
 */
export function learn(aisles: readonly string[], ticked: readonly string[]): string[] {
    const target = new Map(walked(aisles, ticked).map((category, place) => [category, place]));
    const learnt = [...aisles];
    for (let places = 0; places < placesMax; places++) {
        for (let index = 1; index < learnt.length; index++) {
            const [before, after] = [learnt[index - 1], learnt[index]];
            if (target.get(before)! < target.get(after)!) continue;
            [learnt[index - 1], learnt[index]] = [after, before];
            index++; // neither of them moves again in this round
        }
    }
    return learnt;
}

/** The order of a shop in which all that was ticked was ticked, with as few categories as possible moved. */
function walked(aisles: readonly string[], ticked: readonly string[]): string[] {
    const seen = inOrderSeen(ticked).filter((category) => aisles.includes(category));
    const staying = longestRun(seen.map((category) => aisles.indexOf(category)));
    const order = [...aisles];
    seen.forEach((category, index) => {
        if (staying.has(index)) return;
        const from = order.indexOf(category);
        order.splice(from, 1);
        const next = seen.find((_, other) => other > index && staying.has(other));
        const first = index === 0 ? 0 : order.indexOf(seen[index - 1]) + 1;
        const last = next === undefined ? order.length : order.indexOf(next);
        order.splice(Math.min(Math.max(from, first), last), 0, category);
    });
    return order;
}

/** Each category once, by the middle one of its ticks, of two the first. */
function inOrderSeen(ticked: readonly string[]): string[] {
    const places = new Map<string, number[]>();
    ticked.forEach((category, place) => places.set(category, [...places.get(category) ?? [], place]));
    const middle = (category: string): number => places.get(category)!.at(places.get(category)!.length - 1 >> 1)!;
    return [...places.keys()].sort((a, b) => middle(a) - middle(b));
}

/** The indices of the longest run of numbers that rise, of which some between may be left out. */
function longestRun(numbers: readonly number[]): Set<number> {
    const runs: number[][] = [];
    numbers.forEach((number, index) => {
        const earlier = runs.filter((run) => numbers[run.at(-1)!]! < number);
        runs.push([...earlier.reduce((best, run) => run.length > best.length ? run : best, []), index]);
    });
    return new Set(runs.reduce((best, run) => run.length > best.length ? run : best, []));
}
