"""Whole lists: pinning, archiving, trash, copies, templates and renaming, and the progress that the
dashboard shows."""
import re

import menus
import pytest
from conftest import PHONE
from device import Device, words
from playwright.sync_api import Locator, expect
from waiting import equals


def card(device: Device, name: str) -> Locator:
    """The card of a list on the dashboard."""
    return device.page.get_by_role("main").get_by_role("listitem").filter(has=device.page.get_by_role("link", name=name, exact=True))


def shown(device: Device) -> list[str]:
    """The names of the lists in the open section, in their order."""
    return device.page.get_by_role("main").get_by_role("listitem").get_by_role("link").all_text_contents()


def open_section(device: Device, name: str) -> None:
    device.open("/")
    tab = device.page.get_by_role("navigation", name="Kinds of lists").get_by_role("link", name=re.compile(f"^{name}"))
    tab.click()
    expect(device.page.get_by_role("heading", level=1, name=name)).to_be_visible()


def choose_of(device: Device, name: str, command: str) -> None:
    """Chooses a command from the menu of the list's card."""
    card(device, name).get_by_role("button", name=re.compile("^Actions for ")).click()
    menus.entry(device.page, command).click()


def give_name(device: Device, dialog: str, name: str | None, action: str = "Create") -> str:
    """Fills in a dialog that asks for a name. None accepts the name that it suggests.
    Returns the name."""
    frame = device.page.get_by_role("dialog", name=dialog)
    field = frame.get_by_label("Name of the list")
    if name is not None:
        field.fill(name)
    given = field.input_value()
    frame.get_by_role("button", name=action, exact=True).click()
    expect(frame).to_be_hidden()
    return given


@pytest.fixture
def begun(person, groceries) -> str:
    """A list in use: milk is ticked off, one of three apples is taken, and bread has a
    category and a note."""
    ids = {item["name"]: item["id"] for item in person.items(groceries)}
    person.edit(groceries, ids["milk"], checked=True)
    person.edit(groceries, ids["apples"], acquire=1)
    person.edit(groceries, ids["bread"], category="Bakery", note="the dark one")
    return groceries


HALF_WAY = [
    ("milk", True, None, None, None, None, None), ("bread", False, None, None, None, "Bakery", "the dark one"),
    ("apples", False, 3, 1, None, None, None),
]
UNTOUCHED = [
    ("milk", False, None, None, None, None, None), ("bread", False, None, None, None, "Bakery", "the dark one"),
    ("apples", False, 3, 0, None, None, None),
]


# Sections


def test_a_pinned_list_comes_first_on_all_of_the_persons_devices_and_on_nobody_elses(device, second_device, other_device, person, other):
    """Lists stay in the order in which they were made, whatever changes in them. Once a list is
    unpinned it returns to its old place."""
    old = person.create_list("Old")
    new = person.create_list("New")
    for made in old, new:
        other.join(person.invite(made))
    person.add(old, "milk")
    for one in device, second_device, other_device:
        expect(card(one, "Old").get_by_text("1 to go")).to_be_visible()
        equals(lambda: shown(one), ["Old", "New"], "the one that was made first is first")
    choose_of(device, "New", "Pin")
    for one in device, second_device:
        equals(lambda: shown(one), ["New", "Old"], f"it is first on {one.name}")
        expect(card(one, "New").get_by_text("Pinned")).to_have_count(1)
    device.wait_saved()
    other_device.page.reload()
    equals(lambda: shown(other_device), ["Old", "New"], "the other person has not pinned it")
    choose_of(second_device, "New", "Unpin")
    for one in device, second_device:
        equals(lambda: shown(one), ["Old", "New"], f"it is where it was on {one.name}")


