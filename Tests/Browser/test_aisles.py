"""The order of the categories in a shop: arranged by hand, learnt from trips, and another one for
each shop."""
import pytest
from device import Device, words
from playwright.sync_api import Locator, expect
from waiting import equals


def aisles(device: Device) -> list[str]:
    """The headings of the categories, from top to bottom."""
    return device.page.locator(".group-head h2").all_text_contents()


def arrange(device: Device) -> Locator:
    """Opens the sheet in which the categories are arranged."""
    device.page.locator(".group-head").get_by_role("button").first.click()
    sheet = device.page.get_by_role("dialog", name="Arrange aisles")
    expect(sheet).to_be_visible()
    return sheet


def close(sheet: Locator) -> None:
    sheet.get_by_role("button", name="Close").click()
    expect(sheet).to_be_hidden()


@pytest.fixture
def market(device, other_device, person, other) -> tuple[Device, Device]:
    """The laptops of two people who both have a list of four categories open."""
    list_id = person.create_list("Market")
    for name, category in ("bread", "Bakery"), ("brie", "Dairy"), ("juice", "Drinks"), ("soap", "Household"):
        person.add(list_id, name, category=category)
    other.join(person.invite(list_id))
    for one in device, other_device:
        one.open_list(list_id)
        one.wait_names("bread", "brie", "juice", "soap")
        one.wait_live()
    return device, other_device


def test_the_order_of_a_shop_is_arranged_once_then_learnt_and_each_shop_has_its_own(market):
    """One person drags a category, and the other sees it move. That one then ticks everything off
    in another order, which both have on the next trip, without a step to undo. A second shop
    begins with this order, and what is changed there does not change the first."""
    device, other = market
    assert aisles(device) == ["Bakery", "Dairy", "Drinks", "Household"]
    sheet = arrange(device)
    grip = sheet.get_by_role("button", name=words("Move Drinks"))
    grip.click(trial=True)
    box, top = grip.bounding_box(), sheet.get_by_text("Bakery").bounding_box()
    device.page.mouse.move(box["x"] + 20, box["y"] + 20)
    device.page.mouse.down()
    device.page.mouse.move(box["x"] + 20, top["y"], steps=12)
    device.page.mouse.up()
    for one in device, other:
        equals(lambda: aisles(one), ["Drinks", "Bakery", "Dairy", "Household"], "the drinks come first")
    close(sheet)

    for name in "bread", "juice", "brie", "soap":
        other.check(name)
    expect(other.page.get_by_role("button", name="Undo", exact=True)).to_have_attribute("title", words("Undo: Ticked off soap"))
    other.wait_saved()
    other.choose("Uncheck all")
    learnt = ["Bakery", "Drinks", "Dairy", "Household"]
    for one in device, other:
        equals(lambda: aisles(one), learnt, "the bread comes first, as on the trip")

    device.choose("Shops")
    sheet = device.page.get_by_role("dialog")
    sheet.get_by_role("button", name="Add a shop").click()
    sheet.get_by_label("Name of the shop").fill("Corner shop")
    sheet.get_by_label("Name of the shop").press("Enter")
    expect(sheet.get_by_role("listitem")).to_have_text(["Usual shop", "Corner shop"])
    sheet.get_by_role("button", name="Arrange aisles").click()
    expect(sheet.get_by_role("radio", name="Corner shop")).to_be_checked()
    sheet.get_by_role("button", name=words("Move Household")).focus()
    for key in "Space", "ArrowUp", "ArrowUp", "ArrowUp", "Space":
        device.page.keyboard.press(key)
    equals(lambda: aisles(device), ["Household", "Bakery", "Drinks", "Dairy"], "the corner shop has the soap at the door")
    close(sheet)
    shops = other.page.get_by_role("radiogroup", name="Shop")
    expect(shops.get_by_role("radio", name="All")).to_be_checked()
    assert aisles(other) == learnt
    shops.get_by_text("Corner shop").click()
    equals(lambda: aisles(other), ["Household", "Bakery", "Drinks", "Dairy"], "the other person goes there too")
    other.page.reload()
    equals(lambda: aisles(other), ["Household", "Bakery", "Drinks", "Dairy"], "the choice is remembered")
