"""The app stays fast with a list of 5,000 items, and with a hundred edits arriving each second."""
import itertools
import statistics
import threading
import time

import menus
import profile_copy as profile
import pytest
from playwright.sync_api import expect
from waiting import equals, eventually

ITEMS = 5_000
FRAME_MILLISECONDS = 1000 / 60
ELEMENTS_MAX = 200
EDITS_A_SECOND = 100
SECONDS = 5

# Ticks an item. Returns the milliseconds until the frame that shows it has been painted.
PRESS_AND_PAINT = """(box) => new Promise((done) => {
    const began = performance.now();
    const row = box.closest("[data-item]");
    const watching = new MutationObserver(() => {
        if (box.getAttribute("aria-checked") !== "true") return;
        watching.disconnect();
        requestAnimationFrame(() => setTimeout(() => done(performance.now() - began)));
    });
    watching.observe(row, { attributes: true, subtree: true });
    box.click();
})"""


def ticked(device, numbers) -> float:
    """Ticks the items with these numbers. Returns after how many frames that is painted: the median."""
    paints = [device.checkbox(f"item {number:04}").evaluate(PRESS_AND_PAINT) for number in numbers]
    return statistics.median(paints) / FRAME_MILLISECONDS


@pytest.fixture
def small_list(person) -> str:
    list_id = person.create_list("Some things")
    for number in range(10):
        person.add(list_id, f"item {number:04}")
    return list_id


@pytest.fixture
def large_list(device, person) -> str:
    """A list of 5,000 items, imported in the app from a file."""
    list_id = device.create_list("Everything")
    device.wait_saved()
    page = device.page
    page.get_by_role("button", name="More for this list").click()
    menus.entry(page, "Import into this list").click()
    dialog = page.get_by_role("dialog", name="Import")
    lines = "\n".join(f"item {number:04}" for number in range(ITEMS))
    dialog.get_by_label("Choose or drop a file").set_input_files({"name": "items.txt", "mimeType": "text/plain", "buffer": lines.encode()})
    dialog.get_by_role("button", name="Import", exact=True).click()
    expect(dialog).to_be_hidden(timeout=60_000)
    return list_id


def test_a_list_of_5000_items_opens_scrolls_and_is_edited_with_a_small_page(device, person, small_list, large_list, measured):
    """Only a few rows are in the page at any time. Scrolling reaches the last one, ticking an item
    is painted, and the server gets everything."""
    page = device.page
    began = time.monotonic()
    page.goto(f"{device.url}/list/{large_list}")
    expect(device.name_button("item 0000")).to_be_visible(timeout=30_000)
    measured(f"{ITEMS} items: opened in {time.monotonic() - began:.2f} s")
    assert device.rows().count() < ELEMENTS_MAX
    assert page.evaluate("document.querySelectorAll('main *').length") < ELEMENTS_MAX * 15

    sending = ticked(device, range(5))
    device.wait_saved(within=60)
    large = ticked(device, range(10, 17))
    device.wait_saved(within=60)
    device.open_list(small_list)
    small = ticked(device, range(7))
    measured(f"a tick is painted after {small:.1f} frames in a list of 10 items, {large:.1f} in one of {ITEMS}, "
             f"{sending:.1f} while all of them are being sent")
    device.open_list(large_list)
    expect(device.name_button("item 0020")).to_be_visible(timeout=30_000)

    page.get_by_role("main").hover()
    frames = page.evaluate("""async () => {
        const scroller = document.scrollingElement, gaps = [];
        let last = performance.now();
        for (let y = 0; y < 40_000; y += 800) {
            scroller.scrollTo(0, y);
            await new Promise(requestAnimationFrame);
            const now = performance.now();
            gaps.push(now - last);
            last = now;
        }
        return gaps.sort((left, right) => left - right);
    }""")
    measured(f"{ITEMS} items: frames while scrolling {frames[len(frames) // 2]:.0f} ms (median), {frames[-1]:.0f} ms (longest)")
    assert device.rows().count() < ELEMENTS_MAX

    def at_the_end() -> bool:
        page.evaluate("scrollTo(0, document.scrollingElement.scrollHeight)")
        return device.name_button(f"item {ITEMS - 1:04}").is_visible()
    eventually(at_the_end, "the last item is shown")
    assert device.rows().count() < ELEMENTS_MAX

    device.add_box().fill("one more")
    device.add_box().press("Enter")
    expect(device.name_button("one more")).to_be_visible()
    page.get_by_role("button", name="Find in this list").click()
    page.get_by_role("searchbox", name="Find in this list").fill("item 49")
    expect(device.name_button("item 4900")).to_be_visible()
    assert device.rows().count() < ELEMENTS_MAX
    equals(lambda: len(person.names(large_list)), ITEMS + 1, "the server has all", within=60)
    equals(lambda: len(profile.operations(page, person.user)), 0, "the outbox is empty", within=60)


def test_a_hundred_edits_a_second_arriving_live_leave_the_page_answering(device, person, other, groceries, measured):
    """Another person edits over HTTP for five seconds. All their edits arrive, and items that this
    person adds meanwhile are shown and synced."""
    other.join(person.invite(groceries))
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_live()
    items = [other.add(groceries, f"theirs {number}")["id"] for number in range(20)]
    expect(device.name_button("theirs 19")).to_be_visible()

    edits = itertools.count()
    began = time.monotonic()

    def edit_on() -> None:
        while (number := next(edits)) < EDITS_A_SECOND * SECONDS:
            due = began + number / EDITS_A_SECOND
            time.sleep(max(0.0, due - time.monotonic()))
            other.edit(groceries, items[number % 20], name=f"theirs {number % 20} edit {number}")

    hands = [threading.Thread(target=edit_on) for _ in range(8)]
    for hand in hands:
        hand.start()
    answers = []
    for number in range(5):
        typed = time.monotonic()
        device.add(f"mine {number}")
        answers.append(time.monotonic() - typed)
    for hand in hands:
        hand.join()
    assert device.page.get_by_role("main").get_by_text(person.username).count() == 0, "own edits are told as somebody else's"
    took = time.monotonic() - began
    measured(f"{EDITS_A_SECOND * SECONDS} edits of another in {took:.1f} s: own items shown after "
             f"{', '.join(f'{answer * 1000:.0f}' for answer in answers)} ms")

    device.wait_saved()
    wanted = sorted(person.names(groceries))
    assert len(wanted) == 3 + 20 + 5
    equals(lambda: sorted(device.names()), wanted, "all of it is shown")
    assert device.page.evaluate("document.querySelectorAll('main [data-item]').length") == len(wanted)
