// The queues for locks in IndexedDB, and the means to learn that a tab has ended.
import { ownName } from "../../base";

/** A tab's place in the queue for a lock. The first one of a name holds the lock. */
export interface ClaimRow {
    /** Given by the database, in rising order. */
    turn: number | string;
    id: string;
    name: string;
    tab: string;
}

const tabDatabase = (tab: string): string => ownName(`larder.tab.${tab}`);

function succeeded(request: IDBOpenDBRequest): Promise<IDBDatabase> {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
    });
}

/**
 * Resolves when a tab has closed or crashed. Each keeps an empty database open, and the browser
 * puts off deleting that until then.
 */
export async function ended(tab: string): Promise<void> {
    await succeeded(indexedDB.deleteDatabase(tabDatabase(tab)));
}

export class LockTable {
    private own: IDBDatabase | null = null;
    private shared: IDBDatabase | null = null;

    /** `onClosed` is called when the browser has ended a connection. `change` opens it again. */
    constructor(private readonly tab: string, private readonly onClosed: () => void) {}

    /**
     * Returns all rows after the change, in the order of their turns. The transaction is committed
     * without waiting for any answer, so a tab that is stopped cannot leave it open.
     */
    async change(removed: readonly ClaimRow[], added: readonly Pick<ClaimRow, "id" | "name">[]): Promise<ClaimRow[]> {
        const { tab } = this;
        const mode = removed.length + added.length > 0 ? "readwrite" : "readonly";
        const transaction = (await this.open()).transaction("claim", mode, { durability: "relaxed" });
        const store = transaction.objectStore("claim");
        for (const { turn } of removed) store.delete(turn);
        for (const { id, name } of added) store.add({ id, name, tab });
        // This row outlasts the tab's claims, so that another tab will delete its database.
        if (added.length > 0) store.put({ turn: tab, id: tab, name: "", tab });
        const all = store.getAll();
        transaction.commit();
        return await new Promise((resolve, reject) => {
            transaction.oncomplete = () => resolve(all.result);
            transaction.onabort = () => reject(transaction.error);
        });
    }

    private async open(): Promise<IDBDatabase> {
        if (!this.own) {
            this.own = await succeeded(indexedDB.open(tabDatabase(this.tab)));
            this.own.onclose = () => {
                this.own = null;
                this.onClosed();
            };
        }
        if (!this.shared) {
            const request = indexedDB.open(ownName("larder.locks"), 1);
            request.onupgradeneeded = () => request.result.createObjectStore("claim", { keyPath: "turn", autoIncrement: true });
            const shared = this.shared = await succeeded(request);
            shared.onclose = shared.onversionchange = () => {
                shared.close();
                this.shared = null;
                this.onClosed();
            };
        }
        return this.shared;
    }
}
