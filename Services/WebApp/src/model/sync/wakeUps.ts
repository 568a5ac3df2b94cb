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
        if (isNeeded && !wasNeeded) register("sync", syncTag());
        wasNeeded = isNeeded;
    };
    const checkAgain = (): void => {
        wasNeeded = false;
        check();
    };
    register("periodicSync", "lists");
    check();
    const unsubscribe = status.subscribe(check);
    document.addEventListener("visibilitychange", checkAgain);
    return () => {
        unsubscribe();
        document.removeEventListener("visibilitychange", checkAgain);
    };
}

/**
 * Chromium tries a tag after 0, 5 and 20 minutes, and registering it again does not start that anew. So a page
 * that is put away takes a new tag. That of a visible page is for the case that it ends without notice.
 */
function syncTag(): string {
    return document.hidden ? `lists-${Date.now()}` : "lists";
}

/** A refusal is usual: the app is not installed, or the person has turned it off. */
function register(kind: Kind, tag: string): void {
    navigator.serviceWorker?.ready.then((registration) => (registration as Managers)[kind]?.register(tag, { minInterval: 3_600_000 }))
        .catch((error: unknown) => console.debug(`No ${kind}:`, error));
}
