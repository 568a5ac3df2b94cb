"""Items of a list: typing them with amounts, suggestions, counting, categories, order, completed
items, selection and search."""
import menus
import pytest
from device import Device, words
from playwright.sync_api import Locator, expect
from waiting import equals


@pytest.fixture
def shopping(device, groceries) -> Device:
    """A device that shows milk, bread and three apples."""
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    return device


def set_category(device: Device, name: str, category: str) -> None:
    with device.editor(name) as sheet:
        field = sheet.get_by_role("textbox", name="Other category")
        field.fill(category)
        field.press("Enter")
    expect(device.name_button(name)).to_be_visible()


def groups(device: Device) -> list[str]:
    """The headings of the groups of items, from top to bottom."""
    return device.page.get_by_role("main").get_by_role("list").get_by_role("heading", level=2).all_text_contents()


def checked(person, list_id: str) -> set[str]:
    return {item["name"] for item in person.items(list_id) if item["checked"]}


# Typing


def test_an_amount_that_was_understood_is_kept_in_the_name_when_its_mark_is_pressed(device, person):
    """This is for names that begin with a number."""
    list_id = person.create_list("Groceries")
    device.open_list(list_id)
    device.add_box().fill("2 kg apples")
    device.page.get_by_role("button", name=words("Understood as 2 kg.")).click()
    device.page.get_by_role("button", name="Add", exact=True).click()
    expect(device.name_button("2 kg apples")).to_be_visible()
    device.wait_saved()
    item, = person.items(list_id)
    assert (item["name"], "quantity" in item, item["unit"]) == ("2 kg apples", False, None)


def test_pasted_lines_are_items_each_after_a_preview(device, person):
    """Amounts and checkboxes in the lines are recognised, and the order is kept. One undo
    removes them all."""
    list_id = person.create_list("Groceries")
    device.open_list(list_id)
    paste = """(input, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }"""
    device.add_box().evaluate(paste, "- 2 kg apples\n[x] bread\n\n3. milk")
    device.page.get_by_role("dialog", name=words("Add 3 items?")).get_by_role("button", name="Add", exact=True).click()
    device.wait_names("apples", "bread", "milk")
    device.wait_saved()
    assert [(item["name"], item["checked"], item["unit"]) for item in person.items(list_id)] == [
        ("apples", False, "kg"), ("bread", True, None), ("milk", False, None)]
    device.undo("Added 3 items")
    equals(lambda: person.items(list_id), [], "the server has none of them")

    many = [f"part {number:02}" for number in range(25)]
    device.add_box().evaluate(paste, "\n".join(many))
    question = device.page.get_by_role("dialog", name=words("Add 25 items?"))
    question.get_by_role("button", name="Cancel").click()
    expect(question).to_be_hidden()
    assert device.names() == []
    device.add_box().evaluate(paste, "\n".join(many))
    question.get_by_role("button", name="Add", exact=True).click()
    equals(lambda: person.names(list_id), many, "the server has all, in their order")


@pytest.mark.parametrize("way", ["keyboard", "click", "its whole name"])
def test_what_was_used_before_is_offered_with_its_category_and_taken(shopping, person, groceries, way):
    """The item was on another list, in a category. The new item gets that category, but not the
    unit of the earlier amount."""
    shopping.open_list(person.create_list("Party"))
    shopping.add_box().fill("2 bars nougat")
    shopping.add_box().press("Enter")
    set_category(shopping, "nougat", "Sweets")
    shopping.wait_saved()
    shopping.open_list(groceries)
    shopping.wait_names("milk", "bread", "apples")
    box = shopping.add_box()
    box.press_sequentially("3 noug" if way != "its whole name" else "3 Nougat")
    option = shopping.page.get_by_role("option", name="nougat")
    expect(option).to_contain_text("Sweets")
    if way == "keyboard":
        box.press("ArrowDown")
        expect(option).to_have_attribute("aria-selected", "true")
        box.press("Enter")
    elif way == "click":
        option.click()
    else:
        box.press("Enter")
    expect(box).to_have_value("")
    name = "Nougat" if way == "its whole name" else "nougat"
    expect(shopping.name_button(name)).to_be_visible()
    shopping.wait_saved()
    item = person.item(groceries, name)
    assert (item["category"], item["quantity"]["target"], item["unit"]) == ("Sweets", 3, None)
    box.press_sequentially("noug")
    expect(box).to_have_value("noug")
    expect(option).to_have_count(0)


