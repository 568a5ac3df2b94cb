"""Two devices of one person change the same things offline, without having seen each
other's changes."""
import re

import pytest
from device import words
from playwright.sync_api import expect
from waiting import equals, eventually


@pytest.fixture
def both(device, second_device, groceries):
    """Two devices with the list open, both offline."""
    for one in device, second_device:
        one.open_list(groceries)
        one.wait_names("milk", "bread", "apples")
        one.wait_saved()
        one.go_offline()
    return device, second_device


def come_back(*devices):
    """Brings devices back online one after another, so that the order in which their edits
    arrive is known."""
    for one in devices:
        one.go_online()
        one.wait_saved()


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


def test_keeping_the_name_that_stands_settles_it_on_both(both):
    """The note disappears on both devices and the name stays."""
    laptop, phone = both
    laptop.rename("bread", "rye")
    phone.rename("bread", "spelt")
    come_back(laptop, phone)
    for one in both:
        expect(one.row("spelt").get_by_role("button", name=words("Keep “spelt”"))).to_be_visible()
    phone.row("spelt").get_by_role("button", name=words("Keep “spelt”")).click()
    for one in both:
        expect(one.page.get_by_role("button", name=words("Keep “spelt”"))).to_have_count(0)
        one.wait_names("milk", "spelt", "apples")


def test_a_check_on_one_and_a_rename_on_the_other_both_survive(both, person, groceries):
    """The edits are of different fields, so both hold and there is no conflict."""
    laptop, phone = both
    laptop.check("milk")
    phone.rename("milk", "oat milk")
    come_back(laptop, phone)
    for one in both:
        one.wait_checked("oat milk")
        expect(one.page.get_by_text("On another device you wrote")).to_have_count(0)
    assert person.item(groceries, "oat milk")["checked"]


def test_ticked_off_in_the_shop_stays_ticked_off_though_edited_at_home(both, person, groceries):
    """The tick stays, although an older edit of the same item arrives after it."""
    laptop, phone = both
    laptop.rename("bread", "rye bread")
    phone.check("bread")
    come_back(phone, laptop)
    for one in both:
        one.wait_checked("rye bread")
    assert person.item(groceries, "rye bread")["checked"]


@pytest.mark.parametrize("first", ["removal", "edit"])
def test_an_edit_made_at_the_same_time_as_a_removal_keeps_the_whole_item(both, person, groceries, first):
    """The item stays with all its fields, whichever of the two edits arrives first."""
    laptop, phone = both
    laptop.remove("apples")
    with phone.editor("apples") as form:
        form.get_by_label("Note", exact=True).fill("the red ones")
        form.get_by_role("button", name="Save", exact=True).click()
    expect(phone.row("apples")).to_contain_text("the red ones")
    come_back(*((laptop, phone) if first == "removal" else (phone, laptop)))
    for one in both:
        one.wait_names("milk", "bread", "apples")
        expect(one.row("apples")).to_contain_text("the red ones")
        expect(one.row("apples")).to_contain_text("3")
    kept = eventually(lambda: person.item(groceries, "apples"), "the server keeps it")
    assert (kept["note"], kept["quantity"]["target"]) == ("the red ones", 3)


def test_two_that_take_one_of_three_each_leave_one(both, person, groceries):
    """Amounts taken on two devices add up."""
    for one in both:
        one.take("apples")
    come_back(*both)
    for one in both:
        expect(one.row("apples")).to_contain_text(words("2 of 3"))
    equals(lambda: person.item(groceries, "apples")["quantity"]["remaining"], 1, "one is left")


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
        one.wait_saved()
        one.go_offline()


def answer(device, button):
    device.page.locator(".conflict").get_by_role("button", name=button).click()


def texts(person, groceries):
    return [row["text"] for row in person.call("GET", f"/lists/{groceries}")["rows"]]


def test_two_amounts_are_each_offered_in_their_own_unit(both, person, groceries):
    """The editor stores 3 kg, and plus 2500 g."""
    laptop, phone = both
    share_lines(both, person, groceries, "2 kg flour", "flour")
    type_amount(phone, "flour", "3")
    press_plus(laptop, "flour", "2.5")
    come_back(*both)
    for one in both:
        expect(one.page.locator(".conflict p")).to_contain_text(re.compile(r"2\.5\skg.*3\skg"))
    answer(laptop, "Use")
    for one in both:
        expect(one.page.locator(".conflict")).to_have_count(0)
    assert "3 kg flour" in texts(person, groceries)


