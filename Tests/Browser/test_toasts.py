"""Toasts while a modal dialog is open, outside of which everything is inert."""

import pytest
from conftest import PHONE
from playwright.sync_api import expect
from test_update import stack as stack
from updates import UPDATE, later_version


@pytest.fixture
def phone(open_device, person, groceries):
    return open_device(person, viewport=PHONE, has_touch=True).open_list(groceries)


def tap_where_it_is(button):
    """Playwright's own tap would wait until nothing else takes it."""
    box = button.bounding_box()
    button.page.touchscreen.tap(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)


def start_shopping(page):
    page.get_by_role("button", name="Shop with this list").tap()
    return page.get_by_role("dialog", name="Groceries")


def show_an_error(shop):
    shop.get_by_role("combobox").fill("x" * 1000)
    shop.get_by_role("combobox").press("Enter")
    toast = shop.page.locator(".toast", has_text="too long")
    expect(toast).to_be_visible()
    toast.get_by_role("button", name="Dismiss").focus()  # holds it, however slow the machine is
    return toast


def test_a_toast_takes_its_taps_and_leaves_done_shopping_free(phone):
    shop = start_shopping(phone.page)
    toast = show_an_error(shop)
    expect(toast.get_by_role("button", name="Dismiss")).to_be_focused()
    place = toast.bounding_box()
    done = shop.get_by_role("button", name="Done shopping").bounding_box()
    assert place["y"] + place["height"] <= done["y"]
    tap_where_it_is(toast.get_by_role("button", name="Dismiss"))
    expect(toast).to_have_count(0)
    expect(shop).to_be_visible()


@pytest.mark.first_visit
def test_the_offer_of_an_update_waits_until_the_dialog_is_closed(phone, stack, tmp_path):
    page = phone.page
    phone.expects_no_server()
    phone.wait_installed()
    shop = start_shopping(page)
    stack.serve(later_version(tmp_path / "webapp"))
    assert page.evaluate(UPDATE)
    expect(page.locator(".toast")).to_contain_text("A new version")
    expect(shop.locator(".toast")).to_have_count(0)
    show_an_error(shop)
    expect(shop.locator(".toast")).to_have_count(1)

    shop.get_by_role("button", name="Close").tap()
    page.get_by_role("button", name="Reload").tap()
    expect(page.locator("html[data-version=new]")).to_be_attached()
