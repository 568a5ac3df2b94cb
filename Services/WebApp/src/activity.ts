// Tells whether the app has settled: nothing is being written, moved or sent. A browser test reads
// that from `larderActivity.pending()`. An edit that waits for the network or for the next sync is
// no activity. Each tab reports only its own.

export type Activity = "writing" | "moving" | "sending";

/** The timers that a test may pause or fire, and whether rows are still moving while each runs. */
const movesRows = { placement: true, reaction: true, swipe: true, longPress: false, highlight: false };
type TimerName = keyof typeof movesRows;

const running = new Set<{ kind: Activity }>();
const timers = new Set<{ name: TimerName; fire: () => void }>();
const paused = new Set<TimerName>();

/** Counts as activity until the returned function is called. Calling that again does nothing. */
export function beginActivity(kind: Activity): () => void {
    const entry = { kind };
    running.add(entry);
    return () => void running.delete(entry);
}

/** Counts as activity until `work` has succeeded or failed. */
export const track = <Result>(kind: Activity, work: Promise<Result>): Promise<Result> => work.finally(beginActivity(kind));

export function trackAnimation(animation: Animation | undefined): void {
    if (animation) animation.onfinish = animation.oncancel = beginActivity("moving");
}

/** Like `setTimeout`, but returns a function that cancels the timer. */
export function startTimer(name: TimerName, milliseconds: number, onEnd: () => void): () => void {
    const cancel = (): void => {
        clearInterval(interval);
        timers.delete(timer);
    };
    const fire = (): void => {
        cancel();
        onEnd();
    };
    const timer = { name, fire };
    const interval = setInterval(() => paused.has(name) || fire(), milliseconds);
    timers.add(timer);
    return cancel;
}

/** What is under way. The app has settled if this is empty. */
export function pendingActivities(): Activity[] {
    const kinds = new Set([...running].map(({ kind }) => kind));
    if ([...timers].some(({ name }) => movesRows[name])) kinds.add("moving");
    return [...kinds].sort();
}

Object.assign(globalThis, { larderActivity: { pending: pendingActivities, timers, paused } });
