"""The app stores, undoes and mends as the rules say. Tests/Rows checks the rules themselves."""

from playwright.sync_api import expect
from test_transfer import on_server, transfer
from test_wishes import add, expect_rows
from waiting import equals


def more(device, name):
    amount = device.amount(name)
    before = amount.text_content()
    amount.get_by_role("button", name="More").click()
    expect(amount).not_to_have_text(before)


def write_note(device, name):
    with device.editor(name) as sheet:
        sheet.get_by_role("textbox", name="Note").fill("large")
        sheet.get_by_role("button", name="Save").click()
    expect(device.row(name)).to_contain_text("large")


def test_a_late_note_raises_nothing_and_a_late_tick_settles_what_it_saw(shared, person, groceries):
    mine, theirs = shared
    add(mine, "12 eggs", "6 eggs")
    expect(theirs.amount("eggs")).to_have_text("18")
    theirs.go_offline()
    more(mine, "eggs")
    more(mine, "apples")
    mine.check("milk")
    add(mine, "2 milk")
    mine.wait_saved()
    write_note(theirs, "eggs")
    write_note(theirs, "milk")
    theirs.check("apples")
    theirs.go_online()
    expect(mine.row("eggs")).to_contain_text("large")
    for device in shared:
        expect(device.amount("eggs")).to_have_text("19")
        expect(device.checkbox("apples")).not_to_be_checked()
    assert person.item(groceries, "apples")["quantity"]["remaining"] == 1

    def milk():
        return sorted(item["checked"] for item in person.items(groceries) if item["name"] == "milk")

    equals(milk, [False, True], "the milk that was bought stays ticked")


def test_a_second_move_and_a_late_edit_end_on_the_moved_items(shared, person, other, groceries):
    mine, theirs = shared
    party = person.create_list("Party")
    other.join(person.invite(party))
    for device in shared:
        device.open_list(party).open_list(groceries).wait_saved()
        device.wait_installed()
    transfer(theirs, "milk", "Party")
    on_server(person, {groceries: ["bread", "apples"], party: ["milk"]})
    theirs.go_offline()
    for name in "bread", "apples":
        transfer(mine, name, "Party")
    on_server(person, {groceries: [], party: ["milk", "bread", "apples"]})
    write_note(theirs, "bread")
    transfer(theirs, "apples", "Party")
    theirs.go_online()
    equals(lambda: person.item(party, "bread")["note"], "large", "the note has followed")
    on_server(person, {groceries: []})
    expect_rows(mine.open_list(party), "apples, 3", "bread", "milk")
