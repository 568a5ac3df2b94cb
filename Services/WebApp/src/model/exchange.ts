// One exchange with the server: packs a request, and carries out what the answer means for each
// document. `Outbox` and `SyncApplying` in Shared/ReplicaStore do the same for the command line.
import { collections, consequences, decodeIntent, fieldNames, fields, isBookkeeping, isRemoval, returns, type Kind, type Operation, type RequestPart, type SentPart } from "../core/forms";
import { ListError } from "../core/listModule";
import { settle } from "./departures";
import { mend } from "./mending";
import { notTheServer } from "./gateway";
import { ReplicaWriter, randomReplica } from "./replicaWriter";
import { isOffered, isRefused, replays, statuses, troubles, type AsideRow, type DeviceRow, type DocumentRow, type EntryRow, type OperationRow } from "./rows";
import type { SetAside } from "./types";

const documentsMax = 512;
/**
 * The server takes 1,000. Fewer are sent because an edit on the screen has to wait while the
 * transaction that carries out an answer is running.
 */
const operationsMax = 200;
const bytesMax = 400_000;
/**
 * The first two operations of a new list set its head and its owner. The server creates the list
 * only if both come together.
 */
const foundingCount = 2;
/** If this device's clock differs by more from the server's, it is corrected. */
const toleranceMilliseconds = 30_000;

interface Sent extends SentPart {
    kind: Kind;
    pushed: number;
    /** The fewest operations that can be pushed together: two for a new list, otherwise one. */
    least: number;
    /** What people are told if the server takes what was returned; see `ReturnPart`. */
    changes: number;
    since: number;
}

/**
 * By document, how many operations a request may contain. Only documents of which the server
 * refused a push have a limit. The server refuses a whole push because of one bad operation;
 * pushing fewer and fewer finds out which one, so that only that one is set aside.
 */
export type Portions = Map<string, number>;

export interface PackedRequest {
    replica: string;
    /** When the request was packed, by this device's clock. */
    at: number;
    bytes: Uint8Array;
    sent: Map<string, Sent>;
    /** Documents that did not fit into the request. */
    left: string[];
}

/**
 * Packs a request for the given documents, the first ones first. While others still wait, a
 * document gets at most half of the room that is left.
 */
export async function pack(writer: ReplicaWriter, ids: readonly string[], portions: Portions): Promise<PackedRequest | null> {
    const parts: RequestPart[] = [];
    const packed: PackedRequest = { replica: writer.device.replica, at: Date.now(), bytes: new Uint8Array(), sent: new Map(), left: [] };
    let [room, bytes] = [operationsMax, bytesMax];
    for (const [index, id] of ids.entries()) {
        const row = await writer.row(id);
        if (!row) continue;
        if (parts.length >= documentsMax || room <= 0 || bytes <= 0) {
            packed.left.push(id);
            continue;
        }
        const share = index < ids.length - 1 ? 2 : 1;
        const least = row.acknowledged.length > 0 ? 1 : foundingCount;
        const { kind, acknowledged, replay, trouble } = row;
        const most = replay || isRefused(row) ? 0 : portions.get(id) ?? operationsMax;
        const taken = claim(writer, most > 0 ? await writer.pending(id, most) : [], least, Math.ceil(room / share), bytes / share);
        const acknowledgedCounter = writer.module.highest(row.acknowledged, writer.device.replica);
        const { deltas, ...part } = taken.length === 0 ? await returnLost(writer, row) : noReturn;
        const isReturn = part.returned !== returns.none;
        parts.push({
            id, kind, context: replay && !isReturn ? new Uint8Array() : row.context,
            deltas: [...taken.map(({ delta }) => delta), ...deltas], isReturn,
            // Who may have a clone cannot tell what was acknowledged to which of the two.
            acknowledgedCounter: replay && isReturn ? Number.MAX_SAFE_INTEGER : acknowledgedCounter,
        });
        const pushedThrough = part.returned >= returns.made ? row.counter : taken.at(-1)?.counter ?? 0;
        packed.sent.set(id, {
            kind, acknowledged, acknowledgedCounter, replay, pushedThrough, trouble, wasRefused: row.wasRefused ?? false,
            pushed: taken.length, least, ...part,
        });
        bytes -= deltas.reduce((sum, delta) => sum + delta.length, 0);
        room -= taken.reduce((sum, operation) => sum + writer.module.weight(operation.delta, operation.replica), 0);
        bytes -= taken.reduce((sum, operation) => sum + operation.delta.length, 0) + row.context.length;
    }
    if (parts.length === 0) return null;
    packed.bytes = writer.module.request(packed.replica, parts);
    return packed;
}

