"""The service worker syncs while the app is closed."""

import json
import random
import time
from collections.abc import Iterator

import profile_copy
import pytest
from conftest import CHROMIUM, OPTIONS
from device import Device
from freezing import Freezer
from notifying import show
from playwright.sync_api import expect
from relay import Relay
from rounds import IS_FULL
from service_worker import ServiceWorker
from stack import free_port
from waiting import equals, eventually

FIRST = ["milk", "bread", "apples"]

# Runs in the worker, and returns the error with which the run ends, if any.
RUN = """() => new Promise((waitUntil) =>
    dispatchEvent(Object.assign(new Event("sync"), { waitUntil })))
    .then(() => null, String)"""
NOTE_FAILURE = """() => {
    SyncEvent.prototype.waitUntil = function (work) {
        work.catch(() => { globalThis.hasFailed = true; });
        ExtendableEvent.prototype.waitUntil.call(this, work);
    };
}"""


@pytest.fixture
def relay(stack) -> Iterator[Relay]:
    with Relay(stack.url) as running:
        yield running


@pytest.fixture
def address(relay: Relay) -> str:
    return relay.url


def prepare(device: Device, list_id: str) -> ServiceWorker:
    device.expects_no_server()
    device.open_list(list_id).wait_names(*FIRST)
    device.wait_installed()
    device.wait_live()
    return ServiceWorker(device.context.new_page(), device.url)


def leave_app(device: Device) -> None:
    """Goes to a page that can read the databases, and runs none of the app."""
    device.page.goto(f"{device.url}/icon.svg")


def run_worker(device: Device) -> str | None:
    device.page.goto("about:blank")
    [worker] = device.context.service_workers
    equals(
        lambda: worker.evaluate("clients.matchAll().then((all) => all.length)"),
        0,
        "no page is left",
    )
    return worker.evaluate(RUN)


def test_what_a_notification_names_is_there_without_reception(
    open_device, whole_browser, person, groceries, relay
):
    device = open_device(person, browser=whole_browser, permissions=["notifications"])
    device.expects("status of 404")  # the favicon of a page outside the app
    prepare(device, groceries)
    leave_app(device)
    person.add(groceries, "tea")
    sent = time.time() * 1000
    content = {"title": "Groceries", "body": "tea", "navigate": f"{device.url}/list/{groceries}"}
    message = json.dumps({"notification": {**content, "tag": "a"}})
    assert show(device.page, device.url, message) == [list(content.values())]
    eventually(
        lambda: profile_copy.device_row(device.page, person.user)["syncedAt"] > sent,
        "it has synced",
    )
    relay.cut()
    device.open_list(groceries).wait_names(*FIRST, "tea")
    expect(device.page.get_by_text("As of")).to_be_visible()


def test_a_tick_is_sent_when_the_network_returns(open_device, person, groceries, relay):
    noting = "SyncManager.prototype.register = async (tag) => { globalThis.registered = tag; }"
    device = open_device(person, init=f"if (globalThis.SyncManager) {noting}")
    worker = prepare(device, groceries)
    expect(device.page.get_by_text("As of")).to_have_count(0)
    relay.cut()
    device.check("milk")
    equals(lambda: device.page.evaluate("globalThis.registered"), "lists", "it asks to be woken")
    assert run_worker(device), "a failure makes the browser try again"
    worker.stop()
    relay.mend()
    worker.sync()
    eventually(lambda: person.item(groceries, "milk")["checked"], "the server has the tick")


@pytest.fixture
def default_profile(playwright):
    """Only there does Chromium itself wake the worker, and Playwright let a page be hidden."""
    port = free_port()
    options = [*OPTIONS, "--accept-lang=en-GB", f"--remote-debugging-port={port}"]
    with playwright.chromium.launch(executable_path=CHROMIUM, args=options):
        browser = playwright.chromium.connect_over_cdp(f"http://127.0.0.1:{port}", no_defaults=True)
        browser.contexts[0].new_page()  # keeps the profile open
        yield browser.contexts[0]


