// A person's replica in this browser. It connects the database, what the screens show of it, and
// the other tabs that have the account open.
import { track } from "../../activity";
import { ownName } from "../../base";
import { keyText, replicasOf } from "../../core/forms";
import { StorageError, type Database, type Transaction } from "./database";
import { readEntries } from "./entryRows";
import { isFrozen } from "../tabs/frozen";
import { PhotoStore } from "../photos/photoStore";
import { Library } from "../library";
import type { Reading } from "../shown";
import { Locks } from "../tabs/locks";
import { RecipeLoader } from "./recipeLoader";
import { ReplicaWriter, randomReplica } from "./replicaWriter";
import type { DeviceRow, DocumentRow, EntryRow, OperationRow } from "./rows";
import { Cell } from "../stores";
import type { TabMessage, Written } from "../tabs/tabMessages";
import { ModelError, type RemoteChange, type StorageStatus } from "../types";

/** How long to wait for the message about another tab's change before reading everything again. */
const patienceMilliseconds = 50;

/** The rows that a transaction has changed. */
interface News {
    device: DeviceRow | undefined;
    readings: Reading[];
}

export class Replica {
    readonly storage: Cell<StorageStatus>;
    readonly library: Library;
    readonly locks: Locks;
    readonly photos: PhotoStore;
    readonly recipes: RecipeLoader;
    /**
     * Called with the messages of other tabs, and with what this tab's own transactions changed.
     */
    onMessage: (message: TabMessage) => void = () => undefined;
    onOpen: () => void = () => undefined;
    /** Called when another tab logs out and removes this person's lists from the browser. */
    onLeft: () => void = () => undefined;
    /** How many milliseconds the server's clock was ahead of this device's at the last sync. */
    serverAhead = 0;
    /** Changes that are not on the screen yet, by their revision. */
    private readonly held = new Map<number, { message: Written; news?: News }>();
    /** The revision that the screen shows. */
    private revision = 0;
    private isClosed = false;
    private readonly remoteListeners = new Set<(change: RemoteChange) => void>();
    private readonly channel: BroadcastChannel | null;
    /**
     * The last update of the screen. The next one waits for it, so that the screen never goes back
     * to an older state.
     */
    private showing: Promise<void> = Promise.resolve();

    private constructor(readonly database: Database, device: DeviceRow) {
        this.library = new Library(device, () => {
            this.recipes.loadOpened();
            this.onOpen();
        });
        this.recipes = new RecipeLoader(this.library, (lists) => this.next(() => this.loadLists(lists)));
        this.photos = new PhotoStore(database.isKept ? device.user : null);
        this.storage = new Cell<StorageStatus>({
            persistent: null, usedBytes: null, quotaBytes: null, failure: database.isKept ? null : "refused",
        });
        database.onEvicted = () => this.storage.set({ ...this.storage.get(), failure: "evicted" });
        const hasTabs = database.isKept && typeof BroadcastChannel !== "undefined";
        this.locks = new Locks(device.user, database.isKept, (message) => this.tell(message));
        this.channel = hasTabs ? new BroadcastChannel(ownName(`larder-${device.user}`)) : null;
        if (this.channel) this.channel.onmessage = ({ data }: MessageEvent<TabMessage>) => void this.hear(data);
    }

    /** With `defersRecipes`, `recipes` reads those later. */
    static async open(database: Database, defersRecipes = false): Promise<Replica> {
        const device = await database.run("readonly", (transaction) => transaction.get<DeviceRow>("device", 1));
        if (!device) throw new Error("this database holds no account");
        const replica = new Replica(database, device);
        await (replica.showing = replica.load(defersRecipes));
        replica.recipes.start();
        // Older versions of the app made replica ids that did not contain the person's. The server
        // would refuse their operations.
        if (!device.replica.startsWith(replicasOf(device.user))) await replica.write((writer) => writer.takeNewReplica(randomReplica(device.user)));
        return replica;
    }