def test_a_desktop_begins_with_the_list_that_was_open_last(device, open_device, person, groceries):
    """The overview is one press away, Back leads there, and it stays when it is loaded again. A phone
    begins with the overview."""
    heading = device.page.get_by_role("heading", level=1)
    device.open_list(groceries)
    device.page.goto(device.url)
    expect(heading).to_have_text("Groceries")
    device.page.go_back()
    expect(heading).to_have_text("Lists")
    device.page.reload()
    expect(heading).to_have_text("Lists")
    phone = open_device(person, name="phone", viewport=PHONE)
    phone.open_list(groceries)
    phone.page.goto(phone.url)
    expect(phone.page.get_by_role("heading", level=1)).to_have_text("Lists")


def test_an_archived_list_lies_in_the_archive_until_it_is_taken_out(device, second_device, other_device, person, other, groceries):
    """It moves to the archive on all devices of this person. Other members still have it
    among their lists."""
    other.join(person.invite(groceries))
    person.create_list("Party")
    for one in device, second_device:
        equals(lambda: sorted(shown(one)), ["Groceries", "Party"], "both are in use")
    choose_of(device, "Groceries", "Archive")
    sidebar = device.page.get_by_role("navigation", name="Lists", exact=True)
    expect(sidebar.get_by_role("link", name=re.compile("Party"))).to_be_visible()
    expect(sidebar.get_by_role("link", name=re.compile("Groceries"))).to_have_count(0)
    for one in device, second_device:
        equals(lambda: shown(one), ["Party"], f"{one.name} has the other one alone")
        open_section(one, "Archive")
        equals(lambda: shown(one), ["Groceries"], f"{one.name} has it in the archive")
    device.wait_saved()
    assert person.read(groceries)["trashed"] is False
    other_device.page.reload()
    equals(lambda: shown(other_device), ["Groceries"], "the other person has it as before")

    choose_of(second_device, "Groceries", "Take out of the archive")
    for one in device, second_device:
        equals(lambda: shown(one), [], f"the archive of {one.name} is empty")
        open_section(one, "Lists")
        equals(lambda: sorted(shown(one)), ["Groceries", "Party"], f"both are in use on {one.name} again")


def test_a_list_in_the_trash_is_not_in_use_and_cannot_be_changed_until_it_is_restored(device, person, groceries):
    """The server has it in the trash too. After it was restored it can be used as before."""
    person.create_list("Party")
    equals(lambda: sorted(shown(device)), ["Groceries", "Party"], "both are in use")
    choose_of(device, "Groceries", "Move to trash")
    equals(lambda: shown(device), ["Party"], "it is gone from the lists")
    equals(lambda: person.read(groceries)["trashed"], True, "the server has it in the trash")
    device.open(f"/list/{groceries}")
    expect(device.page.get_by_text("This list is in the trash.")).to_be_visible()
    expect(device.name_button("milk")).to_be_visible()
    expect(device.add_box()).to_have_count(0)
    expect(device.checkbox("milk")).to_have_count(0)

    open_section(device, "Trash")
    equals(lambda: shown(device), ["Groceries"], "it is in the trash")
    card(device, "Groceries").get_by_role("button", name="Restore", exact=True).click()
    equals(lambda: shown(device), [], "the trash is empty")
    equals(lambda: person.read(groceries)["trashed"], False, "the server has it in use")
    open_section(device, "Lists")
    card(device, "Groceries").get_by_role("link").click()
    device.add("coffee")
    device.wait_names("milk", "bread", "apples", "coffee")
    equals(lambda: person.names(groceries), ["milk", "bread", "apples", "coffee"], "it is used again")


def test_a_shared_list_goes_to_the_trash_for_everyone_after_a_question(device, other_device, person, other, groceries):
    """Cancelling the question leaves the list where it is. Confirming moves it to the trash for
    both people, and restoring it brings it back for both."""
    other.join(person.invite(groceries))
    for one in device, other_device:
        equals(lambda: shown(one), ["Groceries"], f"{one.name} has it")
        one.wait_live()
    expect(card(device, "Groceries").get_by_text("2 people")).to_have_count(1)
    question = device.page.get_by_role("dialog", name=words("Move “Groceries” to the trash?"))
    choose_of(device, "Groceries", "Move to trash")
    question.get_by_role("button", name="Cancel").click()
    expect(question).to_be_hidden()
    assert shown(device) == ["Groceries"]
    choose_of(device, "Groceries", "Move to trash")
    question.get_by_role("button", name="Move to trash").click()
    for one in device, other_device:
        equals(lambda: shown(one), [], f"it is gone from the lists of {one.name}")
    open_section(device, "Trash")
    card(device, "Groceries").get_by_role("button", name="Restore", exact=True).click()
    equals(lambda: shown(other_device), ["Groceries"], "the other person has it again")


