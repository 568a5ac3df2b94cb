// Stores the rows of a replica: in the browser's IndexedDB, or in memory if the browser refuses
// to keep anything.
import { Connection, StorageError } from "./indexed";
import { transact } from "./transactions";

export { StorageError };

export type RowKey = string | number | readonly (string | number)[];

/**
 * One transaction; either all of it happens or nothing. While it is open, only its own calls may be
 * awaited, because IndexedDB commits as soon as nothing is pending.
 */
export interface Transaction {
    get<Row>(table: Table, key: RowKey): Promise<Row | undefined>;
    /**
     * The rows whose key begins with `prefix`, or all rows without one, ordered by key,
     * at most `limit`.
     */
    all<Row>(table: Table, prefix?: RowKey, limit?: number): Promise<Row[]>;
    count(table: Table, prefix: string): Promise<number>;
    // Writes are certain only once the transaction has ended. If one fails, none of them happens.
    put(table: Table, row: unknown): void;
    delete(table: Table, key: RowKey): void;
    deleteAll(table: Table, prefix?: string): void;
    /**
     * Deletes the rows whose key is `prefix` and a number from `first` to `last`, both included.
     */
    deleteRange(table: Table, prefix: string, first: number, last: number): void;
}

export interface Database {
    readonly isKept: boolean;
    /** Called when the data is removed while it is open: by the browser or by another tab. */
    onEvicted: () => void;
    /** `body` runs again if its transaction was undone because the browser stopped this tab. */
    run<Result>(mode: "readonly" | "readwrite", body: (transaction: Transaction) => Promise<Result>): Promise<Result>;
    close(): void;
}

/**
 * The tables and the fields that make up their keys. The keys of entries and operations begin
 * with their document.
 */
const schema = {
    device: "one", document: "id", entry: ["document", "collection", "id"], operation: ["document", "sequence"], aside: "sequence",
    habit: "name", photo: "id", photoDate: "id",
} as const;
export type Table = keyof typeof schema;
const replicaTables: readonly Table[] = ["device", "document", "entry", "operation", "aside", "habit"];

function promised<Result>(request: IDBRequest<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
    });
}

export async function openDatabase(name: string, onBlocked: () => void, tables = replicaTables): Promise<Database> {
    const connection = new Connection(name, (database) => {
        for (const table of tables) {
            const keyPath = schema[table];
            database.createObjectStore(table, { keyPath: typeof keyPath === "string" ? keyPath : [...keyPath] });
        }
    }, onBlocked);
    await connection.database();
    return new IndexedDatabase(connection, tables);
}

const within = (prefix: RowKey): IDBKeyRange => IDBKeyRange.bound([prefix].flat(), [...[prefix].flat(), []]);

class IndexedDatabase implements Database {
    readonly isKept = true;
    onEvicted: () => void = () => undefined;

    constructor(private readonly connection: Connection, private readonly tables: readonly Table[]) {
        connection.onRemoved = () => this.onEvicted();
    }

    async run<Result>(mode: "readonly" | "readwrite", body: (transaction: Transaction) => Promise<Result>): Promise<Result> {
        const database = await this.connection.database();
        const begin = (): IDBTransaction => {
            try {
                // With `strict` a commit is on the disk, not only in the operating system's memory.
                return database.transaction(this.tables, mode, { durability: mode === "readwrite" ? "strict" : "default" });
            } catch (error) {
                throw new StorageError("blocked", error);
            }
        };
        return transact(begin, (transaction) => IndexedDatabase.finish(transaction, body));
    }

    private static async finish<Result>(transaction: IDBTransaction, body: (transaction: Transaction) => Promise<Result>): Promise<Result> {
        const ended = new Promise<void>((resolve, reject) => {
            transaction.oncomplete = () => resolve();
            transaction.onabort = () => reject(IndexedDatabase.failure(transaction.error));
        });
        let result: Result;
        try {
            result = await body(new IndexedTransaction(transaction));
        } catch (error) {
            ended.catch(() => undefined);
            // The transaction's own error says why the browser undid it. The calls that it
            // interrupted only report that they were interrupted.
            const cause = transaction.error ?? error;
            try {
                transaction.abort();
            } catch { /* it has ended by itself */ }
            throw IndexedDatabase.failure(cause);
        }
        await ended;
        return result;
    }

