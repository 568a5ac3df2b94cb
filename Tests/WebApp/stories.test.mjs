// Stories of two devices that need loops, or more of the app's model than the transcripts of Tests/ListCommands show.
import assert from "node:assert/strict";
import test from "node:test";
import { sync, twoDevices } from "./devices.mjs";

const goods = `apples avocados bagels bananas beans bread butter carrots cheese coffee cucumbers eggs flour garlic honey leeks lemons
    milk oats onions oranges pasta pears potatoes rice soap sugar tea tomatoes yoghurt`.split(/\s+/);

const items = (device, list = device.list) => device.model.peek(list).items;
const ids = (device, list) => items(device, list).map(({ id }) => id);
const wishes = (device, list = device.list) => device.replica.library.wishes(list);
const stored = (device) => wishes(device).map(({ name, target, unit }) => [name, target || null, unit ?? null]);
const conflicts = (device) => items(device).flatMap((item) => item.conflicts);

/** Syncs, and checks that `read` returns `wanted` for each device. */
async function assertSynced(devices, read, wanted) {
    await sync(...devices);
    for (const device of devices) assert.deepEqual(read(device), wanted);
}

test("a typed line is stored as a name, an amount and a unit", async () => {
    const both = await twoDevices("2 kg apples", "3 × coffee", "eggs x6", "flour 500 g", "1 l of milk", "7up");
    await assertSynced(both, stored, [
        ["apples", 2, "kg"], ["coffee", 3, null], ["eggs", 6, null], ["flour", 500, "g"], ["milk", 1, "l"], ["7up", null, null],
    ]);
});

test("the editor takes an amount with its unit, and converts a fraction to a smaller unit", async () => {
    const both = await twoDevices("3 apples", "3 milk", "3 juice", "3 pears");
    for (const [name, quantity] of Object.entries({ apples: "2 kg", milk: "1.5 l", juice: "1,5 l", pears: "4" })) {
        await both[0].edit(name, { quantity });
    }
    await assertSynced(both, stored, [["apples", 2, "kg"], ["milk", 1500, "ml"], ["juice", 1500, "ml"], ["pears", 4, null]]);
});

test("forty concurrent takes from a row of two wishes all count", async () => {
    const both = await twoDevices();
    const counts = (device) => items(device).map(({ name, quantity, checked }) => [name, quantity.acquired, quantity.target, checked]);
    for (const [place, device] of both.entries()) {
        await device.add("25 eggs");
        await assertSynced(both, counts, [["eggs", 0, 25 * (place + 1), false]]);
    }
    assert.equal(wishes(both[0]).length, 2);
    for (const device of both) {
        for (let taken = 0; taken < 20; taken++) await device.takeOne("eggs");
    }
    await assertSynced(both, counts, [["eggs", 40, 50, false]]);
});

test("staples that are copied and ticked weekly do not pile up", async () => {
    const both = await twoDevices();
    const [laptop, phone] = both;
    const staples = (isChecked) => goods.map((name, place) => [name, 2 + place % 5, 0, null, isChecked(name)]);
    const rows = (device, list) =>
        items(device, list).map(({ name, quantity, note, checked }) => [name, quantity.target, quantity.acquired, note, checked]);
    const groceries = laptop.list;
    const spare = await laptop.model.createList("Spare");
    laptop.list = spare;
    await laptop.add(...staples(() => false).map(([name, target]) => `${target} ${name}`));
    laptop.list = groceries;
    await assertSynced(both, (device) => rows(device, spare), staples(() => false));

    for (let week = 1; week <= 3; week++) {
        await laptop.model.transferItems(spare, ids(laptop, spare), groceries, true);
        await assertSynced(both, rows, staples(() => false));
        await phone.model.setChecked(groceries, ids(phone), true);
        await assertSynced(both, rows, staples(() => true));
        await assertSynced(both, (device) => wishes(device).length, goods.length);
    }
    await laptop.model.setChecked(groceries, [laptop.row("eggs").id], false);
    await assertSynced(both, rows, staples((name) => name !== "eggs"));
});

test("items that are added on both devices are each there once, in one order", async () => {
    const both = await twoDevices("milk", "bread", "3 apples");
    const [laptop, phone] = both;
    const names = (device) => items(device).map(({ name }) => name);
    for (const name of ["salt", "pepper"]) await laptop.add(name);
    for (const name of ["rice", "beans"]) await phone.add(name);
    await sync(...both);
    assert.deepEqual(names(laptop).sort(), ["apples", "beans", "bread", "milk", "pepper", "rice", "salt"]);
    assert.deepEqual(names(phone), names(laptop));
});