def test_lists_in_the_trash_are_deleted_for_good_after_a_question(device, person, groceries):
    """Cancelling deletes nothing. One list goes by its menu, the others by emptying the trash, and
    the device keeps no copy."""
    party, diary = person.create_list("Party"), person.create_list("Diary")
    for trashed in party, diary:
        person.call("PATCH", f"/lists/{trashed}", {"trashed": True})
    open_section(device, "Trash")
    equals(lambda: shown(device), ["Party", "Diary"], "both are in the trash")

    def on_server() -> set[str]:
        return {one["name"] for one in person.call("GET", "/lists")["lists"]}

    question = device.page.get_by_role("dialog")
    choose_of(device, "Party", "Delete for good")
    question.get_by_role("button", name="Cancel").click()
    expect(question).to_be_hidden()
    assert on_server() == {"Groceries", "Party", "Diary"}
    choose_of(device, "Party", "Delete for good")
    question.get_by_role("button", name="Delete for good").click()
    done = device.page.get_by_text("The server forgets the last of it by")
    expect(done).to_be_visible()
    assert shown(device) == ["Diary"]

    # The shelf may change before the device has removed its copy, which the next notice tells.
    device.page.reload()
    device.page.get_by_role("button", name="Empty trash").click()
    expect(question).to_contain_text("Diary")
    question.get_by_role("button", name="Delete for good").click()
    expect(done).to_be_visible()
    expect(device.page.get_by_text("The trash is empty")).to_be_visible()
    assert on_server() == {"Groceries"}
    device.open(f"/list/{diary}")
    expect(device.page.get_by_role("heading", level=1)).to_be_visible()
    expect(device.page.get_by_text("Diary")).to_have_count(0)


# Copies and templates


def test_a_list_is_duplicated(device, person, begun):
    """The copy has all items in their order, with all their fields. What is ticked or taken is
    copied if that is chosen. The original does not change."""
    device.open_list(begun)
    device.wait_names("milk", "bread", "apples")
    device.choose("Duplicate")
    dialog = device.page.get_by_role("dialog", name="Duplicate")
    keep = dialog.get_by_role("checkbox", name="Keep what is ticked off")
    expect(keep).not_to_be_checked()
    keep.check()
    assert give_name(device, "Duplicate", None, "Duplicate") == "Groceries (copy)"
    expect(device.page.get_by_role("heading", level=1, name="Groceries (copy)")).to_be_visible()
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    copy = person.lists()["Groceries (copy)"]
    assert device.page.url.endswith(copy)
    assert person.facts(copy) == HALF_WAY
    device.check("bread")
    device.wait_saved()
    assert person.item(copy, "bread")["checked"]
    assert person.facts(begun) == HALF_WAY


