// Changes documents within one transaction: gives operations their dots and stamps, updates
// the entries, and fills the outbox. `ReplicaWriter` in Shared/ReplicaStore does the same for
// the command line.
import {
    bookkeeping, collections, decodeIntent, encodeIntent, fields, isBookkeeping, keyText, replicasOf, type Dot, type EntryState, type Intent, type Key,
    type Kind, type Operation, type Removal,
} from "../../core/forms";
import { ListError, type Handle, type ListModule } from "../../core/listModule";
import { equalBytes } from "../../core/bytes";
import { randomHex } from "../../core/random";
import type { Transaction } from "./database";
import { text, truth, type DeviceRow, type DocumentRow, type EntryRow, type EntryView, type OperationRow } from "./rows";
import { viewOf } from "./views";
import { photoIn, wishOf } from "./wishes";

/** What a transaction changed, so that the screens can be updated. */
export interface Changed {
    /** The changed entries of each document, named by `keyText`. */
    entries: Map<string, Set<string>>;
    documents: Set<string>;
    /**
     * By document and entry, how many more operations wait for the server now; negative if
     * there are fewer.
     */
    waiting: Map<string, Map<string, number>>;
}

/** An entry before an operation, and after it. */
export interface Write {
    before?: EntryRow;
    after?: EntryRow;
}

export const randomReplica = (user: string): string => replicasOf(user) + randomHex(4);

export const headKey: Key = { collection: collections.head, id: "0".repeat(32) };

/** Entries of a document by `keyText`: at least those named, or all. Reading all at once is faster than reading much of it one by one. */
export async function readEntries(transaction: Transaction, id: string, keys?: readonly string[]): Promise<Map<string, EntryRow>> {
    const rows = await (keys && (keys.length <= 200 || keys.length * 4 < await transaction.count("entry", id))
        ? Promise.all(keys.map((key) => transaction.get<EntryRow>("entry", [id, Number(key.slice(0, -32)), key.slice(-32)])))
        : transaction.all<EntryRow>("entry", id));
    return new Map(rows.flatMap((entry) => entry ? [[keyText(entry), entry]] : []));
}

const said = (view: EntryView): string => JSON.stringify(wishOf("", view));

export class ReplicaWriter {
    readonly changed: Changed = { entries: new Map(), documents: new Set(), waiting: new Map() };
    /**
     * Milliseconds since 1970. If this device's clock was found wrong, it is corrected
     * by the server's.
     */
    readonly now: number;
    /** The lists and ids of the entries that may need mending now. */
    readonly suspects: [list: string, id: string][] = [];
    /** The photos that its operations have given to entries. */
    readonly photos: [list: string, photo: string][] = [];
    private readonly rows = new Map<string, DocumentRow>();

    private constructor(readonly module: ListModule, readonly transaction: Transaction, readonly device: DeviceRow) {
        this.now = Date.now() + device.clockOffset;
    }

    static async open(module: ListModule, transaction: Transaction): Promise<ReplicaWriter> {
        const device = await transaction.get<DeviceRow>("device", 1);
        if (!device) throw new Error("this database holds no account");
        return new ReplicaWriter(module, transaction, device);
    }

    /** Writes the changed rows of the documents and of the device. */
    finish(): void {
        for (const row of this.rows.values()) this.transaction.put("document", row);
        this.device.revision += 1;
        this.transaction.put("device", this.device);
    }

    /** Makes sure that no answer to a request that was packed before is carried out. */
    endRound(): void {
        this.device.round = (this.device.round ?? 0) + 1;
    }

    // Documents

    async row(id: string): Promise<DocumentRow | undefined> {
        return this.rows.get(id) ?? this.transaction.get<DocumentRow>("document", id);
    }

    /** Reads a document's row, or makes one if there is none. `finish` writes it. */
    async open(id: string, kind: Kind): Promise<DocumentRow> {
        const nothing = new Uint8Array();
        const row = await this.row(id) ?? { id, kind, context: nothing, acknowledged: nothing, counter: 0, replay: 0, trouble: null };
        this.rows.set(id, row);
        this.changed.documents.add(id);
        return row;
    }

    /** The oldest operations on a document that wait for the server, at most `limit`. */
    pending(id: string, limit?: number): Promise<OperationRow[]> {
        return this.transaction.all<OperationRow>("operation", id, limit);
    }