interface Return extends Pick<Sent, "returned" | "held" | "changes" | "since"> {
    deltas: Uint8Array[];
}

const noReturn: Return = { returned: returns.none, held: new Uint8Array(), changes: 0, since: 0, deltas: [] };

/**
 * Offers the server what it has lost of a document, or returns it if the server has said that it
 * takes it. That includes what waits in the outbox.
 */
async function returnLost(writer: ReplicaWriter, row: DocumentRow): Promise<Return> {
    const { id, kind, context, acknowledged, replay, held } = row;
    if (!held && !isOffered(row)) return noReturn;
    if (!held) return { ...noReturn, returned: returns.offered };
    const handle = writer.module.open(kind, context, await writer.transaction.all<EntryRow>("entry", id));
    try {
        const waiting = replay ? (await writer.pending(id)).map(({ delta }) => delta) : null;
        const { isLast, delta, changes, since } = writer.module.returnPart(handle, held, acknowledged, waiting);
        return { returned: isLast ? returns.made : returns.part, held, changes, since, deltas: [delta] };
    } finally {
        writer.module.free(handle);
    }
}

/**
 * Takes the oldest operations that fit, but at least `least`. A delta also counts the operations
 * that it replaces, so it may weigh more than one.
 */
function claim(writer: ReplicaWriter, pending: readonly OperationRow[], least: number, operations: number, bytes: number): OperationRow[] {
    const taken: OperationRow[] = [];
    let [room, space] = [operations, bytes];
    for (const operation of pending) {
        room -= writer.module.weight(operation.delta, operation.replica);
        space -= operation.delta.length;
        if (taken.length >= least && (room < 0 || space < 0)) break;
        taken.push(operation);
    }
    return taken;
}

export interface Applied {
    /** Documents that have more to exchange at once. */
    more: string[];
    /** Documents that the server could not confirm. They are tried again later. */
    unconfirmed: string[];
    /** Documents of which something was delivered, or taken back by the server. */
    progressed: Set<string>;
    /** The server's clock when it answered. */
    serverMilliseconds: number;
}

/**
 * Carries out the answers within one transaction. A document without an answer counts
 * as not confirmed.
 */
export async function apply(writer: ReplicaWriter, packed: PackedRequest, answer: Uint8Array, portions: Portions): Promise<Applied> {
    const response = read(writer, answer);
    // All answers are read before the module is used for anything else.
    const answers = response.documents.flatMap(({ id, status }, index) => {
        const sent = packed.sent.get(id);
        return sent ? [{ id, status, sent, ...writer.module.answer(index, sent) }] : [];
    });
    const applied: Applied = { more: [...packed.left], unconfirmed: [], progressed: new Set(), serverMilliseconds: response.serverMilliseconds };
    const answered = new Set(answers.map(({ id }) => id));
    applied.unconfirmed.push(...[...packed.sent.keys()].filter((id) => !answered.has(id)));
    for (const each of answers) {
        const before = await writer.pendingCount(each.id);
        for (const meaning of each.meanings) await carryOut(writer, packed, each, meaning, response.serverMilliseconds, portions);
        await judge(writer, packed, each, before, applied);
        if (await writer.pendingCount(each.id) < before || each.meanings.includes(consequences.tellReturned)) applied.progressed.add(each.id);
        if (each.status === statuses.ok && portions.has(each.id)) portions.set(each.id, Math.max(1, each.sent.pushed) * 2);
        if (await writer.pendingCount(each.id) === 0) portions.delete(each.id);
    }
    for (const { id, sent } of answers) {
        for (const source of await settle(writer, await writer.open(id, sent.kind))) if (!applied.more.includes(source)) applied.more.push(source);
    }
    for (const list of await mend(writer)) if (!applied.more.includes(list)) applied.more.push(list);
    // A document that may need a new replica id waits until all others have been sent. If nothing
    // else is left to do at once, it is asked for again later.
    const isPatient = async (id: string): Promise<boolean> =>
        (await writer.row(id))?.replay === replays.findingOut && await hasMoreToSend(writer, id);
    const patient = await Promise.all(applied.more.map(isPatient));
    if (patient.every(Boolean)) applied.unconfirmed.push(...applied.more.splice(0));
    return applied;
}

function read(writer: ReplicaWriter, answer: Uint8Array): ReturnType<ReplicaWriter["module"]["response"]> {
    try {
        return writer.module.response(answer);
    } catch (error) {
        throw error instanceof ListError ? notTheServer() : error;
    }
}

interface Answer {
    id: string;
    status: number;
    sent: Sent;
    acknowledged: Uint8Array;
    held: Uint8Array;
    delta: Uint8Array;
}

