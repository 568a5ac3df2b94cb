"""The preview of a text shows its lines with their labels, and a person corrects both."""

from looks import PHONE
from playwright.sync_api import Locator, expect
from test_import import button, choose, open_import
from test_kinds import press, rows
from test_wishes import PASTE
from waiting import equals

FUDGE = "# Fudge\n![a](b.png)\n## Ingredients\n- 200 g sugar\n- 1 lemon\n## Method\nBoil it.\n6"


def label(dialog: Locator, number: int) -> Locator:
    return dialog.get_by_label(f"Line {number}", exact=True)


def edit(dialog: Locator, line: str, new: str) -> None:
    dialog.get_by_role("button", name=line, exact=True).click()
    dialog.get_by_label("Words of the line").fill(new)
    dialog.get_by_label("Words of the line").press("Enter")
    expect(dialog.get_by_role("button", name=new, exact=True)).to_be_focused()


def test_a_file_is_corrected_on_a_phone_and_read_again_later(device, person):
    page = device.page
    dialog = open_import(device)
    page.set_viewport_size(PHONE["viewport"])
    choose(dialog, "fudge.md", FUDGE.encode())
    labels = ["Name", "Left out", "Heading", "Item", "Item", "Heading", *["Step or note"] * 2]
    expect(dialog.locator(".read-line option:checked")).to_have_text(labels)
    expect(dialog.locator("mark")).to_have_text(["200 g", "1"])
    edit(dialog, "- 200 g sugar", "- 250 g sugar")
    label(dialog, 8).select_option(label="Servings")
    expect(dialog).to_contain_text("Serves")
    button(dialog).click()
    equals(lambda: list(person.lists()), ["Fudge"], "it is imported")
    fudge = person.lists()["Fudge"]

    def stored():
        recipe = person.read(fudge)
        return rows(person, fudge, "text"), recipe["servings"], recipe["note"]

    first = [("1 lemon",), ("250 g sugar",)], 6, "Boil it."
    equals(lambda: (sorted(stored()[0]), *stored()[1:]), first, "the corrections are stored")

    press(device, "Edit the recipe")
    press(device, "Read the original again")
    dialog = page.get_by_role("dialog")
    label(dialog, 5).select_option(label="Step or note")
    expect(label(dialog, 8)).to_have_value("servings")
    press(device, "Save")
    equals(stored, ([("250 g sugar",)], 6, "- 1 lemon\n\n1. Boil it."), "it is read again")


def test_pasted_lines_are_labelled_edited_and_unticked(device, person):
    trip = person.create_list("Trip", kind="packing")
    device.open_list(trip)
    device.add_box().evaluate(PASTE, "Kit\nhat\nthe warm one\nmap\nrope")
    dialog = device.page.get_by_role("dialog")
    label(dialog, 1).select_option(label="Heading")
    label(dialog, 3).select_option(label="Note")
    edit(dialog, "map", "2 maps")
    dialog.get_by_role("button", name="rope", exact=True).click()
    dialog.get_by_label("Words of the line").press("Escape")
    dialog.get_by_role("checkbox", name="rope").uncheck()
    press(device, "Add")
    wanted = [("2 maps", "Kit", None), ("hat", "Kit", "the warm one")]
    equals(lambda: sorted(rows(person, trip, "text", "category", "note")), wanted, "it is stored")


def test_a_line_that_is_too_long_is_shortened_in_the_preview(device, person):
    dialog = open_import(device)
    long = "x" * 501
    choose(dialog, "Shed.txt", f"tea\n{long}".encode())
    expect(dialog.get_by_role("alert")).to_contain_text("too long")
    edit(dialog, long, "jam")
    expect(dialog.get_by_role("alert")).to_have_count(0)
    dialog.get_by_role("button", name="tea", exact=True).click()
    dialog.get_by_label("Words of the line").fill("green tea")
    button(dialog).click()
    device.wait_names("green tea", "jam")
