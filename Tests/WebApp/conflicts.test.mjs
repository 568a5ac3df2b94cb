// Which concurrent edits count as a conflict, and what ends one. Tests/Browser/test_conflicts.py
// checks how a conflict is worded, and that its answer reaches the server.
import assert from "node:assert/strict";
import test from "node:test";
import { sync, twoDevices } from "./devices.mjs";

/** Syncs, and checks the row on both devices. `offers` has the standing and the other value of each conflict. */
async function assertSynced(devices, name, { target, acquired = 0, offers = [] }) {
    await sync(...devices);
    for (const device of devices) {
        const { quantity, conflicts } = device.row(name);
        assert.deepEqual([quantity?.target, quantity?.acquired ?? 0], [target, acquired]);
        assert.deepEqual(conflicts.map(({ standing, other }) => [standing.value, other.value]), offers);
    }
}

async function disputedApples() {
    const both = await twoDevices("3 apples");
    await both[0].edit("apples", { quantity: "4" });
    await both[1].edit("apples", { quantity: "5" });
    await assertSynced(both, "apples", { target: 5, offers: [[5, 4]] });
    return both;
}

for (const wasRaised of [false, true]) {
    test(`taking conflicts with neither a plus nor a new name${wasRaised ? ", also after an earlier plus" : ""}`, async () => {
        const both = await twoDevices("4 pears", "3 apples");
        const [laptop, phone] = both;
        if (wasRaised) await laptop.pressPlus("pears");
        await sync(...both);
        await phone.takeOne("pears");
        await laptop.pressPlus("pears");
        await phone.takeOne("apples");
        await laptop.edit("apples", { name: "red apples" });
        await assertSynced(both, "pears", { target: wasRaised ? 6 : 5, acquired: 1 });
        await assertSynced(both, "red apples", { target: 3, acquired: 1 });
    });
}

for (const [side, target] of [["other", 20], ["standing", 24]]) {
    test(`a row of two wishes offers the amounts that were typed, and takes the ${side} one`, async () => {
        const both = await twoDevices("12 eggs", "6 eggs");
        await both[0].edit("eggs", { quantity: "20" });
        await both[1].edit("eggs", { quantity: "24" });
        await assertSynced(both, "eggs", { target: 24, offers: [[24, 20]] });
        await both[0].resolve("eggs", side);
        await assertSynced(both, "eggs", { target });
    });
}

test("a row that has grown since offers no amount that nobody typed", async () => {
    const both = await disputedApples();
    await both[1].add("2 apples");
    await assertSynced(both, "apples", { target: 7 });
});

test("an answer ends the conflict also on a device that has taken one meanwhile", async () => {
    const both = await disputedApples();
    await both[1].takeOne("apples");
    await both[0].resolve("apples", "other");
    await assertSynced(both, "apples", { target: 4, acquired: 1 });
});

test("keeping the name that stands ends the conflict on both devices", async () => {
    const both = await twoDevices("bread");
    await both[0].edit("bread", { name: "rye" });
    await both[1].edit("bread", { name: "spelt" });
    await assertSynced(both, "spelt", { offers: [["spelt", "rye"]] });
    await both[1].resolve("spelt", "standing");
    await assertSynced(both, "spelt", {});
});

test("two new names conflict also if each brings another aisle", async () => {
    const both = await twoDevices("bread");
    await both[0].edit("bread", { name: "milk" });
    await both[1].edit("bread", { name: "apples" });
    await assertSynced(both, "apples", { offers: [["apples", "milk"]] });
});

for (const remover of [0, 1]) {
    test(`an edit that outlives ${remover ? "a later" : "an earlier"} removal is no conflict`, async () => {
        const both = await twoDevices("3 apples");
        await both[remover].edit("apples", { quantity: "4", note: "red" });
        await sync(...both);
        for (const [index, device] of both.entries()) {
            await (index === remover ? device.remove("apples") : device.edit("apples", { quantity: "5", note: "green" }));
        }
        await assertSynced(both, "apples", { target: 5 });
    });
}

async function eggsForCake() {
    const both = await twoDevices();
    await both[0].model.addItems(both[0].list, [{ name: "eggs", target: 3, recipe: "Cake" }]);
    await sync(...both);
    return both;
}

test("the amounts and the notes of a recipe's row conflict like any others", async () => {
    const both = await eggsForCake();
    await both[0].edit("eggs", { quantity: "10", note: "large" });
    await both[1].edit("eggs", { quantity: "5", note: "small" });
    await assertSynced(both, "eggs", { target: 5, offers: [["small", "large"], [5, 10]] });
});

test("taking a recipe off conflicts with no amount", async () => {
    const both = await eggsForCake();
    await both[0].takeOffRecipe();
    await both[1].edit("eggs", { quantity: "10" });
    await assertSynced(both, "eggs", { target: 7 });
});

test("once a recipe is taken off, the other amount is offered without its share", async () => {
    const both = await eggsForCake();
    await both[0].edit("eggs", { quantity: "10" });
    await both[1].edit("eggs", { quantity: "5" });
    await sync(both[1]);
    await both[1].takeOffRecipe();
    await both[1].edit("eggs", { quantity: "4" });
    await assertSynced(both, "eggs", { target: 4, offers: [[4, 7]] });
});

test("two raises of a ticked row conflict, though each also opens it", async () => {
    const both = await twoDevices("2 milk");
    await both[0].tick("milk");
    await sync(...both);
    await both[0].edit("milk", { quantity: "6" });
    await both[1].edit("milk", { quantity: "3" });
    await assertSynced(both, "milk", { target: 3, acquired: 2, offers: [[3, 6]] });
});

test("lowering a row to what is taken conflicts with a raise, though it also ticks the row", async () => {
    const both = await twoDevices("3 apples");
    await both[0].takeOne("apples");
    await sync(...both);
    await both[0].edit("apples", { quantity: "8" });
    await both[1].edit("apples", { quantity: "1" });
    await assertSynced(both, "apples", { target: 1, acquired: 1, offers: [[1, 8]] });
});
