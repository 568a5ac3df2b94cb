// The signal that the app has settled, and the timers that tests can drive.
import assert from "node:assert/strict";
import test from "node:test";
import { twoDevices } from "./devices.mjs";
import { beginActivity, startTimer, track } from "../../Services/WebApp/src/activity";

const { pending, timers, paused } = globalThis.larderActivity;

test("activities overlap, and ending one twice does not end another", () => {
    const [first, second, third] = ["writing", "writing", "sending"].map(beginActivity);
    first();
    first();
    assert.deepEqual(pending(), ["sending", "writing"]);
    second();
    third();
    assert.deepEqual(pending(), []);
});

test("work that fails ends its activity and passes the error on", async () => {
    await assert.rejects(track("sending", Promise.reject(new Error("offline"))), /offline/);
    assert.deepEqual(pending(), []);
});

test("a command counts as writing until its row has changed", async () => {
    const [laptop] = await twoDevices("3 apples");
    const seen = [];
    laptop.model.list(laptop.list).subscribe(() => seen.push(...pending()));
    const pressed = laptop.pressPlus("apples");
    assert.deepEqual(pending(), ["writing"]);
    await pressed;
    assert.deepEqual([seen, pending()], [["writing"], []]);
});

test("a timer ends once: by itself, after a pause, or when it is fired; a cancelled one never", (context) => {
    const intervals = new Set();
    context.mock.method(globalThis, "setInterval", (tick) => intervals.add(tick) && tick);
    context.mock.method(globalThis, "clearInterval", (tick) => intervals.delete(tick));
    const passTime = () => intervals.forEach((tick) => tick());
    const ended = [];
    const start = (name) => startTimer(name, 100, () => ended.push(name));
    start("swipe")();
    start("highlight");
    assert.deepEqual(pending(), []);
    for (const name of ["placement", "reaction"]) {
        paused.add(name);
        start(name);
    }
    passTime();
    assert.deepEqual([ended, pending()], [["highlight"], ["moving"]]);
    [...timers].at(-1).fire();
    paused.clear();
    passTime();
    passTime();
    assert.deepEqual([ended, pending()], [["highlight", "reaction", "placement"], []]);
});
