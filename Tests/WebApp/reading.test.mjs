// Typed and pasted text through the app's model, and the corrections of its preview.
import assert from "node:assert/strict";
import test from "node:test";
import { movedCorrections, withCorrection } from "../../Services/WebApp/src/ui/reading/corrections";
import { oneDevice } from "./devices.mjs";

const SOUP = "Soup\nServes 2\nIngredients\n2 leeks\n1 whisk\nMethod\nBoil them.";
const rows = (model, list) => model.peek(list).items.map(({ name, quantity, checked }) => [name, quantity?.target, checked]);

test("a typed line loses its bullet, box or number", async () => {
    const { model } = await oneDevice();
    const list = await model.createList("Week", false, "shopping");
    for (const text of ["* 2 apples", "[x] milk", "1. tea"]) await model.addText(list, { text });
    assert.deepEqual(rows(model, list), [["apples", 2, false], ["milk", undefined, true], ["tea", undefined, false]]);
    await assert.rejects(model.addText(list, { text: "---" }), { code: "empty_name" });
});

test("where the person adds counts only for lines that say nothing else", async () => {
    const { model } = await oneDevice();
    const list = await model.createList("Jobs", false, "tasks");
    await model.addText(list, { text: "mop\nGarden:\nrake on 3 May 2099" }, { category: "Hall", due: "2099-01-01" });
    assert.deepEqual(model.peek(list).items.map(({ category, due }) => [category, due]), [["Hall", "2099-01-01"], ["Garden", "2099-05-03"]]);
});

test("a recipe keeps its text, also in a duplicate, and reading it again is one step", async () => {
    const { model } = await oneDevice();
    const list = await model.createList("Soup", false, "recipe");
    await model.addText(list, { text: SOUP, corrections: [{ number: 5, label: "item" }] });
    const [{ id: leeks }] = model.peek(list).items;
    const original = SOUP.replace("whisk", "whisk <!-- item -->");
    assert.equal(model.peek(await model.duplicateList(list, "Copy")).original, original);
    await model.replaceRecipe(list, { text: SOUP, corrections: [{ number: 2, words: "Serves 3" }, { number: 5, label: "left out" }, { number: 7, words: "Stew them." }] });
    const shown = () => [rows(model, list).map(([name, count]) => `${count} ${name}`), model.peek(list).servings, model.peek(list).note];
    assert.deepEqual(shown(), [["2 leeks"], 3, "Stew them."]);
    assert.equal(model.peek(list).items[0].id, leeks, "what is read as before stays the same item");
    await model.undo();
    assert.deepEqual(shown(), [["2 leeks", "1 whisk"], 2, "Boil them."]);
    assert.equal(model.peek(list).original, original);
});

test("a pasted method is added unless the recipe has its whole lines", async () => {
    const { model } = await oneDevice();
    const list = await model.createList("Soup", false, "recipe");
    for (const step of ["Boil the leeks.", "Boil", "Boil the leeks."]) await model.addText(list, { text: `Ingredients\n2 leeks\nMethod\n${step}` });
    assert.equal(model.peek(list).note, "Boil the leeks.\n\nBoil");
});

test("ingredients that are read again stand in the order of their lines", async () => {
    const { model } = await oneDevice();
    const list = await model.createList("Soup", false, "recipe");
    await model.addText(list, { text: "2 leeks\n3 eggs\n1 onion" });
    await model.replaceRecipe(list, { text: "1 lime\n2 leeks\n4 eggs\n1 onion\n2 leeks" });
    assert.deepEqual(rows(model, list).map(([name, count]) => `${count} ${name}`), ["1 lime", "2 leeks", "4 eggs", "1 onion", "2 leeks"]);
});

test("a line has one correction, and a recipe one name", () => {
    const named = withCorrection([{ number: 1, label: "name", words: "Pie" }], { number: 2, label: "name" }, true);
    assert.deepEqual(withCorrection(named, { number: 2, words: "Tart" }, true), [
        { number: 1, label: undefined, words: "Pie" }, { number: 2, label: "name", words: "Tart" },
    ]);
});

test("corrections follow their lines when the text is edited", () => {
    const corrections = [{ number: 1, label: "note" }, { number: 2, label: "item" }];
    assert.deepEqual(movedCorrections(corrections, "tea\njam", "green tea\nrye\njam"), [{ number: 3, label: "item" }]);
});
