"""The app does what people mean: when they add something that is on the list already, type amounts
in their own way, or tap where a notice might appear."""

import menus
import pytest
from device import words
from playwright.sync_api import expect
from settling import fire_timers
from waiting import equals, eventually

SMALL = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}

# Finds the controls that are covered by a notice, by testing a grid of points on it.
COVERED = """() => {
    const notices = [...document.querySelectorAll(".toast, .told")];
    const tappable = "button, a, input, textarea, select, [role=option], [role=menuitem]";
    return notices.flatMap((notice) => {
        const { left, top, width, height } = notice.getBoundingClientRect();
        const points = [0.02, 0.25, 0.5, 0.75, 0.98].flatMap((x) => [0.1, 0.5, 0.9].map((y) => [left + x * width, top + y * height]));
        const under = points.flatMap(([x, y]) => {
            const all = document.elementsFromPoint(x, y);
            return all.slice(all.findIndex((element) => notice.contains(element))).map((element) => element.closest(tappable));
        });
        return [...new Set(under)].filter((element) => element && !notice.contains(element)).map((element) => element.outerHTML.slice(0, 120));
    });
}"""


# Keeps everybody else from writing to the app's databases for half a second.
BUSY_DISK = """async () => {
    for (const { name } of await indexedDB.databases()) {
        const opening = indexedDB.open(name);
        const database = await new Promise((done) => { opening.onsuccess = () => done(opening.result); });
        const stores = [...database.objectStoreNames];
        if (stores.length === 0) { database.close(); continue; }
        const store = database.transaction(stores, "readwrite").objectStore(stores[0]);
        const end = performance.now() + 500;
        const read = () => { store.count().onsuccess = () => { if (performance.now() < end) read(); else database.close(); }; };
        read();
    }
}"""


@pytest.fixture
def phone(open_device, person, groceries):
    """A small phone with the list open."""
    device = open_device(person, f"/list/{groceries}", name="small phone", **SMALL)
    device.wait_names("milk", "bread", "apples")
    return device


@pytest.fixture
def party(phone, person) -> str:
    """Another list of the person, whose items the app suggests."""
    party = person.create_list("Party")
    for name in "chocolate", "chocolate cake", "chocolate milk":
        person.add(party, name)
    phone.wait_saved()
    expect(phone.page.locator(".back-link")).to_be_visible()
    equals(lambda: len(person.items(party)), 3, "the other list is there")
    return party


def add(device, text: str) -> None:
    box = device.add_box()
    box.fill(text)
    box.press("Enter")
    expect(box).to_have_value("")


def amount(person, list_id: str, name: str) -> tuple:
    item = person.item(list_id, name)
    return item.get("quantity", {}).get("target"), item["unit"]


# Notices and Undo


def test_a_tap_on_a_suggestion_adds_it_and_undoes_nothing(phone, party, person, groceries):
    """No notice covers the suggestions after an item was added, ticked off or removed."""
    # Without the question the page does not scroll, so nothing lies behind its header.
    person.call("PATCH", f"/lists/{groceries}", {"kind": "shopping"})
    expect(phone.page.locator(".kind-question")).to_have_count(0)
    add(phone, "butter")
    phone.check("bread")
    expect(phone.page.locator(".toast, .told")).to_have_count(0, timeout=1_000)
    phone.remove("milk")
    expect(phone.told("Removed milk")).to_be_visible()
    phone.add_box().fill("choc")
    option = phone.page.get_by_role("option", name="chocolate cake")
    expect(option).to_be_visible()
    assert phone.page.evaluate(COVERED) == []
    option.tap()
    expect(phone.name_button("chocolate cake")).to_be_visible()
    phone.wait_names("bread", "apples", "butter", "chocolate cake")


def test_a_notice_of_a_removal_covers_no_menu_and_no_editor(phone):
    """The notice covers neither "Move to trash" nor "Save", and disappears after four seconds."""
    phone.remove("milk")
    expect(phone.told("Removed milk")).to_be_visible()
    phone.page.get_by_role("button", name="More for this list").tap()
    expect(menus.entry(phone.page, "Move to trash")).to_be_visible()
    assert phone.page.evaluate(COVERED) == []
    phone.page.keyboard.press("Escape")
    with phone.editor("apples") as form:
        assert phone.page.evaluate(COVERED) == []
        form.get_by_role("button", name="Save", exact=True).tap()
    expect(phone.page.locator(".told")).to_have_count(0, timeout=6_000)


