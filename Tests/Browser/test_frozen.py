"""A browser stops a tab in the background, whatever it is doing. The visible tab takes over, and
the stopped one does no harm when it goes on."""

from collections.abc import Callable, Iterator

import profile_copy as profile
import pytest
from api import Person
from conftest import DESKTOP, HEADLESS, OPTIONS
from device import Device
from freezing import STOP_WHEN_IDLE, Freezer
from playwright.sync_api import Page, Playwright, expect
from stack import free_port
from tuning import CPU_SAVING_OPTIONS
from two_tabs import GROCERIES, Tabs, expect_everywhere, hold_answer, renew_session
from waiting import eventually

# Keeps the next transaction that adds to the outbox open, until `mayCommit` is set.
PROLONG_TRANSACTION = """() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (...given) {
        if (this.name !== "operation") return put.apply(this, given);
        IDBObjectStore.prototype.put = put;
        const goOn = () => globalThis.mayCommit || (this.count().onsuccess = goOn);
        goOn();
        globalThis.isInTransaction = true;
        return put.apply(this, given);
    };
}"""

# Stops the tab when it has read the session while it holds the lock for it.
STOP_BEFORE_REFRESH = """() => {
    const { request } = navigator.locks;
    const { transaction } = IDBDatabase.prototype;
    navigator.locks.request = (name, ...rest) => {
        const body = rest.pop();
        return request.call(navigator.locks, name, ...rest, (lock) => {
            if (!name.includes("session")) return body(lock);
            delete navigator.locks.request;
            IDBDatabase.prototype.transaction = function (...given) {
                IDBDatabase.prototype.transaction = transaction;
                const reading = transaction.apply(this, given);
                const set = (goOn) =>
                    reading.addEventListener("complete", () => stopWhenIdle(goOn));
                return Object.defineProperty(reading, "oncomplete", { set });
            };
            return body(lock);
        });
    };
}"""


@pytest.fixture
def device(
    playwright: Playwright, address: str, devices: list[Device], person: Person
) -> Iterator[Device]:
    """The person's phone. Playwright keeps the pages of its own profiles visible, so that they
    cannot freeze. It leaves alone the default profile of a browser that it connects to."""
    port = free_port()
    options = [*OPTIONS, "--accept-lang=en-GB", f"--remote-debugging-port={port}"]
    options += [*CPU_SAVING_OPTIONS, "--window-size={width},{height}".format(**DESKTOP)]
    with playwright.chromium.launch(executable_path=HEADLESS, args=options):
        browser = playwright.chromium.connect_over_cdp(f"http://127.0.0.1:{port}", no_defaults=True)
        browser.contexts[0].add_init_script(STOP_WHEN_IDLE)
        devices.append(Device(browser.contexts[0], address, person, "phone"))
        devices[-1].expects("Page entered Back-Forward Cache")  # of a frozen tab's WebSocket
        devices[-1].open().log_in_by_script()
        yield devices[-1]


@pytest.mark.parametrize("stop", [Freezer.freeze, Freezer.suspend])
def test_the_visible_tab_takes_over_from_one_that_is_stopped(
    device: Device, tabs: Tabs, person: Person, groceries: str, stop: Callable[[Freezer], None]
) -> None:
    first, second = tabs
    device.wait_live()
    freezer = Freezer(first)
    stop(freezer)
    person.add(groceries, "rice")
    device.wait_names(*GROCERIES, "rice", page=second)
    device.add("tea", page=second)
    device.wait_saved(second)
    second.reload()
    person.add(groceries, "salt")
    device.wait_names(*GROCERIES, "rice", "tea", "salt", page=second)
    freezer.wake()
    device.add("coffee", page=first)
    expect_everywhere(device, person, groceries, "rice", "tea", "salt", "coffee")


