// Removes data from the browser at a log-out, except what the server does not have.
import { highestCounter } from "../../core/listModule";
import { photoDatabase } from "../photos/photoStore";
import { unlistedOf } from "../storage/entryRows";
import type { Replica } from "../storage/replica";
import { statuses, type AsideRow, type DocumentRow, type OperationRow } from "../storage/rows";

/**
 * Removes what the server has too, and lists that this person has left. A list stays if a change of
 * it waits, or if the server refuses it or has lost a part of it. Returns whether anything stays.
 */
export async function removeSent(replica: Replica): Promise<boolean> {
    const staying = await removeLists(replica);
    const kept = new Set(staying?.flatMap((list) => [...replica.library.photos(list)]));
    if (kept.size > 0) await replica.photos.remove([...(await replica.photos.dates()).keys()].filter((photo) => !kept.has(photo)));
    else indexedDB.deleteDatabase(photoDatabase(replica.library.device.user));
    return staying !== null;
}

/** Returns the lists that stay; null if nothing does. */
function removeLists(replica: Replica): Promise<string[] | null> {
    return replica.run(async (transaction) => {
        const [writer, documents, operations, asides] = await Promise.all([
            replica.openWriter(transaction), transaction.all<DocumentRow>("document"), transaction.all<OperationRow>("operation"),
            transaction.all<AsideRow>("aside"),
        ]);
        const waiting = new Set([...operations.map(({ document }) => document), ...documents.flatMap(({ arrivals = [] }) => arrivals.map(({ source }) => source))]);
        for (const { list } of writer.device.unsentPhotos ?? []) waiting.add(list);
        const isLeft = ({ id, trouble }: DocumentRow): boolean => trouble === statuses.forbidden && !replica.library.onShelf(id);
        const sent = documents.filter((row) => !waiting.has(row.id) && (row.trouble === null || isLeft(row)));
        for (const row of sent) {
            // The document's row stays, with the dots that were minted and acknowledged, because no
            // dot may be minted twice. With an empty context the next sync fetches the whole list.
            const counter = Math.max(row.counter, highestCounter(row.context, writer.device.replica));
            transaction.deleteAll("entry", row.id);
            transaction.deleteAll("entry", unlistedOf(row.id));
            transaction.put("document", { ...row, context: new Uint8Array(), counter });
        }
        transaction.deleteAll("habit");
        writer.endRound();
        transaction.put("device", writer.device);
        const removed = new Set(sent);
        return sent.length < documents.length || asides.length > 0 ? documents.filter((row) => !removed.has(row)).map(({ id }) => id) : null;
    });
}
