// Plays the transcripts of Tests/ListCommands through the app's module and storage code.
import "./withPage.mjs";
import "./withRules.mjs";
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import test from "node:test";
import { Reader, Writer } from "../../Services/WebApp/src/core/bytes";
import { traitsOf } from "../../Services/WebApp/src/core/kinds";
import { highestCounter, joinDeltas, mergeDelta } from "../../Services/WebApp/src/core/listModule";
import { SyncMachine } from "../../Services/WebApp/src/core/syncMachine";
import { runCommands } from "../../Services/WebApp/src/model/storage/commandRows";
import { MemoryDatabase } from "../../Services/WebApp/src/model/storage/database";
import { Replica } from "../../Services/WebApp/src/model/storage/replica";
import { SyncQueue } from "../../Services/WebApp/src/model/sync/syncQueue";

const folder = `${process.env.LARDER_ROOT}/Tests/ListCommands/transcripts`;
const read = (name) => readFileSync(`${folder}/${name}`, "utf8").trim().split("\n\n").map((part) => part.split("\n"));
const user = "1".repeat(32);
const shelf = `${createHash("sha256").update("larder.shelf.").update(user, "hex").digest("hex").slice(0, 28)}5e1f`;
const ids = { user, shelf, home: "1".padStart(32, "0"), party: "2".padStart(32, "0"), trip: "3".padStart(32, "0") };

let now;
globalThis.Date = class extends Date {
    static now = () => now;

    constructor(time = now) {
        super(time);
    }
};
process.env.TZ = "UTC";

async function openDevice(number) {
    const database = new MemoryDatabase();
    const row = { one: 1, user, username: "anna", shelf, replica: `111111110000000${number}`, stamp: 0n, clockOffset: 0, revision: 0, sequence: 0 };
    await database.run("readwrite", (transaction) => transaction.put("device", row));
    const replica = await Replica.open(database);
    await replica.write((writer) => writer.open(shelf));
    return { replica, undo: [], redo: [] };
}

/** The delta in a request about one document; see SyncRequest.swift. */
function pushedIn(request) {
    const reader = new Reader(request.subarray(1 + 8 + 1 + 16 + 1));
    reader.counted();
    return reader.byte() ? [reader.counted()] : [];
}

async function exchange(replica, list, { logs, writes }) {
    now += 10;
    const [machine, queue, log] = [new SyncMachine(), new SyncQueue(replica), logs[list] ??= []];
    const context = () => mergeDelta(Number(list === shelf), new Uint8Array(), [], log.length ? joinDeltas(log) : new Uint8Array()).context;
    const highest = () => highestCounter(context(), replica.library.device.replica);
    machine.want([list]);
    machine.next();
    const [round, known] = [await queue.pack(machine), highest()];
    log.push(...pushedIn(machine.packed()));
    const [outbox, taken] = [await replica.read((transaction) => transaction.all("operation", list)), highest()];
    for (const { counter, delta } of outbox) if (counter <= taken) writes.update(delta);
    const answer = new Writer().byte(1).varint(now).varint(1).hex(list).byte(0).counted(context()).byte(1).counted(joinDeltas(log)).varint(known);
    await queue.store(machine, answer.done(), round);
}

async function sync(replica, lists, server) {
    for (let round = 1; round <= 10; round++) {
        for (const list of lists) await exchange(replica, list, server);
        if (!lists.some((list) => replica.library.hasPending(list))) return;
    }
    assert.fail("a sync does not end");
}

/** As `Player.words`. */
function words(item, kind) {
    const { checked, quantity, unit, amounts, name, note, category, wishes } = item;
    const uneven = amounts.map((amount) => [amount.number, amount.unit].filter(Boolean).join(" ")).join(" + ");
    const head = [checked && "✓", quantity?.target, quantity && unit, uneven, name].filter(Boolean).join(" ");
    const isChosen = kind && category && (traitsOf({ kind }).sections || wishes.some(({ wish }) => wish.category && !wish.guessed));
    return [head, quantity?.acquired && `${quantity.acquired} taken`, note].filter(Boolean).join(", ") + (isChosen ? ` #${category}` : "");
}

/** As `Player.details`. */
function details({ name, category, due, time, repeat, wishes }) {
    const recipes = [...new Set(wishes.flatMap(({ wish }) => wish.recipe ?? []))].sort();
    return [name, category && `#${category}`, due, time, repeat, ...recipes.map((recipe) => `for ${recipe}`)].filter(Boolean).join(" ");
}

async function play(line, devices, server) {
    const [, who, listName, call, json] = line.match(/^(\w) (\w+) (\w+) ?(.*)$/);
    const [device, list, given] = [devices[who], ids[listName], JSON.parse(json || "{}", (_, value) => ids[value] ?? value)];
    if (call === "sync") return sync(device.replica, list ? [list] : [shelf, ids.home, ids.party, ids.trip], server);
    now += 10;
    const items = device.replica.library.items(list);
    const { kind } = device.replica.library.settings(list);
    if (call === "shows") return assert.deepEqual(items.map((item) => words(item, kind)), given, line);
    if (call === "details") return assert.deepEqual(items.map(details), given, line);
    const named = given.rows?.map((name) => items.find((item) => item.name === name || words(item, kind) === name));
    const rows = named?.map(({ wishes }) => wishes.map(({ wish }) => wish.id));
    const step = device[call]?.pop();
    const repeated = given.text?.repeat(given.times ?? 1);
    const command = step ? { call: "undo", isRedo: call === "redo" } : { ...given, call, list, rows, text: repeated };
    const { undoStep } = await device.replica.write((writer) => runCommands(writer, [command], step));
    device[call === "undo" ? "redo" : "undo"].push(undoStep);
}

const names = readdirSync(folder).filter((file) => file.endsWith(".txt") && file !== "start.txt").map((file) => file.slice(0, -4));

for (const name of names) {
    for (const [index, [title, ...lines]] of read(`${name}.txt`).entries()) {
        test(title.slice(2), async () => {
            now = 1_800_000_000_000;
            const [devices, server] = [{ A: await openDevice(1), B: await openDevice(2) }, { logs: {}, writes: createHash("sha256") }];
            for (const line of [...read("start.txt")[0], ...lines, "A all sync", "B all sync"]) await play(line, devices, server);
            assert.equal(`${server.writes.digest("base64")} ${title}`, read(`${name}.writes`)[0][index]);
        });
    }
}