def test_a_tab_does_not_say_saved_on_the_word_of_one_that_is_stopped(
    device: Device, tabs: Tabs, person: Person, groceries: str
) -> None:
    first, second = tabs
    device.wait_saved(second)
    second.route("**/v1/**", lambda _: None)
    Freezer(first).suspend()
    person.add(groceries, "rice")
    device.wait_sync("Waiting|Syncing…", second)


def test_an_answer_that_a_stopped_tab_gets_late_takes_nothing_back(
    device: Device, tabs: Tabs, person: Person, groceries: str
) -> None:
    """It tells less than the answers that the other tab has got meanwhile."""
    first, second = tabs
    device.wait_live()
    device.wait_saved()
    freezer, answered = Freezer(first), hold_answer(first, "/v1/sync")
    device.add("coffee", page=first)
    deliver = answered()
    device.wait_names(*GROCERIES, "coffee", page=second)
    freezer.suspend()
    device.add("tea", page=second)
    device.wait_saved(second)

    def acknowledged() -> list[bytes]:
        return [row["acknowledged"] for row in profile.table(second, person.user, "document")]

    before = acknowledged()
    deliver()
    freezer.wake()
    expect_everywhere(device, person, groceries, "coffee", "tea")
    assert acknowledged() == before


@pytest.mark.parametrize("moment", ["before the request", "before the answer"])
def test_a_tab_that_was_stopped_in_a_refresh_does_not_end_the_session(
    device: Device, tabs: Tabs, person: Person, groceries: str, moment: str
) -> None:
    """The other tab refreshes twice meanwhile, so the server takes none of the tokens that the
    stopped tab has or gets."""
    first, second = tabs
    device.wait_live()
    device.wait_saved()
    freezer = Freezer(first)
    if moment == "before the request":
        first.evaluate(STOP_BEFORE_REFRESH)
        renew_session(device, person, second, "coffee")
        freezer.wait_suspended()
    else:
        answered = hold_answer(first, "/v1/sessions/refresh")
        renew_session(device, person, second, "coffee")
        deliver = answered()
        freezer.suspend()
        deliver()
    device.wait_saved(second)
    renew_session(device, person, second, "tea")
    device.wait_saved(second)
    freezer.wake()
    expect_everywhere(device, person, groceries, "coffee", "tea")
    renew_session(device, person, first, "rice")
    expect_everywhere(device, person, groceries, "coffee", "tea", "rice")


def stop_in_transaction(device: Device, page: Page, stop: Callable[[Freezer], None]) -> Freezer:
    """Stops the tab while it writes the item "coffee"."""
    device.wait_live()
    device.wait_saved()
    freezer = Freezer(page)
    page.evaluate(PROLONG_TRANSACTION)
    device.add_box(page).fill("coffee")
    device.add_box(page).press("Enter")
    eventually(lambda: page.evaluate("globalThis.isInTransaction"), "it writes")
    stop(freezer)
    return freezer


def test_a_tab_that_freezes_in_an_edit_holds_up_no_other_and_makes_it_when_it_wakes(
    device: Device, tabs: Tabs, person: Person, groceries: str
) -> None:
    first, second = tabs
    freezer = stop_in_transaction(device, first, Freezer.freeze)
    second.reload()
    device.wait_names(*GROCERIES, page=second)
    device.add("tea", page=second)
    freezer.wake()
    expect_everywhere(device, person, groceries, "coffee", "tea")


def test_a_tab_says_so_if_one_that_was_stopped_in_an_edit_without_notice_holds_it_up(
    device: Device, tabs: Tabs, person: Person, groceries: str
) -> None:
    first, second = tabs
    freezer = stop_in_transaction(device, first, Freezer.suspend_at_once)
    second.reload()
    notice = second.get_by_role("alert").filter(has_text="Another tab of Larder is using")
    expect(notice).to_be_visible()
    freezer.wake()
    first.evaluate("globalThis.mayCommit = true")
    expect(notice).to_be_hidden()
    expect_everywhere(device, person, groceries, "coffee")
