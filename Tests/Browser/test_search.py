"""The search through all lists."""
import re

from playwright.sync_api import expect

from waiting import equals


def test_lists_and_items_are_found_as_one_types(device, person, groceries):
    """The search is there as soon as there are two lists. It ignores case and accents, finds words in
    notes, and an item can be ticked where it is found. Its name opens the list at it, and whoever
    comes back finds the results again."""
    page = device.page
    pantry = person.create_list("Pântry")
    person.add(pantry, "Açúcar", note="for Milk rice")
    for number in range(40):
        person.add(pantry, f"jar {number}")
    person.edit(pantry, person.item(pantry, "jar 39")["id"], checked=True)
    search = page.get_by_role("searchbox", name="Search lists and items")
    expect(search).to_be_visible()
    found = page.locator(".lines")

    page.keyboard.press("/")
    expect(search).to_be_focused()
    page.keyboard.type("MILK")
    equals(lambda: sorted(found.locator(".item-name").all_text_contents()), ["Açúcar", "milk"], "both are found")
    found.get_by_role("checkbox", name="milk").click()
    expect(found.get_by_role("checkbox", name="milk")).to_be_checked()
    search.fill("pantry")
    expect(found.get_by_role("link", name="Pântry")).to_be_visible()
    search.fill("mountain")
    expect(page.get_by_role("heading", name="Nothing found")).to_be_visible()

    search.fill("jar 39")
    device.hold_highlights()
    found.get_by_role("link", name="jar 39").click()
    expect(device.row("jar 39")).to_have_class(re.compile("item-added"))
    expect(device.row("jar 39")).to_be_in_viewport()
    page.go_back()
    expect(search).to_have_value("jar 39")
    expect(found.locator(".item-name")).to_have_text(["jar 39"])
    search.press("Escape")
    expect(page.locator(".list-card")).to_have_count(2)
    device.wait_saved()
    assert person.item(groceries, "milk")["checked"]
