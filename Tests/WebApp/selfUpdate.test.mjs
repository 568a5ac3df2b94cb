// When the app reloads by itself after the server has asked for an update. The tests let the time pass.
import assert from "node:assert/strict";
import test from "node:test";
import { handOverIfOutdated } from "../../Services/WebApp/src/nextWorker";
import { ModelError } from "../../Services/WebApp/src/model/types";

const oldWorker = new EventTarget();
const serviceWorker = { controller: oldWorker };
Object.defineProperty(globalThis, "navigator", { value: { serviceWorker }, configurable: true });
// It notes the page's service worker while it loads.
const { updateWhenIdle } = await import("../../Services/WebApp/src/selfUpdate");

const pageOf = (version) => `<script type="module" src="./assets/main-${version}.js"></script>`;

/** `hasNext` tells whether the server has another service worker. */
function registrationOf(hasNext) {
    const registration = { active: oldWorker, installing: null, waiting: null, hasNext };
    const next = new EventTarget();
    next.postMessage = (message) => {
        if (message !== "skipWaiting") return;
        Object.assign(registration, { active: next, waiting: null });
        next.dispatchEvent(new Event("statechange"));
    };
    registration.update = () => {
        if (registration.hasNext && registration.active !== next) registration.waiting = next;
        return Promise.resolve();
    };
    return registration;
}

/** A tab that runs the version OLD and has been told to update. */
function tab({ served, registration, isIdle = true, stored = new Map() }) {
    const state = { served, isIdle, stored, reloads: 0, ending: new AbortController() };
    const timers = [];
    serviceWorker.getRegistration = () => Promise.resolve(registration);
    Object.assign(globalThis, {
        setTimeout: (fire) => timers.push(fire),
        fetch: () => Promise.resolve({ text: () => Promise.resolve(state.served) }),
        location: { origin: "http://localhost", href: "http://localhost/", reload: () => (state.reloads += 1) },
        document: { querySelector: (selector) => selector.includes("main-OLD.js") },
        sessionStorage: { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => stored.set(key, value) },
    });
    state.reloadsAfterWaiting = async () => {
        for (let count = 0; count < 10; count += 1) {
            await new Promise(setImmediate);
            for (const fire of timers.splice(0)) fire();
        }
        return state.reloads;
    };
    updateWhenIdle(() => state.isIdle, state.ending.signal);
    return state;
}

test("it waits until nothing is typed, lets the next worker take over, and reloads once", async () => {
    const registration = registrationOf(true);
    const page = tab({ served: pageOf("NEW"), registration, isIdle: false });
    assert.equal(await page.reloadsAfterWaiting(), 0);
    page.isIdle = true;
    assert.equal(await page.reloadsAfterWaiting(), 1);
    assert.notEqual(registration.active, oldWorker);
});

test("typing that begins during the download holds the reload up", async () => {
    const page = tab({ served: pageOf("NEW"), registration: registrationOf(true) });
    page.isIdle = false;
    assert.equal(await page.reloadsAfterWaiting(), 0);
    page.isIdle = true;
    assert.equal(await page.reloadsAfterWaiting(), 1);
});

test("it reloads only once the server has another app", async () => {
    const page = tab({ served: pageOf("OLD") });
    assert.equal(await page.reloadsAfterWaiting(), 0);
    page.served = "<h1>Welcome to our train</h1>";
    assert.equal(await page.reloadsAfterWaiting(), 0);
    page.served = pageOf("NEW");
    assert.equal(await page.reloadsAfterWaiting(), 1);
});

test("it does not reload while the same service worker would answer", async () => {
    const registration = registrationOf(false);
    const page = tab({ served: pageOf("NEW"), registration });
    assert.equal(await page.reloadsAfterWaiting(), 0);
    registration.hasNext = true;
    assert.equal(await page.reloadsAfterWaiting(), 1);
});

test("a reload that has led to the same version is not repeated at once", async () => {
    const first = tab({ served: pageOf("NEW") });
    assert.equal(await first.reloadsAfterWaiting(), 1);
    assert.equal(await tab({ served: pageOf("NEW"), stored: first.stored }).reloadsAfterWaiting(), 0);
});

test("it gives up when the server syncs with this version again", async () => {
    const page = tab({ served: pageOf("NEW") });
    page.ending.abort();
    assert.equal(await page.reloadsAfterWaiting(), 0);
});

test("a service worker hands over to the next one if it is told to update, and after no other failure", async () => {
    const registration = registrationOf(true);
    await handOverIfOutdated(registration, new ModelError("offline", ""));
    assert.equal(registration.active, oldWorker);
    await handOverIfOutdated(registration, new ModelError("update_required", ""));
    assert.notEqual(registration.active, oldWorker);
});