def test_a_later_amount_keeps_its_unit(both, person, groceries):
    """0.3.0 would read 3 g, so the device that has both writes the item again."""
    laptop, phone = both
    share_lines(both, person, groceries, "2 kg flour", "flour")
    press_plus(laptop, "flour", "2.5")
    type_amount(phone, "flour", "3")
    come_back(*both)
    for one in both:
        expect(one.amount("flour")).to_contain_text(re.compile(r"3\skg"))
    assert "3 kg flour" in texts(person, groceries)
    expect(phone.page.locator(".conflict p")).to_contain_text(re.compile(r"3\skg.*2\.5\skg"))
    answer(phone, "Use")
    for one in both:
        expect(one.amount("flour")).to_contain_text(re.compile(r"2\.5\skg"))
        expect(one.page.locator(".conflict")).to_have_count(0)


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


@pytest.mark.parametrize("raised_before", [False, True])
def test_who_only_takes_has_written_nothing(both, person, groceries, raised_before):
    laptop, phone = both
    share_lines(both, person, groceries, "4 pears", "pears")
    if raised_before:
        press_plus(laptop, "pears", "5")
        share_lines(both, person, groceries, "2 leeks", "leeks")
    wanted = 5 + raised_before
    phone.take("pears")
    press_plus(laptop, "pears", str(wanted))
    phone.take("apples")
    laptop.rename("apples", "red apples")
    come_back(*both)
    for one in both:
        expect(one.row("pears")).to_contain_text(words(f"1 of {wanted}"))
        expect(one.row("red apples")).to_contain_text(words("1 of 3"))
        assert one.page.locator(".conflict p").all_inner_texts() == []


@pytest.mark.parametrize(("button", "ending"), [("Use", "20"), ("Keep", "24")])
def test_a_row_of_two_wishes_offers_the_amounts_that_were_typed(
    both, person, groceries, button, ending
):
    laptop, phone = both
    share_lines(both, person, groceries, "12 eggs\n6 eggs", "eggs")
    type_amount(laptop, "eggs", "20")
    type_amount(phone, "eggs", "24")
    come_back(*both)
    for one in both:
        expect(one.amount("eggs")).to_have_text("24")
        expect(one.page.locator(".conflict p")).to_contain_text(re.compile("24.*20"))
    answer(laptop, button)
    for one in both:
        expect(one.page.locator(".conflict")).to_have_count(0)
        expect(one.amount("eggs")).to_have_text(ending)


def test_a_row_that_has_grown_since_offers_no_amount_that_nobody_typed(both, person, groceries):
    laptop, phone = both
    type_amount(laptop, "apples", "4")
    type_amount(phone, "apples", "5")
    come_back(*both)
    expect(laptop.page.locator(".conflict")).to_have_count(1)
    person.call("POST", f"/lists/{groceries}/items", {"text": "2 apples"})
    expect(laptop.amount("apples")).to_have_text("7")
    expect(laptop.page.locator(".conflict")).to_have_count(0)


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


def test_what_chooses_no_other_amount_makes_no_conflict(both, person, groceries):
    """Ticking what repeats, a plus that is undone, and the same amount in another unit."""
    laptop, phone = both
    lines = "6 eggs every week\n4 leeks\n2 kg flour"
    share_lines(both, person, groceries, lines, "flour")
    laptop.take("eggs")
    laptop.checkbox("eggs").click()
    press_plus(laptop, "leeks", "5")
    laptop.page.get_by_role("button", name="Undo", exact=True).click()
    expect(laptop.amount("leeks")).to_contain_text("4")
    press_plus(laptop, "flour", "2.5")
    press_plus(laptop, "flour", "3")
    for name, amount in ("eggs", "7"), ("leeks", "8"), ("flour", "3"):
        type_amount(phone, name, amount)
    come_back(*both)
    for one in both:
        expect(one.amount("leeks")).to_contain_text("8")
        assert one.page.locator(".conflict p").all_inner_texts() == []
