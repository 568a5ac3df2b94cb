// When a tab takes a lock from another. Node has no Web Locks, so a queue for each name stands for
// them, and the tests let the time pass.
import assert from "node:assert/strict";
import test from "node:test";
import { Locks } from "../../Services/WebApp/src/model/tabs/locks";

globalThis.location = new URL("http://localhost/");

const settled = () => new Promise(setImmediate);
const never = () => new Promise(() => undefined);

function lockManager() {
    const queues = new Map();
    const grant = async (queue) => {
        const [first] = queue;
        if (!first || first.isGranted) return;
        first.isGranted = true;
        first.resolve(await first.body());
        if (queue[0] === first) queue.shift();
        await grant(queue);
    };
    const request = (name, { signal, steal }, body) => new Promise((resolve, reject) => {
        const queue = queues.get(name) ?? queues.set(name, []).get(name);
        const turn = { body, resolve, reject };
        signal?.addEventListener("abort", () => {
            if (!turn.isGranted) queue.splice(queue.indexOf(turn), 1)[0].reject(signal.reason);
        });
        if (steal) queue.splice(0, 1, turn)[0]?.reject(new Error("robbed"));
        else queue.push(turn);
        grant(queue);
    });
    return { request };
}

/** Tabs that hear each other. Each wants the lock for ever, and counts how often it got it. */
function browser() {
    const [tabs, timers] = [[], new Set()];
    Object.defineProperty(globalThis, "navigator", { value: { locks: lockManager() }, configurable: true });
    globalThis.setInterval = (tick) => timers.add(tick) && tick;
    globalThis.clearInterval = (tick) => timers.delete(tick);
    const openTab = async (waiting) => {
        const tab = { isStopped: false, turns: 0 };
        tab.locks = new Locks("ada", true, (message) => {
            for (const other of tabs) if (other !== tab && !other.isStopped) other.locks.hear(message);
        });
        tabs.push(tab);
        const hold = (lost) => {
            tab.turns += 1;
            return lost;
        };
        const again = () => tab.locks.exclusively("sync", hold, waiting).then(again, tab.locks.unlessClosed);
        again();
        await settled();
        return tab;
    };
    const pass = async (ticks) => {
        for (let count = 0; count < ticks; count += 1) {
            for (const tick of [...timers]) tick();
            await settled();
        }
    };
    return { openTab, pass, turns: () => tabs.map(({ turns }) => turns) };
}

test("tabs that run never take a lock from each other", async () => {
    const { openTab, pass, turns } = browser();
    for (let count = 0; count < 3; count += 1) await openTab();
    await pass(100);
    assert.deepEqual(turns(), [1, 0, 0]);
});

test("two tabs that take the lock of a stopped one at once do not fight, nor does that one when it goes on", async () => {
    const { openTab, pass, turns } = browser();
    const [first] = [await openTab(), await openTab(), await openTab()];
    first.isStopped = true;
    await pass(6);
    first.isStopped = false;
    await pass(100);
    assert.deepEqual(turns(), [1, 1, 1]);
});

test("a tab takes a lock only while it needs it", async () => {
    const { openTab, pass, turns } = browser();
    let isVisible = false;
    (await openTab()).isStopped = true;
    await openTab({ isUrgent: () => isVisible });
    await pass(100);
    assert.deepEqual(turns(), [1, 0]);
    isVisible = true;
    await pass(6);
    assert.deepEqual(turns(), [1, 1]);
});

test("a running tab of an older protocol loses the lead, and keeps its other locks", async () => {
    const { openTab, pass, turns } = browser();
    const robbed = [];
    for (const name of ["sync", "session"]) navigator.locks.request(`larder-${name}-ada`, {}, never).catch(() => robbed.push(name));
    const { locks } = await openTab();
    locks.exclusively("session", never);
    for (let count = 0; count < 100; count += 1) {
        await pass(1);
        locks.hear({ kind: "holding", locks: ["sync", "session"] });
    }
    assert.deepEqual([turns(), robbed], [[1], ["sync"]]);
});

test("a tab that has closed the account takes no lock", async () => {
    const { openTab, pass, turns } = browser();
    (await openTab()).isStopped = true;
    (await openTab()).locks.close();
    await pass(100);
    assert.deepEqual(turns(), [1, 0]);
});
