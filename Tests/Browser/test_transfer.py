"""Moving and copying items to another list: offline, with undo, and when that list refuses them."""

from collections.abc import Callable

import pytest
from api import Person
from device import Device, words
from playwright.sync_api import expect
from waiting import equals

TITLE = "To another list"
# Keeps the app's writes waiting, as a long list would.
HOLD_STORAGE = """async () => {
    for (const { name } of await indexedDB.databases()) {
        const database = await new Promise((resolve) => {
            indexedDB.open(name).onsuccess = ({ target }) => resolve(target.result);
        });
        if (!database.objectStoreNames.contains("entry")) continue;
        const store = database.transaction("entry", "readwrite").objectStore("entry");
        const hold = () => window.isReleased || (store.count().onsuccess = hold);
        hold();
    }
}"""


def choose(device: Device, target: str, action: str) -> None:
    dialog = device.page.get_by_role("dialog", name=TITLE)
    dialog.get_by_role("radio", name=target).check()
    dialog.get_by_role("button", name=action, exact=True).click()
    expect(dialog).to_have_count(0)


def transfer(device: Device, name: str, target: str, action: str = "Move") -> None:
    with device.editor(name) as sheet:
        sheet.get_by_role("button", name=TITLE).click()
    choose(device, target, action)


def on_server(person: Person, expected: dict[str, list[str]]) -> None:
    equals(
        lambda: {key: person.names(key) for key in expected}, expected, "the server has the items"
    )


@pytest.fixture
def party(person: Person, other: Person) -> str:
    """An empty list of somebody else, which the person may edit."""
    list_id = other.create_list("Party")
    person.join(other.invite(list_id))
    return list_id


@pytest.fixture
def laptop(
    open_device: Callable[..., Device], person: Person, groceries: str, party: str
) -> Device:
    """It has both lists, and shows the groceries."""
    device = open_device(person, name="laptop").open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    device.wait_installed()
    return device


@pytest.mark.first_visit
def test_a_selection_moves_offline_with_its_details_and_outlives_the_tab(
    laptop: Device,
    person: Person,
    register: Callable[[str], Person],
    groceries: str,
    party: str,
) -> None:
    uninvited = register("carl")
    uninvited.join(person.invite(groceries))
    person.edit(groceries, person.item(groceries, "milk")["id"], assignee=uninvited.user)
    person.edit(
        groceries,
        person.item(groceries, "apples")["id"],
        note="red",
        category="Fruit",
        acquire=1,
        assignee=person.user,
        due="2037-01-02",
    )
    expect(laptop.row("apples")).to_contain_text("red")
    before = {fact[0]: fact for fact in person.facts(groceries)}
    laptop.go_offline()
    laptop.choose("Select several")
    for name in "apples", "milk":
        laptop.name_button(name).click()
    laptop.page.get_by_role("toolbar").get_by_role("button", name=TITLE).click()
    choose(laptop, "Party", "Move")
    expect(laptop.told("Moved 2 items to Party")).to_be_visible()
    expect(laptop.page.get_by_role("toolbar")).to_have_count(0)
    laptop.crash()
    laptop.reopen(f"/list/{groceries}")
    laptop.wait_names("bread")
    laptop.open_list(party).wait_names("milk", "apples")
    laptop.go_online()
    on_server(person, {groceries: ["bread"], party: ["milk", "apples"]})
    assert person.facts(party) == [before["milk"], before["apples"]]
    apples = person.item(party, "apples")
    assert (apples["assignee"], apples["due"]) == (person.user, "2037-01-02")
    assert person.item(party, "milk")["assignee"] is None


def test_a_copy_shows_as_running_until_it_is_stored_also_in_a_dialog_that_is_opened_again(
    laptop: Device, person: Person, party: str
) -> None:
    dialog = laptop.page.get_by_role("dialog", name=TITLE)
    copy = dialog.get_by_role("button", name="Copy", exact=True)

    def open_dialog() -> None:
        with laptop.editor("milk") as sheet:
            sheet.get_by_role("button", name=TITLE).click()
        expect(dialog).to_be_visible()

    open_dialog()
    laptop.page.evaluate(HOLD_STORAGE)
    copy.click()
    expect(copy).to_have_attribute("aria-busy", "true")
    laptop.page.keyboard.press("Escape")
    expect(dialog).to_have_count(0)
    open_dialog()
    expect(copy).to_be_disabled()
    laptop.page.evaluate("window.isReleased = true")
    expect(dialog).to_have_count(0)
    on_server(person, {party: ["milk"]})