# Editing


def test_what_is_taken_is_counted_until_it_is_all_and_ticks_the_item(shopping, person, groceries):
    """Some can also be put back, what somebody else takes is counted too, and the amount to buy may
    change meanwhile. One undo unticks the item again."""
    shopping.wait_live()

    def held(acquired: int, target: int = 3) -> None:
        expect(shopping.amount("apples")).to_contain_text(words(f"{acquired} of {target}"))
        wanted = {"target": target, "acquired": acquired, "remaining": target - acquired}
        equals(lambda: person.item(groceries, "apples")["quantity"], wanted, "the server has it")
    sheet = shopping.taken("apples")
    less, more = (sheet.get_by_role("button", name=name, exact=True) for name in ("Less", "More"))
    expect(less).to_be_disabled()
    more.click()
    held(1)
    person.edit(groceries, person.item(groceries, "apples")["id"], acquire=1)
    held(2)
    less.click()
    held(1)
    sheet.get_by_role("button", name="Close").click()
    shopping.amount("apples").get_by_role("button", name="More", exact=True).click()
    held(1, target=4)
    shopping.taken("apples")
    for count in 2, 3:
        more.click()
        held(count, target=4)
    more.click()
    expect(sheet).to_have_count(0)
    equals(lambda: checked(person, groceries), {"apples"}, "the server has it ticked off")
    shopping.page.keyboard.press("Control+z")
    held(3, target=4)
    assert checked(person, groceries) == set()


def test_plus_and_minus_change_the_amount_in_steps_that_fit_it(shopping, person, groceries):
    """Amounts are shown as people say them. Below the smallest step there is no amount."""
    for line in "1.5 l juice", "100 g cheese":
        shopping.add_box().fill(line)
        shopping.add_box().press("Enter")
    for name, press, shown in (
        ("juice", "More", "2 l"), ("juice", "More", "2.5 l"), ("juice", "Less", "2 l"), ("cheese", "Less", "50 g"), ("apples", "Less", "2"),
        ("apples", "Less", "1"),
    ):
        shopping.amount(name).get_by_role("button", name=press, exact=True).click()
        expect(shopping.amount(name)).to_have_text(shown)
    for name in "cheese", "apples":
        shopping.amount(name).get_by_role("button", name="Less", exact=True).click()
        expect(shopping.amount(name)).to_have_count(0)
    shopping.wait_saved()
    held = {item["name"]: (item.get("quantity", {}).get("target"), item["unit"]) for item in person.items(groceries)}
    assert (held["juice"], held["cheese"], held["apples"]) == ((2000, "ml"), (0, "g"), (0, None))


def test_all_that_belongs_to_an_item_is_set_in_its_sheet(shopping, person, groceries):
    """Name, amount, unit, category and note are saved together. Emptied fields are removed, and
    cancelling changes nothing."""
    with shopping.editor("bread") as form:
        form.get_by_label("Name", exact=True).fill("rye bread")
        for _ in range(2):
            form.get_by_role("button", name="More", exact=True).click()
        form.get_by_role("combobox", name="Unit").fill("loaves")
        form.get_by_role("textbox", name="Other category").fill("Bakery")
        form.get_by_role("textbox", name="Note").fill("the dark one")
        form.get_by_role("button", name="Save", exact=True).click()
    expect(shopping.row("rye bread")).to_contain_text("the dark one")
    shopping.wait_saved()

    def held() -> tuple:
        item = person.item(groceries, "rye bread")
        return item.get("quantity", {}).get("target"), item["unit"], item["category"], item["note"]
    assert held() == (2, "loaves", "Bakery", "the dark one")
    with shopping.editor("rye bread") as form:
        form.get_by_label("Name", exact=True).fill("something else")
        form.get_by_role("textbox", name="Note").fill("something else")
        form.get_by_role("button", name="Cancel", exact=True).click()
    expect(shopping.name_button("rye bread")).to_be_visible()
    with shopping.editor("rye bread") as form:
        form.get_by_role("button", name="Bakery", pressed=True).click()
        for label in "Amount", "Note":
            form.get_by_role("textbox", name=label).fill("")
        form.get_by_role("button", name="Save", exact=True).click()
    equals(held, (0, "loaves", None, None), "the server has the emptied fields so; an amount of none is 0")
    for gone in "2", "loaves", "Bakery", "the dark one":
        expect(shopping.row("rye bread")).not_to_contain_text(gone)


