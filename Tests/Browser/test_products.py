"""A list remembers what a household buys, for all its members and devices."""

import json
import time
from datetime import datetime, timedelta

import profile_copy
import pytest
from clients import CommandLine
from device import Device, words
from playwright.sync_api import Locator, expect
from test_again import COUNT_TAPS, SMALL, grid
from waiting import equals

HABITS = """async ([name, rows]) => {
    const done = (it, event) =>
        new Promise((resolve) => it.addEventListener(event, () => resolve(it.result)));
    const database = await done(indexedDB.open(name), "success");
    const transaction = database.transaction("habit", "readwrite");
    for (const row of rows) transaction.objectStore("habit").put(row);
    await done(transaction, "complete");
    database.close();
}"""


def products(person, list_id: str) -> dict[str, dict]:
    return {
        each["name"]: each for each in person.call("GET", f"/lists/{list_id}/products")["products"]
    }


def uses(person, list_id: str) -> dict[str, int]:
    return {name: each["uses"] for name, each in products(person, list_id).items()}


def buy(person, list_id: str, *lines: str, **details: object) -> None:
    for line in lines:
        body = {"text": line, "checked": True, **details}
        person.remove(list_id, person.call("POST", f"/lists/{list_id}/items", body)["id"])


def offered(device: Device) -> list[str]:
    device.page.get_by_role("button", name="Buy again").click()
    expect(grid(device)).to_be_visible()
    names = grid(device).locator(".again-name").all_text_contents()
    grid(device).get_by_role("button", name="Close").click()
    return names


def product_editor(device: Device, name: str) -> Locator:
    device.page.get_by_role("dialog", name="Products").get_by_text(name, exact=True).click()
    return device.page.get_by_role("dialog", name=f"Edit {name}")


@pytest.mark.first_visit
def test_last_weeks_twenty_things_are_back_on_a_new_phone_with_their_details(
    open_device, device, person, other, measured
):
    list_id = person.create_list("Shopping")
    shop = person.call("POST", f"/lists/{list_id}/shops", {"name": "Market"})["id"]
    for number in range(1, 21):
        body = {"text": f"{number} tin no. {number}", "category": "Pantry"}
        person.call("POST", f"/lists/{list_id}/items", {**body, "shops": [shop], "checked": True})

    def details() -> list[tuple]:
        rows = person.read(list_id)["rows"]
        return sorted((row["text"], row["category"], row["shops"]) for row in rows)

    before = details()
    other.join(person.invite(list_id))
    device.open_list(list_id).choose("Clear completed")
    expect(device.told("Cleared 20 items")).to_be_visible()
    device.wait_saved()
    phone = open_device(other, f"/list/{list_id}", init=COUNT_TAPS, **SMALL)
    phone.wait_saved()
    assert offered(phone) == offered(device)
    phone.wait_installed()
    phone.go_offline()
    phone.page.reload()
    phone.page.get_by_role("button", name="Buy again").tap()
    grid(phone).get_by_role("button", name="Add all of these").tap()
    expect(grid(phone).get_by_role("status")).to_have_text(words("20 on the list"))
    grid(phone).get_by_role("button", name="Close").tap()
    taps = phone.page.evaluate("globalThis.taps")
    phone.go_online()
    phone.wait_saved()
    assert details() == before and taps <= 22
    measured(f"last week's 20 things are back in {taps} taps")


def test_done_shopping_leaves_what_was_not_found_and_can_be_undone(device, person, groceries):
    page = device.open_list(groceries).page
    device.wait_saved()
    device.go_offline()
    page.get_by_role("button", name="Shop with this list").click()
    shop = page.get_by_role("dialog", name="Groceries")
    expect(shop.get_by_role("button", name="Done shopping")).to_be_disabled()
    for name in "milk", "apples, 3":
        shop.get_by_role("checkbox", name=name).click()
        expect(shop.get_by_role("checkbox", name=name)).to_be_checked()
    shop.get_by_role("button", name="Done shopping").click()
    expect(shop).to_have_count(0)
    device.wait_sync("Offline · 4 waiting")
    device.go_online()
    device.wait_names("bread")
    expect(page.locator(".list-progress")).to_contain_text(words("0 of 1 done"))
    equals(lambda: uses(person, groceries), {"apples": 1, "milk": 1}, "both are remembered")
    device.undo("Cleared 2 items")
    device.wait_checked("apples")
    equals(lambda: uses(person, groceries), {}, "nothing was bought")


