// The database that names the accounts of this browser.
import { ownName } from "../../base";
import { Connection } from "../storage/indexed";
import { transact } from "../storage/transactions";
import type { ID } from "../types";

export interface Known {
    user: string;
    username: string;
    openedAt: number;
    isCurrent: boolean;
    signedIn: boolean;
    /** Only of a guest: their list, and what it was called. */
    list?: ID;
    listName?: string;
    /** The account that is to get this guest's list and edits. */
    heir?: string;
}

export const databaseName = (user: ID): string => ownName(`larder-${user}`);

export class Registry extends Connection {
    /** Otherwise a log-in after the browser has cleared its data would be forgotten by the next page. */
    protected override isRemade = true;

    constructor() {
        super(ownName("larder"), (database) => database.createObjectStore("account", { keyPath: "user" }), () => undefined);
    }

    /** The current one first, then by their last use. */
    async all(): Promise<Known[]> {
        let known: Known[] = [];
        await this.run((store) => {
            const all = store.getAll();
            all.onsuccess = () => (known = all.result as Known[]);
        });
        return known.sort((left, right) => Number(right.isCurrent) - Number(left.isCurrent) || right.openedAt - left.openedAt);
    }

    /** Losing the registry is harmless: the lists are in the other databases. */
    async run(body: (store: IDBObjectStore) => void): Promise<void> {
        const registry = await this.database().catch(() => null);
        if (registry) await transact(() => registry.transaction("account", "readwrite"), (transaction) => new Promise((resolve) => {
            transaction.oncomplete = transaction.onabort = resolve;
            body(transaction.objectStore("account"));
        }));
    }
}