    /** Deletes operations of one document. */
    deleteOperations(operations: readonly OperationRow[]): void {
        const [first] = operations;
        if (!first) return;
        const areAdjacent = operations.every(({ sequence }, index) => sequence === first.sequence + index);
        if (areAdjacent) this.transaction.deleteRange("operation", first.document, first.sequence, operations.at(-1)!.sequence);
        else for (const { document, sequence } of operations) this.transaction.delete("operation", [document, sequence]);
        for (const { document, collection, entry } of operations) this.wait(document, { collection, id: entry }, -1);
    }

    private wait(document: string, key: Key, more: number): void {
        this.changed.documents.add(document);
        const waiting = this.changed.waiting.get(document) ?? new Map<string, number>();
        this.changed.waiting.set(document, waiting.set(keyText(key), (waiting.get(keyText(key)) ?? 0) + more));
    }

    async textOf(document: string, collection: number, id: string, field: number = fields.name): Promise<string | null> {
        return text((await this.transaction.get<EntryRow>("entry", [document, collection, id]))?.view, field);
    }

    private touch(document: string, key: Key): void {
        const keys = this.changed.entries.get(document) ?? new Set();
        this.changed.entries.set(document, keys.add(keyText(key)));
    }

    entry(document: string, id: string, collection: number = collections.items): Promise<EntryRow | undefined> {
        return this.transaction.get("entry", [document, collection, id]);
    }

    putEntry(row: EntryRow): void {
        this.touch(row.document, row);
        this.transaction.put("entry", row);
    }

    // Operations

    /**
     * The dot that the next operation on a document will get. A copy of this profile may have used the
     * same replica id, so it comes after all that are in the document.
     */
    async nextDot(id: string): Promise<Dot> {
        const [{ replica }, row] = [this.device, await this.row(id)];
        return { replica, counter: row ? Math.max(row.counter, this.module.highest(row.context, replica)) + 1 : 1 };
    }

    /**
     * Performs an operation under a new dot. Returns undefined
     * if nothing was done because the item is gone. `isNew` says that there
     * can be no such entry yet, and saves reading it.
     */
    async operate(id: string, kind: Kind, key: Key, intent: Intent | Removal, isNew = false): Promise<Write | undefined> {
        const row = await this.open(id, kind);
        const old = isNew ? undefined : await this.transaction.get<EntryRow>("entry", [id, key.collection, key.id]);
        const handle = this.module.open(kind, row.context, old ? [old] : []);
        try {
            const encoded = encodeIntent(intent);
            const dot = await this.nextDot(id);
            const clock = { latest: this.device.stamp, now: Math.max(this.now, 0) };
            const { time, delta } = this.module.perform(handle, key, dot, encoded, clock);
            this.device.stamp = time;
            row.counter = dot.counter;
            row.context = this.module.context(handle);
            this.record(id, { ...dot, ...key, intent: encoded, delta, time, at: this.now });
            const [after] = await this.keep(id, kind, handle, [key], new Map(old ? [[keyText(key), old]] : []));
            const photo = photoIn(after?.view);
            if (photo && photo !== photoIn(old?.view) && !isBookkeeping(key.collection)) this.photos.push([id, photo]);
            return { before: old, after };
        } catch (error) {
            if (error instanceof ListError && error.code === -9) return undefined;
            throw error;
        } finally {
            this.module.free(handle);
        }
    }

    /** Adds an operation to the end of the outbox. */
    record(document: string, operation: Omit<Operation, "sequence">): void {
        const { replica, counter, collection, intent, delta, at } = operation;
        this.device.sequence += 1;
        const row: OperationRow = {
            document, sequence: this.device.sequence, replica, counter, collection, entry: operation.id, intent, delta, stamp: operation.time, at,
        };
        this.transaction.put("operation", row);
        this.wait(document, operation, 1);
    }

    /** A position between `left` and `right`, for the next operation on the document. */
    async position(id: string, left: Uint8Array, right: Uint8Array): Promise<Uint8Array> {
        return this.module.positionBetween(left, right, await this.nextDot(id));
    }

    // Changes from elsewhere

