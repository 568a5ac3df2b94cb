// Turns commands such as "add these items" into operations on entries, and determines
// what undoes them.
import { equalBytes, fromHex } from "../../core/bytes";
import { isDate, parseRepeat, today } from "../../core/dates";
import { edits, type Edit, type RowAction } from "../../core/edits";
import { bookkeeping, collections, fields, idOfDot, isBookkeeping, replicasOf, type Change, type Fields, type Intent, type Key, type Kind } from "../../core/forms";
import { productRules } from "../../core/products";
import { randomHex } from "../../core/random";
import { rules } from "../../core/rules";
import { headKey, type ReplicaWriter, type Write } from "../storage/replicaWriter";
import { bytes, type DocumentRow } from "../storage/rows";
import {
    ModelError, type Conflict, type ID, type InvitationLink, type ItemDraft, type ItemPatch, type ListDraft, type Wish,
} from "../types";
import type { Deed } from "./undo";
import { mend } from "../sync/mending";
import { intentOf, productIn, wishIn } from "../storage/wishes";

const ownerRole = 1;
export const limits = { name: 500, note: 10_000, category: 100, unit: 40, items: 20_000 } as const;
export const disputedFields: Record<Conflict["field"], number> = {
    name: fields.name, note: fields.note, category: fields.category, checked: fields.checked, unit: fields.unit, quantity: fields.quantity,
    assignee: fields.assignee, due: fields.due, repeat: fields.repeat, shops: fields.shops,
};

const length = (value: string): number => value.length <= limits.unit ? value.length : [...new Intl.Segmenter().segment(value)].length;
export const item = (id: ID): Key => ({ collection: collections.items, id });

/** An id for a new list, which names the person as its founder; see ListID.swift. */
export const newListId = (user: ID): ID => `${randomHex(8)}${replicasOf(user)}6c697374`;

/** Performs the operations of one command within a transaction, and notes those that undo it. */
export class DeedWriter {
    readonly inverses: Deed[] = [];
    private readonly items = new Map<ID, Map<ID, Write>>();
    /** What undoes the command, if it is not `inverse`. */
    takeBack: Deed[] | null = null;

    constructor(private readonly writer: ReplicaWriter) {}

    /** For what notes no inverse. */
    get replica(): ReplicaWriter {
        return this.writer;
    }

    async do(document: ID, kind: Kind, key: Key, intent: Intent, isNew = false): Promise<void> {
        const write = await this.writer.operate(document, kind, key, intent, isNew);
        if (!write || isBookkeeping(key.collection)) return;
        if (key.collection === collections.products) return void this.inverses.push({ document, kind: 0, product: write });
        if (kind !== 0 || key.collection !== collections.items) {
            return void this.inverses.push({ document, kind, key, intent: inverse(intent, write.before?.view?.fields) });
        }
        const items = this.items.get(document) ?? new Map<ID, Write>();
        if (items.size === 0) this.inverses.push({ document, kind, items });
        this.items.set(document, items.set(key.id, { before: (items.get(key.id) ?? write).before, after: write.after }));
    }

    /** The rules take back all but positions. */
    async undo(list: ID, writes: ReadonlyMap<ID, Write>, isRedo: boolean): Promise<void> {
        const now = new Map((await this.wishes(list, [...writes.keys()])).map((wish) => [wish.id, wish]));
        const items = [...writes].map(([id, { before, after }]) => ({ before: wishIn(before), after: wishIn(after), now: now.get(id) }));
        for (const edit of edits.undo(items, isRedo)) {
            await this.edit(list, edit, intentOf(edit, edit.source && writes.get(edit.id)?.before));
            // At once, so that no push has it both on the list and put away.
            if (edit.source && (await this.writer.entry(list, edit.id, collections.retired))?.view) await mend(this.writer);
        }
        for (const [id, { before, after }] of writes) {
            const set = bytes(before?.view, fields.position);
            const hasMoved = before?.view && after?.view && !equalBytes(set, bytes(after.view, fields.position));
            if (hasMoved && now.has(id)) await this.edit(list, item(id), [{ field: fields.position, set }]);
        }
    }

