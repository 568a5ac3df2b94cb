// The search through all lists.
import assert from "node:assert/strict";
import test from "node:test";
import { search } from "../../Services/WebApp/src/ui/search/search";
import "./withRules.mjs";

const item = (id, name, more = {}) => ({ id, name, note: null, category: null, checked: false, ...more });
const list = (id, name, more = {}) => ({ id, name, trashed: false, archived: false, template: false, ...more });

test("lists and items are found by all words, the open ones first and archived lists last", () => {
    const lists = [list("old", "Old", { archived: true }), list("food", "Açougue"), list("gone", "Gone", { trashed: true }), list("sweets", "Açúcar e mais")];
    const items = {
        old: [item("1", "Açúcar")], food: [item("2", "brown sugar", { note: "açúcar mascavado", checked: true }), item("3", "ACUCAR")],
        gone: [item("4", "açúcar")], sweets: [item("5", "Bolo")],
    };
    const find = (text, max = 9) => search(lists, (id) => items[id], text, max);
    const shown = ({ found }) => found.map(({ list, items }) => [list.id, ...items.map(({ id }) => id)]);
    assert.deepEqual(shown(find("acucar")), [["food", "3", "2"], ["sweets"], ["old", "1"]]);
    assert.deepEqual(shown(find("Sugar MASCAVADO")), [["food", "2"]]);
    assert.deepEqual([find("acucar", 1).left, find("acucar", 1).count], [2, 4]);
    assert.deepEqual(shown(find("  ")), []);
});

test("a recipe is found by its method", () => {
    const methods = { soup: "Blend until smooth.", cake: "Bake until golden." };
    const { found } = search([list("soup", "Soup"), list("cake", "Cake")], () => [], "golden", 9, (id) => methods[id]);
    assert.deepEqual(found.map(({ list }) => list.id), ["cake"]);
});

test("a letter searches 100 lists of 200 items within two frames", () => {
    const lists = Array.from({ length: 100 }, (_, index) => list(`${index}`, `List ${index}`));
    const items = lists.map(({ id }) => Array.from({ length: 200 }, (_, index) =>
        item(`${id} ${index}`, `Thing number ${index}`, { note: "the red one", category: "Fruit" })));
    const took = ["t", "th", "thing", "thing 1", "thing 19", "thing 199"].map((text) => {
        const before = process.cpuUsage(); // other processes do not count
        assert.ok(search(lists, (id) => items[id], text, 100).count > 0);
        return process.cpuUsage(before).user / 1000;
    });
    assert.ok(Math.min(...took) < 32, took.join());
});
