// The usual order of aisles in a shop, by which categories are sorted. It is remembered, so that no
// heading moves when the catalogue arrives.
import { remember, remembered } from "../remember";
import { createStore } from "../store";

type Places = Readonly<Record<string, number>>;

/** The places of aisles by their names in all languages, in lower case. */
export const places = createStore<Places>(JSON.parse(remembered("aisles") ?? "{}") as Places);

export function setPlaces(aisles: readonly { names: readonly (readonly string[])[] }[]): void {
    const found = Object.fromEntries(aisles.flatMap(({ names }, place) => names.flat().map((name) => [name.toLowerCase(), place])));
    const text = JSON.stringify(found);
    if (text === remembered("aisles")) return;
    remember("aisles", text);
    places.set(found);
}

/** Sorts by the order of the shop. Categories that it does not have come behind, by `compare`. */
export function inShop(places: Places, compare: (a: string, b: string) => number): (a: string, b: string) => number {
    const place = (category: string) => places[category.toLowerCase()] ?? Infinity;
    return (a, b) => (place(a) === place(b) ? compare(a, b) : place(a) - place(b));
}