def test_progress_counts_this_trip_but_all_of_a_packing_list(device, person, groceries):
    packing = person.create_list("Packing")
    for name in "passport", "charger", "socks", "tent":
        person.add(packing, name, checked=name == "tent")
    person.edit(groceries, person.item(groceries, "milk")["id"], checked=True)
    progress = device.open_list(packing).page.locator(".list-progress")
    expect(progress).to_contain_text(words("1 of 4 done"))
    device.open_list(groceries)
    expect(progress).to_contain_text(words("1 of 3 done"))
    device.wait_installed()
    device.go_offline()
    device.context.clock.install(time=datetime.now() + timedelta(days=7))
    device.page.reload()
    expect(progress).to_contain_text(words("0 of 2 done"))
    ring = device.page.locator(".side-link", has_text="Groceries").get_by_role("progressbar")
    expect(ring).to_have_attribute("aria-valuenow", "0")
    expect(ring).to_have_attribute("aria-valuemax", "2")
    device.check("bread")
    expect(progress).to_contain_text(words("1 of 2 done"))
    device.open_list(packing)
    expect(progress).to_contain_text(words("1 of 4 done"))


def test_a_corrected_aisle_holds_for_the_other_person_and_every_way_of_adding(
    shared, person, other, groceries, tmp_path
):
    anna, bert = shared
    with anna.editor("milk") as form:
        form.get_by_role("textbox", name="Other category").fill("Cellar")
        form.get_by_role("button", name="Save", exact=True).click()
    anna.remove("milk")
    larder = CommandLine(other, tmp_path)
    for add in (
        lambda: bert.add("milk"),
        lambda: larder.run("add", "Groceries", "milk"),
        lambda: other.call("POST", f"/lists/{groceries}/items", {"text": "milk"}),
    ):
        bert.wait_names("bread", "apples")
        add()
        bert.wait_names("bread", "apples", "milk")
        bert.wait_saved()
        assert person.item(groceries, "milk")["category"] == "Cellar"
        person.remove(groceries, person.item(groceries, "milk")["id"])


def test_products_are_edited_merged_and_forgotten(device, person, groceries):
    buy(person, groceries, "500 g coffee", "cofee", "secret", "milk")
    device.open_list(groceries).choose("Products")
    dialog = device.page.get_by_role("dialog", name="Products")
    expect(dialog.get_by_role("listitem")).to_have_count(4)
    form = product_editor(device, "cofee")
    form.get_by_label("Name", exact=True).fill("Coffee")
    form.get_by_role("button", name="Merge").click()
    form = product_editor(device, "milk")
    form.get_by_label("Usual amount").fill("some")
    expect(form.get_by_role("button", name="Save")).to_be_disabled()
    form.get_by_label("Usual amount").fill("1.5 l")
    form.get_by_label("Note").fill("<b>whole</b>")
    device.page.go_back()
    expect(dialog.get_by_text("<b>whole</b>")).to_be_visible()
    for is_undone in True, False:
        product_editor(device, "secret").get_by_role("button", name="Forget").click()
        expect(dialog.get_by_role("listitem")).to_have_count(2)
        if is_undone:
            dialog.get_by_role("button", name="Undo", exact=True).click()
    dialog.get_by_role("searchbox").fill("COFEE")
    expect(dialog.get_by_role("listitem")).to_have_count(1)
    device.wait_saved()
    told = {
        name: (each["uses"], each["target"], each["aliases"])
        for name, each in products(person, groceries).items()
    }
    assert told == {"coffee": (2, 500, ["cofee"]), "milk": (1, 1500, [])}
    assert person.item(groceries, "milk")["note"] == "<b>whole</b>"


