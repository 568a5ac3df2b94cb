// Items that are on their way to another list. The server takes or refuses each list's changes by
// themselves, so a moved entry is at first only hidden. It is removed when its copies are durable.
// `Transfers` in Shared/ReplicaStore does the same for the command line.
import { collections, fields } from "../core/forms";
import { headKey, type ReplicaWriter } from "./replicaWriter";
import { isRefused, replays, statuses, text, troubles, truth, type AsideRow, type DocumentRow, type EntryRow, type EntryView, type OperationRow } from "./rows";

const entryOf = (writer: ReplicaWriter, list: string, id: string): Promise<EntryRow | undefined> =>
    writer.transaction.get("entry", [list, collections.items, id]);

const remove = (writer: ReplicaWriter, { document, collection, id }: EntryRow): Promise<unknown> =>
    writer.operate(document, 0, { collection, id }, null);

/** Shows a hidden entry again. Returns false if the list has no such entry. */
export async function stay(writer: ReplicaWriter, list: string, id: string): Promise<boolean> {
    const entry = await entryOf(writer, list, id);
    if (entry?.away) writer.putEntry({ ...entry, view: entry.away.view, away: undefined });
    return Boolean(entry?.away ?? entry?.view);
}

/**
 * Hides entries until the operations on `target` that follow the sequence number `since` are
 * durable. Returns what they showed.
 */
export async function depart(
    writer: ReplicaWriter, source: string, ids: readonly string[], target: string, since: number,
): Promise<Map<string, EntryView>> {
    const copies = [];
    for (let sequence = since + 1; sequence <= writer.device.sequence; sequence += 1) {
        const { replica, counter } = (await writer.transaction.get<OperationRow>("operation", [target, sequence]))!;
        copies.push({ sequence, replica, counter });
    }
    const shown = new Map<string, EntryView>();
    for (const id of ids) {
        const entry = await entryOf(writer, source, id);
        if (!entry?.view) continue;
        shown.set(id, entry.view);
        if (copies.length > 0) writer.putEntry({ ...entry, view: null, away: { view: entry.view, since } });
        else await remove(writer, entry);
    }
    if (copies.length > 0) ((await writer.open(target, 0)).arrivals ??= []).push({ source, ids, since, copies });
    return shown;
}

/**
 * Removes the entries whose copies on this list are durable, and shows those again whose copies will
 * not be. Returns the lists from which it has removed some.
 */
export async function settle(writer: ReplicaWriter, row: DocumentRow): Promise<string[]> {
    if (!row.arrivals?.length) return [];
    const head = (await writer.transaction.get<EntryRow>("entry", [row.id, headKey.collection, headKey.id]))?.view;
    const waiting = new Set(isRefused(row) && row.replay === replays.none ? [] : (await writer.pending(row.id)).map(({ sequence }) => sequence));
    const due = new Set(row.arrivals.filter(({ copies }) => !copies.some(({ sequence }) => waiting.has(sequence))));
    row.arrivals = row.arrivals.filter((arrival) => !due.has(arrival));
    const nameOf = async (list: string): Promise<string> => await writer.textOf(list, headKey.collection, headKey.id) ?? "";
    const sources: string[] = [];
    for (const { source, ids, since, copies } of due) {
        const isTaken = writer.module.holds(row.acknowledged, copies).every(Boolean);
        const isThere = isTaken && !truth(head, fields.trashed);
        const mayLeave = isThere && await writer.mayEdit(source) && (await writer.row(source))?.trouble !== statuses.forbidden;
        for (const id of ids) {
            const entry = await entryOf(writer, source, id);
            if (entry?.away?.since !== since) continue;
            if (mayLeave) {
                await remove(writer, entry);
                sources.push(source);
                continue;
            }
            await stay(writer, source, id);
            // If the copy was set aside, this takes its place.
            const { sequence } = copies[0];
            const refused = await writer.transaction.get<AsideRow>("aside", sequence);
            const list = isThere ? source : row.id;
            const aside: AsideRow = {
                sequence, list, listName: await nameOf(list), itemName: text(entry.away.view, fields.name), changes: [],
                reason: refused?.reason ?? troubles[row.trouble ?? 0] ?? "forbidden", atMilliseconds: writer.now,
                isTrashed: isTaken && !isThere, staysOn: await nameOf(source),
            };
            writer.transaction.put("aside", aside);
        }
    }
    return sources;
}
