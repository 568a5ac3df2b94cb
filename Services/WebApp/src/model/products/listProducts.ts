// The products of one list, as they are until one of them changes.
import { productsOf, type Product } from "../../core/products";
import { learnThings, thingOf } from "../../core/things";
import type { EntryView } from "../storage/rows";
import { storedProduct } from "../storage/wishes";

export class ListProducts {
    readonly all: readonly Product[];
    private readonly things = new Map<string, { product: Product; entries: readonly string[] }>();

    constructor(views: Iterable<readonly [string, EntryView]>) {
        const stored = [...views].sort(([left], [right]) => left < right ? -1 : 1).map(([id, view]) => storedProduct(id, view));
        const groups = (stored.length > 0 ? productsOf(stored) : []).map(([product, entries]) => ({ product, entries }));
        this.all = groups.map(({ product }) => product);
        learnThings(this.all);
        for (const group of groups) for (const thing of thingsOf(group.product)) this.things.set(thing, group);
    }

    of(thing: string): Product | undefined {
        return this.things.get(thing)?.product;
    }

    /** The entries that the rules need for these things. */
    idsFor(things: readonly string[]): string[] {
        return [...new Set(things.flatMap((thing) => this.things.get(thing)?.entries ?? []))].sort();
    }
}

export const thingsOf = ({ name, aliases = [] }: Product): string[] => [name, ...aliases].map(thingOf);
