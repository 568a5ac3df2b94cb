// Fetches the service worker of the server's version. Pages do that, and so does the present worker.
import { ModelError } from "./model/types";

export const stateChange = (worker: ServiceWorker): Promise<unknown> =>
    new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));

/** Resolves to false if there is a next version, and it could not be stored. */
export async function installNextWorker(registration: ServiceWorkerRegistration): Promise<boolean> {
    await registration.update();
    const { installing } = registration;
    if (installing) await stateChange(installing);
    // It may have been downloaded before the last choice of a language.
    registration.waiting?.postMessage("languages");
    return installing?.state !== "redundant";
}

/**
 * For a worker whose sync has failed with `error`. If the server has asked for an update, the next
 * worker takes over once this run has ended, and makes the browser's next attempt.
 */
export async function handOverIfOutdated(registration: ServiceWorkerRegistration, error: unknown): Promise<void> {
    if (!(error instanceof ModelError) || error.code !== "update_required") return;
    await installNextWorker(registration);
    registration.waiting?.postMessage("skipWaiting");
}
