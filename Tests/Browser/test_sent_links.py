"""A link that was passed on stays good, however soon another one takes its place."""

import pytest
from api import Person
from conftest import OpenDevice
from playwright.sync_api import expect
from share_sheet import link_in, open_sheet
from waiting import equals

# Each keeps a step of passing the link on from ending, until `release` is called.
SLOW_DISK = """(name) => new Promise((holds) => {
    let isHeld = true;
    globalThis.release = () => { isHeld = false; };
    indexedDB.open(name).onsuccess = ({ target: { result: database } }) => {
        const store = database.transaction("device", "readwrite").objectStore("device");
        const hold = () => { holds(); if (isHeld) store.get(1).onsuccess = hold; };
        store.get(1).onsuccess = hold;
    };
})"""
SLOW_CLIPBOARD = """() => {
    navigator.clipboard.writeText = () => new Promise((done) => { globalThis.release = done; });
}"""
SLOW_DIALOG = """() => {
    navigator.share = () => new Promise((done) => { globalThis.release = done; });
}"""


@pytest.mark.parametrize(
    ("hold", "button"),
    [(SLOW_DISK, "Copy link"), (SLOW_CLIPBOARD, "Copy link"), (SLOW_DIALOG, "Send the link")],
    ids=["disk", "clipboard", "dialog"],
)
def test_a_link_stays_good_if_the_next_is_asked_for_while_it_is_being_passed_on(
    open_device: OpenDevice, person: Person, hold: str, button: str
) -> None:
    """The next link is not taken for the one that was passed on."""
    list_id = person.create_list("Party")
    device = open_device(person, init="navigator.share = null", permissions=["clipboard-write"])
    sheet = open_sheet(device.open_list(list_id))
    link_in(sheet)
    sheet.get_by_text("Options").click()
    device.page.evaluate(hold, f"larder-{person.user}")
    sheet.get_by_role("button", name=button).click()
    sheet.get_by_label("Whoever opens it").select_option(label="Owner")
    if hold is SLOW_DISK:
        device.page.evaluate("release()")
    expect(sheet.get_by_text("owns the list together with you")).to_be_visible()
    device.page.evaluate("release()")
    sheet.get_by_label("Whoever opens it").select_option(label="Can view")
    expect(sheet.get_by_text("can look at the list")).to_be_visible()

    def roles() -> list[str]:
        links = person.call("GET", f"/lists/{list_id}/members")["invitations"]
        return sorted(link["role"] for link in links)

    equals(roles, ["editor", "viewer"], "only the link that stayed here has ended")
