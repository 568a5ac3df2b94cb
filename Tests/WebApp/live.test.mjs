// Which lists the live connection follows. The bridge is a script here, so that the order of its
// frames is certain.
import assert from "node:assert/strict";
import test from "node:test";
import { keyText } from "../../Services/WebApp/src/core/forms";
import "./withRules.mjs";
import { Library } from "../../Services/WebApp/src/model/library";
import { Live } from "../../Services/WebApp/src/model/sync/live";

const [shelf, list] = ["c".repeat(32), "a".repeat(32)];

/** A connection that is ready, and the lists that it has asked the bridge to follow. */
async function connected(page = "http://localhost", named = "") {
    const library = new Library({ user: "f".repeat(32), username: "ada", shelf }, () => undefined);
    const row = (id, kind) => ({ id, kind, context: new Uint8Array(), trouble: null });
    const view = { fields: { registers: new Map(), counters: new Map() }, updated: 1, updatedBy: "", clashes: [] };
    const rest = { pending: 0, pendingSince: null, waiting: [] };
    library.take(library.device, [
        { row: row(shelf, 1), entries: [[keyText({ collection: 1, id: list }), view]], ...rest }, { row: row(list, 0), entries: [], ...rest },
    ]);
    const followed = [];
    let socket;
    globalThis.WebSocket = class {
        static OPEN = 1;
        readyState = 1;
        constructor(url) { socket = Object.assign(this, { url }); }
        send(frame) { followed.push(...(JSON.parse(frame).follow ?? []).map((each) => each.list)); }
    };
    // The timers of a connection would keep the test running.
    const { setTimeout } = globalThis;
    globalThis.window = globalThis;
    globalThis.location = new URL(page);
    globalThis.setTimeout = (...given) => setTimeout(...given).unref();
    const live = new Live({ library, serverAhead: 0, onOpen: () => undefined }, { json: async () => ({ live: named }), token: async () => "" });
    const behind = [];
    live.onBehind = (documents) => behind.push(...documents);
    live.start();
    await new Promise(setImmediate);
    const hear = (frame) => socket.onmessage({ data: JSON.stringify(frame) });
    hear({ ready: { expiresAt: new Date().toISOString() } });
    return { live, hear, behind, followed, url: socket.url };
}

test("the app has not settled until the bridge has answered for each list", async () => {
    const { hear } = await connected();
    hear({ error: { code: "forbidden", list } });
    assert.deepEqual(larderActivity.pending(), ["sending"]);
    hear({ following: [{ list: shelf, context: "EQA=" }] });
    assert.deepEqual(larderActivity.pending(), []);
});

test("a list whose access was revoked is followed again if it is still on the shelf after the next sync", async () => {
    const { live, hear, behind, followed } = await connected();
    assert.deepEqual(followed.splice(0), [shelf, list]);
    hear({ unfollowed: [{ list, reason: "revoked" }] });
    assert.deepEqual(behind, [shelf, list]);
    assert.deepEqual(followed, []);
    live.afterSync();
    assert.deepEqual(followed.splice(0), [list]);
    live.afterSync();
    assert.deepEqual(followed, []);
});

test("an HTTPS page connects with TLS to its own host and port, and to any other as the server says", async () => {
    for (const [page, named, wanted = named] of [
        ["https://nas.test", "ws://nas.test/v1/live", "wss://nas.test/v1/live"],
        ["https://nas.test", "ws://nas.test:443/v1/live", "wss://nas.test:443/v1/live"],
        ["https://nas.test:8443", "ws://nas.test:8443/v1/live", "wss://nas.test:8443/v1/live"],
        ["https://nas.test:8443", "ws://nas.test:8081/v1/live"],
        ["https://nas.test", "ws://127.0.0.1/v1/live"],
        ["https://nas.test", "wss://live.test/v1/live"],
        ["http://nas.test:8080", "ws://nas.test:8080/v1/live"],
    ]) assert.equal((await connected(page, named)).url, wanted);
});

test("attempts to connect come ever more slowly, and quickly again once the network is back", async (context) => {
    const pauses = [];
    globalThis.window = { setTimeout: (attempt, pause) => void pauses.push({ attempt, pause }) };
    context.after(() => globalThis.window = globalThis);
    const live = new Live({}, { json: () => Promise.reject(new Error("offline")), token: async () => "" });
    const after = async (action) => {
        action();
        await new Promise(setImmediate);
        return pauses.at(-1).pause;
    };
    assert.ok(await after(() => live.start()) <= 1_000);
    for (let attempt = 0; attempt < 8; attempt++) await after(pauses.at(-1).attempt);
    assert.ok(pauses.at(-1).pause >= 7_500 && pauses.at(-1).pause <= 15_000);
    assert.ok(await after(() => live.hurry()) <= 1_000);
});
