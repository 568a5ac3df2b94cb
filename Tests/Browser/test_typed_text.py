"""What is typed into the add box survives a reload, until it is on the list."""

from links import Link
from playwright.sync_api import expect
from waiting import equals

STORED = "JSON.stringify(sessionStorage)"


def test_it_keeps_its_section_and_is_forgotten_with_the_screen(device, person):
    packing = person.create_list("Holiday", kind="packing")
    page = device.open_list(packing).page
    box = device.add_box()
    box.fill("Clothes:")
    box.press("Enter")
    box.fill("woolly hat")
    page.reload()
    expect(box).to_have_value("woolly hat")
    box.press("Enter")
    device.wait_names("woolly hat")
    device.wait_saved()
    assert person.item(packing, "woolly hat")["category"] == "Clothes"
    page.reload()
    expect(box).to_have_value("")

    box.fill("a secret present")
    page.reload()
    expect(box).to_have_value("a secret present")
    device.create_list("Other")
    equals(lambda: "secret" in page.evaluate(STORED), False, "the text is forgotten")


def test_it_is_back_if_it_was_entered_but_not_yet_stored(open_device, person, groceries):
    guest = open_device(None, Link.make(person, groceries).path, name="guest")
    guest.wait_names("milk", "bread", "apples")
    guest.add_box().fill("honey")
    guest.add_box().press("Enter")
    expect(guest.page.get_by_label("Your name")).to_be_visible()
    guest.page.reload()
    expect(guest.add_box()).to_have_value("honey")


def test_the_next_person_in_the_tab_does_not_get_it(shared, other):
    device, _ = shared
    page = device.page
    device.add_box().fill("a secret present")
    page.goto("about:blank")
    tab = device.new_tab()
    tab.get_by_role("button", name="account and more").click()
    tab.get_by_role("menuitem", name="Log out").click()
    tab.get_by_role("dialog").get_by_role("button", name="Log out", exact=True).click()
    expect(tab.get_by_label("User name")).to_be_visible()
    page.bring_to_front()
    page.go_back()
    expect(page.get_by_label("User name")).to_be_visible()
    assert "secret" not in page.evaluate(STORED)
    device.person = other
    device.log_in()
    device.wait_names("milk", "bread", "apples")
    expect(device.add_box()).to_have_value("")
