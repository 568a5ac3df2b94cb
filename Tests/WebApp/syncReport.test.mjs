// What the app says and does while the server lacks changes that it once confirmed, or needs a newer app.
import assert from "node:assert/strict";
import test from "node:test";
import { keyText } from "../../Services/WebApp/src/core/forms";
import { protocolNumber } from "../../Services/WebApp/src/core/generated";
import "./withRules.mjs";
import { occasions } from "../../Services/WebApp/src/core/syncMachine";
import { Library } from "../../Services/WebApp/src/model/library";
import { statuses } from "../../Services/WebApp/src/model/storage/rows";
import { SyncQueue } from "../../Services/WebApp/src/model/sync/syncQueue";
import { SyncReport } from "../../Services/WebApp/src/model/sync/syncReport";

const [shelf, list] = ["c".repeat(32), "a".repeat(32)];

/** A device with a live connection, after a sync that has left its list with this trouble. */
function synced(trouble) {
    const library = new Library({ user: "f".repeat(32), username: "ada", shelf, policy: "live" }, () => undefined);
    const row = (id, kind, trouble) => ({ id, kind, context: new Uint8Array(), trouble });
    const view = { fields: { registers: new Map(), counters: new Map() }, updated: 1, updatedBy: "", clashes: [] };
    const rest = { pending: 0, pendingSince: null, waiting: [] };
    library.take(library.device, [
        { row: row(shelf, 1, null), entries: [[keyText({ collection: 1, id: list }), view]], ...rest },
        { row: row(list, 0, trouble), entries: [], ...rest },
    ]);
    globalThis.navigator ??= { onLine: true };
    const report = new SyncReport({ library }, true);
    report.say({ phase: "synced", live: true });
    const queue = new SyncQueue({ library }, null, report);
    return { phase: report.status.get().phase, syncsEachMinute: queue.notice(occasions.interval) };
}

test("a device that has what the server has lost does not say 'saved', and keeps offering it", () => {
    assert.deepEqual(synced(statuses.notConfirmed), { phase: "waiting", syncsEachMinute: true });
});

test("a tab ignores a leader of an older protocol, and has to update if its leader has a newer one", () => {
    globalThis.navigator ??= { onLine: true };
    const heard = (told, protocol) => {
        const report = new SyncReport({ library: new Library({ user: "f".repeat(32), shelf, policy: "live" }, () => undefined) }, true);
        report.hear({ ...report.status.get(), ...told }, protocol);
        return report.status.get().problem;
    };
    const refused = { phase: "refused", problem: "update_required" };
    assert.equal(heard(refused, protocolNumber), "update_required");
    assert.equal(heard(refused, undefined), null);
    assert.equal(heard({ phase: "synced" }, protocolNumber), null);
    assert.equal(heard({ phase: "synced" }, protocolNumber + 1), "update_required");
});

test("any other device rests", () => {
    for (const trouble of [null, statuses.forbidden]) assert.deepEqual(synced(trouble), { phase: "synced", syncsEachMinute: false });
});
