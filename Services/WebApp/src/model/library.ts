// What the screens show of the replica, kept in memory: the entries of every document, and the
// lists, items and members made of them.
import { toHex } from "../core/bytes";
import { today } from "../core/dates";
import { collections, fields, keyText, replicasOf } from "../core/forms";
import { rules } from "../core/rules";
import { ListRows } from "./listRows";
import { bytes, integer, text, troubles, truth, type DeviceRow, type DocumentRow, type EntryView } from "./storage/rows";
import { Cell } from "./stores";
import type { Invitation, Item, ListContent, ListSummary, Member, Role, Shop, Store, Wish } from "./types";

const headText = keyText({ collection: collections.head, id: "0".repeat(32) });
export const usualShop = "0".repeat(32);
const roles: Record<number, Role> = { 1: "owner", 2: "editor", 3: "viewer" };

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

class Shown {
    readonly views = new Map<string, EntryView>();
    /** The same by collection and id: few members are found quickly beside thousands of items. */
    private readonly collections = new Map<number, Map<string, EntryView>>();
    /** How many operations on each entry wait for the server, by `keyText`. */
    readonly waiting = new Map<string, number>();
    pending = 0;
    pendingSince: number | null = null;
    readonly rows = new ListRows(this, (left, right) => compare(this.placeOf(left), this.placeOf(right)));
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
        }
        this.pendingSince = reading.pendingSince;
    }

    private touch(key: string): void {
        if (key.startsWith(String(collections.items))) this.rows.touch(key.slice(-32));
    }

    private put(key: string, view: EntryView | null): void {
        const [collection, id] = [Number(key.slice(0, -32)), key.slice(-32)];
        const entries = this.collections.get(collection) ?? new Map<string, EntryView>();
        this.collections.set(collection, entries);
        if (view) {
            this.views.set(key, view);
            entries.set(id, view);
        } else {
            this.views.delete(key);
            entries.delete(id);
        }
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
        this.names ??= new Map([...this.in(collections.members)].map(([user, view]) => [replicasOf(user), text(view, fields.memberName)]));
        return this.names.get(replica.slice(0, 8)) ?? null;
    }

    /** The name of a member; null if nobody who is a member now has this id. */
    member(user: string): string | null {
        const view = this.views.get(keyText({ collection: collections.members, id: user }));
        return integer(view, fields.role) === null ? null : text(view, fields.memberName);
    }

    in(collection: number): Iterable<readonly [string, EntryView]> {
        return this.collections.get(collection) ?? [];
    }
}

const troubleOf = (shown: Shown | undefined): ListSummary["trouble"] => troubles[shown?.row.trouble ?? 0] ?? null;
const positionOf = (view: EntryView): string => toHex(bytes(view, fields.position));

export class Library {
    readonly lists = new Cell<readonly ListSummary[]>([]);
    /** Lists that this page shows. */
    readonly open = new Set<string>();
    private readonly documents = new Map<string, Shown>();
    private readonly contents = new Map<string, Cell<ListContent | null>>();
    private readonly summaries = new Map<string, ListSummary>();
    private readonly present = new Map<string, readonly string[]>();
    private isLoaded = false;
    private day = today();

    constructor(public device: DeviceRow, private readonly onOpen: () => void) {}

    // Reading

    get ids(): string[] {
        return [...this.documents.keys()];
    }

    row(id: string): DocumentRow | undefined {
        return this.documents.get(id)?.row;
    }

    view(document: string, collection: number, id: string): EntryView | undefined {
        return this.documents.get(document)?.views.get(keyText({ collection, id }));
    }

    onShelf(list: string): EntryView | undefined {
        return this.view(this.device.shelf, collections.items, list);
    }

    /** The lists that are on the person's shelf. */
    get shelved(): string[] {
        return this.ids.filter((id) => this.onShelf(id) !== undefined);
    }

    name(list: string): string {
        const head = this.documents.get(list)?.views.get(headText);
        return text(head, fields.name) ?? text(this.onShelf(list), fields.name) ?? "";
    }