def test_a_message_makes_way_for_suggestions(phone, party):
    """Messages such as "Copied" stay for eight seconds, at the place where suggestions open."""
    phone.context.grant_permissions(["clipboard-read", "clipboard-write"])
    phone.choose("Export")
    phone.page.get_by_role("dialog", name="Export").get_by_role("button", name="Copy").tap()
    message = phone.page.locator(".toast")
    expect(message).to_have_css("opacity", "1")
    phone.add_box().fill("choc")
    expect(phone.page.get_by_role("option", name="chocolate cake")).to_be_visible()
    assert phone.page.evaluate(COVERED) == []
    expect(message).to_have_css("opacity", "0")


def test_undo_in_the_head_takes_back_the_last_thing_whatever_it_was(phone, person, groceries):
    """The button undoes step by step like Ctrl+Z, and Redo repeats a step."""
    add(phone, "butter")
    phone.check("bread")
    phone.remove("milk")
    phone.undo("Removed milk")
    phone.undo("Ticked off bread")
    phone.page.get_by_role("button", name="Redo", exact=True).tap()
    phone.undo("Ticked off bread")
    phone.undo("Added butter")
    phone.wait_names("milk", "bread", "apples")
    assert not phone.is_checked("bread")
    equals(lambda: person.names(groceries), ["milk", "bread", "apples"], "the server has it so")


def test_a_list_in_the_trash_comes_back_by_undo_on_the_dashboard(phone, groceries):
    """The list is no longer open, so its own Undo button is gone."""
    phone.choose("Move to trash")
    expect(phone.told("Moved Groceries to the trash")).to_be_visible()
    assert phone.page.evaluate(COVERED) == []
    phone.undo("Moved Groceries to the trash")
    expect(phone.page.get_by_role("main").get_by_role("link", name="Groceries")).to_be_visible()


# Amounts


def test_the_editor_says_what_it_cannot_take(device, person, groceries):
    """The message is beside the field, and the editor stays open. If the person closes it, a notice
    names the item that the amount was for."""
    device.open_list(groceries)
    with device.editor("apples") as form:
        field = form.get_by_role("textbox", name="Amount")
        field.fill("many")
        field.press("Enter")
        expect(field).to_have_accessible_description("Enter an amount such as 3, ½, 2–3 or 1.5 kg.")
        expect(form.get_by_role("button", name="Save", exact=True)).to_be_disabled()
        form.get_by_role("button", name="Close").click()
    notice = device.page.get_by_role("region", name="Notifications")
    expect(notice).to_contain_text("apples, many: Enter an amount")
    assert amount(person, groceries, "apples") == (3, None)


# Adding what is on the list already


def test_adding_a_ticked_item_opens_it_again(device, person, groceries):
    """The item gets the typed amount and is visible although the completed items are hidden. There
    is still only one."""
    device.open_list(groceries)
    for name in "milk", "bread":
        device.check(name)
    device.wait_saved()
    device.hold_highlights()
    add(device, "2 l Milk")
    expect(device.row("milk")).to_contain_class("item-added")
    add(device, "bread")
    equals(lambda: sorted(device.names()), ["apples", "bread", "milk"], "both are in sight")
    device.wait_saved()
    assert person.names(groceries) == ["milk", "bread", "apples"]
    assert not any(item["checked"] for item in person.items(groceries))
    assert amount(person, groceries, "milk") == (2, "l")


def test_the_end_of_one_highlight_does_not_end_the_next(device, groceries):
    device.open_list(groceries)
    device.hold_highlights()
    add(device, "tea")
    find = "[...larderActivity.timers].find(({ name }) => name === 'highlight')"
    eventually(lambda: device.page.evaluate(f"Boolean(globalThis.firstTimer = {find})"), "tea is highlighted")
    add(device, "rice")
    expect(device.row("rice")).to_contain_class("item-added")
    device.page.evaluate("firstTimer.fire()")
    device.check("milk")
    expect(device.row("rice")).to_contain_class("item-added")
    fire_timers(device.page, "highlight")
    expect(device.row("rice")).not_to_contain_class("item-added")


