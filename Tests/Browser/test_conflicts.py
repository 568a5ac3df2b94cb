"""What two devices say of amounts that both have changed offline. Which edits conflict is
checked in conflicts.test.mjs and stories.test.mjs of Tests/WebApp."""

import re

from device import words
from playwright.sync_api import expect
from waiting import come_back


def type_amount(device, name, amount):
    with device.editor(name) as form:
        form.get_by_label("Amount", exact=True).fill(amount)
        form.get_by_role("button", name="Save", exact=True).click()
    expect(device.amount(name)).to_contain_text(amount)


def press_plus(device, name, shown):
    device.amount(name).get_by_role("button").last.click()
    expect(device.amount(name)).to_contain_text(words(shown))


def share_lines(both, person, groceries, text, name):
    person.call("POST", f"/lists/{groceries}/items", {"text": text})
    for one in both:
        one.go_online()
        expect(one.amount(name)).to_be_visible()
    for one in both:
        one.wait_saved()
        one.go_offline()


def answer(device, button):
    device.page.locator(".conflict").get_by_role("button", name=button).click()


def texts(person, groceries):
    return [row["text"] for row in person.call("GET", f"/lists/{groceries}")["rows"]]


def test_two_amounts_are_each_offered_in_their_own_unit(both, person, groceries):
    """The editor stores 3 kg, and plus 2500 g. The sugar's 3 kg and 3000 g need no choice."""
    laptop, phone = both
    share_lines(both, person, groceries, "2 kg sugar\n2 kg flour", "flour")
    for shown in "2.5", "3":
        press_plus(laptop, "sugar", shown)
    for name in "sugar", "flour":
        type_amount(phone, name, "3")
    press_plus(laptop, "flour", "2.5")
    come_back(*both)
    for one in both:
        note = one.row("flour").locator(".conflict p")
        expect(note).to_contain_text(re.compile(r"2\.5\skg.*3\skg"))
        expect(one.page.locator(".conflict")).to_have_count(1)
    answer(laptop, "Use")
    for one in both:
        expect(one.page.locator(".conflict")).to_have_count(0)
    assert "3 kg flour" in texts(person, groceries)


def test_a_conflict_lasts_until_it_is_answered_or_ticked(both):
    laptop, phone = both
    for one, amount, name in (laptop, "4", "red apples"), (phone, "5", "green apples"):
        with one.editor("apples") as form:
            form.get_by_label("Name", exact=True).fill(name)
            form.get_by_label("Amount", exact=True).fill(amount)
            form.get_by_role("button", name="Save", exact=True).click()
        expect(one.amount(name)).to_contain_text(amount)
    come_back(*both)
    for one in both:
        expect(one.page.locator(".conflict")).to_have_count(2)
    answer(laptop, words("Keep “5”"))
    laptop.take("green apples")
    for one in both:
        expect(one.row("green apples")).to_contain_text(words("1 of 5"))
        expect(one.page.locator(".conflict p")).to_contain_text("red apples")
    phone.check("green apples")
    for one in both:
        one.wait_checked("green apples")
        expect(one.page.locator(".conflict")).to_have_count(0)


def test_no_amount_is_offered_like_any_other(both, person, groceries):
    laptop, phone = both
    with laptop.editor("apples") as form:
        form.get_by_label("Amount", exact=True).fill("")
        form.get_by_role("button", name="Save", exact=True).click()
    expect(laptop.row("apples")).not_to_contain_text("3")
    type_amount(phone, "apples", "5")
    come_back(*both)
    for one in both:
        expect(one.page.locator(".conflict p")).to_contain_text(re.compile("5.*nothing"))
    answer(phone, "Use")
    for one in both:
        expect(one.page.locator(".conflict")).to_have_count(0)
    assert "apples" in texts(person, groceries)


def test_an_undo_that_a_tick_has_overtaken_says_so(both, person, groceries):
    laptop, phone = both
    come_back(*both)
    type_amount(laptop, "apples", "2")
    expect(phone.amount("apples")).to_contain_text("2")
    phone.check("apples")
    laptop.wait_checked("apples")
    laptop.page.keyboard.press("Control+z")
    expect(laptop.page.get_by_text("Left as it is").first).to_be_visible()
    laptop.wait_saved()
    assert "2 apples" in texts(person, groceries)