    role(list: string): Role | null {
        return roles[integer(this.view(list, collections.members, this.device.user), fields.role) ?? 0] ?? null;
    }

    items(list: string): readonly Item[] {
        return this.rows(list)?.all.items ?? [];
    }

    /** The row that has a wish. */
    item(list: string, wish: string): Item | undefined {
        return this.rows(list)?.of(wish);
    }

    wishes(list: string): readonly Wish[] {
        return this.rows(list)?.all.wishes ?? [];
    }

    wishesFor(list: string, thing: string): readonly Wish[] {
        return this.rows(list)?.for(thing) ?? [];
    }

    private rows(list: string): ListRows | undefined {
        return this.documents.get(list)?.rows.update(this.day, this.device.username);
    }

    /** The ids of a collection, by their last change. */
    oldestFirst(list: string, collection: number): string[] {
        return [...this.documents.get(list)?.in(collection) ?? []].sort(([, left], [, right]) => left.updated - right.updated).map(([id]) => id);
    }

    /** Without invitations and those who were removed. */
    members(list: string): string[] {
        return this.oldestFirst(list, collections.members).filter((user) => integer(this.view(list, collections.members, user), fields.role));
    }

    position(list: string, item: string): Uint8Array {
        return bytes(this.view(list, collections.items, item), fields.position);
    }

    hasPending(id: string): boolean {
        return (this.documents.get(id)?.pending ?? 0) > 0;
    }

    get pending(): { count: number; since: number | null } {
        let [count, since] = [0, null as number | null];
        for (const shown of this.documents.values()) {
            count += shown.pending;
            if (shown.pendingSince !== null) since = Math.min(since ?? Infinity, shown.pendingSince);
        }
        return { count, since };
    }

    peek(id: string): ListContent | null {
        return this.isLoaded ? this.makeContent(id) : null;
    }

    content(id: string): Store<ListContent | null> {
        let cell = this.contents.get(id);
        if (!cell) {
            cell = new Cell(this.isLoaded ? this.makeContent(id) : null, (isFollowed) => {
                if (isFollowed) this.open.add(id);
                else this.open.delete(id);
                this.onOpen();
            });
            this.contents.set(id, cell);
        }
        return cell;
    }

    // Updating

    forget(): void {
        this.documents.clear();
        this.summaries.clear();
    }

    take(device: DeviceRow, readings: readonly Reading[]): void {
        this.device = device;
        this.isLoaded = true;
        for (const reading of readings) {
            const shown = this.documents.get(reading.row.id) ?? new Shown(reading.row);
            this.documents.set(reading.row.id, shown);
            shown.take(reading);
        }
        this.show(new Set(readings.map(({ row }) => row.id)));
    }

    /** Wakes the resting items that are due, if another day has begun. */
    checkDay(): void {
        if (this.day !== today()) this.show(new Set());
    }

    private show(changed: ReadonlySet<string>): void {
        const isAll = changed.has(this.device.shelf) || this.day !== today();
        this.day = today();
        for (const [id, cell] of this.contents) if (isAll || changed.has(id)) cell.set(this.makeContent(id));
        this.summarise(isAll ? this.ids : [...changed]);
    }

    /** Lists that other people have open, with their names. */
    get visited(): readonly [string, readonly string[]][] {
        return [...this.present];
    }

    setPresent(list: string, names: readonly string[]): void {
        if (names.length > 0) this.present.set(list, names);
        else this.present.delete(list);
        const cell = this.contents.get(list);
        const content = cell?.get();
        if (content) cell!.set({ ...content, present: names });
    }

    private summarise(ids: readonly string[]): void {
        for (const id of ids) {
            const summary = this.makeSummary(id);
            if (summary) this.summaries.set(id, summary);
            else this.summaries.delete(id);
        }
        const all = [...this.summaries.values()].sort((left, right) =>
            Number(right.pinned) - Number(left.pinned) || this.created(left.id) - this.created(right.id)
            || left.name.localeCompare(right.name));
        this.lists.set(all);
    }