    async restore(list: ID, { before, after }: Write): Promise<void> {
        const id = (after ?? before)?.id;
        if (id) await this.apply(list, productRules.undo(productIn(before), productIn(after), productIn(await this.writer.entry(list, id, collections.products))));
    }

    /**
     * What undoes the command, in the order in which to do it: the last operation is undone first.
     */
    get inverse(): Deed[] {
        return [...this.inverses].reverse();
    }

    edit(list: ID, key: Key, intent: Intent): Promise<void> {
        return this.do(list, 0, key, intent);
    }

    /** Carries out what the rules have said. */
    async apply(list: ID, made: readonly Edit[]): Promise<void> {
        for (const edit of made) {
            await this.edit(list, edit, intentOf(edit, edit.source && await this.writer.entry(list, edit.source.id, edit.source.collection)));
        }
    }

    /** Reads the wishes of a row again, so that the second of two quick taps finds what the first has done. */
    async act(list: ID, ids: readonly ID[], action: RowAction): Promise<readonly Edit[]> {
        const made = edits.act(await this.wishes(list, ids), action, this.writer.device.user) ?? [];
        await this.apply(list, made);
        return made;
    }

    /** Those of these wishes that are still there, as the commands before this one have left them. */
    async wishes(list: ID, ids: readonly ID[]): Promise<Wish[]> {
        const entries = await Promise.all(ids.map((id) => this.writer.entry(list, id)));
        return entries.flatMap((entry) => wishIn(entry) ?? []);
    }

    /** A position between two others, for the next operation on the list. */
    position(list: ID, left: Uint8Array, right: Uint8Array): Promise<Uint8Array> {
        return this.writer.position(list, left, right);
    }

    /** Fills a new list. */
    async addAll(list: ID, items: readonly (readonly Change[])[]): Promise<void> {
        let last = new Uint8Array();
        for (const changes of items) {
            last = await this.position(list, last, new Uint8Array());
            await this.add(list, [...changes, { field: fields.position, set: last }]);
        }
    }

    /** Adds an item. Its id is made of the dot of the operation that adds it. */
    async add(list: ID, changes: readonly Change[]): Promise<ID> {
        const id = idOfDot(await this.writer.nextDot(list));
        await this.do(list, 0, item(id), changes, true);
        return id;
    }

    /** Changes what the person's shelf says about a list. Null takes the list off the shelf. */
    shelf(list: ID, intent: Intent): Promise<void> {
        if (this.writer.device.guest) throw new ModelError("forbidden", "A guest has no lists of their own.");
        return this.do(this.writer.device.shelf, 1, item(list), intent);
    }

    /** What this device remembers about a list. It can be changed, and is kept with the command. */
    here(list: ID): Promise<DocumentRow> {
        return this.writer.open(list, 0);
    }

    /**
     * Remembers the invitation link of a list, and forgets those that have run out. Returns the
     * link that it replaces.
     */
    keepLink(list: ID, link: InvitationLink): InvitationLink | undefined {
        const replaced = this.writer.device.links?.[list];
        const links = Object.entries({ ...this.writer.device.links, [list]: link });
        this.writer.device.links = Object.fromEntries(links.filter(([, { expiresMilliseconds }]) => expiresMilliseconds > this.writer.now));
        return replaced;
    }

    noteSent(list: ID, invitation: ID): void {
        const link = this.writer.device.links?.[list];
        if (link?.id === invitation) this.keepLink(list, { ...link, isSent: true });
    }

    /**
     * Discards the changes of a list that wait for the server. The copy goes with them: it contains
     * them, and no sync would take them out of it.
     */
    async discardWaiting(list: ID): Promise<void> {
        const waiting = await this.writer.pending(list);
        if (waiting.length === 0) return;
        this.writer.deleteOperations(waiting);
        await this.writer.replace(list, 0, new Uint8Array(), []);
        (await this.writer.open(list, 0)).acknowledged = new Uint8Array();
    }

