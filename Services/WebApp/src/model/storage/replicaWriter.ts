// Stores entries and the outbox within one transaction. `ReplicaWriter` in Shared/Devices/ReplicaStore does the
// same for the command line.
import { equalBytes } from "../../core/bytes";
import type { ItemAddress, Outcome } from "../../core/commands";
import {
    collections, decodeIntent, fields, holdsRecords, idOfDot, keyText, kinds, replicasOf,
    type DocumentPart, type Key, type Kind, type Operation,
} from "../../core/forms";
import { mergeDelta, subjectsOf } from "../../core/listModule";
import { randomHex } from "../../core/random";
import type { Library } from "../library";
import type { Transaction } from "./database";
import { readEntries, unlistedOf } from "./entryRows";
import { MoveRows } from "./moveRows";
import { text, type DeviceRow, type DocumentRow, type EntryRow, type OperationRow } from "./rows";
import { viewOf } from "./views";
import { mayNeedConversion, photoIn } from "./wishes";

/** What a transaction changed, so that the screens can be updated. */
export interface Changed {
    /** What the changed entries of each document show now, by `keyText`. */
    entries: Map<string, Map<string, EntryRow["view"]>>;
    documents: Set<string>;
    /**
     * By document and entry, how many more operations wait for the server now; negative if
     * there are fewer.
     */
    waiting: Map<string, Map<string, number>>;
}

type KnownEntries = ReadonlyMap<string, EntryRow | undefined>;

export const newDocument = (id: string, kind: Kind): DocumentRow =>
    ({ id, kind, context: new Uint8Array(), acknowledged: new Uint8Array(), counter: 0, replay: 0, trouble: null });

export const randomReplica = (user: string): string => replicasOf(user) + randomHex(4);

export const headKey: Key = { collection: collections.head, id: "0".repeat(32) };

export class ReplicaWriter {
    readonly changed: Changed = { entries: new Map(), documents: new Set(), waiting: new Map() };
    /**
     * Milliseconds since 1970. If this device's clock was found wrong, it is corrected
     * by the server's.
     */
    readonly now: number;
    /** What `followUp` has to look at, if the transaction has brought changes from elsewhere. */
    readonly candidates: ItemAddress[] = [];
    readonly moves: MoveRows;
    /** The photos that its operations have given to entries. */
    readonly photos: [list: string, photo: string][] = [];
    /** The documents that were opened to be changed, and all that were read. */
    private readonly rows = new Map<string, DocumentRow>();
    private readonly readRows = new Map<string, Promise<DocumentRow | undefined>>();

