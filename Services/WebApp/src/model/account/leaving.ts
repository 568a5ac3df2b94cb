// Removes data from the browser at a log-out, except what the server does not have.
import type { Replica } from "../storage/replica";
import { ReplicaWriter } from "../storage/replicaWriter";
import { statuses, type AsideRow, type DocumentRow, type OperationRow } from "../storage/rows";

/**
 * Removes what the server has too, and lists that this person has left. A list stays if a change of
 * it waits, or if the server refuses it or has lost a part of it. Returns whether anything stays.
 */
export function removeSent(replica: Replica): Promise<boolean> {
    return replica.run(async (transaction) => {
        const [writer, documents, operations, asides] = await Promise.all([
            ReplicaWriter.open(replica.module, transaction), transaction.all<DocumentRow>("document"), transaction.all<OperationRow>("operation"),
            transaction.all<AsideRow>("aside"),
        ]);
        const waiting = new Set([...operations.map(({ document }) => document), ...documents.flatMap(({ arrivals = [] }) => arrivals.map(({ source }) => source))]);
        const isLeft = ({ id, trouble }: DocumentRow): boolean => trouble === statuses.forbidden && !replica.library.onShelf(id);
        const sent = documents.filter((row) => !waiting.has(row.id) && (row.trouble === null || isLeft(row)));
        for (const row of sent) {
            // The document's row stays, with the dots that were minted and acknowledged, because no
            // dot may be minted twice. With an empty context the next sync fetches the whole list.
            const { counter } = await writer.nextDot(row.id);
            transaction.deleteAll("entry", row.id);
            transaction.put("document", { ...row, context: new Uint8Array(), counter: counter - 1 });
        }
        transaction.deleteAll("habit");
        writer.endRound();
        transaction.put("device", writer.device);
        return sent.length < documents.length || asides.length > 0;
    });
}
