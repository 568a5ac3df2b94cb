// Asks the browser to wake the service worker: when edits wait for the network, and periodically. Only Chromium can.

import type { Store, SyncStatus } from "../types";

type Kind = "sync" | "periodicSync";
type Managers = Partial<Record<Kind, { register(tag: string, options: object): Promise<void> }>>;

/** Returns the function that ends it. */
export function requestWakeUps(status: Store<SyncStatus>): () => void {
    let wasNeeded = false;
    const check = (): void => {
        const { pending, phase, policy } = status.get();
        const isNeeded = pending > 0 && policy !== "manual" && (document.hidden || phase === "offline" || phase === "unconfirmed");
        if (isNeeded && !wasNeeded) requestSync();
        wasNeeded = isNeeded;
    };
    const checkAgain = (): void => {
        wasNeeded = false;
        check();
    };
    register("periodicSync");
    check();
    const unsubscribe = status.subscribe(check);
    document.addEventListener("visibilitychange", checkAgain);
    return () => {
        unsubscribe();
        document.removeEventListener("visibilitychange", checkAgain);
    };
}

/**
 * A hidden page may be closing, and Chromium holds back a tag whose page has not seen it registered. So that is
 * left to the worker. The tag of a visible page is for the case that it ends without notice.
 */
function requestSync(): void {
    const worker = navigator.serviceWorker?.controller;
    if (document.hidden && worker) worker.postMessage("hidden");
    else register("sync");
}

/** A refusal is usual: the app is not installed, or the person has turned it off. */
function register(kind: Kind): void {
    navigator.serviceWorker?.ready.then((registration) => (registration as Managers)[kind]?.register("lists", { minInterval: 3_600_000 }))
        .catch((error: unknown) => console.debug(`No ${kind}:`, error));
}