def test_a_category_set_in_the_sheet_groups_the_items(shopping, person, groceries):
    """Items without a category come last. The category is suggested for the next item, and its
    group disappears with the last item."""
    assert groups(shopping) == []
    set_category(shopping, "apples", "Fruit")
    equals(lambda: groups(shopping), ["Fruit", "Other"], "there is a group")
    assert shopping.names() == ["apples", "milk", "bread"]
    equals(lambda: person.item(groceries, "apples")["category"], "Fruit", "the server has it")
    with shopping.editor("milk") as form:
        form.get_by_role("button", name="Fruit", exact=True).click()
        form.get_by_role("button", name="Save", exact=True).click()
    equals(lambda: shopping.names(), ["milk", "apples", "bread"], "it has joined the group, in hand order")
    equals(lambda: person.item(groceries, "milk")["category"], "Fruit", "the server has it")
    for name in "apples", "milk":
        with shopping.editor(name) as form:
            form.get_by_role("button", name="Fruit", exact=True, pressed=True).click()
            form.get_by_role("button", name="Save", exact=True).click()
    equals(lambda: groups(shopping), [], "there are no groups")
    assert shopping.names() == ["milk", "bread", "apples"]
    equals(lambda: person.item(groceries, "milk")["category"], None, "the server has it")


def test_a_list_is_shown_by_category_or_in_the_order_made_by_hand(device, person):
    """Categories are sorted by name, and items without one come last. The choice is remembered for
    this list after a reload."""
    list_id = person.create_list("Market")
    for name, category in ("pears", "Fruit"), ("soap", None), ("bread", "Bakery"), ("apples", "Fruit"):
        person.add(list_id, name, **({"category": category} if category else {}))
    by_hand = ["pears", "soap", "bread", "apples"]
    device.open_list(list_id)
    equals(lambda: device.names(), ["bread", "pears", "apples", "soap"], "by category")
    assert groups(device) == ["Bakery", "Fruit", "Other"]
    device.order_by("My order")
    equals(lambda: device.names(), by_hand, "by hand")
    assert groups(device) == []
    expect(device.row("pears")).to_contain_text("Fruit")
    device.page.reload()
    equals(lambda: device.names(), by_hand, "by hand still")
    device.order_by("By category")
    equals(lambda: groups(device), ["Bakery", "Fruit", "Other"], "by category again")
    assert person.names(list_id) == by_hand


# Several items


def test_what_is_completed_is_cleared_and_comes_back_with_undo(shopping, person, groceries):
    """Only the completed items are removed, from the server too. After an undo they are in their
    old places, and still ticked."""
    completed = shopping.page.get_by_role("button", name="2 completed")
    for name in "milk", "apples":
        shopping.check(name)
    expect(completed).to_be_visible()
    shopping.page.get_by_role("main").get_by_role("button", name="Clear completed").click()
    expect(completed).to_have_count(0)
    equals(lambda: person.names(groceries), ["bread"], "the server has the other one alone")
    shopping.undo("Cleared 2 items")
    expect(completed).to_be_visible()
    equals(lambda: person.names(groceries), ["milk", "bread", "apples"], "the server has all again")
    equals(lambda: checked(person, groceries), {"milk", "apples"}, "they are ticked off")
    assert person.item(groceries, "apples")["quantity"]["target"] == 3


def test_all_are_unchecked_and_one_undo_checks_them_again(shopping, person, groceries):
    """The command is in the list's menu, and is disabled while nothing is completed."""
    menu = shopping.page.get_by_role("button", name="More for this list")
    menu.click()
    for command in "Uncheck all", "Clear completed":
        expect(menus.entry(shopping.page, command)).to_be_disabled()
    shopping.page.keyboard.press("Escape")
    for name in "milk", "bread":
        shopping.check(name)
    equals(lambda: checked(person, groceries), {"milk", "bread"}, "the server has them ticked off")
    shopping.choose("Uncheck all")
    equals(lambda: checked(person, groceries), set(), "the server has all open")
    equals(lambda: shopping.names(), ["milk", "bread", "apples"], "they are where they were")
    shopping.undo("Put back 2 items")
    equals(lambda: checked(person, groceries), {"milk", "bread"}, "ticked off again")


