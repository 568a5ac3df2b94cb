// How long other people's changes wait after some were written. It uses timers, because a tab in the
// background gets no animation frames.
import { wait } from "./syncQueue";

/** Lets changes that belong together be written together. */
const leastMilliseconds = 16;
/** In a flood, the page rests this many times as long as it has worked. */
const restFactor = 3;
/** For this long after a key or a touch, the person's own edit is expected. */
const handsMilliseconds = 400;
const restMillisecondsMax = 1_000;
const waitMillisecondsMax = 2_500;

let lastInput = -Infinity;
const noteInput = (): void => void (lastInput = performance.now());

/** May be called again. */
export function watchHands(): void {
    for (const kind of ["keydown", "input", "pointerdown"]) addEventListener(kind, noteInput, true);
}

/** `isFlood` tells that more changes came during the `worked` milliseconds. */
export async function restAfter(worked: number, isFlood: boolean): Promise<void> {
    if (!isFlood) return wait(leastMilliseconds);
    const latest = performance.now() + waitMillisecondsMax;
    let rest = Math.min(Math.max(worked * restFactor, leastMilliseconds), restMillisecondsMax);
    while (rest > 0) {
        await wait(rest);
        rest = Math.min(lastInput + handsMilliseconds, latest) - performance.now();
    }
}
