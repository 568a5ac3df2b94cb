"""Adding never takes away: what people add for one thing is one row, and a tick settles only
what the ticker saw."""

import re
from datetime import datetime, timedelta

from device import Device, words
from playwright.sync_api import Locator, expect
from waiting import equals

PASTE = """(box, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    const how = { clipboardData, bubbles: true, cancelable: true };
    box.dispatchEvent(new ClipboardEvent("paste", how));
}"""

RECIPE = """Ingredients:
- 1 kg flour
- 2 eggs
- 1 cup milk
- salt

For the sauce:
• 2 tbsp flour
• 1 egg
• ½ cup milk
• salt
"""


def add(device: Device, *lines: str) -> None:
    for line in lines:
        device.add_box().fill(line)
        device.add_box().press("Enter")
        expect(device.add_box()).to_have_value("")


def rows(device: Device) -> list[tuple[str, bool]]:
    """Each row as a screen reader says it, and whether it looks done."""
    device.expand_completed()
    boxes = device.rows().get_by_role("checkbox")
    found = boxes.evaluate_all("all => all.map((box) => [box.ariaLabel, box.ariaChecked])")
    return sorted((label, checked == "true") for label, checked in found)


def expect_rows(device: Device, *wanted: str, done: tuple[str, ...] = ()) -> None:
    shown = [(label, False) for label in wanted] + [(label, True) for label in done]
    equals(lambda: rows(device), sorted(shown), f"{device.name} shows the rows")


def test_what_two_people_add_offline_is_one_row_and_no_tick_takes_it(shared, person, other):
    mine, theirs = shared
    for device in shared:
        device.go_offline()
    add(mine, "12 eggs")
    mine.check("milk")
    add(theirs, "2 Eggs", "3 milk")
    expect(theirs.amount("milk")).to_have_text("3")
    for device in shared:
        device.go_online()
    eggs = mine.page.get_by_role("checkbox", name=re.compile("^eggs, 14$", re.IGNORECASE))
    expect(eggs).to_be_visible()
    label = eggs.get_attribute("aria-label")
    name = label.split(",")[0]
    for device in shared:
        expect_rows(device, "apples, 3", "bread", label, "milk, 3", done=("milk",))

    mine.check(name)
    expect_rows(theirs, "apples, 3", "bread", "milk, 3", done=("milk", label))
    mine.undo(f"Ticked off {name}")
    mine.remove(name)
    expect(theirs.told(f"Removed {name}")).to_be_visible()
    mine.undo(f"Removed {name}")

    theirs.amount(name).get_by_role("button", name="14").click()
    wishes = theirs.page.get_by_role("dialog", name=words(f"Who wanted {name}")).get_by_role(
        "listitem"
    )
    expect(wishes).to_have_count(2)
    for who, amount in (person, "12"), (other, "2"):
        expect(wishes.filter(has_text=who.username).locator(".wish-amount")).to_have_text(amount)
    wishes.filter(has_text=other.username).get_by_role("button").click()
    expect_rows(mine, "apples, 3", "bread", "eggs, 12", "milk, 3", done=("milk",))


def test_what_is_at_home_is_left_out_of_pasted_lines(device, person):
    device.open_list(person.create_list("Soup"))
    page, box = device.page, device.add_box()
    preview = page.get_by_role("dialog")
    box.fill("2 ")
    box.evaluate(PASTE, "leeks\nsalt\n1 tbsp oil\n1 tsp oil")
    expect(preview.get_by_role("checkbox", checked=True)).to_have_count(4)
    page.keyboard.press("Escape")
    expect(preview).to_be_hidden()
    expect(box).to_have_value("2 ")
    expect(box).to_be_focused()

    box.evaluate(PASTE, "leeks\nsalt\n1 tbsp oil\n1 tsp oil")
    preview.get_by_role("checkbox", name="salt").uncheck()
    expect(preview.get_by_role("heading")).to_contain_text(words("Add 3 items?"))
    preview.get_by_role("checkbox", name="salt").press("Enter")
    expect(preview).to_be_hidden()
    expect_rows(device, "leeks, 2", "oil, 4 tsp")
    expect(box).to_have_value("")


def test_thousands_of_pasted_lines_are_shown_in_pages_on_a_phone(device, person):
    device.open_list(person.create_list("Parts"))
    device.page.set_viewport_size({"width": 390, "height": 844})
    device.add_box().evaluate(PASTE, "\n".join(f"part A{number}" for number in range(3000)))
    preview = device.page.get_by_role("dialog")
    expect(preview.get_by_role("checkbox", name="part A")).to_have_count(100)
    preview.get_by_label("Lines shown").select_option("2900")
    preview.get_by_role("checkbox", name="part A2999").uncheck()
    expect(preview.get_by_role("heading")).to_contain_text(re.compile("2,?999"))
    expect(preview.get_by_role("button", name="Add", exact=True)).to_be_in_viewport()