    /** When a list was made. Those that have not arrived yet come last. */
    private created(list: string): number {
        return integer(this.documents.get(list)?.views.get(headText), fields.createdMilliseconds) ?? Infinity;
    }

    private makeSummary(id: string): ListSummary | null {
        const shown = this.documents.get(id);
        const shelf = this.onShelf(id);
        if (!shown || shown.row.kind !== 0 || !shelf && shown.pending === 0) return null;
        const head = shown.views.get(headText);
        let [itemCount, openCount, updated] = [0, 0, head?.updated ?? 0];
        const dated: Wish[] = [];
        this.rows(id)!.forEach((item) => {
            itemCount += 1;
            if (!item.checked) openCount += 1;
            if (item.due) dated.push({ id: item.id, name: "", due: item.due, assignee: item.assignee, checked: item.checked && !item.resting });
            updated = Math.max(updated, item.updatedMilliseconds);
        });
        const members = [...shown.in(collections.members)].filter(([, view]) => integer(view, fields.role) !== null);
        const others = members.filter(([user]) => user !== this.device.user).map(([, view]) => text(view, fields.memberName) ?? "");
        const place = { archived: truth(shelf, fields.archived), template: truth(shelf, fields.template), trashed: truth(head, fields.trashed) };
        const due = dated.length > 0 ? rules.agenda({ ...place, members: members.map(([user]) => user) }, dated, this.device.user) : [];
        return {
            id, name: this.name(id), role: this.role(id), itemCount, openCount, due, memberCount: members.length, others,
            pinned: truth(shelf, fields.pinned), ...place,
            updatedMilliseconds: updated || null, pending: shown.pending, trouble: troubleOf(shown),
        };
    }

    /** The usual shop of the list, which has the id of the head, and the others by name. */
    shops(id: string): readonly Shop[] {
        const usual: Shop = { id: usualShop, name: null, aisles: [] };
        const shops = [...this.documents.get(id)?.in(collections.shops) ?? []].map(([id, view]): Shop =>
            ({ id, name: text(view, fields.name), aisles: (text(view, fields.aisles) ?? "").split("\n").filter(Boolean) }));
        const others = shops.filter((shop) => shop.id !== usualShop);
        others.sort((left, right) => (left.name ?? "").localeCompare(right.name ?? ""));
        return [shops.find((shop) => shop.id === usualShop) ?? usual, ...others];
    }

    /** The shop that was chosen for the list on this device. */
    shop(id: string, shops = this.shops(id)): Shop {
        return shops.find((shop) => shop.id === this.row(id)?.shop) ?? shops[0]!;
    }

    private makeContent(id: string): ListContent {
        const shown = this.documents.get(id);
        const shops = this.shops(id);
        const members: Member[] = [];
        const invitations: Invitation[] = [];
        for (const [user, view] of shown?.in(collections.members) ?? []) {
            const role = roles[integer(view, fields.role) ?? 0];
            const invited = roles[integer(view, fields.invitationRole) ?? 0];
            if (role) {
                const addedBy = text(this.view(id, collections.members, toHex(bytes(view, fields.invitedBy))), fields.memberName);
                members.push({ user, role, name: text(view, fields.memberName) ?? "", isMe: user === this.device.user, addedBy });
            }
            if (invited) invitations.push({ id: user, role: invited, expiresMilliseconds: integer(view, fields.expiresMilliseconds) });
        }
        members.sort((left, right) => left.name.localeCompare(right.name));
        return {
            id, name: this.name(id), role: this.role(id), trashed: truth(shown?.views.get(headText), fields.trashed),
            trouble: troubleOf(shown), items: this.items(id), wishes: this.wishes(id), members, invitations, shops,
            shop: this.shop(id, shops), trip: shown?.row.trip ?? [], present: this.present.get(id) ?? [],
        };
    }
}
