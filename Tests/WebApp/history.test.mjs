// What the history offers for items that have left.
import assert from "node:assert/strict";
import test from "node:test";
import { draftBefore, isRestorable } from "../../Services/WebApp/src/ui/list/history/restoring";

const removal = { at: "noon", item: "a", field: "removed", from: "eggs", fromKnown: true, to: null };

test("what was removed, bought or taken off can be restored, but not what has moved", () => {
    const actions = [undefined, "bought", "completed", "takenOff", "moved"];
    assert.deepEqual(actions.map((action) => isRestorable({ ...removal, action })), [true, true, true, true, false]);
});

test("an item comes back under its own name, with the edits that were sent along with its removal", () => {
    const changes = [removal, { at: "noon", field: "target", to: 20 }, { at: "dawn", field: "target", to: 6 }];
    assert.deepEqual(draftBefore(changes, "noon", "egg"), { name: "eggs", target: 20 });
});