def test_a_recipe_adds_up_and_its_rows_are_edited_as_one(device, person):
    list_id = person.create_list("Baking")
    device.open_list(list_id)
    device.add_box().evaluate(PASTE, RECIPE)
    device.page.get_by_role("dialog").get_by_role("button", name="Add", exact=True).click()
    expect_rows(device, "flour, 1 kg + 2 tbsp", "eggs, 3", "milk, 1½ cups", "salt")
    expect(device.page.locator(".list-progress")).to_contain_text(words("0 of 4"))

    device.rename("flour", "rye flour")
    device.amount("eggs").get_by_role("button", name="More").click()
    for name, amount in ("milk", "2-3"), ("salt", "½ tsp"):
        with device.editor(name) as form:
            form.get_by_role("textbox", name="Amount").fill(amount)
            form.get_by_role("button", name="Save").click()
    expect_rows(device, "rye flour, 1 kg + 2 tbsp", "eggs, 4", "milk, 2–3 cups", "salt, ½ tsp")

    device.check("rye flour")
    device.choose("Clear completed")
    add(device, "read chapter 7", "read chapter 8")
    left = ["eggs, 4", "milk, 2–3 cups", "salt, ½ tsp", "read chapter 7", "read chapter 8"]
    expect_rows(device, *left)
    equals(lambda: len(person.items(list_id)), len(left) + 3, "three rows have two wishes")


def test_a_repeating_item_rests_until_it_is_due(device, person):
    list_id = person.create_list("Chores")
    today = datetime.now().astimezone()
    device.page.clock.install(time=today)
    device.open(f"/list/{list_id}")
    add(device, "bins every week", "dust")

    def expect_due(days: int) -> None:
        date = (today + timedelta(days=days)).date().isoformat()
        equals(lambda: [item["due"] for item in person.items(list_id)], [date], "the date")

    device.checkbox("bins").evaluate("box => { box.click(); box.click(); }")
    device.check("dust")
    device.choose("Clear completed")
    expect_rows(device, done=("bins",))
    expect(device.row("bins").locator(".plan-due")).to_contain_text("next:")
    expect(device.page.locator(".completed-head")).to_have_count(0)
    expect_due(7)

    device.checkbox("bins").click()
    expect_due(0)
    device.check("bins")
    expect_due(7)
    add(device, "bins")
    expect_rows(device, "bins")
    expect(device.row("bins").locator(".plan-due")).to_have_text("today")

    device.check("bins")
    expect_due(7)
    device.go_offline()
    device.page.clock.fast_forward(7 * 86_400_000 + 3_600_000)
    expect_rows(device, "bins")


def test_escape_and_enter_belong_to_a_word_that_is_being_composed(device, groceries):
    page = device.open_list(groceries).page
    input_method = device.context.new_cdp_session(page)

    def expect_kept(field: Locator) -> None:
        field.fill("tea ")
        input_method.send(
            "Input.imeSetComposition", {"text": "に", "selectionStart": 1, "selectionEnd": 1}
        )
        for key in "Escape", "Enter":
            page.keyboard.press(key)
            expect(field).to_have_value("tea に")
            expect(field).to_be_focused()
        input_method.send("Input.insertText", {"text": "日本"})
        expect(field).to_have_value("tea 日本")

    expect_kept(device.add_box())
    page.keyboard.press("Enter")
    with device.editor("tea 日本") as form:
        expect_kept(form.get_by_label("Note"))
        page.keyboard.press("Escape")
        expect(form).to_be_hidden()
    page.get_by_role("button", name="Find in this list").click()
    expect_kept(page.get_by_role("searchbox"))
    page.get_by_role("button", name="New list").click()
    expect_kept(page.get_by_role("dialog").get_by_label("Name of the list"))


def test_a_row_that_joins_a_ticked_one_keeps_its_place_for_a_moment(device, person):
    list_id = person.create_list("Shop")
    person.add(list_id, "butter", checked=True)
    for name in "butter", "salt":
        person.add(list_id, name)
    device.open_list(list_id)
    equals(device.names, ["butter", "salt"], "the open rows are shown")
    # Rows do not settle while the list scrolls.
    scrolling = device.page.evaluate("setInterval(() => dispatchEvent(new Event('scroll')), 100)")
    device.checkbox("butter").click()
    expect(device.checkbox("butter")).to_be_checked()
    assert device.names() == ["butter", "salt"]
    device.page.evaluate("id => clearInterval(id)", scrolling)
    equals(device.names, ["salt"], "it has joined the completed")
    expect_rows(device, "salt", done=("butter",))