def select(device: Device, *names: str) -> Locator:
    device.choose("Select several")
    toolbar = device.page.get_by_role("toolbar", name="Selected items")
    expect(toolbar).to_contain_text(words("0 selected"))
    for name in names:
        device.page.get_by_role("checkbox", name=words(f"Select {name}")).click()
    expect(toolbar).to_contain_text(words(f"{len(names)} selected"))
    return toolbar


def test_several_are_selected_and_checked_and_one_undo_takes_it_back(shopping, person, groceries):
    """Only the selected items are ticked, and the selection ends."""
    toolbar = select(shopping, "milk", "apples")
    toolbar.get_by_role("button", name="Check off").click()
    expect(toolbar).to_have_count(0)
    equals(lambda: checked(person, groceries), {"milk", "apples"}, "the server has both ticked off")
    shopping.undo("Ticked off 2 items")
    equals(lambda: checked(person, groceries), set(), "the server has both open")


def test_several_are_selected_and_removed_and_one_undo_brings_them_back(shopping, person, groceries):
    """Selects all items, then deselects one by a click on its name. That one stays."""
    toolbar = select(shopping, "milk")
    toolbar.get_by_role("button", name="Select all").click()
    expect(toolbar).to_contain_text(words("3 selected"))
    shopping.name_button("bread").click()
    expect(toolbar).to_contain_text(words("2 selected"))
    toolbar.get_by_role("button", name="Remove").click()
    expect(toolbar).to_have_count(0)
    shopping.wait_names("bread")
    equals(lambda: person.names(groceries), ["bread"], "the server has one")
    shopping.undo("Removed 2 items")
    shopping.wait_names("milk", "bread", "apples")
    equals(lambda: person.names(groceries), ["milk", "bread", "apples"], "the server has all, in their order")
    assert person.item(groceries, "apples")["quantity"]["target"] == 3


def test_a_range_is_selected_by_shift_and_gets_a_category_in_one_step(shopping, person, groceries):
    """A click with Ctrl or Shift also begins a selection."""
    shopping.name_button("milk").click(modifiers=["Control"])
    shopping.name_button("apples").click(modifiers=["Shift"])
    toolbar = shopping.page.get_by_role("toolbar", name="Selected items")
    expect(toolbar).to_contain_text(words("3 selected"))
    toolbar.get_by_role("button", name="Move to a category").click()
    dialog = shopping.page.get_by_role("dialog", name="Move to a category")
    dialog.get_by_role("combobox", name="Category").fill("Breakfast")
    dialog.get_by_role("button", name="Move", exact=True).click()
    equals(lambda: groups(shopping), ["Breakfast"], "all are in the group")
    equals(lambda: [item["category"] for item in person.items(groceries)], ["Breakfast"] * 3, "the server has it")
    shopping.undo("Changed 3 items")
    equals(lambda: [item["category"] for item in person.items(groceries)], [None] * 3, "none has one")


# Searching


def test_items_are_found_by_name_note_and_category_whatever_case_and_accents(device, person):
    """Completed items are found too while their section is closed. If nothing is found,
    the screen says so."""
    list_id = person.create_list("Market")
    person.add(list_id, "Açúcar", category="Baking")
    person.add(list_id, "flour", note="for the cake")
    person.edit(list_id, person.add(list_id, "cake tin")["id"], checked=True)
    person.add(list_id, "soap")
    device.open_list(list_id)
    equals(lambda: sorted(device.names()), ["Açúcar", "flour", "soap"], "the completed one lies in its section")
    device.page.get_by_role("button", name="Find in this list").click()
    search = device.page.get_by_role("searchbox", name="Find in this list")
    for sought, found in ("ACUCAR", ["Açúcar"]), ("baking", ["Açúcar"]), ("cake", ["cake tin", "flour"]), ("soapy", []):
        search.fill(sought)
        equals(lambda: sorted(device.names()), found, f"{sought} is found")
    expect(device.page.get_by_role("heading", name="Nothing found")).to_be_visible()
    device.page.get_by_role("button", name="End the search").click()
    equals(lambda: sorted(device.names()), ["Açúcar", "flour", "soap"], "all are shown again")