    /** Joins a delta from the server or from another device. */
    async join(id: string, kind: Kind, delta: Uint8Array): Promise<void> {
        const row = await this.open(id, kind);
        const subjects = this.module.subjects(delta, row.acknowledged, this.device.replica);
        if (subjects.time > this.device.stamp) this.device.stamp = subjects.time;
        // Loose dots end versions without naming their entry, so every entry may change.
        const known = await readEntries(this.transaction, id, subjects.loose ? undefined : subjects.keys.map(keyText));
        const handle = this.module.open(kind, row.context, [...known.values()]);
        try {
            this.module.merge(handle, delta);
            row.context = this.module.context(handle);
            row.acknowledged = subjects.acknowledged;
            const keys = new Map([...known.values(), ...subjects.keys].map((key) => [keyText(key), key]));
            await this.keep(id, kind, handle, [...keys.values()], known);
        } finally {
            this.module.free(handle);
        }
    }

    /** Writes the entries whose state has changed. `earlier` also has those that were deleted to be replaced. */
    private async keep(id: string, kind: Kind, handle: Handle, keys: readonly Key[], known: Map<string, EntryRow>, earlier = known): Promise<EntryRow[]> {
        const states = new Map(this.module.entries(handle).map((entry) => [keyText(entry), entry.state]));
        const shown = new Map(this.module.shown(handle).map((entry) => [keyText(entry), entry]));
        const changed = keys.filter((key) => {
            const [before, after] = [known.get(keyText(key))?.state, states.get(keyText(key))];
            return before && after ? !equalBytes(before, after) : before !== after;
        });
        const ours = changed.some((key) => (shown.get(keyText(key))?.versions ?? 0) > 1) ? await this.pending(id) : [];
        const [document, written] = [await this.open(id, kind), [] as EntryRow[]];
        for (const key of changed) {
            this.touch(id, key);
            const name = keyText(key);
            const [state, entry] = [states.get(name), shown.get(name)];
            if (!state) {
                this.transaction.delete("entry", [id, key.collection, key.id]);
                continue;
            }
            const intents = ours.filter((operation) => operation.entry === key.id).map(({ intent }) => decodeIntent(intent));
            const set = new Set(intents.flat().map(({ field }) => field));
            const isOurs = (field: number, by: string): boolean => by === this.device.replica && set.has(field);
            const view = entry ? viewOf(this.module, handle, entry, known.get(name)?.view ?? null, isOurs) : null;
            const row: EntryRow = { document: id, collection: key.collection, id: key.id, state, view };
            written.push(row);
            // What reaches an item on its way to another list follows it later.
            const old = earlier.get(name);
            const away = view && old?.away && { ...old.away, view };
            this.transaction.put("entry", away && said(away.view) === said(old.away!.view) ? { ...row, view: null, away } : row);
            if (isBookkeeping(key.collection)) document.hasTraces = true;
            if (document.hasTraces && (!old?.view || isBookkeeping(key.collection)) || truth(view, bookkeeping.reconciled)) this.suspects.push([id, key.id]);
        }
        if (kind === 1) await this.shelve(id, changed.map((key) => [key, shown.has(keyText(key))]));
        return written;
    }

    /** Creates a document for each list that is on the shelf. */
    private async shelve(shelf: string, keys: readonly (readonly [Key, boolean])[]): Promise<void> {
        for (const [key, isThere] of keys) {
            if (isThere && key.collection === collections.items && key.id !== shelf) await this.open(key.id, 0);
        }
    }

    /** Replaces the whole document by the given one. */
    async replace(id: string, kind: Kind, context: Uint8Array, entries: readonly EntryState[]): Promise<void> {
        const row = await this.open(id, kind);
        const before = await this.transaction.all<EntryRow>("entry", id);
        for (const entry of before) this.touch(id, entry);
        this.transaction.deleteAll("entry", id);
        row.context = context;
        const handle = this.module.open(kind, context, entries);
        try {
            await this.keep(id, kind, handle, entries, new Map(), new Map(before.map((entry) => [keyText(entry), entry])));
        } finally {
            this.module.free(handle);
        }
    }

    /**
     * Takes a new replica id for all later operations. Waiting operations get new dots
     * at the next sync.
     */
    async takeNewReplica(replica: string): Promise<void> {
        this.device.replica = replica;
        for (const { id, kind } of await this.transaction.all<DocumentRow>("document")) (await this.open(id, kind)).counter = 0;
    }
}
