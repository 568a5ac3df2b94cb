// Does the steps of each story with the calls that the app's screens make, and prints where the rows differ.
import { readFileSync } from "node:fs";
import process from "node:process";
import { oneDevice } from "../../WebApp/devices.mjs";
import { today } from "../../../Services/WebApp/src/core/dates";
import { rules } from "../../../Services/WebApp/src/core/rules";

let now;
globalThis.Date = class extends Date {
    static now = () => now += 1;
    constructor(time = now) {
        super(time);
    }
};

/** As `RowText`. */
function textOf({ name, checked, quantity, unit, amounts, note, category, due, wishes }) {
    const said = quantity ? [rules.said({ name, target: quantity.target, unit }).amount] : amounts;
    const amount = said.map((each) => [each.number, each.unit].filter(Boolean).join(" ")).join(" + ");
    const remaining = quantity?.acquired > 0 ? quantity.remaining : "";
    const recipes = [...new Set(wishes.flatMap(({ wish }) => wish.recipe ?? []))].sort();
    return [checked ? "✓" : "", `${amount} ${name}`.trim(), remaining, note, category, due, ...recipes].join("|");
}

function addIngredients(model, list, recipe) {
    const { name, servings, wishes, kind } = model.peek(recipe);
    return model.addItems(list, rules.ingredients({ name, servings, items: rules.afresh(wishes, today(), kind) }, 2).drafts);
}

function perform(model, { action, row, text }, list, other) {
    const id = model.peek(list).items.find((item) => textOf(item) === row)?.id;
    switch (action) {
        case "add": return model.addText(list, { text });
        case "addIngredients": return addIngredients(model, list, other);
        case "clear": return model.clearCompleted(list);
        case "startAgain": return model.startAgain(list);
        case "changeKind": return model.changeSettings(list, { kind: text });
        case "tick": case "untick": return model.setChecked(list, [id], action === "tick");
        case "take": return model.take(list, id, 1);
        case "setAmount": return model.editItem(list, id, { amount: { text, unit: null } });
        case "rename": return model.editItem(list, id, { name: text });
        case "setNote": return model.editItem(list, id, { note: text || null });
        case "setCategory": return model.editItem(list, id, { category: text });
        case "remove": return model.removeItems(list, [id]);
        case "move": case "copy": return model.transferItems(list, [id], other, action === "copy");
        default: throw new Error(`unknown action: ${action}`);
    }
}

async function differenceFrom({ seed, today, kinds, steps }) {
    now = Date.parse(`${today}T12:00:00Z`);
    const { model } = await oneDevice();
    const lists = [];
    for (const [index, kind] of kinds.entries()) lists.push(await model.createList(`List ${index}`, false, kind || null));
    for (const [index, step] of steps.entries()) {
        await perform(model, step, lists[step.list], lists[1 - step.list]);
        const shown = JSON.stringify(lists.map((list) => model.peek(list).items.map(textOf).sort()));
        const wanted = JSON.stringify(step.rows.map((rows) => [...rows].sort()));
        if (shown === wanted) continue;
        const told = steps.slice(0, index + 1).map(({ action, list, row, text }) => `  ${action} on ${list}: ${row} ${JSON.stringify(text)}`);
        return [`app, seed ${seed}, kinds ${kinds}:`, ...told, `  shows ${shown}`, `  not   ${wanted}`].join("\n");
    }
}

const stories = JSON.parse(readFileSync(process.argv[2], "utf8"));
for (const story of stories) {
    const difference = await differenceFrom(story);
    if (difference) console.log(difference);
}
console.log(`${stories.length} stories`);
process.exit();
