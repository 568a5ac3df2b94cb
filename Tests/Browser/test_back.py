"""Back closes what lies over a screen, one thing at a time, and only then leaves the screen."""

import pytest
from device import ALL_LISTS, Device
from playwright.sync_api import expect
from waiting import equals

PHONE = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}


@pytest.fixture
def phone(open_device, person, groceries) -> Device:
    """It has come to the list from the overview."""
    device = open_device(person, **PHONE)
    enter(device)
    return device


def enter(device: Device) -> None:
    device.page.get_by_role("link", name="Groceries").first.click()
    expect(device.name_button("milk")).to_be_visible()


def back(device: Device) -> None:
    device.page.evaluate("history.back()")


def leave(device: Device) -> None:
    back(device)
    expect(device.page).to_have_url(device.url + ALL_LISTS)
    expect(device.page.locator(".dashboard")).to_be_visible()


def test_back_closes_every_kind_of_sheet_and_then_leaves_the_list(phone, person, groceries):
    page = phone.page
    layers = page.locator("dialog, .menu, .again, .selection")
    for opening in (
        page.get_by_role("button", name="More for this list").tap,
        lambda: phone.choose("Arrange aisles"),
        phone.sync_button().tap,
        page.get_by_role("button", name="Shop with this list").tap,
        page.get_by_role("button", name="Buy again").tap,
        lambda: phone.choose("Select several"),
    ):
        opening()
        expect(layers).to_have_count(1)
        back(phone)
        expect(layers).to_have_count(0)
        expect(page).to_have_url(f"{phone.url}/list/{groceries}")

    with phone.editor("milk") as editor:
        editor.get_by_label("Note").fill("cold")
        editor.get_by_role("button", name="History").tap()
        expect(layers).to_have_count(2)
        back(phone)
        expect(layers).to_have_count(1)
        expect(editor).to_be_visible()
        back(phone)
    equals(lambda: person.item(groceries, "milk")["note"], "cold", "what was typed is saved")
    leave(phone)


def test_sheets_that_were_closed_otherwise_cost_no_press_of_back(phone):
    page = phone.page
    for _ in range(2):
        with phone.editor("milk") as editor:
            editor.get_by_role("button", name="History").tap()
            page.get_by_role("dialog", name="History").get_by_role("button", name="Close").tap()
            editor.get_by_role("button", name="Cancel").tap()
    leave(phone)

    enter(phone)
    phone.name_button("milk").tap()
    page.reload()
    expect(phone.name_button("milk")).to_be_visible()
    leave(phone)

    made = phone.create_list("Party")
    leave(phone)
    expect(page.get_by_role("dialog")).to_have_count(0)
    page.go_forward()
    expect(page).to_have_url(f"{phone.url}/list/{made}")


def test_closing_a_sheet_leaves_the_list_scrolled_as_it_is(phone, person, groceries):
    page = phone.page
    person.call(
        "POST",
        f"/lists/{groceries}/items",
        {"text": "\n".join(f"thing no. {number}" for number in range(25))},
    )
    with phone.editor("milk") as editor:
        editor.get_by_role("button", name="Cancel").tap()
    with phone.editor("thing no. 15") as editor:
        scrolled = page.evaluate("scrollY")
        back(phone)
        expect(editor).to_have_count(0)
    drawn = """new Promise((done) =>
        requestAnimationFrame(() => requestAnimationFrame(() => done(scrollY))))"""
    assert page.evaluate(drawn) == scrolled > 0
