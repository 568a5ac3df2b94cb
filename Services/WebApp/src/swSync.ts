// The service worker's part in syncing: it runs when the browser wakes it and no page is on the screen.

import { loadModule } from "./core/listModule";
import { syncInBackground } from "./model/sync/backgroundSync";

interface Worker {
    addEventListener(type: "sync" | "periodicsync", listener: (event: { waitUntil(work: Promise<unknown>): void }) => void): void;
    clients: { matchAll(): Promise<{ visibilityState: string }[]> };
}

const worker = self as unknown as Worker;

/** Returns the function that syncs. A run that throws is repeated by the browser later. */
export function handleSyncs(fetchModule: () => Promise<Response>): (first?: string) => Promise<void> {
    let loaded: Promise<void> | null = null;
    const load = (): Promise<void> => loaded ??= fetchModule().then(loadModule).catch((error: unknown) => {
        loaded = null;
        throw error;
    });
    const sync = (first?: string): Promise<void> => syncInBackground(load, first);
    const unlessShown = async (): Promise<void> => {
        const tabs = await worker.clients.matchAll();
        if (tabs.every(({ visibilityState }) => visibilityState !== "visible")) await sync();
        else throw new Error("A page syncs, but may be closed before it is done.");
    };
    const run = coalesced(unlessShown);
    for (const type of ["sync", "periodicsync"] as const) worker.addEventListener(type, (event) => event.waitUntil(run()));
    return sync;
}

/** When the network returns, all tags fire together. Those that come during a run share the next one. */
function coalesced(work: () => Promise<void>): () => Promise<void> {
    let current = Promise.resolve();
    let next: Promise<void> | null = null;
    const begin = (): Promise<void> => {
        next = null;
        current = work();
        return current;
    };
    return () => next ??= current.then(begin, begin);
}
