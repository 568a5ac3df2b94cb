"""The signal that the app has settled never comes early, and a profile that is handed on is empty.
All other tests rely on both."""

import pytest
from api import Person
from device import Device
from playwright.sync_api import expect
from settling import SAVING, timers_paused, wait_settled
from test_transfer import HOLD_STORAGE
from two_tabs import hold_answer
from warm_profiles import WarmProfiles

PENDING = "larderActivity.pending()"
# Ticks an item, and looks at the signal between all tasks. Returns what shows when it first comes.
TICK_AND_WATCH = """async (box) => {
    box.click();
    const { port1, port2 } = new MessageChannel();
    do await new Promise((resolve) => { port1.onmessage = resolve; port2.postMessage(0); });
    while (larderActivity.pending().some((kind) => kind !== "moving"));
    return [box.ariaChecked, document.querySelectorAll(".item-pending").length];
}"""
LEFT_OVER = """async () =>
    [localStorage.length, sessionStorage.length, (await indexedDB.databases()).length]"""


def test_a_tick_is_pending_until_it_is_written_sent_and_moved(
    device: Device, groceries: str
) -> None:
    page = device.open_list(groceries).page
    device.wait_live()
    answered = hold_answer(page, "/v1/sync")
    with timers_paused(page, "placement"):
        page.evaluate(HOLD_STORAGE)
        device.checkbox("milk").click()
        assert "writing" in page.evaluate(PENDING)

        page.evaluate("window.isReleased = true")
        deliver = answered()
        with pytest.raises(AssertionError, match="still sending"):
            wait_settled(page, SAVING, within=0)

        deliver()
        device.wait_saved()
        assert "moving" in page.evaluate(PENDING)
        assert device.names() == ["milk", "bread", "apples"]
    device.wait_settled()
    assert device.names() == ["bread", "apples"]
    assert page.locator("[data-changing]").count() == 0


def test_the_signal_has_no_gap_before_an_edit_is_sent_and_comes_offline_too(
    device: Device, person: Person, groceries: str
) -> None:
    device.open_list(groceries).wait_live()
    with timers_paused(device.page, "placement"):
        assert device.checkbox("milk").evaluate(TICK_AND_WATCH) == ["true", 0]
        assert person.item(groceries, "milk")["checked"]
        device.go_offline()
        assert device.checkbox("bread").evaluate(TICK_AND_WATCH) == ["true", 1]


def test_a_profile_is_handed_on_with_its_tab_and_nothing_else(
    warm_profiles: WarmProfiles, person: Person
) -> None:
    options = {"locale": "en-GB"}
    page = warm_profiles.take(person.url, options)
    device = Device(page.context, person.url, person, "first", page, "globalThis.mark = 1")
    device.open().log_in_by_script()
    device.go_offline()
    device.detach()
    warm_profiles.give_back(page.context)

    assert warm_profiles.take(person.url, options) is page
    assert (page.evaluate(LEFT_OVER), page.context.cookies()) == ([0, 0, 0], [])
    page.goto(person.url)
    expect(page.get_by_role("heading", name="Create your account")).to_be_visible()
    assert page.evaluate("[navigator.onLine, 'mark' in window, history.length]") == [True, False, 2]
    page.context.close()
