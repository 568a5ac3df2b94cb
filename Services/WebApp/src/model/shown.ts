// One document as the screens show it, kept in memory.
import { toHex } from "../core/bytes";
import { collections, fields, keyText, replicasOf } from "../core/forms";
import { shownPerson } from "./guestNames";
import { ListRows } from "./listRows";
import { ListProducts } from "./products/listProducts";
import { photoIn } from "./storage/wishes";
import { bytes, integer, text, type DocumentRow, type EntryView } from "./storage/rows";

/** What was read from the database to update one document on the screen. */
export interface Reading {
    row: DocumentRow;
    /** The entries that changed, by `keyText`; null if the entry is gone. */
    entries: (readonly [string, EntryView | null])[];
    /** By how much the number of waiting operations has changed, for each entry. */
    waiting: Iterable<readonly [string, number]>;
    /** Since when the oldest of them waits. */
    pendingSince: number | null;
}

type Place = readonly [position: string, id: string];
const compare = ([left, a]: Place, [right, b]: Place): number => left < right || left === right && a < b ? -1 : 1;

export class Shown {
    readonly views = new Map<string, EntryView>();
    /** The same by collection and id: few members are found quickly beside thousands of items. */
    private readonly collections = new Map<number, Map<string, EntryView>>();
    /** How many operations on each entry wait for the server, by `keyText`. */
    readonly waiting = new Map<string, number>();
    pending = 0;
    pendingSince: number | null = null;
    /** Those of the waiting operations that only keep the list's memory. */
    private unseen = 0;
    readonly rows = new ListRows(this, (left, right) => compare(this.placeOf(left), this.placeOf(right)));
    /** The photo of each item and product that has one, by `keyText`. */
    readonly photos = new Map<string, string>();
    private knownProducts: ListProducts | null = null;
    private order: string[] | null = null;
    /** Usernames of the members, by the digits with which the ids of their replicas begin. */
    private names: ReadonlyMap<string, string | null> | null = null;

    constructor(public row: DocumentRow) {}

    take(reading: Reading): void {
        this.row = reading.row;
        for (const [key, view] of reading.entries) {
            const before = this.views.get(key);
            if (!view || !before || positionOf(view) !== positionOf(before)) this.order = null;
            this.put(key, view);
            this.touch(key);
        }
        if (reading.entries.some(([key]) => key.startsWith(String(collections.members)))) {
            this.names = null;
            for (const [id] of this.in(collections.items)) this.rows.touch(id);
        }
        for (const [key, more] of reading.waiting) {
            const count = (this.waiting.get(key) ?? 0) + more;
            if (count > 0) this.waiting.set(key, count);
            else this.waiting.delete(key);
            this.touch(key);
            this.pending += more;
            if (Number(key.slice(0, -32)) >= collections.retired) this.unseen += more;
        }
        this.pendingSince = reading.pendingSince;
    }

    /** How many changes wait, as people count them. 0 only if no operation does. */
    get changes(): number {
        return Math.max(this.pending - this.unseen, Math.min(1, this.pending));
    }

    private touch(key: string): void {
        if (key.startsWith(String(collections.items))) this.rows.touch(key.slice(-32));
    }

    private put(key: string, view: EntryView | null): void {
        const [collection, id] = [Number(key.slice(0, -32)), key.slice(-32)];
        const entries = this.collections.get(collection) ?? new Map<string, EntryView>();
        this.collections.set(collection, entries);
        if (collection === collections.products) this.knownProducts = null;
        const photo = collection !== collections.retired && photoIn(view);
        if (photo) this.photos.set(key, photo);
        else this.photos.delete(key);
        if (view) {
            this.views.set(key, view);
            entries.set(id, view);
        } else {
            this.views.delete(key);
            entries.delete(id);
        }
    }

    get products(): ListProducts {
        return this.knownProducts ??= new ListProducts(this.in(collections.products));
    }

    entry(id: string): EntryView | undefined {
        return this.collections.get(collections.items)?.get(id);
    }

    isWaiting(id: string): boolean {
        return this.waiting.has(keyText({ collection: collections.items, id }));
    }

    private placeOf(id: string): Place {
        return [positionOf(this.entry(id)!), id];
    }

    /** Ids of the items in the order that people arranged: by position, then by id. */
    get ordered(): readonly string[] {
        if (!this.order) {
            const keyed = [...this.in(collections.items)].map(([id, view]) => [positionOf(view), id] as const);
            keyed.sort(compare);
            this.order = keyed.map(([, id]) => id);
        }
        return this.order;
    }

    /**
     * The member that a replica belongs to. Null if it belongs to nobody who is a member now, or to
     * a gateway, which writes for anyone.
     */
    username(replica: string): string | null {
        this.names ??= new Map([...this.in(collections.members)].map(([user, view]) => [replicasOf(user), memberName(view)]));
        return this.names.get(replica.slice(0, 8)) ?? null;
    }

    /** The name of a member; null if nobody who is a member now has this id. */
    member(user: string): string | null {
        const view = this.views.get(keyText({ collection: collections.members, id: user }));
        return integer(view, fields.role) === null ? null : memberName(view);
    }

    in(collection: number): ReadonlyMap<string, EntryView> {
        return this.collections.get(collection) ?? new Map();
    }
}

const positionOf = (view: EntryView): string => toHex(bytes(view, fields.position));

export function memberName(view: EntryView | undefined): string | null {
    const name = text(view, fields.memberName);
    return name && shownPerson(name);
}