    /** Reads everything from the database, but for unlisted items. */
    private async load(defersRecipes = false): Promise<void> {
        const isDeferred = ({ isRecipe }: DocumentRow): boolean => defersRecipes && isRecipe === true;
        const [device, documents, entries, operations] = await this.read(async (transaction) => {
            const documents = await transaction.all<DocumentRow>("document");
            const wanted = documents.filter((row) => !isDeferred(row));
            const entries = Promise.all(wanted.map(({ id }) => transaction.all<EntryRow>("entry", id)));
            return Promise.all([transaction.get<DeviceRow>("device", 1), documents, entries, transaction.all<OperationRow>("operation")]);
        });
        this.revision = device!.revision;
        this.library.forget();
        for (const { id } of documents.filter(isDeferred)) this.library.unloaded.add(id);
        this.library.take(device!, Replica.readAll(documents, entries.flat(), operations));
    }

    private async loadLists(lists: readonly string[]): Promise<void> {
        if (this.isClosed) return;
        const entries = await this.read((transaction) => Promise.all(lists.map((id) => transaction.all<EntryRow>("entry", id))));
        this.library.complete(new Map(lists.map((id, index) => [id, entries[index].map((entry) => [keyText(entry), entry.view])])));
    }

    private static readAll(documents: DocumentRow[], entries: EntryRow[], operations: OperationRow[]): Reading[] {
        const readings = new Map(documents.map((row) => [row.id, {
            row, entries: [] as [string, EntryRow["view"]][], waiting: [] as [string, number][], pendingSince: null as number | null,
        }]));
        for (const entry of entries) readings.get(entry.document)?.entries.push([keyText(entry), entry.view]);
        for (const { document, collection, entry, at } of operations) {
            const reading = readings.get(document);
            if (!reading) continue;
            reading.waiting.push([keyText({ collection, id: entry }), 1]);
            reading.pendingSince ??= at;
        }
        return [...readings.values()];
    }

    /**
     * Runs `body` in one transaction. When this returns, its changes are on disk and on the screen.
     */
    async write<Result>(body: (writer: ReplicaWriter) => Promise<Result>, remote: RemoteChange[] = []): Promise<Result> {
        const { result, message, news } = await this.run(async (transaction) => {
            const writer = await this.openWriter(transaction);
            const result = await body(writer);
            this.notePhotos(writer);
            writer.finish();
            const { documents, entries, waiting } = writer.changed;
            const message: Written = {
                kind: "changed", revision: writer.device.revision, documents: [...documents], entries: [...entries].map(([id, views]) => [id, [...views.keys()]]),
                waiting: [...waiting].map(([id, keys]) => [id, [...keys]]), remote,
            };
            // A transaction of its own would have to wait for the writes that are next in line.
            return { result, message, news: await Replica.reread(transaction, message, writer) };
        });
        this.tell(message);
        await this.show(message, news);
        this.onMessage(message);
        return result;
    }

    async openWriter(transaction: Transaction): Promise<ReplicaWriter> {
        const { library } = this;
        const device = await transaction.get<DeviceRow>("device", 1);
        if (!device) throw new Error("this database holds no account");
        const documents = device.revision === this.revision ? library.ids.map((id) => library.row(id)!) : await transaction.all<DocumentRow>("document");
        return new ReplicaWriter(transaction, device, library, documents);
    }

    /** A photo that is new to a list counts as a change that waits. */
    private notePhotos({ photos, device, now }: ReplicaWriter): void {
        const known = new Map([...new Set(photos.map(([list]) => list))].map((list) => [list, this.library.photos(list)]));
        for (const [list, photo] of photos) {
            if (!known.get(list)!.has(photo)) (device.unsentPhotos ??= []).push({ list, photo, at: now });
            known.get(list)!.add(photo);
        }
    }

    async run<Result>(body: (transaction: Transaction) => Promise<Result>): Promise<Result> {
        try {
            const result = await track("writing", this.database.run("readwrite", body));
            if (this.database.isKept && this.storage.get().failure) this.storage.set({ ...this.storage.get(), failure: null });
            return result;
        } catch (error) {
            if (!(error instanceof StorageError)) throw error;
            this.storage.set({ ...this.storage.get(), failure: error.reason });
            throw new ModelError(`storage_${error.reason}`, error.message);
        }
    }

    read<Result>(body: (transaction: Transaction) => Promise<Result>): Promise<Result> {
        return track("writing", this.database.run("readonly", body));
    }

