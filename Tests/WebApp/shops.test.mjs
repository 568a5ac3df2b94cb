// The shops for which an item is meant.
import assert from "node:assert/strict";
import test from "node:test";
import { edits } from "../../Services/WebApp/src/core/edits";
import { isForElsewhere, shopsText } from "../../Services/WebApp/src/core/shops";
import "./withRules.mjs";

const [usual, market, bakery] = [{ id: "0", name: null }, { id: "b", name: "Market" }, { id: "a", name: "Bakery" }];
const shops = [usual, market, bakery];

test("an item is for elsewhere only if the list still has one of its shops, and this is not it", () => {
    const texts = [null, "a", "a b", "gone", "a gone", shopsText([market, usual])];
    assert.deepEqual(texts.map((text) => isForElsewhere({ shops: text }, { shop: market, shops })), [false, true, false, false, true, false]);
    assert.deepEqual([shopsText([market, bakery]), shopsText([])], ["a b", null]);
});

test("on another list an item has the shops of the same names", () => {
    const [one, two] = ["a", "b"].map((digit) => digit.repeat(32));
    const side = (id, name) => ({ id, shops: [{ id, name }], members: [] });
    const way = { from: side(one, "Trader Joe’s"), to: side(two, "TRADER JOE'S") };
    assert.deepEqual([one, two, null].map((shops) => edits.copies(way, [{ id: one, name: "tea", shops }])[0].shops), [two, undefined, undefined]);
});
