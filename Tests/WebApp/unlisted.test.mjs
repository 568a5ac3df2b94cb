// Items that have left their list: the app stores their entries, and shows nothing of them.
import assert from "node:assert/strict";
import test from "node:test";
import { sync, twoDevices } from "./devices.mjs";
import { collections } from "../../Services/WebApp/src/core/forms";
import { statuses } from "../../Services/WebApp/src/core/generated";
import { removeSent } from "../../Services/WebApp/src/model/account/leaving";
import { Replica } from "../../Services/WebApp/src/model/storage/replica";
import { readRows, storeWrites } from "../../Services/WebApp/src/model/sync/syncRows";

const rows = (device, list = device.list) =>
    device.model.peek(list).items.map(({ name, quantity, note }) => [name, quantity?.target, note]);
const table = (device, name) => device.replica.read((transaction) => transaction.all(name));
const storedIds = async (device, id) => (await table(device, "entry")).filter((row) => row.id === id).map((row) => row.id);

test("a removed item has no row, count, words or photo, also after a reload", async () => {
    const both = await twoDevices("milk");
    const [laptop] = both;
    await laptop.model.addItems(laptop.list, [{ name: "bread", photo: "b".repeat(32) }]);
    await sync(...both);
    await laptop.remove("bread");
    await sync(...both);
    await laptop.reload();
    for (const { model, list, replica: { library } } of both) {
        assert.deepEqual(model.peek(list).wishes.map(({ name }) => name), ["milk"]);
        assert.deepEqual([model.lists.get()[0].itemCount, library.count(list, collections.items), library.photos(list).size], [1, 1, 0]);
        assert.doesNotMatch(model.words(list), /bread/);
    }
});

test("opening the app reads no removed item", async () => {
    const [laptop] = await twoDevices("milk", "bread");
    const [milk, bread] = ["milk", "bread"].map((name) => laptop.row(name).id);
    await laptop.remove("bread");
    const [{ database }, read] = [laptop.replica, []];
    const noting = (found) => (read.push(...[found ?? []].flat().map(({ id }) => id)), found);
    const watched = (transaction) => ({
        get: (...given) => transaction.get(...given).then(noting), all: (...given) => transaction.all(...given).then(noting),
    });
    await Replica.open({ run: (mode, body) => database.run(mode, (transaction) => body(watched(transaction))) });
    assert.deepEqual([read.includes(milk), read.includes(bread)], [true, false]);
});

test("an item is stored once while it leaves and comes back, and a late edit meets what its remover did", async () => {
    const both = await twoDevices("6 eggs");
    const [laptop, phone] = both;
    const { id } = laptop.row("eggs");
    await laptop.edit("eggs", { quantity: "20" });
    await laptop.remove("eggs");
    for (const step of ["undo", "redo"]) {
        await laptop.model[step]();
        assert.deepEqual([rows(laptop).length, await storedIds(laptop, id)], [step === "undo" ? 1 : 0, [id]]);
    }
    await laptop.reload();
    await phone.edit("eggs", { note: "large" });
    await sync(...both);
    for (const device of both) assert.deepEqual([rows(device), await storedIds(device, id)], [[["eggs", 20, "large"]], [id]]);
});

test("a late edit of a moved item is carried once the other list arrives, also after a reload", async () => {
    const both = await twoDevices("milk");
    const [laptop, phone] = both;
    const party = await laptop.model.createList("Party");
    await laptop.model.transferItems(laptop.list, [laptop.row("milk").id], party, false);
    await sync(laptop);
    await phone.edit("milk", { note: "skimmed" });
    phone.withheld = [party];
    await sync(phone);
    assert.deepEqual(rows(phone), []);
    await phone.reload();
    phone.withheld = [];
    await sync(phone);
    assert.deepEqual([rows(phone), rows(phone, party)], [[], [["milk", undefined, "skimmed"]]]);
    assert.deepEqual(phone.replica.library.device.strays, []);
});

test("what a replay does again to an item that is on its way counts as having left with it", async () => {
    const both = await twoDevices("milk", "bread");
    const [laptop, phone] = both;
    const party = await laptop.model.createList("Party");
    await sync(...both);
    const ids = ["milk", "bread"].map((name) => laptop.row(name).id);
    await laptop.model.transferItems(laptop.list, ids, party, false);
    // The phone's edit of the milk stands for a replayed one, and that of the bread is somebody else's.
    await phone.edit("milk", { note: "skimmed" });
    const { replica } = phone.replica.library.device;
    await phone.replica.write((writer) => writer.takeNewReplica(`${replica.slice(0, 8)}00000001`));
    await phone.edit("bread", { note: "dark" });
    const entries = (await table(phone, "entry")).filter(({ id }) => ids.includes(id));
    await laptop.replica.write((writer) => writer.moves.renewSnapshots(laptop.list, entries, replica));
    const isRenewed = ({ left }) => entries.some(({ state }) => String(state) === String(left));
    assert.deepEqual(laptop.replica.library.row(party).arrivals.map(isRenewed), [true, false]);
});

test("the step that takes a recipe off is named after it, and can be undone", async () => {
    const [laptop] = await twoDevices();
    await laptop.model.addItems(laptop.list, [{ name: "eggs", target: 3, recipe: "Cake" }, { name: "lemons", target: 2, recipe: "Cake" }]);
    await laptop.edit("eggs", { note: "large" });
    await laptop.takeOffRecipe();
    assert.deepEqual([rows(laptop), laptop.model.undoable.get().params], [[["eggs", undefined, "large"]], { count: 1, name: "Cake" }]);
    await laptop.model.undo();
    assert.deepEqual(rows(laptop), [["eggs", 3, "large"], ["lemons", 2, null]]);
});

test("a refused removal is told as one, and so is a row that has left with its recipe", async () => {
    const [laptop] = await twoDevices("milk", "bread");
    await laptop.model.addItems(laptop.list, [{ name: "eggs", target: 3, recipe: "Cake" }]);
    await sync(laptop);
    await laptop.remove("milk");
    await laptop.takeOffRecipe();
    await laptop.edit("bread", { note: "dark" });
    await laptop.replica.write(async (writer) => {
        const stored = await readRows(writer, { id: laptop.list, operations: 0 });
        const [{ standing, operations }] = stored;
        const refused = operations.map(({ sequence }) => sequence);
        const writes = { standing, refusal: statuses.forbidden, setAside: refused, removed: refused, waitingForRoom: [], joined: [] };
        await storeWrites(writer, { device: writer.device, documents: [writes] }, stored);
    });
    assert.deepEqual((await table(laptop, "aside")).map(({ changes }) => changes), [null, null, [{ field: "note", to: "dark" }]]);
});

test("a log-out leaves no removed item in the browser", async () => {
    globalThis.indexedDB = { deleteDatabase: () => undefined };
    const [laptop] = await twoDevices("milk");
    await laptop.remove("milk");
    await sync(laptop);
    await removeSent(laptop.replica);
    assert.deepEqual(await table(laptop, "entry"), []);
});
