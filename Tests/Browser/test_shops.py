"""Items that are for some shops only."""

import json
import os
import subprocess

import pytest
from api import Refused
from device import Device, words
from playwright.sync_api import expect
from stack import ROOT
from waiting import equals

USUAL = "0" * 32


def add_shops(device: Device, *names: str) -> None:
    device.choose("Shops")
    sheet = device.page.get_by_role("dialog")
    for name in names:
        sheet.get_by_role("button", name="Add a shop").click()
        sheet.get_by_role("textbox").fill(name)
        sheet.get_by_role("textbox").press("Enter")
        expect(sheet.get_by_role("listitem").filter(has_text=name)).to_be_visible()
    sheet.get_by_role("button", name="Close").click()


def choose_shops(device: Device, item: str, *names: str) -> None:
    with device.editor(item) as editor:
        for name in names:
            editor.get_by_role("group", name="Where to buy").get_by_role(
                "button", name=name
            ).click()
        editor.get_by_role("button", name="Save", exact=True).click()


def test_shopping_mode_shows_what_is_for_this_shop_and_the_rest_on_request(
    device, person, groceries
):
    page = device.open_list(groceries).page
    add_shops(device, "Bakery", "Market")
    choose_shops(device, "bread", "Bakery")
    choose_shops(device, "apples", "Market", "Usual shop")
    expect(device.row("apples")).to_contain_text("Usual shop · Market")

    page.get_by_role("button", name="Shop with this list").click()
    shop = page.get_by_role("dialog", name="Groceries")
    names, elsewhere = (
        shop.locator(".item-name"),
        shop.get_by_role("button", name="for other shops"),
    )
    expect(names).to_have_text(["milk", "apples"])
    shop.get_by_role("radiogroup").get_by_text("Bakery").click()
    expect(names).to_have_text(["milk", "bread"])
    expect(shop.get_by_role("status")).to_have_text("2 left")
    expect(elsewhere).to_have_text(words("1 for other shops"))
    elsewhere.click()
    expect(shop.get_by_role("checkbox", name="apples")).to_contain_text("Market")
    elsewhere.click()
    for name in "milk", "bread":
        shop.get_by_role("checkbox", name=name).press("Space")
    expect(shop.get_by_role("status")).to_have_text("All done here")
    # What is added does not vanish among the hidden.
    shop.get_by_role("combobox").fill("apples")
    shop.get_by_role("combobox").press("Enter")
    expect(shop.get_by_role("checkbox", name="apples")).to_be_visible()
    shop.get_by_role("button", name="Close").click()

    # Bought and wanted again, it keeps its shop. Without the shop it is for every one.
    device.add("bread")
    expect(device.row("bread")).to_contain_text("Bakery")
    device.choose("Shops")
    page.get_by_role("dialog").get_by_role("button", name="Remove Bakery").click()
    page.get_by_role("dialog").get_by_role("button", name="Close").click()
    page.get_by_role("button", name="Shop with this list").click()
    # The apples that were added have no amount, so they show beside the three.
    expect(names).to_have_text(["apples", "bread", "apples", "milk"])


def test_the_tab_of_a_shop_hides_what_is_for_elsewhere(device, groceries):
    page = device.open_list(groceries).page
    add_shops(device, "Bakery")
    choose_shops(device, "bread", "Bakery")
    choose_shops(device, "apples", "Usual shop")
    tabs, names = page.get_by_role("radiogroup", name="Shop"), device.rows().locator(".item-name")
    for tab, shown in (
        ("Usual shop", ["milk", "apples"]),
        ("All", ["milk", "bread", "apples"]),
        ("Bakery", ["milk", "bread"]),
    ):
        tabs.get_by_text(tab, exact=True).click()
        expect(names).to_have_text(shown)
    page.reload()
    expect(names).to_have_text(["milk", "bread"])

    # What is sought or added does not vanish among the hidden.
    page.get_by_role("button", name="Find in this list").click()
    page.get_by_role("searchbox", name="Find in this list").fill("app")
    expect(names).to_have_text(["apples"])
    page.keyboard.press("Escape")
    expect(names).to_have_text(["milk", "bread"])
    device.add_box().fill("2 apples")
    device.add_box().press("Enter")
    expect(tabs.get_by_role("radio", name="All")).to_be_checked()

    page.get_by_role("button", name="Shops", exact=True).click()
    page.get_by_role("button", name="Rename Bakery").click()
    page.get_by_label("Name of the shop").fill("Baker")
    page.keyboard.press("Enter")
    expect(device.row("bread").locator(".item-shops")).to_have_text("Baker")


