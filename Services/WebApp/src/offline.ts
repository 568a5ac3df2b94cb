// The page's part in storing the app for offline use, and in changing to its next version.
import { addressOf } from "./base";
import { installNextWorker } from "./nextWorker";

const earlyRetryMilliseconds = [10_000, 20_000, 40_000];
const retryMilliseconds = 60_000;

/** The service worker that has served this page, if one has. */
export const firstWorker = navigator.serviceWorker?.controller;

async function register(): Promise<void> {
    try {
        const registration = await navigator.serviceWorker.register(addressOf("/sw.js"), { updateViaCache: "none" });
        const active = registration?.active;
        if (!active) return;
        if (navigator.serviceWorker.controller) return active.postMessage("started");
        // A page that was loading while the worker claimed its pages has none, like one after a forced reload.
        active.postMessage("claim");
        // Such a page may be of a newer version, and the browser looks for updates only after loads through the worker.
        await registration.update().catch((error: unknown) => console.debug("No check for an update:", error));
    } catch (error) {
        console.warn("The app will not open without a network:", error);
    }
}

/** The browser itself does not repeat a first installation that has failed. */
export function keepForOffline(): void {
    if (!navigator.serviceWorker) return;
    const retry = (): void => {
        if (navigator.onLine && !navigator.serviceWorker.controller) void register();
    };
    void register();
    addEventListener("online", retry);
    for (const delay of earlyRetryMilliseconds) setTimeout(retry, delay);
    setInterval(retry, retryMilliseconds);
}

/** Resolves to whether `reloadIntoUpdate` would now lead to the server's version. */
export async function fetchUpdate(): Promise<boolean> {
    const registration = await navigator.serviceWorker?.getRegistration();
    return registration ? installNextWorker(registration) : true;
}

export async function reloadIntoUpdate(): Promise<void> {
    const registration = await navigator.serviceWorker?.getRegistration();
    if (!registration?.waiting) return location.reload();
    navigator.serviceWorker.addEventListener("controllerchange", () => location.reload());
    registration.waiting.postMessage("skipWaiting");
}
