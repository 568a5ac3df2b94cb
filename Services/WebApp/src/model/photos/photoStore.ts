// The photos on this device, by their ids. They have a database of their own, so that no tick waits
// for one. A photo is stored before the edit that refers to it.
import Sha256 from "hash.js/lib/hash/sha/256";
import { ownName } from "../../base";
import { MemoryDatabase, openDatabase, StorageError, type Database, type Transaction } from "../storage/database";
import { Cell } from "../stores";
import { ModelError, photoBytesMax, type ID } from "../types";

export const photoDatabase = (user: ID): string => ownName(`larder-${user}.photos`);

export const photoId = (bytes: Uint8Array): ID => new Sha256().update(bytes).digest("hex").slice(0, 32);

export class PhotoStore {
    /** Grows whenever a photo has been stored, by any tab. */
    readonly arrivals = new Cell(0);
    private database: Promise<Database> | null = null;
    private isClosed = false;

    /** Without a user they are kept in memory. */
    constructor(private readonly user: ID | null) {}

    /** The database is made with the first photo. */
    get isOpen(): boolean {
        return this.database !== null;
    }

    async get(id: ID): Promise<Uint8Array | undefined> {
        return (await this.run("readonly", (transaction) => transaction.get<{ bytes: Uint8Array }>("photo", id)))?.bytes;
    }

    /** When each was stored. */
    async dates(): Promise<Map<ID, number>> {
        const rows = await this.run("readonly", (transaction) => transaction.all<{ id: ID; at: number }>("photoDate"));
        return new Map(rows.map(({ id, at }) => [id, at]));
    }

    async put(bytes: Uint8Array): Promise<ID> {
        if (bytes.length > photoBytesMax) throw new ModelError("photo_too_large", "The photo is too large.");
        const id = photoId(bytes);
        await this.run("readwrite", (transaction) => {
            transaction.put("photo", { id, bytes });
            transaction.put("photoDate", { id, at: Date.now() });
        });
        this.noteArrival();
        return id;
    }

    async remove(ids: readonly ID[]): Promise<void> {
        if (ids.length === 0) return;
        await this.run("readwrite", (transaction) => {
            for (const id of ids) for (const table of ["photo", "photoDate"] as const) transaction.delete(table, id);
        });
    }

    noteArrival(): void {
        this.arrivals.set(this.arrivals.get() + 1);
    }

    close(): void {
        this.isClosed = true;
        this.database?.then((database) => database.close(), () => undefined);
    }

    private async run<Result>(mode: "readonly" | "readwrite", body: (transaction: Transaction) => Result | Promise<Result>): Promise<Result> {
        if (this.isClosed) throw new ModelError("storage_refused", "The account is closed.");
        try {
            this.database ??= this.user ? openDatabase(photoDatabase(this.user), () => undefined, ["photo", "photoDate"]) : Promise.resolve(new MemoryDatabase());
            return await (await this.database).run(mode, (transaction) => Promise.resolve(body(transaction)));
        } catch (error) {
            if (!(error instanceof StorageError)) throw error;
            if (error.reason !== "full") this.database = null;
            throw new ModelError(error.reason === "full" ? "storage_full" : "storage_refused", error.message);
        }
    }
}
