// A duplicate of a list, through the app's commands and storage.
import assert from "node:assert/strict";
import test from "node:test";
import { oneDevice } from "./devices.mjs";

test("a duplicate keeps a recipe's share of a row, and a task app's alarm", async () => {
    const { model, replica } = await oneDevice();
    const alarm = "BEGIN:VALARM\r\nTRIGGER:-PT15M\r\nEND:VALARM";
    const list = await model.createList("Groceries", false, "shopping");
    await model.addItems(list, [{ name: "eggs", target: 4 }, { name: "cake", calendarProperties: alarm }]);
    await model.addItems(list, [{ name: "eggs", target: 3, recipe: "Pancakes", pasted: true }]);

    const copy = await model.duplicateList(list, "Copy", { keepProgress: true });
    const wishes = replica.library.wishes(copy).map((wish) => [wish.name, wish.target ?? null, wish.recipe ?? null, wish.calendarProperties ?? null]);
    assert.deepEqual(wishes, [["eggs", 4, null, null], ["eggs", 3, "Pancakes", null], ["cake", null, null, alarm]]);
});

test("what was added to a recipe's amount stays when the recipe is taken off a duplicate or a template", async () => {
    const { model, replica } = await oneDevice();
    const list = await model.createList("Groceries", false, "shopping");
    const [row] = await model.addItems(list, [{ name: "eggs", target: 2, recipe: "Pancakes", pasted: true }]);
    for (let press = 0; press < 3; press++) await model.step(list, row, 1);

    for (const options of [{ keepProgress: true }, { template: true }]) {
        const copy = await model.duplicateList(list, "Copy", options);
        await model.takeOffRecipe(copy, replica.library.wishes(copy).filter(({ recipe }) => recipe).map(({ id }) => id));
        assert.deepEqual(replica.library.wishes(copy).map(({ name, target }) => [name, target]), [["eggs", 3]]);
    }
});