@pytest.mark.parametrize("way", ["hidden", "closed", "navigated"])
def test_leaving_the_app_starts_the_browsers_attempts_anew(default_profile, person, groceries, way):
    """It has made one attempt while the page was shown, and would make the next in five minutes."""
    device = Device(default_profile, person.url, person, "phone")
    device.open().log_in().open_list(groceries).wait_installed()
    device.wait_saved()
    [worker] = device.context.service_workers
    worker.evaluate(NOTE_FAILURE)
    device.page.evaluate("() => { fetch = () => Promise.reject(new TypeError('no signal')); }")
    device.check("milk")
    eventually(lambda: worker.evaluate("globalThis.hasFailed"), "the first attempt is spent")
    assert not person.item(groceries, "milk")["checked"]
    if way == "hidden":
        Freezer(device.page).freeze()
    elif way == "closed":
        device.page.close()
    else:
        device.page.goto("about:blank")
    eventually(lambda: person.item(groceries, "milk")["checked"], "the server has the tick")


@pytest.mark.parametrize("reason", ["manual", "forgotten", "removed"])
def test_the_worker_leaves_some_devices_alone(device, person, groceries, reason):
    prepare(device, groceries)
    leave_app(device)
    page, database = device.page, f"larder-{person.user}"
    synced = profile_copy.device_row(page, person.user)["syncedAt"]
    if reason == "manual":
        profile_copy.change_device_row(page, person.user, policy="manual")
    elif reason == "forgotten":
        later = (time.time() + 14 * 86_400) * 1000
        device.context.service_workers[0].evaluate("(time) => { Date.now = () => time; }", later)
    else:
        page.evaluate(
            "(name) => new Promise((done) => indexedDB.deleteDatabase(name).onsuccess = done)",
            database,
        )
    failure = run_worker(device)
    leave_app(device)
    if reason == "removed":
        assert database not in [each["name"] for each in page.evaluate("indexedDB.databases()")]
    else:
        assert (failure, profile_copy.device_row(page, person.user)["syncedAt"]) == (None, synced)


def test_a_worker_that_is_stopped_at_any_moment_loses_and_doubles_nothing(
    device, person, groceries, relay, measured
):
    """Each run has to refresh the session, send an item and fetch another."""
    worker = prepare(device, groceries)
    chance, names, longest, interrupted = random.Random(70), [*FIRST], 200.0, 0
    rounds = 200 if IS_FULL else 6
    relay.cut()
    for number in range(rounds):
        names += [f"mine{number}", f"theirs{number}"]
        device.open_list(groceries).add(names[-2])
        person.add(groceries, names[-1])
        leave_app(device)
        profile_copy.change_device_row(device.page, person.user, accessToken=None)
        device.page.goto("about:blank")
        relay.mend()
        began = time.time() * 1000
        chance.choice([worker.sync, worker.sync_periodically])()
        device.page.wait_for_timeout(chance.uniform(0, longest))
        worker.stop()
        relay.cut()
        leave_app(device)
        is_done = profile_copy.device_row(device.page, person.user)["syncedAt"] > began
        # Keeps the moments spread over a run, however fast this machine is.
        longest *= 0.8 if is_done else 1.05
        interrupted += not is_done
        # A short list shows every row.
        if number % 10 == 9:
            settle(device, person, groceries, relay, names)
    settle(device, person, groceries, relay, names)
    measured(f"{interrupted} of {rounds} stops came before the run's end")


def settle(device: Device, person, list_id: str, relay: Relay, names: list[str]) -> None:
    """Compares the device and the server with `names`, and removes what was added."""
    relay.mend()
    device.open_list(list_id).wait_names(*names)
    device.wait_saved()
    assert sorted(person.names(list_id)) == sorted(names)
    while len(names) > len(FIRST):
        person.remove(list_id, person.item(list_id, names.pop())["id"])
    device.wait_names(*names)
    relay.cut()
    leave_app(device)
