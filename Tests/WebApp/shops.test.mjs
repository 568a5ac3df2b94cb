// The shops for which an item is meant.
import assert from "node:assert/strict";
import test from "node:test";
import { carriedShops, isForElsewhere, shopsText } from "../../Services/WebApp/src/core/shops";

const [usual, market, bakery] = [{ id: "0", name: null }, { id: "b", name: "Market" }, { id: "a", name: "Bakery" }];
const shops = [usual, market, bakery];

test("an item is for elsewhere only if the list still has one of its shops, and this is not it", () => {
    const texts = [null, "a", "a b", "gone", "a gone", shopsText([market, usual])];
    assert.deepEqual(texts.map((text) => isForElsewhere({ shops: text }, { shop: market, shops })), [false, true, false, false, true, false]);
    assert.deepEqual([shopsText([market, bakery]), shopsText([])], ["a b", null]);
});

test("on another list an item has the shops of the same names", () => {
    const other = [usual, { id: "b", name: "BAKERY" }];
    assert.deepEqual(["a b", "0 b", null].map((text) => carriedShops(text, shops, other)), ["b", null, null]);
});
