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
