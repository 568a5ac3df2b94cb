// What the screens show of the replica, kept in memory: the entries of every document, and the
// lists, items and members made of them.
import { toHex } from "../core/bytes";
import { today } from "../core/dates";
import { collections, fields, keyText } from "../core/forms";
import { roleOf } from "./roles";
import { kinds } from "../core/kinds";
import { rules } from "../core/rules";
import { guestMark, shownPerson } from "./guestNames";
import type { ListRows } from "./listRows";
import { ListProducts } from "./products/listProducts";
import { memberName, Shown, type Reading } from "./shown";
import { bytes, integer, statuses, text, troubles, truth, type DeviceRow, type DocumentRow, type EntryView } from "./storage/rows";
import { photoIn } from "./storage/wishes";
import { Cell } from "./stores";
import type { AnyoneLink, Invitation, Item, ListContent, ListSettings, ListSummary, Member, Role, Shop, Store, Wish } from "./types";

const headText = keyText({ collection: collections.head, id: "0".repeat(32) });
export const usualShop = "0".repeat(32);
const noFields: EntryView = { fields: { registers: new Map(), counters: new Map() }, updated: 0, updatedBy: "", clashes: [] };

const troubleOf = (shown: Shown | undefined): ListSummary["trouble"] => troubles[shown?.row.trouble ?? 0] ?? null;
const linkOf = (view: EntryView): string | null => toHex(bytes(view, fields.link)) || null;

export class Library {
    readonly lists = new Cell<readonly ListSummary[]>([]);
    /** Lists that this page shows. */
    readonly open = new Set<string>();
    /** Recipes whose entries have not been read yet. They have no summary and no content. */
    readonly unloaded = new Set<string>();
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

    get username(): string {
        const { username, guest } = this.device;
        return shownPerson(guest?.name ? `${guest.name} ${guestMark}` : username);
    }

    /** The person's shelf. A guest has none, and their one list counts as being on it. */
    get shelves(): string[] {
        return this.device.guest ? [] : [this.device.shelf];
    }

    onShelf(list: string): EntryView | undefined {
        return list === this.device.guest?.list ? noFields : this.view(this.device.shelf, collections.items, list);
    }

    /** The lists that are on the person's shelf. */
    get shelved(): string[] {
        return this.ids.filter((id) => this.onShelf(id) !== undefined);
    }

    name(list: string): string {
        const head = this.documents.get(list)?.views.get(headText);
        return text(head, fields.name) ?? text(this.onShelf(list), fields.name) ?? this.device.guest?.listName ?? "";
    }

    settings(list: string): Required<ListSettings> {
        const head = this.documents.get(list)?.views.get(headText);
        return {
            kind: kinds.find((kind) => kind === text(head, fields.kind)) ?? null, servings: integer(head, fields.servings),
            note: text(head, fields.note), photo: photoIn(head) ?? null, original: text(head, fields.original),
        };
    }

    /** Its name, its items' names, and its method. This needs no rows. */
    words(list: string): string {
        const items = [...this.documents.get(list)?.in(collections.items).values() ?? []];
        return [this.name(list), ...items.map((view) => text(view, fields.name)), this.settings(list).note].join("\n");
    }

