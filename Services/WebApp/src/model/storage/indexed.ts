// A connection to a database of IndexedDB, which outlasts the browser's closing it.

const version = 1;
const reopenAttempts = 10;
const reopenMilliseconds = 300;

export class StorageError extends Error {
    constructor(readonly reason: "refused" | "full" | "blocked" | "evicted", cause: unknown) {
        super(`storage ${reason}: ${String(cause)}`);
    }
}

export class Connection {
    /** Called when the database is removed while it is open: by the browser or by another tab. */
    onRemoved: () => void = () => undefined;
    /** Whether a database that was removed is made anew, instead of refusing all further use. */
    protected isRemade = false;
    private opening: Promise<IDBDatabase> | null = null;
    private wasOpen = false;
    private isClosed = false;

    /** `create` makes the tables of a new database. */
    constructor(
        private readonly name: string, private readonly create: (database: IDBDatabase) => void, private readonly onBlocked: () => void,
    ) {}

    /** The open database. After a failure the next call tries again, unless it was removed. */
    database(): Promise<IDBDatabase> {
        return this.opening ??= this.open().catch((error: unknown) => {
            if (!(error instanceof StorageError && error.reason === "evicted")) this.opening = null;
            throw error;
        });
    }

    close(): void {
        this.isClosed = true;
        this.opening?.then((database) => database.close(), () => undefined);
    }

    private open(): Promise<IDBDatabase> {
        return new Promise((resolve, reject) => {
            let request: IDBOpenDBRequest;
            try {
                if (this.isClosed) throw new Error("it was closed");
                request = indexedDB.open(this.name, version);
            } catch (error) {
                return reject(new StorageError("refused", error));
            }
            request.onupgradeneeded = () => {
                // The service worker creates none: it would bring one back after a log-out.
                if (!this.wasOpen && globalThis.document) return this.create(request.result);
                request.transaction?.abort();
                reject(this.removed());
            };
            request.onerror = () => {
                const isNewer = request.error?.name === "VersionError";
                reject(new StorageError(isNewer ? "blocked" : "refused", request.error));
            };
            request.onblocked = this.onBlocked;
            request.onsuccess = () => {
                this.wasOpen = !this.isRemade;
                this.watch(request.result);
                resolve(request.result);
            };
        });
    }

    private watch(database: IDBDatabase): void {
        // Another tab deletes the database, or runs a newer version of the app that has to change
        // its tables.
        database.onversionchange = ({ newVersion }) => {
            database.close();
            if (newVersion !== null) return this.onBlocked();
            this.opening = this.isRemade ? null : Promise.reject(this.removed());
            this.opening?.catch(() => undefined); // whoever uses it is told
        };
        // The browser has removed the data, or only ended the process that has it open, as iOS does
        // to apps in the background. Opening it again tells which.
        database.onclose = () => {
            this.opening = null;
            this.reopen(reopenAttempts);
        };
    }

    /** Opening fails while the browser is still removing data, or starting its process. */
    private reopen(attempts: number): void {
        this.database().catch(() => {
            if (attempts > 1 && !this.opening) setTimeout(() => this.reopen(attempts - 1), reopenMilliseconds);
        });
    }

    private removed(): StorageError {
        this.onRemoved();
        return new StorageError("evicted", "the database is gone");
    }
}