def test_a_template_makes_a_new_list_or_adds_to_one_that_is_there(device, second_device, person, begun):
    """Saving one leaves the person in their list. What it adds is not on the list twice, and a list
    made from it is independent of it."""
    device.open_list(begun)
    device.wait_names("milk", "bread", "apples")
    device.choose("Save as template")
    give_name(device, "Save as template", "Weekly", "Save")
    expect(device.page.get_by_text(words("Weekly is saved as a template"))).to_be_visible()
    expect(device.page.get_by_role("heading", level=1, name="Groceries")).to_be_visible()
    device.page.get_by_role("region", name="Notifications").get_by_role("button", name="Open").click()
    expect(device.page.get_by_role("heading", level=1, name="Weekly")).to_be_visible()
    device.wait_saved()
    template = device.page.url.rsplit("/", 1)[1]

    open_section(second_device, "Templates")
    card(second_device, "Weekly").get_by_role("button", name="Use template").click()
    assert give_name(second_device, "Use template", None) == "Weekly"
    second_device.wait_names("milk", "bread", "apples")
    made = second_device.page.url.rsplit("/", 1)[1]
    second_device.check("milk")
    second_device.wait_saved()
    assert person.facts(template) == UNTOUCHED
    assert person.facts(made) == [("milk", True, *UNTOUCHED[0][2:]), *UNTOUCHED[1:]]

    person.remove(begun, person.item(begun, "bread")["id"])
    open_section(device, "Templates")
    card(device, "Weekly").get_by_role("button", name="Use template").click()
    dialog = device.page.get_by_role("dialog", name="Use template")
    dialog.get_by_label("Name").fill("Another week")
    dialog.get_by_text("Existing list").click()
    dialog.get_by_text("New list").click()
    expect(dialog.get_by_label("Name")).to_have_value("Another week")
    dialog.get_by_text("Existing list").click()
    dialog.get_by_label("Add to").select_option(label="Groceries")
    dialog.get_by_role("button", name="Add", exact=True).click()
    expect(device.page.get_by_role("heading", level=1, name="Groceries")).to_be_visible()
    device.wait_saved()
    device.wait_names("milk", "bread", "apples")
    equals(lambda: len(person.facts(begun)), 4, "the template's wish for apples is recorded too")
    assert all(fact in person.facts(begun) for fact in (UNTOUCHED[0], UNTOUCHED[1], HALF_WAY[2]))
    assert "4 apples" in [row["text"] for row in person.read(begun)["rows"]], "one is taken, and three are wanted"


def test_a_new_list_is_shared_with_the_people_of_another_one(device, other_device, person, other, begun):
    """They have it at once, with the role that they had, see who added them, and may leave. It can
    start with a template, which can also become a normal list."""
    other.join(person.invite(begun))
    device.open_list(begun)
    device.wait_names("milk", "bread", "apples")
    device.choose("Save as template")
    give_name(device, "Save as template", "Weekly", "Save")
    device.page.get_by_role("button", name="New list").click()
    dialog = device.page.get_by_role("dialog", name="New list")
    dialog.get_by_label("Start with").select_option(label="Weekly")
    dialog.get_by_label("Share with").select_option(label=other.username)
    give_name(device, "New list", "Saturday")
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    assert person.facts(person.lists()["Saturday"]) == UNTOUCHED

    card(other_device, "Saturday").get_by_role("link").click()
    other_device.wait_names("milk", "bread", "apples")
    other_device.check("milk")
    device.wait_checked("milk")
    device.choose("History")
    history = device.page.get_by_role("dialog", name="History")
    expect(history.get_by_text(words(f"added “{other.username}”: Can edit"))).to_be_visible()
    history.get_by_role("button", name="Close", exact=True).click()
    other_device.choose("Share")
    sheet = other_device.page.get_by_role("dialog", name="Share")
    expect(sheet.get_by_role("listitem").filter(has_text=other.username)).to_contain_text(words(f"added by {person.username}"))
    sheet.get_by_role("button", name="Leave list").click()
    other_device.page.get_by_role("dialog", name=re.compile("^Leave ")).get_by_role("button", name="Leave list").click()
    equals(lambda: shown(other_device), ["Groceries"], "they have left")

    open_section(device, "Templates")
    choose_of(device, "Weekly", "Make it a normal list")
    equals(lambda: shown(device), [], "there is no template any more")
    open_section(device, "Lists")
    equals(lambda: sorted(shown(device)), ["Groceries", "Saturday", "Weekly"], "it is in use")


