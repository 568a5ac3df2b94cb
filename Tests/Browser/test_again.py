"""The app knows groceries: new items get their aisle, and things are bought again without typing."""
import re

import pytest
from device import words
from playwright.sync_api import expect
from waiting import equals

SMALL = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}
COUNT_TAPS = "globalThis.taps = 0; addEventListener('pointerdown', () => globalThis.taps++, true);"


@pytest.fixture
def phone(open_device, person, groceries):
    """A small phone with the list open, which counts its taps."""
    device = open_device(person, f"/list/{groceries}", name="small phone", init=COUNT_TAPS, **SMALL)
    device.wait_names("milk", "bread", "apples")
    expect(device.row("milk").locator(".picture")).to_have_text("🥛")
    return device


def grid(device):
    return device.page.get_by_role("region", name="Buy again")


def thing(device, name: str):
    return grid(device).get_by_role("button", name=name, exact=True)


def categories(person, list_id: str) -> dict:
    return {item["name"]: item["category"] for item in person.items(list_id)}


def test_things_are_bought_again_by_one_tap_each(phone, person, groceries):
    """One tap on the open grid adds a thing, another one takes it away. A ticked item is unticked
    instead of doubled, and ticked again. The list above stays in sight."""
    phone.check("milk")
    phone.wait_saved()
    phone.page.get_by_role("button", name="Buy again").tap()
    expect(thing(phone, "apples")).to_have_attribute("aria-pressed", "true")
    expect(thing(phone, "milk")).to_have_attribute("aria-pressed", "false")
    assert grid(phone).bounding_box()["y"] > 180
    phone.page.evaluate("globalThis.taps = 0")
    thing(phone, "Tomatoes").tap()
    expect(thing(phone, "Tomatoes")).to_have_attribute("aria-pressed", "true")
    thing(phone, "milk").tap()
    expect(thing(phone, "milk")).to_have_attribute("aria-pressed", "true")
    assert phone.page.evaluate("globalThis.taps") == 2
    expect(grid(phone).get_by_role("status")).to_have_text(words("4 on the list"))
    phone.wait_saved()
    assert categories(person, groceries) == {"milk": "Dairy & eggs", "bread": None, "apples": None, "Tomatoes": "Fruit & vegetables"}
    assert not person.item(groceries, "milk")["checked"]
    thing(phone, "Tomatoes").tap()
    thing(phone, "milk").tap()
    expect(grid(phone).get_by_role("status")).to_have_text(words("2 on the list"))
    phone.wait_saved()
    assert {item["name"]: item["checked"] for item in person.items(groceries)} == {"milk": True, "bread": False, "apples": False}


def test_the_grid_is_used_by_keyboard(device, groceries):
    """The arrow down goes from the empty box into the grid and on to the next line. Escape closes
    the grid, and typing does too."""
    device.open_list(groceries)
    expect(device.row("milk").locator(".picture")).to_have_text("🥛")
    keyboard = device.page.keyboard
    device.add_box().focus()
    keyboard.press("ArrowDown")
    expect(grid(device).locator(".again-thing").first).to_be_focused()
    keyboard.press("End")
    keyboard.press("ArrowUp")
    keyboard.press("ArrowDown")
    keyboard.press("Home")
    keyboard.press("ArrowRight")
    expect(grid(device).locator(".again-thing").nth(1)).to_be_focused()
    keyboard.press("ArrowDown")
    focused = device.page.locator(":focus")
    expect(focused).to_have_attribute("aria-pressed", "false")
    keyboard.press("Space")
    expect(focused).to_have_attribute("aria-pressed", "true")
    keyboard.press("Escape")
    expect(grid(device)).to_have_count(0)
    expect(device.page.get_by_role("button", name="Buy again")).to_be_focused()
    equals(lambda: len(device.names()), 4, "the thing is on the list")
    device.add_box().click()
    expect(grid(device)).to_be_visible()
    keyboard.type("x")
    expect(grid(device)).to_have_count(0)


def test_items_get_their_aisle_and_a_persons_own_words_win(device, person):
    """The aisles are in the order of a shop. A category that was changed once stays so for that
    name, also if it was removed. A packing list gets none."""
    shopping = person.create_list("Shopping")
    device.open_list(shopping)
    expect(device.page.get_by_role("button", name="Buy again")).to_be_visible()
    device.add("passion fruit")
    expect(device.row("passion fruit")).to_be_visible()
    device.add("cherry tomatoes", "beer", "oat milk", "napkins")
    heads = device.page.get_by_role("main").get_by_role("list").get_by_role("heading", level=2)
    equals(heads.all_text_contents, ["Fruit & vegetables", "Dairy & eggs", "Beer & wine", "Household"], "the list is sorted")
    for name in "beer", "napkins":
        with device.editor(name) as form:
            if name == "beer":
                form.get_by_role("textbox", name="Other category").fill("Cellar")
            else:
                form.get_by_role("button", name="Household", pressed=True).click()
            form.get_by_role("button", name="Save", exact=True).click()
        expect(device.name_button(name)).to_be_visible()
        device.remove(name)
        device.add(name)
    device.wait_saved()
    equals(lambda: [categories(person, shopping)[name] for name in ("beer", "napkins")], ["Cellar", None], "the person's words hold")

    packing = person.create_list("Packing")
    for name in "passport", "charger", "socks", "tent":
        person.add(packing, name)
    device.open_list(packing)
    device.wait_names("passport", "charger", "socks", "tent")
    expect(device.page.get_by_role("button", name="Buy again")).to_have_count(0)
    device.add("toothpaste")
    device.wait_saved()
    assert set(categories(person, packing).values()) == {None}


@pytest.mark.first_visit
def test_groceries_are_known_without_a_network(device, person, groceries):
    """The service worker keeps the rules, which hold the catalogue."""
    device.open_list(groceries)
    expect(device.row("milk").locator(".picture")).to_have_text("🥛")
    device.page.reload()
    expect(device.row("milk").locator(".picture")).to_have_text("🥛")
    device.wait_saved()
    device.go_offline()
    device.page.reload()
    expect(device.row("milk").locator(".picture")).to_have_text("🥛")
    device.add("yoghurt")
    expect(device.page.get_by_role("heading", level=2, name=re.compile("Dairy"))).to_be_visible()