test("ticks and renames both survive, whichever is newer, and what is taken adds up", async () => {
    const both = await twoDevices("milk", "bread", "3 apples");
    const [laptop, phone] = both;
    await laptop.tick("milk");
    await phone.edit("milk", { name: "oat milk" });
    await phone.edit("bread", { name: "rye bread" });
    await laptop.tick("bread");
    for (const device of both) await device.takeOne("apples");
    const rows = (device) => items(device).map(({ name, checked, quantity }) => [name, checked, quantity?.acquired, quantity?.target]);
    await assertSynced(both, rows, [
        ["oat milk", true, undefined, undefined], ["rye bread", true, undefined, undefined], ["apples", false, 2, 3],
    ]);
    await assertSynced(both, conflicts, []);
});

test("a later amount keeps its unit, and the earlier one is offered in its own", async () => {
    const both = await twoDevices("2 kg flour");
    const [laptop, phone] = both;
    const offers = (device) => conflicts(device).map(({ standing, other }) => [standing.value, standing.unit, other.value, other.unit]);
    await laptop.pressPlus("flour");
    await phone.edit("flour", { quantity: "3" });
    await assertSynced(both, stored, [["flour", 3, "kg"]]);
    assert.deepEqual(offers(phone), [[3, "kg", 2500, "g"]]);
    await phone.resolve("flour", "other");
    await assertSynced(both, stored, [["flour", 2500, "g"]]);
    await assertSynced(both, conflicts, []);
});

test("ticking what repeats and a plus that is undone make no conflict", async () => {
    const both = await twoDevices("6 eggs every week", "4 leeks");
    const [laptop, phone] = both;
    await laptop.takeOne("eggs");
    await laptop.tick("eggs");
    await laptop.pressPlus("leeks");
    assert.equal(laptop.row("leeks").quantity.target, 5);
    await laptop.model.undo();
    assert.equal(laptop.row("leeks").quantity.target, 4);
    for (const [name, target] of Object.entries({ eggs: 7, leeks: 8 })) {
        await phone.edit(name, { quantity: String(target) });
        assert.equal(phone.row(name).quantity.target, target);
    }
    await assertSynced(both, (device) => device.row("leeks").quantity.target, 8);
    await assertSynced(both, conflicts, []);
});

test("two devices that add one shop offline have one", async () => {
    const both = await twoDevices("milk", "bread");
    const shops = (device) => device.replica.library.shops(device.list);
    for (const [device, name] of [[both[0], "milk"], [both[1], "bread"]]) {
        await device.model.addShop(device.list, "Lidl");
        await device.edit(name, { shops: shops(device).at(-1).id });
    }
    const lidl = shops(both[0]).at(-1).id;
    await assertSynced(both, (device) => shops(device).map(({ id }) => id), ["0".repeat(32), lidl]);
    await assertSynced(both, (device) => items(device).map((item) => item.shops), [lidl, lidl]);
});

test("a duplicate without progress has all fields but no ticks, and is independent of its original", async () => {
    const both = await twoDevices();
    const [laptop] = both;
    const drafts = [{ name: "milk" }, { name: "bread" }, { name: "apples", target: 3 }];
    await laptop.model.addItems(laptop.list, drafts.map((draft) => ({ ...draft, category: null })));
    const facts = (device, list) => items(device, list).map(({ name, checked, quantity, unit, category, note }) =>
        [name, checked, quantity?.target, quantity?.acquired, unit, category, note]);
    await laptop.tick("milk");
    await laptop.takeOne("apples");
    await laptop.edit("bread", { category: "Bakery", note: "the dark one" });
    const before = facts(laptop);

    const copy = await laptop.model.duplicateList(laptop.list, "Groceries (copy)", { keepProgress: false });
    await assertSynced(both, (device) => facts(device, copy), [
        ["milk", false, undefined, undefined, null, null, null],
        ["bread", false, undefined, undefined, null, "Bakery", "the dark one"],
        ["apples", false, 3, 0, null, null, null],
    ]);
    await laptop.model.setChecked(copy, [items(laptop, copy)[1].id], true);
    await assertSynced(both, (device) => items(device, copy)[1].checked, true);
    await assertSynced(both, facts, before);
});
