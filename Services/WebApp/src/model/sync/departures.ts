// Items that are on their way to another list. They are hidden until their `MoveEnding`
// (Shared/ReplicaCore) is known.
import { edits, type Edit } from "../../core/edits";
import { collections, fields } from "../../core/forms";
import { hasTrait, moveEnding, moveEndings, traits } from "../../core/syncMachine";
import { headKey, type ReplicaWriter } from "../storage/replicaWriter";
import { text, troubles, type AsideRow, type DocumentRow, type EntryRow } from "../storage/rows";
import { readDocument } from "./syncRows";
import { intentOf } from "../storage/wishes";

/** Shows a hidden entry again. */
async function stay(writer: ReplicaWriter, list: string, id: string): Promise<void> {
    const entry = await writer.entry(list, id);
    if (entry?.away) writer.putEntry({ ...entry, view: entry.away.view, away: undefined });
}

/** Makes the edit of `target` that adopts an entry, and hides the entry until that is durable. One that only follows has no position. */
export async function depart(writer: ReplicaWriter, entry: EntryRow, target: string, edit: Edit, position?: Uint8Array): Promise<void> {
    // If it is on its way from there, that move is over.
    if ((await writer.entry(target, edit.id))?.away) {
        const { arrivals = [] } = await writer.open(entry.document, 0);
        for (const arrival of arrivals) if (arrival.source === target) arrival.ids = arrival.ids.filter((id) => id !== edit.id);
        await stay(writer, target, edit.id);
    }
    const [since, dot] = [writer.device.sequence, await writer.nextDot(target)];
    await writer.operate(target, 0, edit, [...intentOf(edit, entry)!, ...position ? [{ field: fields.position, set: position }] : []]);
    writer.putEntry({ ...entry, view: null, away: { view: entry.view!, since } });
    ((await writer.open(target, 0)).arrivals ??= []).push({
        source: entry.document, ids: [entry.id], left: entry.state, since, copies: [{ sequence: since + 1, ...dot }], follows: !position,
    });
}

/**
 * Removes the entries whose copies on this list are durable, and shows those again whose copies will
 * not be. Returns the lists that it has edited.
 */
export async function settle(writer: ReplicaWriter, row: DocumentRow): Promise<string[]> {
    if (!row.arrivals?.length) return [];
    const [target, pending] = await Promise.all([readDocument(writer, row.id), writer.pending(row.id)]);
    const waiting = new Set(pending.map(({ sequence }) => sequence));
    const nameOf = async (list: string): Promise<string> => await writer.textOf(list, headKey.collection, headKey.id) ?? "";
    const sources: string[] = [];
    for (const arrival of row.arrivals.splice(0)) {
        const { source, ids, left, since, copies, follows = false } = arrival;
        const from = (await readDocument(writer, source))!;
        const ending = moveEnding(writer.module, copies, copies.some(({ sequence }) => waiting.has(sequence)), from, target!);
        if (ending === moveEndings.underWay) {
            row.arrivals.push(arrival);
            continue;
        }
        const hasArrived = ending === moveEndings.arrived;
        for (const id of ids) {
            const entry = await writer.entry(source, id);
            const away = entry?.away?.since === since ? entry.away : undefined;
            const name = text(away?.view ?? entry?.view, fields.name);
            // What has changed meanwhile shows again, and follows by mending.
            const leaves = hasArrived && (away || left && !entry?.away);
            if (leaves) await writer.operate(source, 0, { collection: collections.items, id }, left ? { asOf: left } : null);
            if (away) await stay(writer, source, id);
            if (hasTrait(writer.module, traits.mayEdit, from)) {
                for (const note of edits.note(id, name, row.id, hasArrived, follows)) await writer.operate(source, 0, note, intentOf(note));
                sources.push(source);
            }
            if (!away || hasArrived) continue;
            // If the copy was set aside, this takes its place.
            const { sequence } = copies[0];
            const refused = await writer.transaction.get<AsideRow>("aside", sequence);
            const list = ending === moveEndings.sourceRefuses ? source : row.id;
            const aside: AsideRow = {
                sequence, list, listName: await nameOf(list), itemName: name, changes: [],
                reason: refused?.reason ?? troubles[row.trouble ?? 0] ?? "forbidden", atMilliseconds: writer.now,
                isTrashed: ending === moveEndings.targetIsTrashed, staysOn: await nameOf(source),
            };
            writer.transaction.put("aside", aside);
        }
    }
    return sources;
}
