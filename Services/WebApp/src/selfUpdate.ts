// Loads the server's version of the app without asking, because the server no longer syncs with this one.
//
// A reload that leads to this version again would repeat for ever. So the page reloads only if the
// server has another app, and the service worker would answer with another one too.
import { addressOf } from "./base";
import { installNextWorker, stateChange } from "./nextWorker";
import { firstWorker } from "./offline";
import { remember, remembered } from "./remember";

const idleCheckMilliseconds = 500;
const retryMilliseconds = 15_000;
/** During a rolling upgrade, a reload may reach a gateway that still has this version. */
const reloadPauseMilliseconds = 60_000;
/** Its hash changes with any of the app's code. */
const mainScript = /assets\/main-\w+\.js/;

const wait = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Tries until the page reloads or `signal` is aborted. `isIdle` tells that a reload would lose nothing. */
export async function updateWhenIdle(isIdle: () => boolean, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
        if (!isIdle()) {
            await wait(idleCheckMilliseconds);
        } else if (!await prepareReload().catch(noteFailure)) {
            await wait(retryMilliseconds);
        } else if (isIdle() && !signal.aborted) {
            if (takeReloadTurn()) return location.reload();
            await wait(retryMilliseconds);
        }
    }
}

function noteFailure(error: unknown): false {
    console.debug("The update is fetched later:", error);
    return false;
}

/** Resolves to whether a reload now leads to another version. */
async function prepareReload(): Promise<boolean> {
    if (!await serverHasOtherApp()) return false;
    const registration = await navigator.serviceWorker?.getRegistration();
    if (!registration?.active) return true;
    if (!await installNextWorker(registration)) return false;
    const { waiting } = registration;
    if (waiting) {
        const activation = stateChange(waiting);
        waiting.postMessage("skipWaiting");
        await activation;
    }
    return registration.active !== firstWorker;
}

/** False also for the page of a proxy or a captive portal. */
async function serverHasOtherApp(): Promise<boolean> {
    const page = await fetch(addressOf("/"), { cache: "no-store", redirect: "error" });
    const served = mainScript.exec(await page.text())?.[0];
    return served !== undefined && !document.querySelector(`script[src$="${served}"]`);
}

/** Returns false if this tab has just reloaded itself, or could not tell that afterwards. */
function takeReloadTurn(): boolean {
    const now = Date.now();
    const last = Number(remembered("selfUpdate", "sessionStorage"));
    if (Math.abs(now - last) < reloadPauseMilliseconds) return false;
    remember("selfUpdate", String(now), "sessionStorage");
    return remembered("selfUpdate", "sessionStorage") === String(now);
}
