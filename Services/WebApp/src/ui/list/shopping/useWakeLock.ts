// Keeps the screen on while a component is shown, where the browser can.
import { useEffect } from "react";

interface WakeLock {
    readonly released: boolean;
    release(): Promise<void>;
}

export function useWakeLock(): void {
    useEffect(() => {
        const { wakeLock } = navigator as { wakeLock?: { request(kind: "screen"): Promise<WakeLock> } };
        const stopped = new AbortController();
        let lock: WakeLock | undefined;
        const keep = (granted: WakeLock): void => {
            if (stopped.signal.aborted || lock && !lock.released) void granted.release();
            else lock = granted;
        };
        // The browser lets go of the lock whenever the page is hidden, and WebKit grants it only after a tap.
        const hold = (): void => {
            if (document.visibilityState === "visible" && (!lock || lock.released)) wakeLock?.request("screen").then(keep, (error: unknown) => console.debug("No wake lock:", error));
        };
        hold();
        for (const type of ["visibilitychange", "click"]) document.addEventListener(type, hold, { signal: stopped.signal, capture: true });
        return () => {
            stopped.abort();
            void lock?.release();
        };
    }, []);
}
