// The service worker's part in syncing: it runs when the browser wakes it and no page is on the screen.

import { loadModule } from "./core/listModule";
import { syncInBackground } from "./model/sync/backgroundSync";
import { wait } from "./model/sync/syncQueue";
import { handOverIfOutdated } from "./nextWorker";

interface Waiting { waitUntil(work: Promise<unknown>): void }
interface Worker {
    addEventListener(type: "sync" | "periodicsync", listener: (event: Waiting) => void): void;
    addEventListener(type: "message", listener: (event: Waiting & MessageEvent) => void): void;
    registration: ServiceWorkerRegistration & { sync?: { register(tag: string): Promise<void> } };
    clients: { matchAll(): Promise<{ visibilityState: string }[]> };
}

const worker = self as unknown as Worker;
/** A tab that is being closed still counts as visible for a moment. */
const closingMilliseconds = 1000;

/** Returns the function that syncs. A run that throws is repeated by the browser later. */
export function handleSyncs(fetchModule: () => Promise<Response>): (first?: string) => Promise<void> {
    let loaded: Promise<void> | null = null;
    const load = (): Promise<void> => loaded ??= fetchModule().then(loadModule).catch((error: unknown) => {
        loaded = null;
        throw error;
    });
    const sync = (first?: string): Promise<void> => syncInBackground(load, first).catch(async (error: unknown) => {
        await handOverIfOutdated(worker.registration, error);
        throw error;
    });
    const unlessShown = async (): Promise<void> => {
        if (await isShown()) await wait(closingMilliseconds);
        if (await isShown()) throw new Error("A page syncs, but may be closed before it is done.");
        await sync();
    };
    const run = coalesced(unlessShown);
    for (const type of ["sync", "periodicsync"] as const) worker.addEventListener(type, (event) => event.waitUntil(run()));
    worker.addEventListener("message", (event) => {
        if (event.data === "hidden") event.waitUntil(restartAttempts(run).catch(console.debug));
    });
    return sync;
}

async function isShown(): Promise<boolean> {
    const tabs = await worker.clients.matchAll();
    return tabs.some(({ visibilityState }) => visibilityState === "visible");
}

/** Chromium tries a tag after 0, 5 and 20 minutes. Only a new tag starts that anew, and it takes none once the last tab is closed. */
async function restartAttempts(run: () => Promise<void>): Promise<void> {
    try {
        await worker.registration.sync?.register(`lists-${Date.now()}`);
    } catch (error) {
        const isClosed = (error as Error).name === "InvalidAccessError";
        if (!isClosed) throw error;
        await run();
    }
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
