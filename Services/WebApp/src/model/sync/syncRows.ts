// Reads the rows that the sync machine needs, and stores what it writes.
import { collections, decodeIntent, fields, type Change } from "../../core/forms";
import { mergeDelta } from "../../core/listModule";
import type { DocumentWrites, Need, StoredDocument, SyncWrites } from "../../core/syncMachine";
import { allEntries } from "../storage/entryRows";
import { headKey, type ReplicaWriter } from "../storage/replicaWriter";
import { integer, troubles, truth, type AsideRow, type DocumentRow, type OperationRow } from "../storage/rows";
import type { SetAside } from "../types";

/** A document without its outbox; undefined if there is none. */
export async function readDocument(writer: ReplicaWriter, id: string): Promise<StoredDocument | undefined> {
    const [standing, member, head] = await Promise.all([
        writer.row(id), writer.entry(id, writer.device.user, collections.members), writer.entry(id, headKey.id, headKey.collection),
    ]);
    const isEditor = [1, 2].includes(integer(member?.view, fields.role) ?? 0);
    const isGuest = writer.device.guest !== undefined;
    return standing && { standing, isEditor, isGuest, isTrashed: truth(head?.view, fields.trashed), waiting: 0 };
}

export async function readRows(writer: ReplicaWriter, need: Need): Promise<StoredDocument[]> {
    const { transaction } = writer;
    const ids = need.id ? [need.id] : new Set((await transaction.all<OperationRow>("operation")).map(({ document }) => document));
    const rows = await Promise.all([...ids].map(async (id) => {
        const [stored, waiting, oldest, entries] = await Promise.all([
            readDocument(writer, id), transaction.count("operation", id), writer.pending(id, need.operations || undefined),
            need.withEntries && allEntries(transaction, id),
        ]);
        return stored ? [{ ...stored, waiting, entries, operations: oldest.map((row) => ({ ...row, id: row.entry, time: row.stamp })) }] : [];
    }));
    return rows.flat();
}

/** @param rows what was read for these writes. */
export async function storeWrites(writer: ReplicaWriter, writes: SyncWrites, rows: readonly StoredDocument[]): Promise<void> {
    const { device } = writer;
    if (writes.device.replica !== device.replica) await writer.takeNewReplica(writes.device.replica);
    Object.assign(device, writes.device);
    // People are told of it until they have dismissed it.
    if (writes.returned) device.returned = (device.returned ?? 0) + writes.returned;
    if (writes.returnedSince) device.returnedSince = Math.min(device.returnedSince || Infinity, writes.returnedSince);
    const outbox = new Map(rows.flatMap(({ operations }) => operations as unknown as OperationRow[]).map((row) => [row.sequence, row]));
    for (const { standing, refusal, setAside, waitingForRoom, joined, removed, redone } of writes.documents) {
        const row = Object.assign(await writer.open(standing.id), standing);
        const waiting = new Set(waitingForRoom);
        await Promise.all(setAside.map((sequence) => showRefused(writer, outbox.get(sequence)!, refusal, waiting.has(sequence))));
        if (joined.length > 0) await writer.join(row.id, joined);
        writer.deleteOperations(removed.map((sequence) => outbox.get(sequence)!));
        if (redone) await replace(writer, row, redone);
    }
}

async function replace(writer: ReplicaWriter, { id, context }: DocumentRow, { entries, operations }: NonNullable<DocumentWrites["redone"]>): Promise<void> {
    const redone = operations.map((each) => [each.sequence, { sequence: writer.record(id, each), replica: each.replica, counter: each.counter }] as const);
    await writer.moves.redirect(id, new Map(redone));
    if (operations.length > 0) await writer.moves.renewSnapshots(id, entries, operations[0].replica);
    await writer.replace(id, { context, entries });
}

async function showRefused(writer: ReplicaWriter, operation: OperationRow, refusal: number, waitsForRoom: boolean): Promise<void> {
    const { sequence, document: list, collection, entry, intent, delta, at } = operation;
    const changes = decodeIntent(intent);
    // It only notes that a late edit has reached another list, which the next `followUp` finds out again.
    if (changes[0]?.field === fields.carried) return;
    const isRemoval = !mergeDelta(writer.kindOf(list), new Uint8Array(), [], delta).entries[0]?.shown;
    const of = (field?: number) => collection === collections.items ? writer.textOf(list, collection, entry, field) : null;
    const aside: AsideRow = {
        sequence, list, listName: await writer.textOf(list, headKey.collection, headKey.id) ?? "", itemName: await of(), unit: await of(fields.unit),
        changes: isRemoval ? null : told(changes), reason: troubles[refusal] ?? "invalid", atMilliseconds: at,
        ...waitsForRoom && { waitsForRoom, edit: { collection, id: entry, intent } },
    };
    writer.transaction.put("aside", aside);
}

/** The fields of which people are told. Only the rules read the others. */
const toldFields = [
    "name", "note", "category", "checked", "quantity", "unit", "due", "time", "repeat", "weekdays", "turns", "shops", "photo", "recipe",
    "assignee", "aisles", "kind", "servings", "trashed", "pinned", "archived", "template", "role", "memberName",
] as const;

/** What an operation was meant to change, for people to read. */
function told(changes: readonly Change[]): SetAside["changes"] {
    return changes.flatMap((change) => {
        if ("adopt" in change || "countsNoEdit" in change) return [];
        const field = toldFields.find((name) => fields[name] === change.field);
        const to = "set" in change ? change.set : "target" in change ? change.target : change.amount < 0 ? `${change.amount}` : `+${change.amount}`;
        return field && !(to instanceof Uint8Array) && typeof to !== "bigint" ? [{ field, to }] : [];
    });
}
