"""What an edit and a first sync cost, beside another build of the app. For scripts/bench-app."""

import os
import statistics
from pathlib import Path

import menus
import pytest
from api import Person
from device import Device
from playwright.sync_api import expect
from stack import Stack

LISTS, ITEMS, LONG_ITEMS = 20, 10, 2_000
LOG_INS, EDITS = 10, 6

# Notes when the first sync begins, and tells when the app next says that all is saved.
WATCH = """
const send = fetch;
window.fetch = (url, options) => {
    if (String(url).endsWith("/v1/sync")) window.firstSyncAt ??= performance.now();
    return send(url, options);
};
const post = BroadcastChannel.prototype.postMessage;
BroadcastChannel.prototype.postMessage = function (message) {
    if (message.status?.phase === "synced") {
        window.firstSavedAt ??= performance.now();
        window.onSaved?.();
    }
    post.call(this, message);
};
"""
FIRST_SYNC = """() => new Promise((done) => {
    window.onSaved = () => done(window.firstSavedAt - window.firstSyncAt);
    if (window.firstSavedAt) window.onSaved();
})"""
EDIT = """(box) => new Promise((done) => {
    const began = performance.now();
    window.onSaved = () => done(performance.now() - began);
    box.click();
})"""


@pytest.fixture
def builds():
    """Today's servers twice: with today's app, and with the other."""
    stacks = {"today": Stack.start(), "other": Stack.start()}
    stacks["other"].serve(Path(os.environ["LARDER_OTHER_APP"]))
    yield stacks
    for stack in stacks.values():
        stack.stop()


def new_device(browser, stack, person):
    context = browser.new_context(locale="en-GB", reduced_motion="reduce", service_workers="block")
    context.add_init_script(WATCH)
    return Device(context, stack.url, person, "device").open().log_in()


def fill(browser, stack):
    person = Person.register(stack.url, "anna")
    for number in range(LISTS):
        list_id = person.create_list(f"List {number}")
        for item in range(ITEMS):
            person.add(list_id, f"item {item:04}")
    device = new_device(browser, stack, person)
    page, long_list = device.page, person.create_list("Everything")
    device.open_list(long_list)
    page.get_by_role("button", name="More for this list").click()
    menus.entry(page, "Import into this list").click()
    dialog = page.get_by_role("dialog", name="Import")
    lines = "\n".join(f"item {number:04}" for number in range(LONG_ITEMS))
    file = {"name": "items.txt", "mimeType": "text/plain", "buffer": lines.encode()}
    dialog.get_by_label("Choose or drop a file").set_input_files(file)
    dialog.get_by_role("button", name="Import", exact=True).click()
    expect(dialog).to_be_hidden(timeout=60_000)
    device.wait_saved(within=60)
    assert len(person.items(long_list)) == LONG_ITEMS
    device.context.close()
    return person, long_list


def test_costs(browser, builds):
    people = {name: fill(browser, stack) for name, stack in builds.items()}
    times = {what: {name: [] for name in builds} for what in ("first sync", "edit")}
    for turn in range(LOG_INS):
        for name in sorted(builds, reverse=turn % 2 == 1):
            person, long_list = people[name]
            device = new_device(browser, builds[name], person)
            times["first sync"][name].append(device.page.evaluate(FIRST_SYNC))
            device.open_list(long_list).wait_saved()
            for number in range(turn * EDITS, (turn + 1) * EDITS):
                device.page.wait_for_timeout(150)
                times["edit"][name].append(device.checkbox(f"item {number:04}").evaluate(EDIT))
            device.context.close()
    for what, measured in times.items():
        today, other = (statistics.median(measured[name]) for name in builds)
        print(f"\n{what}: {today:.1f} ms today, {other:.1f} ms other, ratio {today / other:.2f}")
