"""Two devices of one person change the same things offline, without having seen each
other's changes."""
from device import words
from playwright.sync_api import expect
from waiting import come_back, equals


def test_the_same_item_renamed_on_both_converges_and_offers_the_other_name(both, person, groceries):
    """Both devices and the server show the later name. A note offers the other one, and choosing it
    ends the conflict on both devices."""
    laptop, phone = both
    laptop.rename("milk", "oat milk")
    phone.rename("milk", "goat milk")
    come_back(laptop, phone)
    for one in both:
        one.wait_names("goat milk", "bread", "apples")
        note = one.row("goat milk").get_by_text("On another device you wrote")
        expect(note).to_contain_text("goat milk")
        expect(note).to_contain_text("oat milk")
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "goat milk"], "the server has the later name")

    laptop.row("goat milk").get_by_role("button", name=words("Use “oat milk”")).click()
    for one in both:
        one.wait_names("oat milk", "bread", "apples")
        expect(one.page.get_by_text("On another device you wrote")).to_have_count(0)
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "oat milk"], "the server has the chosen name")


def test_ticks_and_renames_both_survive_and_what_is_taken_adds_up(both, person, groceries):
    """The edits are of different fields, so both hold and there is no conflict. Each rename arrives
    after the tick: that of the milk is newer than it, and that of the bread older."""
    laptop, phone = both
    laptop.check("milk")
    phone.rename("milk", "oat milk")
    phone.rename("bread", "rye bread")
    laptop.check("bread")
    for one in both:
        one.take("apples")
    come_back(laptop, phone)
    for name in "oat milk", "rye bread":
        for one in both:
            one.wait_checked(name)
        assert person.item(groceries, name)["checked"]
    for one in both:
        expect(one.row("apples")).to_contain_text(words("2 of 3"))
        expect(one.page.get_by_text("On another device you wrote")).to_have_count(0)
    assert person.item(groceries, "apples")["quantity"]["remaining"] == 1


def test_items_added_and_moved_on_both_are_each_there_once_in_one_order(both, person, groceries):
    """Both devices and the server agree on the order."""
    laptop, phone = both
    for one in both:
        one.order_by("My order")
    laptop.add("salt", "pepper")
    phone.add("rice", "beans")
    come_back(laptop, phone)
    laptop.wait_names("milk", "bread", "apples", "salt", "pepper", "rice", "beans")
    equals(lambda: person.names(groceries), laptop.names(), "the server has the order of the laptop")
    equals(phone.names, laptop.names(), "the phone has the order of the laptop")
