// Where the entries of a document are stored. Items that have left their list are kept under another
// name than the document's id, so that opening the app does not read them.
import { collections, keyText } from "../../core/forms";
import type { Transaction } from "./database";
import type { EntryRow } from "./rows";

/** The `document` of the rows of a list's unlisted items. */
export const unlistedOf = (list: string): string => `unlisted ${list}`;

/** Includes unlisted items. */
export async function allEntries(transaction: Transaction, id: string): Promise<EntryRow[]> {
    return (await Promise.all([unlistedOf(id), id].map((document) => transaction.all<EntryRow>("entry", document)))).flat();
}

/**
 * Entries of a document by `keyText`, listed or not: at least those named, or all. Reading all at once is
 * faster than reading much of it one by one.
 */
export async function readEntries(transaction: Transaction, id: string, keys?: readonly string[]): Promise<Map<string, EntryRow>> {
    const read = async (key: string): Promise<EntryRow | undefined> => {
        const collection = Number(key.slice(0, -32));
        const get = (document: string) => transaction.get<EntryRow>("entry", [document, collection, key.slice(-32)]);
        return await get(id) ?? (collection === collections.items ? get(unlistedOf(id)) : undefined);
    };
    const areFew = keys && (keys.length <= 200 || keys.length * 4 < await transaction.count("entry", id));
    const rows = await (areFew ? Promise.all(keys.map(read)) : allEntries(transaction, id));
    return new Map(rows.flatMap((entry) => entry ? [[keyText(entry), entry]] : []));
}