async function carryOut(
    writer: ReplicaWriter, packed: PackedRequest, answer: Answer, meaning: number, server: number, portions: Portions,
): Promise<void> {
    const { id, sent } = answer;
    const row = await writer.open(id, sent.kind);
    const isSameReplica = packed.replica === writer.device.replica;
    if (meaning === consequences.join && answer.delta.length > 0) await writer.join(id, sent.kind, answer.delta);
    else if (meaning === consequences.acknowledge) await acknowledge(writer, packed, answer, row, server);
    else if (meaning === consequences.tellReturned) tellReturned(writer.device, sent);
    else if (!isSameReplica) return; // this device has taken a new replica id since the request
    else if (meaning === consequences.findOut) [row.replay, row.trouble] = [replays.findingOut, null];
    else if (meaning === consequences.replay) await replay(writer, row, answer);
    else if (meaning === consequences.restamp) {
        writer.device.clockOffset = server - Date.now();
        writer.device.stamp = BigInt(server) << 16n;
        [row.replay, row.trouble] = [replays.restamping, null];
    } else if (meaning === consequences.returnLost) row.held = answer.held;
    else if (meaning === consequences.tryAgain) row.wasRefused = true;
    else if (meaning === consequences.verify) await verify(writer, row, answer, portions);
    else if (meaning === consequences.setAside) await setAside(writer, row, portions);
    else {
        [row.trouble, row.held] = [meaning - consequences.note, null];
        if (row.replay !== replays.findingOut) row.replay = replays.none;
    }
}

/** Adds to what the person is told, until they have dismissed it. */
function tellReturned(device: DeviceRow, { changes, since }: Sent): void {
    device.returned = (device.returned ?? 0) + changes;
    if (since) device.returnedSince = Math.min(device.returnedSince || since, since);
}

async function acknowledge(
    writer: ReplicaWriter, packed: PackedRequest, { id, status, sent, acknowledged }: Answer, row: DocumentRow, server: number,
): Promise<void> {
    const isReplayed = sent.replay !== replays.none || status === statuses.staleReplica;
    if (isReplayed && row.replay) return; // the replay could not be carried out
    const most = sent.returned === returns.none ? operationsMax : undefined; // a return has all that waits
    const oldest = sent.pushedThrough > 0 ? await writer.pending(id, most) : [];
    const pushed = oldest.filter(({ replica, counter }) => replica === packed.replica && counter <= sent.pushedThrough);
    const held = writer.module.holds(acknowledged, pushed);
    const confirmed = pushed.filter((_, index) => held[index]);
    writer.deleteOperations(confirmed, oldest.slice(0, confirmed.length).every((operation, index) => operation === confirmed[index]));
    row.acknowledged = acknowledged;
    [row.trouble, row.held, row.wasRefused] = [null, null, false];
    setClock(writer, packed, server);
}

/**
 * Corrects the device's clock by the server's, so that later edits get the right time even offline.
 * An answer that was long on its way says too little about the time to be used.
 */
function setClock(writer: ReplicaWriter, { at }: PackedRequest, server: number): void {
    const now = Date.now();
    const ahead = server - now;
    if (Math.abs(ahead) < toleranceMilliseconds) writer.device.clockOffset = 0;
    else if (now >= at && now - at < toleranceMilliseconds) writer.device.clockOffset = ahead;
}

/**
 * Takes over the server's version of the document, and does again what waits and is missing there.
 */
async function replay(writer: ReplicaWriter, row: DocumentRow, { sent, delta: whole }: Answer): Promise<void> {
    const waiting = await writer.pending(row.id);
    const spare = randomReplica(writer.device.user);
    const outcome = writer.module.replay({
        reason: sent.replay || replays.recognising, kind: row.kind, counter: row.counter, whole, acknowledged: sent.acknowledged,
        replica: writer.device.replica, spare, latest: writer.device.stamp, now: writer.now, pending: waiting.map(asOperation),
    });
    if (!outcome) return;
    if (outcome.takesSpare && await hasMoreToSend(writer, row.id)) {
        [row.replay, row.trouble] = [replays.findingOut, null];
        return;
    }
    const delivered = new Set(outcome.delivered);
    writer.deleteOperations(waiting.filter(({ sequence }) => outcome.redone || delivered.has(sequence)), outcome.redone !== null);
    writer.device.stamp = outcome.time;
    if (outcome.takesSpare) await writer.takeNewReplica(spare);
    row.replay = replays.none;
    if (!outcome.redone) {
        if (whole.length > 0) await writer.join(row.id, row.kind, whole);
        return;
    }
    const { counter, context, entries, operations } = outcome.redone;
    const copies = new Map(row.arrivals?.flatMap(({ copies }) => copies).map((copy) => [copy.sequence, copy]));
    for (const operation of operations) {
        writer.record(row.id, operation);
        // A moved item now waits for the operation that takes the place of its copy.
        Object.assign(copies.get(operation.sequence) ?? {}, { sequence: writer.device.sequence, replica: operation.replica, counter: operation.counter });
    }
    await writer.replace(row.id, row.kind, context, entries);
    row.counter = counter;
}