def test_moves_and_copies_are_undone_before_and_after_a_sync(
    laptop: Device, person: Person, groceries: str, party: str
) -> None:
    before = person.facts(groceries)
    untouched = {groceries: ["milk", "bread", "apples"], party: []}
    transfer(laptop, "apples", "Party", "Copy")
    on_server(person, {**untouched, party: ["apples"]})
    laptop.undo("Copied apples to Party")
    on_server(person, untouched)
    laptop.go_offline()
    transfer(laptop, "milk", "Party")
    laptop.wait_names("bread", "apples")
    laptop.undo("Moved milk to Party")
    laptop.wait_names("milk", "bread", "apples")
    laptop.go_online()
    laptop.wait_saved()
    on_server(person, untouched)
    laptop.page.get_by_role("button", name="Redo", exact=True).click()
    on_server(person, {groceries: ["bread", "apples"], party: ["milk"]})
    laptop.undo("Moved milk to Party")
    on_server(person, untouched)
    assert person.facts(groceries) == before


@pytest.mark.parametrize("refusal", ["removed", "viewer", "trashed"])
def test_an_item_that_the_other_list_refuses_never_leaves(
    laptop: Device,
    person: Person,
    other: Person,
    groceries: str,
    party: str,
    refusal: str,
) -> None:
    milk = person.item(groceries, "milk")
    laptop.go_offline()
    transfer(laptop, "milk", "Party")
    laptop.wait_names("bread", "apples")
    if refusal == "removed":
        other.remove_member(party, person.user)
    elif refusal == "viewer":
        other.call("PUT", f"/lists/{party}/members/{person.user}", {"role": "viewer"})
    else:
        other.call("DELETE", f"/lists/{party}")
    laptop.go_online()
    laptop.wait_names("milk", "bread", "apples")
    laptop.page.locator(".banners").get_by_role("button", name="Details").click()
    told = laptop.page.locator(".set-aside li")
    expect(told).to_have_count(1)
    expect(told).to_contain_text(words("It is still on Groceries"))
    expect(told).to_contain_text("in the trash" if refusal == "trashed" else "can no longer change")
    now = person.item(groceries, "milk")
    if refusal == "trashed":
        # The item notes that it has a copy there, in case that list is restored.
        assert now.pop("updatedAt") >= milk.pop("updatedAt")
    assert now == milk


def test_a_wrong_clock_and_an_edit_meanwhile_lose_nothing(
    laptop: Device, person: Person, groceries: str, party: str
) -> None:
    """The clock makes the device redo its operations. The edit follows its item."""
    laptop.go_offline()
    laptop.page.evaluate("() => { const now = Date.now; Date.now = () => now() + 3_600_000; }")
    laptop.add("eggs")
    for name in "eggs", "milk":
        transfer(laptop, name, "Party")
    person.edit(groceries, person.item(groceries, "milk")["id"], note="oat")
    laptop.go_online()
    on_server(person, {groceries: ["bread", "apples"], party: ["eggs", "milk"]})
    laptop.wait_names("bread", "apples")
    assert person.item(party, "milk")["note"] == "oat"


def test_shops_go_by_name_and_an_undo_that_is_refused_loses_nothing(
    laptop: Device, person: Person, groceries: str, party: str
) -> None:
    for list_id, name in (party, "market"), (groceries, "Market"):
        laptop.open_list(list_id).choose("Shops")
        dialog = laptop.page.get_by_role("dialog")
        dialog.get_by_role("button", name="Add a shop").click()
        dialog.get_by_role("textbox").fill(name)
        dialog.get_by_role("textbox").press("Enter")
        expect(dialog.get_by_role("listitem")).to_have_count(2)
        dialog.get_by_role("button", name="Close").click()
    with laptop.editor("milk") as sheet:
        sheet.get_by_role("button", name="Market").click()
        sheet.get_by_role("button", name=TITLE).click()
    choose(laptop, "Party", "Move")
    on_server(person, {groceries: ["bread", "apples"], party: ["milk"]})
    laptop.go_offline()
    laptop.undo("Moved milk to Party")
    person.call("DELETE", f"/lists/{groceries}")
    laptop.go_online()
    laptop.open_list(party).wait_names("milk")
    with laptop.editor("milk") as sheet:
        expect(sheet.get_by_role("button", name="market")).to_have_attribute("aria-pressed", "true")
    assert person.names(party) == ["milk"]
