"""A toast takes the taps that land on it, also over a dialog, outside of which all is inert."""

import pytest
from conftest import PHONE
from playwright.sync_api import expect
from test_update import stack as stack
from updates import UPDATE, later_version

pytestmark = pytest.mark.first_visit


def tap_where_it_is(button):
    """Playwright's own tap would wait until nothing else takes it."""
    box = button.bounding_box()
    button.page.touchscreen.tap(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)


@pytest.mark.parametrize("button", ["Dismiss", "Reload"])
def test_the_offer_of_an_update_works_in_shopping_mode(
    open_device, stack, person, groceries, tmp_path, button
):
    phone = open_device(person, viewport=PHONE, has_touch=True)
    phone.expects_no_server()
    page = phone.open_list(groceries).page
    phone.wait_installed()
    page.get_by_role("button", name="Shop with this list").tap()
    shop = page.get_by_role("dialog", name="Groceries")
    shop.get_by_role("checkbox", name="milk").tap()
    phone.wait_saved()
    stack.serve(later_version(tmp_path / "webapp"))
    assert page.evaluate(UPDATE)

    toast = page.locator(".toast")
    expect(toast).to_contain_text("A new version")
    place = toast.bounding_box()
    done = shop.get_by_role("button", name="Done shopping").bounding_box()
    tap_where_it_is(toast.get_by_role("button", name=button))
    expect(toast).to_have_count(0)
    expect(page.locator("html[data-version=new]")).to_have_count(int(button == "Reload"))
    expect(shop.get_by_role("checkbox", name="milk")).to_be_checked()
    assert place["y"] + place["height"] <= done["y"]
