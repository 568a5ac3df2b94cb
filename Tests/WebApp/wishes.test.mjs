// The rules as WebAssembly, and the rows that the app makes with them. The rules themselves are
// tested in Swift.
import assert from "node:assert/strict";
import test from "node:test";
import { fields } from "../../Services/WebApp/src/core/forms";
import { rules } from "../../Services/WebApp/src/core/rules";
import { ListRows } from "../../Services/WebApp/src/model/listRows";
import { withName } from "../../Services/WebApp/src/ui/list/editor/itemDraft";
import "./withRules.mjs";

const monday = "2026-03-02";

const whole = (id) => id.padEnd(32, "0");

/** A list in the order of its ids. `put` without a draft removes the entry. */
function list(drafts) {
    const views = new Map();
    const entries = {
        get ordered() { return [...views.keys()].sort(); },
        entry: (id) => views.get(id), isWaiting: () => false, username: (replica) => replica[0], member: () => null,
    };
    const rows = new ListRows(entries, (left, right) => left < right ? -1 : 1);
    const put = (short, draft) => {
        const id = whole(short);
        rows.touch(id);
        if (!draft) return views.delete(id);
        const { target, ...rest } = draft;
        const registers = new Map(Object.entries(rest).map(([field, value]) => [fields[field], { value }]));
        const counters = new Map(target ? [[fields.quantity, { target, acquired: 0 }]] : []);
        return views.set(id, { fields: { registers, counters }, updated: 1, updatedBy: id, clashes: [] });
    };
    for (const [id, draft] of Object.entries(drafts)) put(id, draft);
    return { put, items: (day = monday) => rows.update(day, "a").all.items };
}

test("the module reads a line in any script, and survives half a character", () => {
    assert.deepEqual(rules.line("2 kg Äpfel 🍎 tomorrow", monday), { name: "Äpfel 🍎", target: 2, unit: "kg", due: "2026-03-03" });
    assert.deepEqual(rules.line("٣ بيضات", monday), { name: "بيضات", target: 3 });
    assert.match(rules.line("tea \ud83c", monday).name, /^tea/);
});

test("a suggestion keeps the fraction that was typed before it", () => {
    assert.deepEqual(rules.said(withName(rules.line("½ cu", monday), "Cucumber")), { name: "Cucumber", amount: { number: "½" } });
    assert.deepEqual(withName(rules.line("2 kg ap", monday), "Apples"), { name: "Apples", target: 2, unit: "kg" });
});

test("wishes for one thing are one row, where the first of them stands", () => {
    const { put, items } = list({ a1: { name: "eggs", target: 12 }, a2: { name: "½ cucumber" }, b1: { name: "Eggs", target: 2 } });
    const [eggs, cucumber, ...others] = items();
    assert.deepEqual([eggs.name, eggs.quantity.target, eggs.wishes.map(({ by }) => by), others], ["eggs", 14, ["a", "b"], []]);
    assert.deepEqual([cucumber.name, cucumber.amounts], ["cucumber", [{ number: "½" }]]);
    put("a1", null);
    assert.deepEqual(items().map(({ id, quantity }) => [id.slice(0, 2), quantity?.target]), [["a2", undefined], ["b1", 2]]);
    put("a2", { name: "eggs", target: 1 });
    assert.deepEqual(items().map(({ id, quantity }) => [id.slice(0, 2), quantity.target]), [["a2", 3]]);
});

test("a row that has not changed stays the same object, also beside another for the same thing", () => {
    const { put, items } = list({ a1: { name: "milk", checked: true }, a2: { name: "milk", target: 3 }, a3: { name: "tea" } });
    const before = items();
    assert.equal(items(), before);
    put("b1", { name: "milk", target: 1 });
    assert.deepEqual(items().map((item, place) => item === before[place]), [true, false, true]);
    assert.deepEqual(items("2026-03-03").map((item, place) => item === before[place]), [true, false, true]);
});

test("a resting row wakes on the day that it is due", () => {
    const { items } = list({ a1: { name: "bins", repeat: "P1W", due: "2026-03-09", series: `P1W ${monday} ${monday} 2026-03-09` } });
    const on = (day) => items(day).map(({ checked, resting }) => [checked, resting]);
    assert.deepEqual([on(monday), on("2026-03-08"), on("2026-03-09")], [[[true, true]], [[true, true]], [[false, false]]]);
});
