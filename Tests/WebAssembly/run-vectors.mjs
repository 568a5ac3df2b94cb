// Checks the WebAssembly module through the list app's own wrapper, against the golden vectors that
// the native tests also check.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { Writer } from "../../Services/WebApp/src/core/bytes";
import { decodeIntent, fields } from "../../Services/WebApp/src/core/forms";
import { covers, joinDeltas } from "../../Services/WebApp/src/core/listModule";
import { steps, SyncMachine } from "../../Services/WebApp/src/core/syncMachine";
import { built, decode, deltaSince, encode, encodeIntent, merge, open, operate, positionBetween } from "./documents.mjs";
import vectors from "../ListCRDT/Vectors/vectors.json";

const fromHex = (hex) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));
const toHex = (bytes) => Buffer.from(bytes).toString("hex");

const equal = assert.deepEqual;

/**
 * Reads a value as the vectors write it: {null: true}, {bool}, {int}, {string} or {bytes}, the
 * last in hexadecimal.
 */
function value({ bool, int, string, bytes }) {
    if (bytes !== undefined) return fromHex(bytes);
    if (int !== undefined) return BigInt(int);
    return bool ?? string ?? null;
}

function perform(copy, { collection, id, replica, counter, time, changes }) {
    const intent = changes?.map(({ field, set, target, amount }) => {
        if (set !== undefined) return { field, set: value(set) };
        return target !== undefined ? { field, target: BigInt(target) } : { field, amount: BigInt(amount) };
    }) ?? null;
    const encoded = encodeIntent(intent);
    equal(decodeIntent(encoded).map(({ field }) => field), intent?.map(({ field }) => field) ?? [], "fields of an intent");
    return operate(copy, { collection, id }, { replica, counter: BigInt(counter) }, encoded, BigInt(time)).delta;
}

/**
 * The list in the form of the vectors, made from what its entries show. Absent fields are left out.
 */
function list(copy) {
    const shown = copy.entries.filter(({ shown }) => shown).map(({ shown, ...key }) => ({ ...key, ...shown, versions: shown.versions.length || 1 }));
    const entries = shown.map((entry) => ({ ...entry, get: (field) => entry.fields.registers.get(field)?.value }));
    const within = (collection) => entries.filter((entry) => entry.collection === collection).sort((a, b) => a.id < b.id ? -1 : 1);
    const [head] = within(0);
    const items = within(1).map(({ id, versions, fields: { registers, counters }, get }) => {
        const latest = [...registers.values(), ...counters.values()].reduce((latest, { time }) => time > latest ? time : latest, 0n);
        const counter = counters.get(fields.quantity);
        const quantity = counter && { target: counter.target, acquired: counter.acquired, remaining: Math.max(0, counter.target - counter.acquired) };
        return {
            id, name: get(fields.name), note: get(fields.note), category: get(fields.category), checked: get(fields.checked) ?? false, quantity,
            unit: get(fields.unit), position: toHex(get(fields.position) ?? []), updatedMilliseconds: Number(latest >> 16n),
            versions,
        };
    }).sort((a, b) => a.position < b.position || a.position === b.position && a.id < b.id ? -1 : 1);
    const members = within(2).filter(({ get }) => get(fields.role) !== undefined)
        .map(({ id, get }) => ({ user: id, role: get(fields.role), name: get(fields.memberName) ?? "" }));
    const invitations = within(2).filter(({ get }) => get(fields.invitationRole) !== undefined).map(({ id, get }) => ({
        id, role: get(fields.invitationRole), expiresMilliseconds: get(fields.expiresMilliseconds),
        invitedBy: get(36) && toHex(get(36)),
    }));
    return JSON.parse(JSON.stringify({
        name: head?.get(fields.name) ?? "", trashed: head?.get(fields.trashed) ?? false,
        createdMilliseconds: head?.get(fields.createdMilliseconds), items, members, invitations,
    }, (_, content) => content ?? undefined));
}

/**
 * Replays a history from the vectors. Checks the delta of each operation, and that all replicas end
 * in the same state, however the deltas are joined.
 */
