"""How long an add takes to show while another person's edits arrive. For scripts/bench-app."""

import itertools
import statistics
import time
from concurrent.futures import ThreadPoolExecutor

from playwright.sync_api import expect

ROUNDS, EDITS, EDITS_A_SECOND, HANDS = 3, 500, 100, 8

# From the moment at which the browser got the key, to the frame after the row has appeared.
WATCH = """(name) => {
    window.shown = new Promise((done) => addEventListener("keydown", ({ timeStamp }) => {
        const observer = new MutationObserver(() => {
            const rows = [...document.querySelectorAll(".item-name")];
            if (!rows.some((row) => row.textContent === name)) return;
            observer.disconnect();
            requestAnimationFrame(() => done(performance.now() - timeStamp));
        });
        observer.observe(document.body, { childList: true, subtree: true });
    }, { once: true, capture: true }));
}"""


def add(device, name):
    device.add_box().press_sequentially(name, delay=100)
    device.page.evaluate(WATCH, name)
    device.page.keyboard.press("Enter")
    return device.page.evaluate("window.shown")


def adds_beside(device, edit):
    began = time.monotonic()

    def when_due(number):
        time.sleep(max(0.0, began + number / EDITS_A_SECOND - time.monotonic()))
        edit(number)

    with ThreadPoolExecutor(HANDS) as hands:
        edits = [hands.submit(when_due, number) for number in range(EDITS)]
        busy = itertools.takewhile(lambda _: not edits[-1].done(), itertools.count())
        times = [add(device, f"own {number}") for number in busy]
    for made in edits:
        made.result()
    return times


def measure(device, person, other, edited):
    """The other person edits "nothing", "another list", or "this list"."""
    own = person.create_list("Own")
    other.join(person.invite(own))
    lists = {"this list": own, "another list": other.create_list("Other")}
    items = {
        name: [other.add(list_id, f"theirs {number}")["id"] for number in range(20)]
        for name, list_id in lists.items()
    }
    device.open_list(own)
    expect(device.name_button("theirs 19")).to_be_visible()
    device.wait_live()
    add(device, "first")

    def edit(number):
        if edited in lists:
            other.edit(lists[edited], items[edited][number % 20], name=f"theirs {number}")

    times = adds_beside(device, edit)
    if edited == "this list":
        expect(device.name_button(f"theirs {EDITS - 1}")).to_be_visible()
    return times


def test_own_adds(device, person, other):
    """The servers share the browser's cores and disk, so edits of another list slow it down too."""
    rounds = {edited: [] for edited in ("nothing", "another list", "this list")}
    for _ in range(ROUNDS):
        for edited, times in rounds.items():
            times.append(measure(device, person, other, edited))
    for edited, times in rounds.items():
        usual, longest = (statistics.median(map(how, times)) for how in (statistics.median, max))
        print(f"\nown add beside edits of {edited}: {usual:.0f} ms, the longest {longest:.0f} ms")
