// The name beside an item is that of the member whose replica made its last operation.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keyText, replicasOf } from "../../Services/WebApp/src/core/forms";
import { Library } from "../../Services/WebApp/src/model/library";
import "./withRules.mjs";

const [ada, bob] = ["f234567".padEnd(32, "0"), "0234567".padEnd(32, "1")];
const [list, item] = ["a".repeat(32), "b".repeat(32)];

function view(registers, updatedBy = "") {
    const fields = { registers: new Map(registers.map(([field, value]) => [field, { value, time: 1n }])), counters: new Map() };
    return { fields, updated: 1, updatedBy, clashes: [] };
}

const seat = (user, name) => [keyText({ collection: 2, id: user }), name && view([[32, 2], [33, name]])];

function shown(updatedBy) {
    const library = new Library({ user: ada, username: "ada", shelf: "c".repeat(32) }, () => undefined);
    const take = (...entries) => library.take(library.device, [{ row: { id: list, kind: 0 }, entries, pending: 0, pendingSince: null, waiting: [] }]);
    take(seat(ada, "ada"), seat(bob, "bob"), [keyText({ collection: 1, id: item }), view([[1, "Milk"]], updatedBy)]);
    return { library, take, by: () => library.items(list)[0].updatedBy };
}

test("a person's replicas begin with the person's id, but for its first bit", () => {
    assert.equal(replicasOf(ada), "72345670");
    assert.equal(replicasOf(bob), "02345671");
});

test("an item names the member whose replica changed it last, and nobody for a gateway's", () => {
    assert.equal(shown("72345670ffffffff").by(), "ada");
    assert.equal(shown("72345670ffffffff").library.items(list)[0].updatedByMe, true);
    assert.equal(shown("0234567100000001").by(), "bob");
    assert.equal(shown("f2345670ffffffff").by(), null);
});

test("who leaves is named no more", () => {
    const { take, by } = shown("0234567100000001");
    assert.equal(by(), "bob");
    take(seat(bob, null));
    assert.equal(by(), null);
});
