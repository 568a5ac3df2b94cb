// The products of one list, as they are until one of them changes.
import { productRules, type Product, type StoredProduct } from "../../core/products";
import { learnThings, thingOf } from "../../core/things";
import type { EntryView } from "../storage/rows";
import { storedProduct } from "../storage/wishes";

export class ListProducts {
    readonly all: readonly Product[];
    readonly stored: readonly StoredProduct[];
    private readonly things = new Map<string, { product: Product; entries: readonly string[] }>();

    constructor(views: Iterable<readonly [string, EntryView]>) {
        this.stored = [...views].sort(([left], [right]) => left < right ? -1 : 1).map(([id, view]) => storedProduct(id, view));
        const groups = (this.stored.length > 0 ? productRules.all(this.stored) : []).map(({ entries, ...product }) => ({ product, entries }));
        this.all = groups.map(({ product }) => product);
        learnThings(this.all);
        for (const group of groups) for (const thing of thingsOf(group.product)) this.things.set(thing, group);
    }

    of(thing: string): Product | undefined {
        return this.things.get(thing)?.product;
    }

    /** The entries that the rules need for these things. */
    storedFor(things: readonly string[]): StoredProduct[] {
        const ids = new Set(things.flatMap((thing) => this.things.get(thing)?.entries ?? []));
        return this.stored.filter(({ id }) => ids.has(id));
    }
}

export const thingsOf = ({ name, aliases = [] }: Product): string[] => [name, ...aliases].map(thingOf);
