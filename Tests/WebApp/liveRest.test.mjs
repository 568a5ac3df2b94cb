// How long other people's changes wait, on a clock that only the rests move.
import assert from "node:assert/strict";
import test from "node:test";
import { restAfter, watchHands } from "../../Services/WebApp/src/model/sync/liveRest";

test("a lone change hardly waits, a flood waits for the page and the person, and never for long", async (context) => {
    let [now, typesUntil, press] = [0, 0, undefined];
    globalThis.addEventListener = (_, listener) => (press = listener);
    watchHands();
    context.mock.method(performance, "now", () => now);
    context.mock.method(globalThis, "setTimeout", (wake, milliseconds) => {
        now += milliseconds;
        if (now < typesUntil) press();
        wake();
    });
    const rest = async (worked, isFlood, typing = 0) => {
        const began = now += 10_000;
        typesUntil = began + typing;
        await restAfter(worked, isFlood);
        return now - began;
    };
    assert.equal(await rest(100, false, 5_000), 16);
    assert.equal(await rest(100, true), 300);
    assert.equal(await rest(5_000, true), 1_000);
    assert.equal(await rest(100, true, 500), 700);
    assert.equal(await rest(100, true, 5_000), 2_500);
});