function checkHistory({ name, kind, replicas, steps, joined, context, list: words }) {
    const copies = Object.fromEntries(replicas.map((replica) => [replica, open(kind)]));
    const deltas = [];
    for (const { operation, delta, receive } of steps) {
        if (operation) {
            deltas.push(fromHex(delta));
            equal(toHex(perform(copies[operation.replica], operation)), delta, `${name}: delta of an operation`);
            const made = copies[operation.replica].entries.find(({ collection, id }) => collection === operation.collection && id === operation.id);
            if (made?.shown) equal(made.shown.by, operation.replica, "who changed it last");
        } else {
            merge(copies[receive.replica], deltas[receive.delta]);
        }
    }
    const whole = open(kind);
    for (const delta of deltas.reverse()) merge(whole, delta);
    for (const delta of deltas) equal(toHex(encode(merge(whole, delta))), joined, `${name}: a delta that comes again`);
    equal(toHex(encode(whole)), joined, `${name}: all deltas, backwards`);
    equal(toHex(whole.context), context, `${name}: context`);
    // The vectors also name who updated an item by its stamp. The module does not report that;
    // see `Entry.latest`.
    const items = words?.items.map(({ updatedBy, ...item }) => item);
    equal(list(whole), words && { ...words, items }, `${name}: the list in words`);

    const decoded = decode(fromHex(joined));
    equal(toHex(encode(decoded)), joined, `${name}: decoded and encoded`);
    const again = open(kind, whole.context, whole.entries);
    equal(toHex(encode(again)), joined, `${name}: taken apart and put together`);
    for (const copy of Object.values(copies)) {
        const before = copy.context;
        merge(copy, deltaSince(whole, before));
        equal(toHex(encode(copy)), joined, `${name}: a replica that caught up`);
        equal(covers(whole.context, before), true, `${name}: a context that grew`);
    }
    if (deltas.length > 0) {
        const apart = open(kind);
        merge(apart, joinDeltas(deltas));
        equal(toHex(encode(apart)), joined, `${name}: deltas joined first`);
    }
}

const [replica, spare, listID] = ["1111222233334444", "2222333344445555", "00".repeat(16)];
const nothing = new Uint8Array();

function add(copy, counter, name, now = Date.now()) {
    const [key, dot] = [{ collection: 1, id: replica + counter.toString(16).padStart(16, "0") }, { replica, counter }];
    const intent = encodeIntent([{ field: fields.name, set: name }]);
    return { sequence: counter, ...dot, ...key, intent, ...operate(copy, key, dot, intent, BigInt(now) << 16n), at: now };
}

/** Takes the machine through one exchange about the list, and returns what the answer changes. */
function answerNext(machine, standing, operations, { status = 0, context, delta, known = 0 }, entries = []) {
    const stored = { standing: { id: listID, kind: 0, acknowledged: nothing, counter: 2, replay: 0, trouble: null, ...standing }, waiting: operations.length, operations, entries };
    equal(machine.next()[0], steps.exchange, "a request is due");
    equal(machine.begin(replica).id, listID, "its rows are needed");
    equal(machine.pack([stored]), undefined, "and no others");
    equal(machine.packed().length > 0, true, "there is a request");
    const answer = new Writer().byte(1).varint(Date.now()).varint(1).hex(listID).byte(status).counted(context);
    machine.hear((delta ? answer.byte(1).counted(delta) : answer.byte(0)).varint(known).done());
    const { device, returned, documents: [write] } = machine.writes({ replica, stamp: 0n, clockOffset: 0 }, spare, [stored]);
    machine.stored([], []);
    return { ...write, returned, replica: device.replica };
}

/** The same with a machine of its own. */
function exchange(...given) {
    const machine = new SyncMachine();
    machine.want([listID]);
    const write = answerNext(machine, ...given);
    machine.close();
    return write;
}

/**
 * Replays an outbox of two operations of which the server has only the first. Neither may be
 * lost or done twice.
 */