/**
 * Whether operations on other documents can be sent under the replica id that they have. They have
 * to be, before the device takes a new one: only then does the server tell a clone that their dots,
 * and the ids of their items, are taken.
 */
async function hasMoreToSend(writer: ReplicaWriter, id: string): Promise<boolean> {
    const operations = await writer.transaction.all<OperationRow>("operation");
    const others = new Set(operations.filter(({ document, replica }) => document !== id && replica === writer.device.replica).map(({ document }) => document));
    for (const other of others) {
        const row = await writer.row(other);
        if (row?.replay === replays.none && row.trouble === null) return true;
    }
    return false;
}

const asOperation = (row: OperationRow): Operation => ({
    sequence: row.sequence, replica: row.replica, counter: row.counter, collection: row.collection, id: row.entry, intent: row.intent,
    delta: row.delta, time: row.stamp, at: row.at,
});

/**
 * Whether the server refused a whole push because of one operation. Otherwise it would take none
 * of the operations.
 */
const isForOne = async (writer: ReplicaWriter, id: string, status: number | null): Promise<boolean> =>
    status === statuses.invalid || status === statuses.forbidden && await writer.mayEdit(id);

/**
 * After a refused push: first finds the operation that caused it by pushing fewer of them, then
 * asks for the whole document, to see whether the server still has all that was durable.
 */
async function verify(writer: ReplicaWriter, row: DocumentRow, { status, sent }: Answer, portions: Portions): Promise<void> {
    if (await isForOne(writer, row.id, status)) {
        portions.set(row.id, Math.max(sent.least, sent.pushed >> 1));
        if (sent.pushed > sent.least) return;
    }
    [row.replay, row.trouble, row.held] = [replays.afresh, status, null];
}

/** Moves what was refused out of the outbox, to where its author can see it. */
async function setAside(writer: ReplicaWriter, row: DocumentRow, portions: Portions): Promise<void> {
    // If the page was loaded anew, `portions` no longer says which operation was refused. Then
    // nothing is set aside, and pushing it again finds out.
    const count = await isForOne(writer, row.id, row.trouble) ? portions.get(row.id) ?? 0 : Infinity;
    const operations = (await writer.pending(row.id)).slice(0, count);
    const reason = troubles[row.trouble ?? 0] ?? "invalid";
    for (const operation of operations) {
        if (isBookkeeping(operation.collection)) continue;
        const isItem = operation.collection === collections.items;
        const of = (field?: number) => isItem ? writer.textOf(row.id, operation.collection, operation.entry, field) : null;
        const aside: AsideRow = {
            sequence: operation.sequence, list: row.id, listName: await writer.textOf(row.id, collections.head, "0".repeat(32)) ?? "",
            itemName: await of(), unit: await of(fields.unit), changes: told(operation.intent), reason, atMilliseconds: operation.at,
        };
        writer.transaction.put("aside", aside);
    }
    writer.deleteOperations(operations, true);
}

/** What an operation was meant to change, for people to read; null if it removed the entry. */
function told(intent: Uint8Array): SetAside["changes"] {
    return isRemoval(intent) ? null : decodeIntent(intent).flatMap((change) => {
        if ("adopt" in change) return [];
        const field = fieldNames.get(change.field);
        const to = "set" in change ? change.set : "target" in change ? change.target : change.amount < 0 ? `${change.amount}` : `+${change.amount}`;
        return field && !(to instanceof Uint8Array) && typeof to !== "bigint" ? [{ field, to }] : [];
    });
}

async function judge(writer: ReplicaWriter, packed: PackedRequest, { id, status, sent }: Answer, before: number, applied: Applied): Promise<void> {
    const row = await writer.open(id, sent.kind);
    const waiting = await writer.pendingCount(id);
    const isFruitless = packed.replica === writer.device.replica && sent.returned === returns.none && sent.pushedThrough > 0 && status === statuses.ok && waiting >= before
        && row.replay === replays.none;
    // The server may take back what it has lost. It is asked once in each sync.
    if (status === statuses.notConfirmed || isFruitless) applied.unconfirmed.push(id);
    else if (row.held || isOffered(row) && sent.returned === returns.none) applied.more.push(id);
    // After `staleReplica` this device still lacks what others have done.
    else if (!isRefused(row) && (waiting > 0 || row.replay !== replays.none || status === statuses.staleReplica)) applied.more.push(id);
}