    // Tabs

    tell(message: TabMessage): void {
        if (!this.isClosed) this.channel?.postMessage(message);
    }

    private async hear(message: TabMessage): Promise<void> {
        if (message.kind === "ask" && isFrozen()) return; // an answer would say that this tab works
        this.locks.hear(message);
        if (message.kind === "changed") await this.show(message);
        if (message.kind === "photos") this.photos.noteArrival();
        if (message.kind === "left") return this.onLeft();
        this.onMessage(message);
    }

    private show(message: Written, news?: News): Promise<void> {
        this.held.set(message.revision, { message, news });
        return this.next(async () => {
            await this.showUpTo(message.revision);
            for (const change of message.remote) for (const listener of this.remoteListeners) listener(change);
        });
    }

    /**
     * Runs an update of the screen after the one before, even if that failed: what it missed,
     * the next one reads.
     */
    private next(body: () => Promise<void>): Promise<void> {
        const done = track("writing", this.showing.then(body));
        this.showing = done.catch(() => undefined);
        return done.catch((error) => {
            if (!(error instanceof StorageError)) throw error;
        });
    }

    /**
     * Shows changes in the order in which they were written. If a revision is missing, another tab
     * wrote it, and its message is probably on the way. If it does not come, because this tab was
     * suspended, everything is read again.
     */
    private async showUpTo(revision: number): Promise<void> {
        let hasWaited = false;
        while (this.revision < revision) {
            const next = this.held.get(this.revision + 1);
            if (next) {
                await this.showChanged(next.message, next.news);
            } else if (hasWaited) {
                await this.load();
            } else {
                await new Promise((resolve) => setTimeout(resolve, patienceMilliseconds));
                hasWaited = true;
            }
        }
        for (const known of this.held.keys()) if (known <= this.revision) this.held.delete(known);
    }

    /** Reads what other tabs changed while this one was suspended. */
    async catchUp(): Promise<void> {
        const device = await this.read((transaction) => transaction.get<DeviceRow>("device", 1));
        if (!device || device.revision <= this.revision) return;
        await this.next(() => this.load());
    }

    private async showChanged(message: Written, news?: News): Promise<void> {
        // Reading another tab's change may have brought a later state than `news` has.
        const isFresh = news && this.library.device.revision < message.revision;
        const { device, readings } = isFresh ? news : await this.read((transaction) => Replica.reread(transaction, message));
        this.revision = message.revision;
        if (device) this.library.take(device, readings);
    }

    /** What the `writer` of the change has at hand is not read again. */
    private static async reread(transaction: Transaction, { documents, entries, waiting }: Written, writer?: ReplicaWriter): Promise<News> {
        const [keys, more] = [new Map(entries), new Map(waiting)];
        const reading = async (id: string): Promise<Reading[]> => {
            const named = writer ? [] : keys.get(id) ?? [];
            const [row, [oldest], known] = await Promise.all([
                writer?.row(id) ?? transaction.get<DocumentRow>("document", id), transaction.all<OperationRow>("operation", id, 1),
                readEntries(transaction, id, named),
            ]);
            const found = [...writer?.changed.entries.get(id) ?? named.map((key) => [key, known.get(key)?.view ?? null] as const)];
            return row ? [{ row, entries: found, waiting: more.get(id) ?? [], pendingSince: oldest?.at ?? null }] : [];
        };
        const ids = [...new Set([...documents, ...keys.keys()])];
        const [device, ...readings] = await Promise.all([writer?.device ?? transaction.get<DeviceRow>("device", 1), ...ids.map(reading)]);
        return { device, readings: readings.flat() };
    }

    onRemoteChange(listener: (change: RemoteChange) => void): () => void {
        this.remoteListeners.add(listener);
        return () => this.remoteListeners.delete(listener);
    }

    /**
     * Stops talking to other tabs at once. The database is closed after `settled`, so that a new
     * session can still be saved.
     */
    close(settled: Promise<unknown>): void {
        this.isClosed = true;
        this.recipes.stop();
        this.locks.close();
        this.channel?.close();
        this.photos.close();
        void settled.then(() => this.database.close());
    }
}