def test_scripts_name_shops_and_two_choices_at_once_are_both_offered(device, person, groceries):
    page = device.open_list(groceries).page
    add_shops(device, "Bakery", "Market")
    equals(
        lambda: [shop["name"] for shop in person.read(groceries)["shops"]],
        [None, "Bakery", "Market"],
        "the server has the shops",
    )
    usual, bakery, market = (shop["id"] for shop in person.read(groceries)["shops"])
    assert person.call("POST", f"/lists/{groceries}/shops", {"name": "bakery"})["id"] == bakery
    assert [shop["id"] for shop in person.read(groceries)["shops"]] == [USUAL, bakery, market]
    rolls = person.call(
        "POST", f"/lists/{groceries}/items", {"text": "6 rolls", "shops": ["bakery", USUAL, bakery]}
    )
    assert rolls["shops"] == rolls["rows"][0]["shops"] == [usual, bakery]
    assert person.edit(groceries, rolls["id"], note="soft")["shops"] == [usual, bakery]
    assert person.edit(groceries, rolls["id"], shops=None)["shops"] == []
    for wrong in ["Moon"], ["f" * 32], ["Bakery"] * 101:
        with pytest.raises(Refused, match="422 invalid_field.*`shops`"):
            person.edit(groceries, rolls["id"], shops=wrong)

    device.go_offline()
    choose_shops(device, "bread", "Bakery")
    expect(device.row("bread")).to_contain_text("Bakery")
    person.edit(groceries, person.item(groceries, "bread")["id"], shops=[market])
    device.go_online()
    expect(device.row("bread").locator(".item-shops")).to_have_text("Market")
    device.row("bread").locator(".conflict").get_by_role("button", name="Bakery").click()
    equals(lambda: person.item(groceries, "bread")["shops"], [bakery], "the other choice holds")
    device.choose("History")
    expect(page.get_by_role("dialog").get_by_text(words("to be bought at Market"))).to_be_visible()


def test_the_command_line_imports_sets_shows_and_exports_shops(person, tmp_path):
    def larder(*arguments: str, status: int = 0) -> str:
        around = {
            "PATH": os.environ["PATH"],
            "HOME": str(tmp_path),
            "LARDER_SERVER": person.url,
            "LARDER_PASSWORD": person.password,
        }
        done = subprocess.run(
            [ROOT / ".build/release/larder", *arguments],
            env=around,
            capture_output=True,
            text=True,
            timeout=60,
        )
        assert done.returncode == status, done.stderr
        return done.stdout + done.stderr

    bakery, file = "a" * 32, tmp_path / "food.json"
    file.write_text(
        json.dumps(
            {
                "name": "Food",
                "items": [{"name": "rolls", "shops": [bakery]}],
                "shops": [{"id": bakery, "name": "Bakery"}],
            }
        )
    )
    larder("login", person.username)
    larder("import", str(file))
    assert "rolls  (at Bakery)" in larder("show", "Food")
    larder("add", "Food", "cake", "--shop", "bak", "--shop", "usual")
    assert "no shop “moon”" in larder("add", "Food", "cheese", "--shop", "moon", status=1)
    larder("edit", "Food", "rolls", "--shop", "")
    exported = json.loads(larder("export", "Food", "--format", "json"))
    assert [item.get("shops") for item in exported["items"]] == [None, [USUAL, bakery]]
    assert "rolls: shops Bakery → none" in larder("history", "Food")


def test_an_import_into_a_list_finds_its_shops_by_name(device, person, groceries):
    pharmacy = person.call("POST", f"/lists/{groceries}/shops", {"name": "Pharmacy"})["id"]
    shops = [{"id": "a" * 32, "name": "pharmacy"}, {"id": "b" * 32, "name": "Market"}]
    items = [{"name": "plasters", "shops": ["a" * 32]}, {"name": "eggs", "shops": ["b" * 32]}]
    device.open_list(groceries).choose("Import into this list")
    dialog = device.page.get_by_role("dialog", name="Import")
    dialog.get_by_role("textbox").fill(json.dumps({"name": "Old", "shops": shops, "items": items}))
    dialog.get_by_role("button", name="Import", exact=True).click()
    expect(device.row("plasters")).to_contain_text("Pharmacy")
    device.wait_saved()
    assert [person.item(groceries, item["name"])["shops"] for item in items] == [[pharmacy], []]


def test_a_small_phone_shows_three_shops_in_shopping_mode(open_device, person, groceries):
    for name in "Pharmacy", "Farmers market on Saturday":
        person.call("POST", f"/lists/{groceries}/shops", {"name": name})
    page = open_device(person, f"/list/{groceries}", viewport={"width": 320, "height": 568}).page
    page.get_by_role("button", name="Shop with this list").click()
    tabs = page.locator(".shopping-head .segment")
    expect(tabs).to_have_count(3)
    for tab in tabs.all():
        expect(tab).to_be_in_viewport(ratio=1)
