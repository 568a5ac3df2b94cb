// What stays put when rows come, go or move.
import assert from "node:assert/strict";
import test from "node:test";
import { focusAfter, misleads, shift } from "../../Services/WebApp/src/ui/list/scrolling/anchoring";
import { buildRows } from "../../Services/WebApp/src/ui/list/rows/rows";

/** A row for each letter. Capitals are completed, and "-" is their heading. */
const rows = (letters) => [...letters].map((letter) => (
    { kind: letter === "-" ? "completed" : "item", key: letter.toLowerCase(), completed: /[A-Z]/.test(letter) }
));
const places = (letters) => rows(letters).map((row, index) => ({ ...row, top: index * 50, bottom: index * 50 + 50 }));

for (const [what, now, distance] of [
    ["a row is added above", "xabcdef", 50],
    ["a row is ticked above", "bcdef-A", -50],
    ["a row is added in sight", "abcxdef", 0],
    ["a row is ticked in sight", "abcef-D", 0],
    ["the first row in sight is ticked", "abdef-C", -50],
    ["all rows in sight are ticked", "abf-CDE", 0],
    ["two rows in sight change places", "abdcef", 0],
]) {
    test(`the view scrolls by ${distance} when ${what}`, () => {
        assert.equal(shift(places("abcdef").slice(2, 5), new Map(places(now).map((place) => [place.key, place]))), distance);
    });
}

for (const [what, now, scrolledBy, expected] of [
    ["a row is added above, and the view follows", "xabcdef", 50, false],
    ["a row is added below", "abcdexf", 0, false],
    ["it has ticked a row itself", "abCdef", 0, false],
    ["somebody else ticks a row", "abcDef", 0, true],
    ["a row is added in sight", "abcxdef", 0, true],
    ["the last row in sight is removed", "abcdf", 0, true],
]) {
    test(`a finger is ${expected ? "" : "not "}misled when ${what}`, () => {
        const ticked = (letters) => places(letters).map((place) => ({ ...place, checked: place.completed }));
        assert.equal(misleads(ticked("abcdef").slice(2, 5), new Map(ticked(now).map((place) => [place.key, place])), scrolledBy, "c"), expected);
    });
}

for (const [what, before, now, key] of [
    ["moves with its row", "abc", "acb", "b"],
    ["goes on from a ticked row", "abc", "ac-B", "c"],
    ["passes rows that were ticked with it", "abcde", "de-ABC", "d"],
    ["goes back from the last open row", "ab-C", "a-BC", "a"],
    ["stays among the completed rows", "a-BC", "ab-C", "c"],
    ["goes to the heading when no item is left", "b", "-", "-"],
    ["has no place in an empty list", "b", "", undefined],
]) {
    test(`the focus ${what}`, () => assert.equal(focusAfter("b", rows(before), rows(now)), key));
}

test("a row that was just unticked keeps its place among the completed ones", () => {
    const items = [{ id: "unticked", updatedMilliseconds: 9 }, { id: "other", updatedMilliseconds: 2 }];
    const completedAt = ({ id }) => id === "unticked" ? 1 : undefined;
    const built = buildRows(items, { view: "hand", filter: "", expanded: true, isPlacedCompleted: () => true, completedAt });
    assert.deepEqual(built.map(({ key }) => key), ["completed", "other", "unticked"]);
});
