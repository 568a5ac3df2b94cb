"""Files as other programs save them, through the import dialog."""

import pytest
from device import Device
from playwright.sync_api import Locator, expect
from stack import ROOT

SAMPLES = ROOT / "Tests" / "Imports"


def open_import(device: Device) -> Locator:
    device.page.locator("header").get_by_role("button", name="Import").click()
    return device.page.get_by_role("dialog", name="Import")


def choose(dialog: Locator, name: str, content: bytes | None = None) -> None:
    """Chooses a file with this content, or the sample of this name."""
    buffer = (SAMPLES / name).read_bytes() if content is None else content
    file = {"name": name, "mimeType": "application/octet-stream", "buffer": buffer}
    dialog.locator("input[type=file]").set_input_files(file)


def button(dialog: Locator) -> Locator:
    return dialog.get_by_role("button", name="Import", exact=True)


def expect_preview(dialog: Locator, *items: str) -> None:
    """A line is followed by its item, unless it shows all of that itself."""
    shown = dialog.locator(".read-line[data-label=item] .read-words > :last-child")
    expect(shown).to_have_text(list(items), use_inner_text=True)


def finish(device: Device, dialog: Locator, name: str) -> str:
    """Imports, and returns the id of the new list once the server has it."""
    button(dialog).click()
    expect(device.page.get_by_role("heading", level=1, name=name)).to_be_visible()
    device.wait_saved()
    return device.person.lists()[name]


@pytest.mark.first_visit
def test_a_workbook_is_the_first_import_of_a_device_without_a_network(device, person):
    """The page has not fetched the module for files. The service worker has it."""
    device.wait_installed()
    fetched = device.page.evaluate("performance.getEntriesByType('resource').map((r) => r.name)")
    assert any("/assets/larder-" in name for name in fetched)
    assert not any("/assets/files-" in name for name in fetched)
    device.context.new_cdp_session(device.page).send("Network.clearBrowserCache")
    device.go_offline()
    dialog = open_import(device)
    choose(dialog, "week.xlsx")
    expect_preview(dialog, "500 g lentils", "3 leeks")
    button(dialog).click()
    device.wait_names("lentils", "leeks")
    device.go_online()
    device.wait_saved()
    (made,) = person.lists().values()
    assert person.facts(made) == [
        ("lentils", False, 500, 0, "g", None, None),
        ("leeks", False, 3, 0, None, None, None),
    ]


def test_line_ends_and_character_sets_are_found_out_and_can_be_corrected(device, person):
    dialog = open_import(device)
    choose(dialog, "cr-lines.txt")
    expect_preview(dialog, "tea", "3 lemons", "ginger")

    choose(dialog, "excel-de.csv")
    expect_preview(dialog, "200 g Käse würzig", "500 ml Rapsöl", "2 Müsli höchstens 4 €")
    expect(dialog.get_by_label("Character set")).to_have_value("windows-1252")

    choose(dialog, "mac.txt", "Käse\rMüsli\r".encode("mac_roman"))
    dialog.get_by_label("Character set").select_option("macintosh")
    expect_preview(dialog, "Käse", "Müsli")
    assert person.names(finish(device, dialog, "mac")) == ["Käse", "Müsli"]


def test_a_file_that_cannot_be_read_is_refused_with_its_cause_and_row(device):
    dialog = open_import(device)
    choose(dialog, "quote.csv", b'name,amount\nolives,1\n"capers,2\npesto,3\n')
    expect(dialog.get_by_role("alert")).to_contain_text("Row 3: A quotation mark is not closed.")
    expect(button(dialog)).to_be_disabled()

    dialog.locator("input[type=file]").evaluate("""(input) => {
        const chosen = new DataTransfer();
        chosen.items.add(new File([new Uint8Array(2 ** 26 + 1)], "film.txt"));
        input.files = chosen.files;
        input.dispatchEvent(new Event("change", { bubbles: true }));
    }""")
    expect(dialog.get_by_role("alert")).to_contain_text("is larger than")
    expect(button(dialog)).to_be_disabled()


def test_columns_are_assigned_and_a_date_that_could_be_either_is_asked_about(device, person):
    dialog = open_import(device)
    choose(dialog, "jobs.csv", b"Zeta;Eta;Theta\nA-1;oil the door;03/04/2037\n")
    dialog.get_by_label("The first row has headings").check()
    for number, kind in (1, "Leave out"), (2, "Name"), (3, "Date"):
        dialog.get_by_label(f"Column {number}").select_option(label=kind)
    expect(dialog.get_by_role("alert")).to_contain_text("Row 2: “03/04/2037” can be two")
    expect(button(dialog)).to_be_disabled()
    dialog.get_by_label("Order in dates").select_option(label="Month, day, year")
    expect_preview(dialog, "oil the door 4 March 2037")
    (item,) = person.items(finish(device, dialog, "jobs"))
    assert (item["name"], item["due"], item["note"]) == ("oil the door", "2037-03-04", None)


def test_a_module_that_cannot_be_fetched_is_reported_and_tried_again(open_device, person):
    device = open_device(person, service_workers="block")
    device.expects("net::ERR_", "Service Worker registration blocked")
    device.page.route("**/assets/files-*.wasm", lambda route: route.abort(), times=1)
    dialog = open_import(device)
    dialog.get_by_label("Or paste text").fill("tea")
    expect(dialog.get_by_role("alert")).to_contain_text("could not be loaded")
    dialog.get_by_role("button", name="Try again").click()
    expect_preview(dialog, "tea")


# Keeps the transaction that writes operations from ever committing.
NEVER_COMMIT = """() => {
    const put = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = function (row) {
        const hold = () => this.get(1).onsuccess = hold;
        if (row.largeWrite) hold();
        return put.call(this, row);
    };
}"""


def test_an_import_that_a_reload_interrupts_is_reported(device, person):
    page, lines = device.page, "\n".join(f"no{number}" for number in range(150)).encode()
    device.wait_live()
    page.evaluate(NEVER_COMMIT)
    dialog = open_import(device)
    choose(dialog, "Camp.txt", lines)
    button(dialog).click()
    expect(dialog.get_by_role("progressbar", name="Saving…")).to_be_visible()
    device.wait_sync("Saving…")
    page.reload()
    notice = page.get_by_text("Larder was closed while it saved")
    expect(notice).to_contain_text("150 items")

    choose(open_import(device), "Camp.txt", lines)
    assert len(person.items(finish(device, dialog, "Camp"))) == 150
    page.reload()
    device.wait_saved()
    expect(notice).to_have_count(0)