def test_a_list_is_renamed_for_everyone(device, other_device, person, other, groceries):
    """The command is in the menu on the dashboard. An empty name is refused with a message."""
    other.join(person.invite(groceries))
    for one in device, other_device:
        equals(lambda: shown(one), ["Groceries"], f"{one.name} has it")
    choose_of(device, "Groceries", "Rename")
    dialog = device.page.get_by_role("dialog", name="Rename")
    expect(dialog.get_by_label("Name of the list")).to_have_value("Groceries")
    dialog.get_by_label("Name of the list").fill("  ")
    dialog.get_by_role("button", name="Save").click()
    expect(dialog.get_by_text("Enter a name.")).to_be_visible()
    give_name(device, "Rename", "Market", "Save")
    for one in device, other_device:
        equals(lambda: shown(one), ["Market"], f"{one.name} shows the new name")
    equals(lambda: list(person.lists()), ["Market"], "the server has it")
    device.page.reload()
    equals(lambda: shown(device), ["Market"], "it is still so")


# Progress


def test_the_dashboard_tells_how_far_a_list_is_and_follows_another_person_live(device, person, other, groceries):
    """The card shows how many items are open and how many are done, and follows every change."""
    other.join(person.invite(groceries))
    ids = {item["name"]: item["id"] for item in person.items(groceries)}
    equals(lambda: shown(device), ["Groceries"], "the list is there")
    device.wait_live()

    def tells(told: str, done: int, count: int) -> None:
        expect(card(device, "Groceries").get_by_text(told, exact=True)).to_be_visible()
        bar = card(device, "Groceries").get_by_role("progressbar", name=words(f"{done} of {count} done"))
        expect(bar).to_have_attribute("aria-valuenow", str(done))
    tells("3 to go", 0, 3)
    other.edit(groceries, ids["milk"], checked=True)
    tells("2 to go", 1, 3)
    other.edit(groceries, ids["bread"], checked=True)
    other.edit(groceries, ids["apples"], checked=True)
    tells("All done", 3, 3)
    other.edit(groceries, ids["milk"], checked=False)
    tells("1 to go", 2, 3)
    other.add(groceries, "coffee")
    tells("2 to go", 2, 4)
    for item in person.items(groceries):
        other.remove(groceries, item["id"])
    tells("Nothing on it yet", 0, 0)


# Arrival

SLOW_NOTES = """
const put = IDBObjectStore.prototype.put;
IDBObjectStore.prototype.put = function (value, ...rest) {
    const request = put.call(this, value, ...rest);
    if (this.name !== "device") return request;
    const isNoted = value.syncedAt !== globalThis.syncedAt;
    globalThis.syncedAt = value.syncedAt;
    if (globalThis.holds && isNoted) {
        globalThis.isNoting = true;
        const wait = () => { if (globalThis.holds) this.count().onsuccess = wait; };
        wait();
    }
    return request;
};
"""


def test_a_list_that_appears_while_the_end_of_an_exchange_is_noted_is_fetched(open_device, person, other, groceries):
    """A person without lists joins one elsewhere, just while their device notes the end of a sync.
    The list appears without another action."""
    token = person.invite(groceries)
    device = open_device(None, init=SLOW_NOTES)
    heard = []
    device.page.on("websocket", lambda socket: socket.on("framereceived", lambda frame: heard.append(str(frame))))
    device.person = other
    device.log_in()
    device.wait_live()
    device.page.evaluate("globalThis.holds = true")
    device.sync_button().click()
    # While a sync is under way already, the button does nothing, and that one is held.
    device.page.get_by_role("dialog", name="Sync").get_by_role("button", name="Sync now").dispatch_event("click")
    equals(lambda: device.page.evaluate("globalThis.isNoting ?? false"), True, "the end of the exchange is being noted")
    other.join(token)
    equals(lambda: device.page.evaluate("0") == 0 and any(groceries in frame for frame in heard), True, "the device hears of the list")
    device.page.evaluate("globalThis.holds = false")
    device.page.get_by_role("dialog", name="Sync").get_by_role("button", name="Close").click()
    equals(lambda: shown(device), ["Groceries"], "the list is there", within=5)