    async newList(id: ID, name: string, draft: ListDraft): Promise<void> {
        const { user, username } = this.writer.device;
        const owner: Change = { field: fields.role, set: ownerRole };
        await this.edit(id, headKey, [{ field: fields.name, set: name }, { field: fields.createdMilliseconds, set: this.writer.now }]);
        await this.edit(id, { collection: collections.members, id: user }, [owner, { field: fields.memberName, set: username }]);
        const places = (["template", "archived", "pinned"] as const).filter((place) => draft[place]);
        await this.shelf(id, [{ field: fields.name, set: name }, owner, ...places.map((place) => ({ field: fields[place], set: true }))]);
    }
}

/** What undoes an operation on an entry that is no item. `before` is what the entry showed. */
function inverse(intent: Intent, before: Fields | undefined): Intent {
    if (!before) return intent ? null : [];
    return (intent?.map(({ field }) => field) ?? [...before.registers.keys()]).map((field) => ({ field, set: before.registers.get(field)?.value ?? null }));
}

export function checked(value: string, what: "name" | "note" | "category" | "unit"): string {
    const trimmed = value.trim();
    if (what === "name" && trimmed === "") throw new ModelError("empty_name", "It needs a name.");
    if (length(trimmed) > limits[what]) throw new ModelError("too_long", `At most ${limits[what]} characters.`);
    return trimmed;
}

/** The changes that a draft or a patch amounts to. `old` is the wish that it changes. */
export function changesOf(patch: ItemPatch & { checked?: boolean; acquired?: number }, old?: Wish): Change[] {
    const changes: Change[] = [];
    if (patch.name !== undefined) changes.push({ field: fields.name, set: checked(patch.name, "name") });
    for (const what of ["note", "category", "unit"] as const) {
        const value = patch[what];
        if (value !== undefined && value !== null) changes.push({ field: fields[what], set: checked(value, what) || null });
        else if (value === null) changes.push({ field: fields[what], set: null });
    }
    if (patch.shops !== undefined) changes.push({ field: fields.shops, set: patch.shops });
    if (patch.assignee !== undefined) changes.push({ field: fields.assignee, set: patch.assignee && fromHex(patch.assignee) });
    if (patch.due !== undefined) changes.push({ field: fields.due, set: patch.due && isDate(patch.due) ? patch.due : null });
    if (patch.photo !== undefined) changes.push({ field: fields.photo, set: patch.photo });
    if (patch.repeat !== undefined) {
        const [span = null, days = null] = parseRepeat(patch.repeat) ? patch.repeat!.split(":") : [];
        changes.push({ field: fields.repeat, set: span });
        if (days || old?.repeat?.includes(":")) changes.push({ field: fields.weekdays, set: days });
    }
    if (patch.target !== undefined) changes.push({ field: fields.quantity, target: Math.max(0, Math.round(patch.target ?? 0)) });
    if (patch.checked) changes.push({ field: fields.checked, set: true });
    if (patch.target && patch.acquired) changes.push({ field: fields.quantity, amount: Math.round(patch.acquired) });
    return changes;
}

/** The changes for a new item. Empty fields are left out instead of being set to nothing. */
export function changesOfNew(draft: ItemDraft): Change[] {
    const opaque = ([[fields.series, draft.series], [fields.origin, draft.origin], [bookkeeping.within, draft.within]] as const)
        .flatMap(([field, set]) => set ? [{ field, set }] : []);
    return [...changesOf(Object.fromEntries(Object.entries(draft).filter(([what, value]) => what === "name" || value))), ...opaque];
}

/**
 * Drafts of the same items. They are open and nothing of them is acquired, unless `keepProgress` is
 * set. Those for a template have no dates, because it is for later.
 */
export const draftsOf = (wishes: readonly Wish[], { keepProgress = false, template = false } = {}): ItemDraft[] =>
    rules.summed(template ? wishes.map((wish) => ({ ...wish, due: null })) : wishes, today(), !keepProgress);

export const counted = (count: number, name: string | undefined): { count: number; name: string } => ({ count, name: name ?? "" });

export const tooManyItems = (): ModelError => new ModelError("too_many", `A list has at most ${limits.items} items.`);
