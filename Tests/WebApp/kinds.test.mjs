// How the kinds of lists read what is typed and pasted.
import assert from "node:assert/strict";
import { test } from "node:test";
import { rules } from "../../Services/WebApp/src/core/rules";
import "./withRules.mjs";

const wednesday = "2027-03-10";
const members = [{ user: "a".repeat(32), name: "anna" }, { user: "b".repeat(32), name: "bert" }];
const task = (line) => rules.line(line, wednesday, { kind: "tasks", now: "10:00", members });

test("a task has its date, time and repetition anywhere in the line", () => {
    for (const [line, wanted] of Object.entries({
        "vet on 9 June": "vet 2027-06-09", "vet Jan 5th": "vet 2028-01-05", "vet 27/6": "vet 2027-06-27",
        "call the bank at 4pm": "call the bank 2027-03-10 16:00", "call at 9": "call 2027-03-10 21:00", "call at 5": "call 2027-03-10 17:00",
        "call tonight at 8": "call 2027-03-10 20:00", "call in 15 hours": "call 2027-03-11 01:00", "17:30 swim": "swim 2027-03-10 17:30",
        "lunch Fri at noon with Tom": "lunch with Tom 2027-03-12 12:00", "tax next Friday": "tax 2027-03-19", "tax in 3 days": "tax 2027-03-13",
        "tax end of the month": "tax 2027-03-31", "plan Monday meeting tomorrow": "plan Monday meeting 2027-03-11",
        "sheets every Sun": "sheets 2027-03-14 P1W", "pills every day at 8am": "pills 2027-03-11 08:00 P1D",
        "rent on the 1st of every month": "rent 2027-04-01 P1M", "gym every week on Tue, Fri": "gym 2027-03-12 P1W:TU,FR",
        "bins every other Monday starting 1 April": "bins 2027-04-05 P2W", "cake every 9 June": "cake 2027-06-09 P1Y",
        "call at 9am": "call 2027-03-11 09:00", "stars tonight at 1": "stars 2027-03-11 01:00", "meet a week on Friday": "meet 2027-03-19",
        "Tierarzt am Freitag um 16 Uhr": "Tierarzt 2027-03-12 16:00", "veterinário na sexta às 16h": "veterinário 2027-03-12 16:00",
        "Müll jeden Dienstag": "Müll 2027-03-16 P1W", "lixo todas as terças": "lixo 2027-03-16 P1W", "القمامة كل ثلاثاء": "القمامة 2027-03-16 P1W",
    })) {
        const { name, due, time, repeat } = task(line);
        assert.equal([name, due, time, repeat].filter(Boolean).join(" "), wanted, line);
    }
});

test("a task in doubt stays as it was typed", () => {
    for (const name of [
        "sit in the sun", "sun cream", "call Tom", "take out 2 bins", "3 letters", "look at 3 flats", "paint the 2nd floor", "weekly report", "tomorrow",
        "vet 5/6 at 4pm", "vet 31 June", "gym today and tomorrow", "mail @carl",
        "vacuum twice weekly", "pills daily 8am and 8pm",
    ]) assert.deepEqual(task(name), { name });
});

test("one member is assigned, and several take turns", () => {
    assert.deepEqual(task("@Anna dishes"), { name: "dishes", assignee: members[0].user });
    const { name, turns } = task("dishes every day @bert and @anna in turns");
    assert.deepEqual([name, turns], ["dishes", `${members[1].user} ${members[0].user} ${wednesday}`]);
});

const words = (drafts) => drafts.map(rules.said).map(({ name, amount }) => [amount?.number, amount?.unit, name].filter(Boolean).join(" "));

test("a recipe is scaled to what can be measured", () => {
    const text = "Pancakes\nServes 3\n1 kg flour\n2 eggs\nFor the sauce:\n½ cup milk\n200 ml warm water\nsalt\nMethod\n1. Whisk 2 minutes";
    const { recipe, unbought } = rules.lines({ text }, wednesday, { kind: "shopping" });
    assert.deepEqual([recipe.name, recipe.servings, recipe.note, words(unbought)], ["Pancakes", 3, "1. Whisk 2 minutes", ["200 ml warm water"]]);
    assert.deepEqual(words(rules.ingredients(recipe, 2).drafts), ["667 g flour", "1⅓ eggs", "⅓ cup milk", "salt"]);
    assert.deepEqual(words(rules.ingredients(recipe, 12).drafts), ["4 kg flour", "8 eggs", "2 cups milk", "salt"]);
});

test("a pasted shopping list is no recipe", () => {
    const { recipe, drafts } = rules.lines({ text: "Kombucha\n2 l water\n4 portions salmon" }, wednesday, { kind: "shopping" });
    assert.deepEqual([recipe, drafts.length], [undefined, 3]);
});

test("servings are found in a title or below their label, and a line that cannot be scaled says its factor", () => {
    for (const head of ["Cake (serves 2)", "Cake\nPrep Time:\n10 mins\nServings:\n2\nIngredients\n1x 2x 3x"]) {
        const { drafts } = rules.lines({ text: `${head}\n1 egg\noil for 1 tin\nMix everything.` }, wednesday, { kind: "recipe", servings: 4 });
        const line = head.split("\n").length + 1;
        assert.deepEqual(drafts, [{ name: "eggs", target: 2, line }, { name: "oil for 1 tin", note: "× 2", line: line + 1 }]);
    }
});

test("JSON-LD keeps accents and comparisons", () => {
    const data = { name: "Cr&ecirc;pes", recipeYield: ["12 crêpes", "4 servings"], recipeIngredient: ["milk"], recipeInstructions: "At < 5 for > 1" };
    const { recipe } = rules.lines({ text: JSON.stringify(data) }, wednesday, { kind: "recipe" });
    assert.deepEqual([recipe.name.normalize(), recipe.servings, recipe.note], ["Crêpes", 4, "At < 5 for > 1"]);
});
