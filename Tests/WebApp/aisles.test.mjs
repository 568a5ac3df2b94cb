// The order of the categories in a shop, and what trips teach about it.
import assert from "node:assert/strict";
import test from "node:test";
import { inOrder, learn, rearranged, tickedCategories } from "../../Services/WebApp/src/ui/list/shopping/aisles";

const alphabet = (a, b) => a < b ? -1 : 1;
const shop = ["Fruit", "Bread", "Cheese", "Meat", "Fish", "Pasta", "Tins", "Sweets", "Drinks", "Frozen", "Soap", "Paper"];
const after = (trips, ticked, from) => Array.from({ length: trips }).reduce((aisles) => learn(aisles, ticked), from);

test("without a word about the shop, the usual order holds", () => {
    assert.deepEqual(inOrder([], ["Soap", "Bread", "Soap", "Fruit"], alphabet), ["Bread", "Fruit", "Soap"]);
});

test("a category that the shop does not know goes where it usually is among those that it knows", () => {
    const usual = (a, b) => shop.indexOf(a) - shop.indexOf(b);
    assert.deepEqual(inOrder(["Bread", "Fruit", "Pasta", "Soap"], ["Paper", "Fish", "Bread"], usual), ["Bread", "Fruit", "Fish", "Pasta", "Soap", "Paper"]);
});

test("a category is moved among those that the list has now, and the others keep their places", () => {
    assert.deepEqual(rearranged(["a", "x", "b", "c", "y"], ["c", "a", "b"], 0), ["c", "a", "x", "b", "y"]);
    assert.deepEqual(rearranged(["a", "x", "b", "c", "y"], ["b", "c", "a"], 2), ["x", "b", "c", "a", "y"]);
});

test("ticking everything in the order of the list teaches nothing", () => {
    assert.deepEqual(learn(shop, shop.flatMap((category) => [category, category])), shop);
    assert.deepEqual(learn(shop, ["Bread", "Meat", "Meat", "Drinks"]), shop);
});

test("neighbours that are the other way round in the shop change places after one trip", () => {
    const learnt = learn(shop, ["Bread", "Fruit", "Fruit", "Cheese", "Pasta", "Drinks", "Soap"]);
    assert.deepEqual(learnt, ["Bread", "Fruit", ...shop.slice(2)]);
});

test("bread that was forgotten and fetched at the till moves three places, and is back after the next trip", () => {
    const forgotten = learn(shop, ["Fruit", "Cheese", "Meat", "Pasta", "Drinks", "Frozen", "Soap", "Bread"]);
    assert.deepEqual(forgotten, ["Fruit", "Cheese", "Meat", "Fish", "Bread", ...shop.slice(5)]);
    assert.deepEqual(learn(forgotten, ["Fruit", "Bread", "Cheese", "Meat", "Pasta"]), shop);
});

test("one item among others of its category that was ticked late changes nothing", () => {
    assert.deepEqual(learn(shop, ["Fruit", "Fruit", "Fruit", "Bread", "Cheese", "Soap", "Fruit"]), shop);
});

test("of two ticks in a category, the first says where it is", () => {
    assert.deepEqual(learn(shop, ["Fruit", "Bread", "Cheese", "Fruit"]), shop);
});

test("whatever the order of a shop, its trips lead there, and then nothing moves any more", () => {
    const orders = shop.map((_, from) => [...shop.slice(from), ...shop.slice(0, from)].map((_, index, all) => all[(index * 5) % all.length]));
    for (const walked of [...orders, [...shop].reverse()]) {
        assert.deepEqual(after(8, walked, shop), walked);
        const some = walked.filter((_, index) => index % 3 > 0);
        assert.deepEqual(after(8, some, shop).filter((category) => some.includes(category)), some);
    }
});

test("what was unticked is no part of the trip, and what was removed since is", () => {
    const trip = [["milk", "Cheese"], ["soap", "Soap"], ["bread", "Bread"]].map(([item, category]) => ({ item, category }));
    assert.deepEqual(tickedCategories(trip, [{ id: "milk", checked: true }, { id: "soap", checked: false }]), ["Cheese", "Bread"]);
});
