"""The locks that tabs use on plain HTTP, under contention, against the browser's own IndexedDB.
Each `StoredLocks` stands for a tab."""

import subprocess

import pytest
from conftest import OpenDevice
from playwright.sync_api import Page
from stack import ROOT

CONTEND = """async () => {
    const seen = { turns: 0, atOnce: 0 };
    let inside = 0;
    const hold = async () => {
        seen.atOnce = Math.max(seen.atOnce, inside += 1);
        await new Promise((resolve) => setTimeout(resolve));
        inside -= 1;
        seen.turns += 1;
    };
    await Promise.all([1, 2, 3, 4].map(async () => {
        const tab = new StoredLocks();
        for (let count = 0; count < 10; count += 1) await tab.request("sync", {}, hold);
    }));
    return seen;
}"""

STEAL = """async () => {
    const [holder, waiter, quitter, thief] = [1, 2, 3, 4].map(() => new StoredLocks());
    const events = [];
    const note = (event) => async () => void events.push(event);
    const queued = (tab) => tab.request("other", {}, async () => undefined);
    const robbed = holder.request("sync", {}, () => new Promise(() => undefined))
        .catch(note("robbed"));
    await queued(holder);
    const waited = waiter.request("sync", {}, note("waiter"));
    await queued(waiter);
    const quitting = new AbortController();
    const quit = quitter.request("sync", { signal: quitting.signal }, note("quitter"))
        .catch(note("quit"));
    await queued(quitter);
    quitting.abort();
    await quit;
    await thief.request("sync", { steal: true }, () => robbed.then(note("thief")));
    await waited;
    return events;
}"""

WAIT_UNTIL_FREE = """async () => {
    const [holder, watcher] = [1, 2].map(() => new StoredLocks());
    const events = [];
    let free;
    await holder.request("tab", {}, async () => {
        free = watcher.request("tab", { mode: "shared" }, async () => void events.push("free"));
        await watcher.request("other", {}, async () => undefined);
        events.push("released");
    });
    await free;
    return events;
}"""


@pytest.fixture
def page(open_device: OpenDevice) -> Page:
    source = ROOT / "Services/WebApp/src/model/tabs/storedLocks.ts"
    command = ["esbuild", str(source), "--bundle", "--global-name=bundle", "--log-level=warning"]
    script = subprocess.check_output(command, text=True)
    init = f"{script}; globalThis.StoredLocks = bundle.StoredLocks;"
    return open_device(None, "/icon.svg", init=init).page


def test_tabs_that_contend_for_a_lock_hold_it_one_at_a_time(page: Page) -> None:
    assert page.evaluate(CONTEND) == {"turns": 40, "atOnce": 1}


def test_a_thief_goes_before_those_who_wait_and_the_holder_is_told(page: Page) -> None:
    assert page.evaluate(STEAL) == ["quit", "robbed", "thief", "waiter"]


def test_a_shared_request_waits_until_the_lock_is_free(page: Page) -> None:
    assert page.evaluate(WAIT_UNTIL_FREE) == ["released", "free"]
