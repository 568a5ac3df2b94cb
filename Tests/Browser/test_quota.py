"""An account that is full."""

from collections.abc import Iterator

import pytest
from api import Refused
from playwright.sync_api import expect
from stack import Stack
from waiting import equals


@pytest.fixture
def stack() -> Iterator[Stack]:
    small = Stack.start(LARDER_ACCOUNT_MEGABYTES="1")
    yield small
    small.stop()


def test_edits_wait_by_name_until_there_is_room(device, person, groceries):
    device.open_list(groceries).go_offline()
    device.add("tea", "rice")
    heavy = person.create_list("Heavy")
    with pytest.raises(Refused, match="account is full"):
        for number in range(100):
            person.add(heavy, f"no{number}", note="字" * 10_000)
    device.go_online()
    device.wait_names("milk", "bread", "apples")
    device.check("milk")
    equals(lambda: person.item(groceries, "milk")["checked"], True, "the tick passes")
    device.page.reload()
    device.wait_sync("2 .*")
    device.sync_button().click()
    dialog = device.page.get_by_role("dialog", name="Sync")
    expect(dialog.locator(".set-aside strong")).to_have_text(["tea", "rice"])

    for item in person.items(heavy):
        person.remove(heavy, item["id"])
    dialog.get_by_role("button", name="Sync now").click()
    expect(dialog.locator(".set-aside")).to_have_count(0)
    device.wait_saved()
    assert person.names(groceries) == ["milk", "bread", "apples", "tea", "rice"]


def test_edits_stop_waiting_when_their_list_is_deleted(device, person):
    heavy = person.create_list("Heavy")
    with pytest.raises(Refused, match="account is full"):
        for number in range(100):
            person.add(heavy, f"no{number}", note="字" * 10_000)
    device.open_list(heavy)
    device.add_box().fill("tea")
    device.add_box().press("Enter")
    device.sync_button().click()
    dialog = device.page.get_by_role("dialog", name="Sync")
    advice = dialog.get_by_text("to make room")
    expect(advice).to_be_visible()

    device.expects(r"status of 403")
    person.call("DELETE", f"/lists/{heavy}")
    person.call("DELETE", f"/trash/{heavy}")
    expect(device.page.locator("nav").get_by_text("Heavy")).to_have_count(0)
    dialog.get_by_role("button", name="Sync now").click()
    expect(advice).to_have_count(0)
    expect(dialog.locator(".set-aside strong")).to_have_text(["tea"])