function checkReplay() {
    const [device, server, twin] = [0, 0, 0].map((kind) => open(kind));
    const empty = server.context;
    const pending = [add(device, 1, "Milk"), add(device, 2, "Bread", Date.now() + 3_600_000)];
    const replay = (reason, from, status = 0) =>
        exchange({ context: device.context, replay: reason }, pending, { status, context: from.context, delta: deltaSince(from, empty), known: 1 });
    merge(server, pending[0].delta);

    const found = replay(1, server);
    equal([found.removed, found.replica, found.redone], [[1], replica, null], "what the server has is delivered, the rest stands");
    const recognised = replay(0, server, 6);
    equal([recognised.removed, recognised.standing.replay, recognised.redone], [[1], 0, null], "what was told is exactly what waits");
    const restamped = replay(2, server);
    equal(restamped.redone.operations.map(({ counter, replica }) => [counter, replica]), [[3, replica]], "the rest is minted and stamped anew");
    equal(restamped.redone.operations[0].time < pending[1].time, true, "not in the future");

    // A copy of this replica has used its second dot for another item.
    merge(twin, pending[0].delta);
    add(twin, 2, "Rice");
    const told = replay(0, twin, 6);
    equal([told.removed, told.standing.replay], [[], 1], "what was told is not all of this life");
    const split = replay(1, twin);
    equal(split.replica, spare, "a replica with two lives takes a new id");
    equal([split.redone.entries.length, split.redone.operations.map((operation) => operation.replica)], [3, [spare]], "both lives' items are there");
}

/**
 * Reads answers of a server that was restored from a backup. What was durable stays known, and
 * nothing is replaced.
 */
function checkRestoredServer() {
    const device = open(0);
    const empty = device.context;
    const [older, all] = [1, 2].map((counter) => add(device, counter, "Milk") && device.context);
    const read = (status, context, before) => {
        const { standing, redone } = exchange({ context: all, acknowledged: all, ...before }, [], { status, context }, device.entries);
        equal([toHex(standing.acknowledged), redone], [toHex(all), null], "nothing is taken away");
        return [standing.trouble, standing.held && toHex(standing.held)];
    };
    equal(read(0, all), [null, null], "a server that has all");
    equal(read(0, older), [4, null], "one that has lost some");
    equal(read(5, older, { trouble: 5 }), [5, null], "it goes on refusing what it refused");
    equal(read(2, empty, { replay: 3, trouble: 1 }), [2, null], "one that has nothing of the list");
    equal(read(0, older, { trouble: 4 }), [4, toHex(older)], "one that takes back what it has lost");
    equal(read(0, older, { trouble: 4, held: older }), [4, null], "one that took nothing");
    equal(read(0, all, { trouble: 4, held: older }), [null, null], "one that took everything");
    equal(read(5, older, { trouble: 4 }), [4, null], "one that takes nothing back");

    const founder = open(0);
    const pending = [add(founder, 1, "Milk")];
    const refused = (wasRefused) => exchange({ context: founder.context, replay: 3, trouble: 2, wasRefused }, pending, { status: 2, context: empty });
    equal([refused(false).setAside, refused(false).standing.wasRefused], [[], true], "a list that it never had");
    equal(refused(true).setAside, [1], "the same, refused again");
}

/** The server says what it has kept. Before the device returns the rest, a new edit reaches it as a live update. */
function checkReturnedCount() {
    const device = open(0);
    const [kept, before, after] = ["Milk", "Tea", "Jam"].map((name, index) => add(device, index + 1, name) && { ...device });
    const stored = ({ context }) => ({ context, acknowledged: context, trouble: 4 });
    const machine = new SyncMachine();
    machine.want([listID]);
    const { standing: { held } } = answerNext(machine, stored(before), [], { context: kept.context }, before.entries);
    const { returned } = answerNext(machine, { ...stored(after), held }, [], { context: after.context }, after.entries);
    machine.close();
    equal(returned, 1, "only the tea was lost");
}

function checkRefusal({ bytes, code }) {
    assert.throws(() => decode(fromHex(bytes)), (error) => error.code === code, `${bytes} → ${code}`);
}

function checkPosition({ left, right, replica, counter, key }) {
    const made = positionBetween(fromHex(left), fromHex(right), { replica, counter });
    equal(toHex(made), key, "position");
}

test("histories give the golden bytes", () => vectors.histories.forEach(checkHistory));
test("damaged bytes are refused with the golden codes", () => vectors.refusals.forEach(checkRefusal));
test("positions are the golden ones", () => vectors.positions.forEach(checkPosition));
test("edits are replayed", checkReplay);
test("a restored server gets back what it lost", checkRestoredServer);
test("an edit that arrives during a return does not count as returned", checkReturnedCount);
test("the modules compile without warnings", async () => assert.doesNotMatch(await readFile(`${built}/compiler.log`, "utf8"), /warning:/));
