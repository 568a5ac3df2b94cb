"""A phone gives names the room and shows controls when they are wanted. Menus are short."""

import pytest
from device import GO, Device, words
from links import Link
from playwright.sync_api import Locator, Page, expect
from waiting import equals

PHONE = {"viewport": {"width": 320, "height": 640}, "has_touch": True, "is_mobile": True}
ENTRIES_MAX = 8


@pytest.fixture
def phone(open_device, person, groceries) -> Device:
    device = open_device(person, **PHONE).open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    return device


def test_minus_and_plus_show_from_a_tap_on_the_amount_to_one_elsewhere_and_move_no_row(phone):
    row, buttons = phone.row("apples"), phone.amount("apples").get_by_role("button")
    expect(buttons).to_have_text(["3"])
    box, name = row.bounding_box(), row.locator(".item-words").bounding_box()
    assert name["width"] > box["width"] / 2
    assert box["height"] <= phone.row("bread").bounding_box()["height"] + 1
    buttons.tap()
    expect(buttons).to_have_count(3)
    assert (row.bounding_box(), row.locator(".item-words").bounding_box()) == (box, name)
    phone.amount("apples").get_by_role("button", name="Less").tap()
    expect(buttons).to_have_text(["", "2", ""])
    phone.page.locator(".list-progress > span").tap()
    expect(buttons).to_have_text(["2"])


def test_keys_and_screen_readers_reach_minus_plus_and_the_handles(phone, person, groceries):
    keys, amount = phone.page.keyboard, phone.amount("apples")
    amount.get_by_role("button", expanded=False).press("Enter")
    expect(amount.get_by_role("button", expanded=True)).to_be_focused()
    keys.press("Tab")
    keys.press("Enter")
    expect(amount).to_have_text("4")
    keys.press("ArrowUp")
    expect(phone.checkbox("bread")).to_be_focused()
    expect(amount.get_by_role("button")).to_have_count(1)

    handle = phone.page.get_by_role("button", name=words("Move bread"))
    expect(handle).to_have_count(0)
    phone.choose("Select several")
    handle.focus()
    for key in "Space", "ArrowUp", "Space":
        keys.press(key)
    equals(lambda: person.names(groceries), ["bread", "milk", "apples"], "it has moved")


def test_shopping_mode_has_a_label_and_the_pictures(phone):
    button = phone.page.get_by_role("button", name="Shop with this list")
    expect(button).to_have_text("Shop")
    button.tap()
    expect(phone.page.get_by_role("dialog").get_by_text("🥛")).to_be_visible()


def commands(page: Page) -> set[str]:
    """The commands of the open menu and of its groups, none of which may be too long."""
    entries = page.locator(".menu-item")
    assert 0 < entries.count() <= ENTRIES_MAX, entries.all_inner_texts()
    groups = page.locator(".menu [aria-haspopup]").all_inner_texts()
    found = set(entries.all_inner_texts()) - {"Back", *groups}
    for group in groups:
        page.get_by_role("menuitem", name=group, exact=True).click()
        expect(page.get_by_role("menu", name=group)).to_be_visible()
        found |= commands(page)
        page.get_by_role("menuitem", name="Back").click()
        expect(page.get_by_role("menuitem", name=group, exact=True)).to_be_focused()
    return found


def commands_behind(button: Locator) -> set[str]:
    button.click()
    expect(button.page.get_by_role("menu")).to_be_visible()
    found = commands(button.page)
    button.page.keyboard.press("Escape")
    return found


def all_commands(device: Device) -> set[str]:
    """Goes through every menu of the screen."""
    buttons = device.page.locator("[aria-haspopup=menu]")
    expect(buttons.first).to_be_visible()
    return set().union(*(commands_behind(button) for button in buttons.all()))


def test_no_menu_of_a_list_has_more_than_eight_entries(device, person, other, groceries):
    other.join(person.invite(groceries))
    for role in "editor", "viewer":
        person.join(other.invite(other.create_list(role), role))
    device.open()
    expect(device.page.locator(".list-card [aria-haspopup=menu]")).to_have_count(3)
    assert {"Leave list", "Move to trash", "Export", "Log out"} <= all_commands(device)
    for role in "editor", "viewer":
        device.open_list(person.lists()[role])
        expect(device.page.get_by_role("heading", level=1, name=role)).to_be_visible()
        assert "Leave list" in all_commands(device)

    device.open_list(groceries).wait_names("milk", "bread", "apples")
    assert commands_behind(device.page.get_by_role("button", name="More for this list")) >= {
        *("Select several", "Arrange aisles", "Clear completed", "Uncheck all", "Shops", "Share"),
        *("I’m going shopping", "Notifications", "History", "Duplicate", "Save as template"),
        *("Import into this list", "Export", "Print", "Pin", "Rename", "Archive", "Move to trash"),
    }
    device.choose("Move to trash")
    device.page.get_by_role("dialog").get_by_role("button", name="Move to trash").click()
    expect(device.page.locator(".dashboard")).to_be_visible()
    assert "Restore" in all_commands(device.open_list(groceries))
    device.open("/?new")
    device.page.get_by_label("Name of the list").fill("Suitcase")
    device.page.get_by_label("Use as a template").check()
    device.page.get_by_role("button", name="Create", exact=True).click()
    expect(device.add_box()).to_be_visible()
    assert "Use template" in all_commands(device)
    assert "Use template" in all_commands(device.open("/?show=templates"))


def test_no_menu_of_a_stranger_a_guest_or_nine_accounts_has_more_than_eight_entries(
    open_device, register, person, groceries
):
    device = open_device(None)
    expect(device.page.get_by_role("combobox", name="Language")).to_contain_text("Deutsch")
    expect(device.page.locator("[aria-haspopup=menu]")).to_have_count(0)
    people = [register() for _ in range(9)]
    for device.person in people:
        device.page.evaluate(GO, "/login")
        device.log_in()
    switches = {f"Switch to {somebody.username}" for somebody in people[:-1]}
    assert {*switches, "Add an account"} <= all_commands(device)

    guest = open_device(None, Link.make(person, groceries).path)
    guest.wait_names("milk", "bread", "apples")
    assert {"Log in or register", "Export", "Print"} <= all_commands(guest)


def test_arrow_keys_enter_and_leave_a_group(device, groceries):
    page = device.open_list(groceries).page
    page.get_by_role("button", name="More for this list").press("ArrowDown")
    for key, focused in (
        ("End", "Manage list"),
        ("ArrowRight", "Pin"),
        ("End", "Move to trash"),
        ("ArrowLeft", "Manage list"),
    ):
        page.keyboard.press(key)
        expect(page.get_by_role("menuitem", name=focused)).to_be_focused()
