// What is typed into the editor of an item, and the edit that results from it.
import assert from "node:assert/strict";
import test from "node:test";
import { draftsOf, isUnderstood, patchOf, shownValue, typedStep } from "../../Services/WebApp/src/ui/list/editor/itemDraft";
import "./withRules.mjs";

const quantity = { target: 2, acquired: 1, remaining: 1 };
const item = { id: "a", name: "apples", note: null, category: "Fruit", unit: "kg", checked: false, quantity, amounts: [], assignee: null, due: null, repeat: "P1W" };

test("only what was typed and is different is an edit", () => {
    assert.equal(patchOf(item, {}), null);
    assert.equal(patchOf(item, { name: " apples ", category: "Fruit", unit: "kg", note: " ", quantity: "2" }), null);
    assert.deepEqual(patchOf(item, { name: "pears", note: "ripe" }), { name: "pears", note: "ripe" });
    assert.deepEqual(patchOf(item, { category: "" }), { category: null });
});

test("an emptied name and an amount that cannot be taken stay as they were, and the amount is known for it", () => {
    assert.equal(patchOf(item, { name: "  ", quantity: "many" }), null);
    assert.equal(patchOf(item, { quantity: "-3" }), null);
    for (const quantity of ["many", "-3", "1.500"]) assert.ok(!isUnderstood(item, { quantity }), quantity);
});

test("an amount is passed on as it was typed, with the wishes that it replaces", () => {
    for (const text of ["", "1,5", "٣", "3 bags", "1½", "2-3"]) {
        assert.deepEqual(patchOf(item, { quantity: text, seen: ["a"] }), { amount: { text, unit: "kg", wishes: ["a"] } });
    }
    assert.equal(patchOf(item, { quantity: "2000 g" }), null);
});

test("amounts that do not convert stay as they are until they are typed over", () => {
    const flour = { ...item, name: "flour", quantity: null, unit: null, amounts: [{ number: "1", unit: "kg" }, { number: "1½", unit: "cups" }] };
    assert.equal(shownValue(flour, {}, "quantity"), "1 kg + 1½ cups");
    assert.ok(isUnderstood(flour, {}));
    assert.deepEqual(patchOf(flour, { name: "rye" }), { name: "rye" });
    assert.deepEqual(patchOf(flour, { quantity: "2 kg" }), { amount: { text: "2 kg", unit: null } });
    assert.deepEqual(draftsOf(flour, { name: "rye" }).map(({ name, target }) => [name, target]), [["rye", 1], ["1½ cups rye", undefined]]);
});

test("of who, when and how often, only what was chosen anew is an edit", () => {
    assert.deepEqual(patchOf(item, { plan: { due: "2026-03-02", repeat: null, assignee: null } }), { due: "2026-03-02", repeat: null });
    assert.equal(patchOf(item, { plan: { due: null, repeat: "P1W" } }), null);
});

test("fields that nobody typed into follow the item", () => {
    assert.equal(shownValue(item, { name: "pears" }, "name"), "pears");
    assert.equal(shownValue(item, {}, "quantity"), "2");
    assert.deepEqual(draftsOf(item, { name: "pears" }), [
        { name: "pears", note: null, category: "Fruit", unit: "kg", target: 2, assignee: null, due: null, repeat: "P1W" }]);
});

test("amounts are shown as people say them, and are no edit unless they are changed", () => {
    const juice = { ...item, unit: "ml", quantity: { target: 1500, acquired: 0, remaining: 1500 } };
    assert.deepEqual([shownValue(juice, {}, "quantity"), shownValue(juice, {}, "unit")], ["1.5", "l"]);
    assert.equal(patchOf(juice, { quantity: "1,5", unit: "l" }), null);
    assert.deepEqual(patchOf(juice, { quantity: "2" }), { amount: { text: "2", unit: "l" } });
    const flour = { ...juice, unit: "g", quantity: { target: 2000, acquired: 0, remaining: 2000 } };
    assert.equal(patchOf(flour, { quantity: "2", unit: "kg" }), null);
});

test("plus and minus change what is typed, down to no amount and up from it", () => {
    const bread = { ...item, unit: null, quantity: null };
    assert.deepEqual(typedStep(bread, {}, 1), { quantity: "1", unit: "" });
    assert.deepEqual(typedStep(bread, { quantity: "1" }, -1), { quantity: "", unit: "" });
    assert.deepEqual(typedStep(item, {}, 1), { quantity: "2.5", unit: "kg" });
    assert.deepEqual(typedStep(item, { quantity: "many" }, 1), { quantity: "many" });
});