    private static failure(error: unknown): unknown {
        const name = error instanceof DOMException ? error.name : "";
        if (name === "QuotaExceededError") return new StorageError("full", error);
        if (name === "InvalidStateError" || name === "UnknownError") return new StorageError("refused", error);
        return error ?? new StorageError("full", "the transaction was undone");
    }

    close(): void {
        this.connection.close();
    }
}

class IndexedTransaction implements Transaction {
    constructor(private readonly transaction: IDBTransaction) {}

    private table(table: Table): IDBObjectStore {
        return this.transaction.objectStore(table);
    }

    get<Row>(table: Table, key: RowKey): Promise<Row | undefined> {
        return promised(this.table(table).get(key as IDBValidKey));
    }

    all<Row>(table: Table, prefix?: RowKey, limit?: number): Promise<Row[]> {
        return promised(this.table(table).getAll(prefix === undefined ? null : within(prefix), limit));
    }

    count(table: Table, prefix: string): Promise<number> {
        return promised(this.table(table).count(within(prefix)));
    }

    put(table: Table, row: unknown): void {
        this.table(table).put(row);
    }

    delete(table: Table, key: RowKey): void {
        this.table(table).delete(key as IDBValidKey);
    }

    deleteAll(table: Table, prefix?: string): void {
        if (prefix === undefined) this.table(table).clear();
        else this.table(table).delete(within(prefix));
    }

    deleteRange(table: Table, prefix: string, first: number, last: number): void {
        this.table(table).delete(IDBKeyRange.bound([prefix, first], [prefix, last]));
    }
}

/** Keeps the rows until the page is closed. */
export class MemoryDatabase implements Database {
    readonly isKept = false;
    onEvicted: () => void = () => undefined;
    private rows = new Map<Table, Map<string, unknown>>(Object.keys(schema).map((table) => [table as Table, new Map()]));
    private last: Promise<unknown> = Promise.resolve();

    run<Result>(_: "readonly" | "readwrite", body: (transaction: Transaction) => Promise<Result>): Promise<Result> {
        const next = this.last.then(async () => {
            const before = new Map([...this.rows].map(([table, rows]) => [table, new Map(rows)]));
            try {
                return await body(this.transaction());
            } catch (error) {
                this.rows = before;
                throw error;
            }
        });
        this.last = next.catch(() => undefined);
        return next;
    }

    private transaction(): Transaction {
        const text = (key: RowKey): string => JSON.stringify(key);
        const keyOf = (table: Table, row: Record<string, unknown>): RowKey => {
            const path = schema[table];
            return (typeof path === "string" ? row[path] : path.map((part) => row[part])) as RowKey;
        };
        const among = (table: Table, prefix?: RowKey): [string, unknown][] => [...this.rows.get(table)!]
            .filter(([key]) => prefix === undefined || key.startsWith(`${JSON.stringify([prefix].flat()).slice(0, -1)},`))
            .sort(([left], [right]) => MemoryDatabase.compare(JSON.parse(left), JSON.parse(right)));
        return {
            get: async <Row>(table: Table, key: RowKey) => this.rows.get(table)!.get(text(key)) as Row | undefined,
            all: async <Row>(table: Table, prefix?: RowKey, limit?: number) => among(table, prefix).slice(0, limit).map(([, row]) => row as Row),
            count: async (table, prefix) => among(table, prefix).length,
            put: (table, row) => void this.rows.get(table)!.set(text(keyOf(table, row as Record<string, unknown>)), row),
            delete: (table, key) => void this.rows.get(table)!.delete(text(key)),
            deleteAll: (table, prefix) => {
                for (const [key] of among(table, prefix)) this.rows.get(table)!.delete(key);
            },
            deleteRange: (table, prefix, first, last) => {
                for (let number = first; number <= last; number += 1) this.rows.get(table)!.delete(text([prefix, number]));
            },
        };
    }

    private static compare(left: unknown, right: unknown): number {
        const [lefts, rights] = [left, right].map((key) => Array.isArray(key) ? key : [key]) as [unknown[], unknown[]];
        for (let index = 0; index < Math.min(lefts.length, rights.length); index += 1) {
            const [a, b] = [lefts[index], rights[index]] as [string | number, string | number];
            if (a !== b) return a < b ? -1 : 1;
        }
        return lefts.length - rights.length;
    }

    close(): void {}
}