def test_a_browsers_habits_move_once_and_only_to_their_lists(device, person, groceries):
    private = person.create_list("Private")
    device.open_list(private).wait_saved()
    row = {"category": None, "count": 1, "at": time.time() * 1000, "lists": [groceries]}
    rows = [
        {**row, "name": "açúcar", "shown": "Açúcar", "category": "Despensa", "count": 7},
        {**row, "name": "salt, to taste", "shown": "salt, to taste"},
        {**row, "name": "cofee", "shown": "cofee", "isForgotten": True},
        {**row, "name": "ring", "shown": "ring", "lists": [private, "0" * 32]},
    ]
    device.page.evaluate(HABITS, [f"larder-{person.user}", rows])
    for _ in range(2):
        device.page.reload()
        device.wait_saved()
        assert uses(person, groceries) == {"Açúcar": 7, "cofee": 1, "salt": 1}
    assert uses(person, private) == {"ring": 1}
    known = products(person, groceries)
    assert known["cofee"]["hidden"] and known["Açúcar"]["category"] == "Despensa"
    assert profile_copy.table(device.page, person.user, "habit") == []


def test_the_command_line_manages_products_and_shops(person, groceries, tmp_path):
    larder = CommandLine(person, tmp_path)
    larder.run("shops", "Groceries", "--add", "Market")
    larder.run("add", "Groceries", "500 g coffee", "cofee", "tea", "--shop", "Market")
    larder.run("shops", "Groceries", "--rename", "Market", "--to", "Roastery")
    for command in "check", "rm":
        larder.run(command, "Groceries", "coffee", "cofee", "tea")
    larder.run("products", "Groceries", "--rename", "cofee", "--to", "coffee")
    larder.run("products", "Groceries", "--forget", "tea")
    larder.run("products", "Groceries", "--forget", "cofee")
    assert larder.run("products", "Groceries") == "2×  500 g coffee · Roastery\n"
    assert uses(person, groceries) == {"coffee": 2}
    assert products(person, groceries)["coffee"]["aliases"] == []
    larder.run("add", "Groceries", "coffee")
    larder.run("products", "Groceries", "--rename", "coffee", "--to", "espresso")
    assert person.item(groceries, "espresso")["quantity"]["target"] == 500
    larder.run("shops", "Groceries", "--remove", "Roastery")
    assert json.loads(larder.run("shops", "Groceries", "--json"))["shops"] == [{"id": "0" * 32}]


def test_the_command_line_dates_a_chore_by_its_days(person, groceries, tmp_path):
    larder = CommandLine(person, tmp_path)
    for command, every, repeat, weekday in [
        ("add", "Wednesday", "P1W", 2),
        ("edit", "Friday", "P1W", 4),
        ("edit", "other Tuesday", "P2W", 1),
    ]:
        larder.run(command, "Groceries", "bins", "--every", every)
        bins = person.item(groceries, "bins")
        assert (bins["repeat"], datetime.fromisoformat(bins["due"]).weekday()) == (repeat, weekday)


def test_a_chore_is_typed_and_edited_with_its_days(device, person, groceries):
    device.open_list(groceries).add_box().fill("bins every Monday and Thursday")
    device.add_box().press("Enter")
    expect(device.row("bins").locator(".plan-repeat")).to_have_text(
        words("every Monday and Thursday")
    )
    for press, days, told in [
        ("Sat", ["MO", "TH", "SA"], "every Mon, Thu and Sat"),
        ("every weekday", ["MO", "TU", "WE", "TH", "FR"], "every weekday"),
        ("every month", [], "every month"),
    ]:
        with device.editor("bins") as form:
            form.get_by_role("button", name=press, exact=True).click()
            form.get_by_role("button", name="Save", exact=True).click()
        expect(device.row("bins").locator(".plan-repeat")).to_have_text(words(told))
        device.wait_saved()
        assert person.item(groceries, "bins")["weekdays"] == days
    device.undo("Changed bins")
    expect(device.row("bins").locator(".plan-repeat")).to_have_text(words("every weekday"))