    /** A guest need not be among the members. */
    role(list: string): Role | null {
        const own = roleOf(integer(this.view(list, collections.members, this.device.user), fields.role));
        return own ?? (this.documents.get(list)?.views.has(headText) && this.device.guest?.role || null);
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

    /** Those for these things, or all. */
    wishesFor(list: string, things: readonly string[] | null): readonly Wish[] {
        return things ? this.rows(list)?.for([...new Set(things)]) ?? [] : this.wishes(list);
    }

    products(list: string): ListProducts {
        return this.documents.get(list)?.products ?? new ListProducts([]);
    }

    /** Those of its items first. */
    photos(list: string): Set<string> {
        const all = [...this.documents.get(list)?.photos ?? []];
        return new Set(all.sort(([left], [right]) => left < right ? -1 : 1).map(([, photo]) => photo));
    }

    mayEdit(list: string): boolean {
        const role = this.role(list);
        return this.row(list)?.trouble !== statuses.forbidden && (role === "owner" || role === "editor");
    }

    private rows(list: string): ListRows | undefined {
        return this.documents.get(list)?.rows.update(this.day, this.username, this.settings(list).kind);
    }

    count(list: string, collection: number): number {
        return this.documents.get(list)?.in(collection).size ?? 0;
    }

    position(list: string, item: string): Uint8Array {
        return bytes(this.view(list, collections.items, item), fields.position);
    }

    hasPending(id: string): boolean {
        return (this.documents.get(id)?.pending ?? 0) > 0;
    }

    get pending(): { count: number; since: number | null } {
        const photos = this.device.unsentPhotos ?? [];
        let [count, since] = [photos.length, (photos[0]?.at ?? null) as number | null];
        for (const shown of this.documents.values()) {
            count += shown.changes;
            if (shown.pendingSince !== null) since = Math.min(since ?? Infinity, shown.pendingSince);
        }
        return { count, since };
    }

    peek(id: string): ListContent | null {
        return this.isLoaded && !this.unloaded.has(id) ? this.makeContent(id) : null;
    }

    content(id: string): Store<ListContent | null> {
        let cell = this.contents.get(id);
        if (!cell) {
            cell = new Cell(this.peek(id), (isFollowed) => {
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
        this.unloaded.clear();
    }

    /** Takes all entries of lists that were `unloaded`. */
    complete(lists: ReadonlyMap<string, Reading["entries"]>): void {
        for (const [id, entries] of lists) {
            const shown = this.documents.get(id)!;
            if (this.unloaded.delete(id)) shown.take({ row: shown.row, entries, waiting: [], pendingSince: shown.pendingSince });
        }
        this.show(new Set(lists.keys()));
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
        for (const [id, cell] of this.contents) if (isAll || changed.has(id)) cell.set(this.peek(id));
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
        if (!shown || shown.row.kind !== 0 || !shelf && shown.pending === 0 || this.unloaded.has(id)) return null;
        const head = shown.views.get(headText);
        let [itemCount, openCount, updated] = [0, 0, head?.updated ?? 0];
        const dated: Wish[] = [];
        const { kind, photo } = this.settings(id);
        // A recipe shows no progress, and there may be hundreds.
        const entries = [...kind === "recipe" ? shown.in(collections.items).values() : []];
        const needsRows = kind !== "recipe" || entries.some((view) => text(view, fields.due));
        if (!needsRows) itemCount = entries.length;
        for (const view of entries) updated = Math.max(updated, view.updated);
        if (needsRows) this.rows(id)!.forEach((item) => {
            itemCount += 1;
            if (!item.checked) openCount += 1;
            const { id, due, repeat, assignee } = item;
            const { series, progress } = item.wishes[0]?.wish ?? {};
            const checked = item.checked && !item.resting;
            if (due) dated.push({ id, name: "", due, repeat, series, progress, assignee, turns: item.turns.join(" "), checked });
            updated = Math.max(updated, item.updatedMilliseconds);
        });
        const members = [...shown.in(collections.members)].filter(([, view]) => integer(view, fields.role) !== null);
        const others = members.filter(([user, view]) => user !== this.device.user && !linkOf(view)).map(([, view]) => memberName(view) ?? "");
        const place = { archived: truth(shelf, fields.archived), template: truth(shelf, fields.template), trashed: truth(head, fields.trashed) };
        const users = members.map(([user]) => user);
        const due = dated.length > 0 ? rules.agenda({ ...place, members: users }, dated, this.device.user, today()) : [];
        return {
            id, name: this.name(id), role: this.role(id), itemCount, openCount, due, memberCount: members.length, others,
            pinned: truth(shelf, fields.pinned), ...place, kind, photo,
            householdSince: integer(shelf, fields.household), awaitsSharing: members.length === 1 && id in (this.device.unshared ?? {}),
            updatedMilliseconds: updated || null, pending: shown.changes, trouble: troubleOf(shown),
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
        const links: AnyoneLink[] = [];
        const entries = [...shown?.in(collections.members) ?? []];
        const closedLinks = new Set(entries.map(([, view]) => toHex(bytes(view, fields.closedLink))));
        for (const [user, view] of entries) {
            const role = roleOf(integer(view, fields.role));
            const invited = roleOf(integer(view, fields.invitationRole));
            const offered = roleOf(integer(view, fields.linkRole));
            const expiresMilliseconds = integer(view, fields.expiresMilliseconds);
            if (role) {
                const addedBy = text(this.view(id, collections.members, toHex(bytes(view, fields.invitedBy))), fields.memberName);
                members.push({ user, role, name: memberName(view) ?? "", isMe: user === this.device.user, addedBy, link: linkOf(view) });
            }
            if (invited) invitations.push({ id: user, role: invited, expiresMilliseconds });
            if (offered) {
                const createdMilliseconds = integer(view, fields.createdMilliseconds) ?? 0;
                const url = this.device.linkAddresses?.[user] ?? null;
                links.push({ id: user, role: offered, createdMilliseconds, expiresMilliseconds, isClosed: closedLinks.has(user), url });
            }
        }
        members.sort((left, right) => left.name.localeCompare(right.name));
        const noteClash = shown?.views.get(headText)?.clashes.find(({ field }) => field === "note");
        return {
            otherNote: noteClash && String(noteClash.other.value ?? ""),
            id, name: this.name(id), role: this.role(id), trashed: truth(shown?.views.get(headText), fields.trashed),
            trouble: troubleOf(shown), items: this.items(id), wishes: this.wishes(id), members, invitations, links, shops,
            shop: this.shop(id, shops), trip: shown?.row.trip ?? [], present: this.present.get(id) ?? [], ...this.settings(id),
            asksKind: this.role(id) === "owner" && !shown?.views.get(headText)?.fields.registers.has(fields.kind) && !truth(this.onShelf(id), fields.kind),
        };
    }
}
