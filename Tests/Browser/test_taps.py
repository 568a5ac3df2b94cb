"""The commonest things need few taps. Real touches are counted, on a small phone."""
from contextlib import contextmanager

import pytest
from device import Device
from playwright.sync_api import expect
from waiting import equals

SMALL = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}

# Counts presses by a finger or a mouse, across pages of the same tab.
COUNTING = """
addEventListener("pointerdown", ({ isTrusted }) => {
    if (isTrusted) sessionStorage.taps = Number(sessionStorage.taps ?? 0) + 1;
}, true);
"""


@contextmanager
def taps(device: Device, wanted: int):
    """Fails if what is done in this block takes more or fewer taps. The device needs `COUNTING`."""
    count = "() => Number(sessionStorage.taps ?? 0)"
    before = device.page.evaluate(count)
    yield
    assert device.page.evaluate(count) - before == wanted


@pytest.fixture
def phone(open_device, person, groceries) -> Device:
    """A small phone that shows milk, bread and three apples."""
    device = open_device(person, f"/list/{groceries}", name="small phone", init=COUNTING, **SMALL)
    device.wait_names("milk", "bread", "apples")
    return device


def test_an_item_is_ticked_by_one_tap(phone, person, groceries):
    with taps(phone, 1):
        phone.checkbox("milk").tap()
        equals(lambda: person.item(groceries, "milk")["checked"], True, "the server has it")


def test_one_more_is_bought_by_two_taps_and_quick_taps_add_up(phone, person, groceries):
    """The first tap shows minus and plus. Quick ones come before the one before is on disk."""
    more = phone.amount("apples").get_by_role("button", name="More", exact=True)
    with taps(phone, 2):
        phone.amount("apples").tap()
        more.tap()
        expect(phone.amount("apples")).to_have_text("4")
    more.evaluate("button => { for (let press = 0; press < 3; press++) button.click(); }")
    expect(phone.amount("apples")).to_have_text("7")
    equals(lambda: person.item(groceries, "apples")["quantity"]["target"], 7, "the server has it")