def test_adding_an_open_item_points_to_it(device, person):
    """The item is scrolled into view and highlighted. With an amount it gets a row of its own."""
    list_id = person.create_list("Camping")
    for name in ["tent", *(f"thing {letter}" for letter in "abcdefghijklmnopqrstuvwxyz")]:
        person.add(list_id, name)
    device.open_list(list_id)
    expect(device.row("tent")).to_have_attribute("aria-setsize", "27")
    device.page.mouse.wheel(0, 4_000)
    expect(device.row("tent")).not_to_be_in_viewport()
    device.hold_highlights()
    add(device, "Tent")
    expect(device.row("tent")).to_be_in_viewport()
    assert "item-added" in device.row("tent").get_attribute("class")
    expect(device.page.get_by_role("status").filter(has_text=words("tent is on the list already"))).to_have_count(1)
    expect(device.row("tent")).to_have_attribute("aria-setsize", "27")
    add(device, "2 tent")
    expect(device.amount("tent")).to_have_text("2")
    expect(device.row("tent").last).to_have_attribute("aria-setsize", "28")
    device.wait_saved()
    assert [item.get("quantity", {}).get("target") for item in person.items(list_id) if item["name"].lower() == "tent"] == [None, 2]


def test_bread_three_times_is_one_bread(device, person):
    """Case makes no difference, nor does a disk that is slower than whoever types."""
    list_id = person.create_list("Groceries")
    device.open_list(list_id)
    device.page.evaluate(BUSY_DISK)
    for name in "bread", "bread", "Bread":
        add(device, name)
    expect(device.name_button("bread")).to_be_visible()
    device.wait_saved()
    assert person.names(list_id) == ["bread"]


# Screens


def test_a_slash_opens_the_search_of_the_dashboard(device, groceries):
    """It works with a single list too. Escape clears the search."""
    page = device.page
    expect(page.get_by_role("main").get_by_role("link", name="Groceries")).to_be_visible()
    search = page.get_by_role("searchbox", name="Search lists and items")
    expect(search).to_have_count(0)
    page.keyboard.press("/")
    expect(search).to_be_focused()
    page.keyboard.type("groc")
    expect(page.get_by_role("main").get_by_role("link", name="Groceries")).to_be_visible()
    page.keyboard.press("Escape")
    expect(search).to_have_value("")


def test_the_trash_and_the_archive_offer_no_new_list(device, person):
    """A new list would not appear in these sections."""
    for name, field in ("Old", "trashed"), ("Older", None):
        list_id = person.create_list(name)
        device.open_list(list_id)
        device.choose("Move to trash" if field else "Archive")
        device.wait_saved()
    for section in "trash", "archive":
        device.open(f"/?show={section}")
        expect(device.page.locator(".list-card")).to_have_count(1)
        expect(device.page.get_by_role("main").get_by_role("button", name="New list")).to_have_count(0)


def test_without_a_network_nothing_is_said_to_appear_at_once(device, groceries):
    """The dialog about syncing says that other people's changes come with the next sync."""
    device.open_list(groceries)
    device.wait_live()
    device.go_offline()
    device.sync_button().click()
    dialog = device.page.get_by_role("dialog", name="Sync")
    expect(dialog.get_by_text("Changes by others appear with the next sync")).to_be_visible()
    expect(dialog.get_by_text("Changes by others appear at once")).to_have_count(0)


def test_amounts_stand_in_line_from_right_to_left(device, person):
    """The amounts of completed items are aligned whether their unit is written from left to
    right or from right to left."""
    list_id = person.create_list("Groceries")
    for name, target, unit in ("flour", 400, "g"), ("طحين", 400, "غ"):
        person.edit(list_id, person.add(list_id, name, target=target, unit=unit)["id"], checked=True)
    device.page.evaluate("localStorage.setItem('larder.language', 'ar')")
    device.page.reload()
    device.open_list(list_id)
    device.page.locator(".completed-toggle").click()

    def edges() -> set[int]:
        return set(device.page.locator(".item-quantity").evaluate_all("""all => all.map((each) => {
            const range = document.createRange();
            range.selectNodeContents(each);
            return Math.round(range.getBoundingClientRect().left);
        })"""))
    eventually(lambda: device.page.evaluate("document.dir") == "rtl", "the page runs from right to left")
    equals(lambda: len(edges()), 1, "both end at the same line")