    constructor(readonly transaction: Transaction, readonly device: DeviceRow, readonly library: Library, documents: readonly DocumentRow[]) {
        this.now = Date.now() + device.clockOffset;
        this.moves = new MoveRows(this, documents);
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

    kindOf(id: string): Kind {
        return id === this.device.shelf ? kinds.shelf : kinds.list;
    }

    async row(id: string): Promise<DocumentRow | undefined> {
        if (!this.readRows.has(id)) this.readRows.set(id, this.transaction.get("document", id));
        return this.rows.get(id) ?? this.readRows.get(id);
    }

    /** Reads a document's row, or makes one if there is none. `finish` writes it. */
    async open(id: string): Promise<DocumentRow> {
        const row = await this.row(id) ?? newDocument(id, this.kindOf(id));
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

    private touch(document: string, key: Key, view: EntryRow["view"]): void {
        const views = this.changed.entries.get(document) ?? new Map();
        this.changed.entries.set(document, views.set(keyText(key), view));
    }

    /** Finds no unlisted item. */
    entry(document: string, id: string, collection: number = collections.items): Promise<EntryRow | undefined> {
        return this.transaction.get("entry", [document, collection, id]);
    }

    /** `old` is the row that it replaces. */
    putEntry(row: EntryRow, old?: EntryRow): void {
        const isUnlisted = row.collection === collections.items && !row.view && !row.away;
        const document = isUnlisted ? unlistedOf(row.document) : row.document;
        this.touch(row.document, row, row.view);
        if (old && old.document !== document) this.transaction.delete("entry", [old.document, old.collection, old.id]);
        this.transaction.put("entry", { ...row, document });
    }

    // Operations

    /** Stores what commands have written. `read` has the entries as they found them. */
    async store({ stamp, writes, moves, unresolved }: Outcome, read: (document: string) => KnownEntries): Promise<void> {
        const sequences = new Map<string, number>();
        const strays = [...this.device.strays ?? [], ...unresolved];
        this.device.stamp = stamp;
        for (const { id, operations, ...part } of writes) {
            (await this.open(id)).counter = operations.at(-1)!.counter;
            for (const operation of operations) sequences.set(id + idOfDot(operation), this.record(id, operation));
            for (const row of await this.keep(id, part, operations, read(id))) {
                const photo = photoIn(row.view);
                if (photo && photo !== photoIn(read(id).get(keyText(row))?.view)) this.photos.push([id, photo]);
            }
            // An undo or a retry can edit an item that has moved, and no `followUp` comes before the next sync.
            for (const entry of part.entries) if (entry.needsCarrying) strays.push([id, entry.id]);
        }
        this.device.strays = strays;
        if (moves) await this.moves.replace(moves, sequences);
    }

    /** Adds an operation to the end of the outbox, and returns its place. */
    record(document: string, operation: Omit<Operation, "sequence">): number {
        const { replica, counter, collection, intent, delta, at } = operation;
        this.device.sequence += 1;
        const row: OperationRow = {
            document, sequence: this.device.sequence, replica, counter, collection, entry: operation.id, intent, delta, stamp: operation.time, at,
        };
        this.transaction.put("operation", row);
        this.wait(document, operation, 1);
        return row.sequence;
    }

    // Changes from elsewhere

    /** Joins a delta from the server or from another device. */
    async join(id: string, delta: Uint8Array): Promise<void> {
        const row = await this.open(id);
        const subjects = subjectsOf(delta, this.device.replica, row.acknowledged);
        if (subjects.time > this.device.stamp) this.device.stamp = subjects.time;
        // Loose dots end versions without naming their entry, so every entry may change. A new document has none to read.
        const known = await readEntries(this.transaction, id, row.context.length === 0 || subjects.loose ? undefined : subjects.keys.map(keyText));
        row.acknowledged = subjects.acknowledged;
        await this.keep(id, mergeDelta(row.kind, row.context, [...known.values()], delta), [...known.values()], known);
    }

    /** Replaces the whole document by the given one. */
    async replace(id: string, whole: DocumentPart): Promise<void> {
        const known = await readEntries(this.transaction, id);
        await this.keep(id, whole, [...known.values()], known);
    }

    /** Writes the entries whose state has changed, and deletes those among `keys` that the part lacks. */
    private async keep(id: string, { context, entries }: DocumentPart, keys: readonly Key[], known: KnownEntries): Promise<EntryRow[]> {
        const [document, present] = [await this.open(id), new Set(entries.map(keyText))];
        document.context = context;
        for (const key of keys.filter((each) => !present.has(keyText(each)))) {
            this.touch(id, key, null);
            this.transaction.delete("entry", [known.get(keyText(key))?.document ?? id, key.collection, key.id]);
        }
        const changed = entries.filter((entry) => !equalBytes(entry.state, known.get(keyText(entry))?.state ?? new Uint8Array()));
        const ours = changed.some(({ shown }) => shown?.versions.length) ? await this.pending(id) : [];
        const hadTraces = document.hasTraces;
        if (changed.some(({ collection }) => holdsRecords(collection))) document.hasTraces = true;
        const written = changed.map((entry) => {
            const old = known.get(keyText(entry));
            const isOurs = (field: number, by: string): boolean => by === this.device.replica
                && ours.some((operation) => operation.entry === entry.id && decodeIntent(operation.intent).some((change) => change.field === field));
            const row: EntryRow = { document: id, collection: entry.collection, id: entry.id, state: entry.state, view: viewOf(entry, old?.view ?? null, isOurs) };
            this.putEntry(this.moves.hiding(row, old), old);
            const mayHaveRecord = holdsRecords(entry.collection) || hadTraces && entry.collection === collections.items;
            if (entry.hasMoved || mayHaveRecord) this.candidates.push([id, entry.id]);
            return row;
        });
        const head = written.find((row) => row.collection === collections.head);
        if (head) document.isRecipe = text(head.view, fields.kind) === "recipe";
        const hasNewHead = known.has(keyText(headKey)) && head !== undefined;
        if (hasNewHead || written.some((row) => mayNeedConversion(row.view))) this.candidates.push([id, headKey.id]);
        // Each list on the shelf gets a document.
        for (const row of document.kind === kinds.shelf ? written : []) if (row.view && row.collection === collections.items) await this.open(row.id);
        return written;
    }

    /**
     * Takes a new replica id for all later operations. Waiting operations get new dots
     * at the next sync.
     */
    async takeNewReplica(replica: string): Promise<void> {
        this.device.replica = replica;
        for (const { id } of await this.transaction.all<DocumentRow>("document")) (await this.open(id)).counter = 0;
    }
}
