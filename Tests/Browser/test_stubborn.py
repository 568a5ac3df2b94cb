"""A server that does not take what it is sent, whatever it says instead."""

import time

import profile_copy as profile
import pytest
from playwright.sync_api import expect
from waiting import eventually

STATUSES = range(7)
CLOCK_AHEAD = 3
EMPTY_CONTEXT = bytes([0x11, 0])


def varint(number):
    low, rest = number & 0x7F, number >> 7
    return bytes([low | 0x80]) + varint(rest) if rest else bytes([low])


def answer_in_place(page, list_id, status, to):
    """Answers the syncs that contain `to`. Returns the list in which all syncs are noted."""
    requests = []

    def answer(route):
        requests.append(route.request.url)
        if to not in route.request.post_data_buffer:
            return route.continue_()
        part = bytes.fromhex(list_id) + bytes([status, len(EMPTY_CONTEXT)]) + EMPTY_CONTEXT
        body = b"\x01" + varint(int(time.time() * 1000)) + b"\x01" + part + b"\x00\x00"
        route.fulfill(body=body, content_type="application/vnd.larder.sync.v2")

    page.route("**/v1/sync", answer)
    return requests


def wait_for_pause(page, requests):
    """The app's shortest pause between two attempts is half a second."""
    eventually(lambda: requests, "it is sent", while_waiting=lambda: page.wait_for_timeout(20))
    before = 0
    while len(requests) > before:
        before = len(requests)
        assert before <= 40, "it spins"
        page.wait_for_timeout(400)


@pytest.mark.parametrize("refuses", ["pushes", "everything"])
def test_no_answer_makes_the_app_spin_or_lose_an_edit(device, person, refuses):
    page = device.page
    for status in STATUSES:
        list_id = person.create_list(f"List {status}")
        device.open_list(list_id)
        device.wait_saved()
        to = b"marzipan" if refuses == "pushes" else bytes.fromhex(list_id)
        requests = answer_in_place(page, list_id, status, to)
        aside = len(profile.table(page, person.user, "aside"))
        device.add("marzipan")
        wait_for_pause(page, requests)
        kept = profile.waiting(page) + len(profile.table(page, person.user, "aside")) - aside
        assert kept >= 1, f"status {status}"
        page.unroute_all(behavior="wait")
        page.evaluate("dispatchEvent(new Event('online'))")
        device.wait_saved()


def test_the_app_says_that_the_servers_clock_may_be_wrong(device, person, groceries):
    device.open_list(groceries)
    device.wait_saved()
    answer_in_place(device.page, groceries, CLOCK_AHEAD, b"marzipan")
    device.add("marzipan")
    device.wait_sync("Cannot sync", within=30)
    device.sync_button().click()
    expect(device.page.get_by_role("dialog").get_by_text("its clock may be wrong")).to_be_visible()
    device.page.unroute_all(behavior="wait")
    device.page.get_by_role("button", name="Sync now").click()
    eventually(lambda: "marzipan" in person.names(groceries), "it arrives")
