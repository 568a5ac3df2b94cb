"""A photo on an item: taken without a network, and seen by the others without one."""

import base64
import io
import json

import photos
import profile_copy
import pytest
from clients import CommandLine
from photos import expect_shown, give, stored, taken, thumbnail
from PIL import Image
from playwright.sync_api import expect
from test_products import buy, product_editor, products
from test_transfer import transfer
from waiting import equals, eventually

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
PASTE = """(field, base64) => {
    const clipboardData = new DataTransfer();
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    clipboardData.items.add(new File([bytes], "image.png", { type: "image/png" }));
    const how = { clipboardData, bubbles: true, cancelable: true };
    field.dispatchEvent(new ClipboardEvent("paste", how));
}"""
HOLD_SCALING = """{
    const { toBlob } = HTMLCanvasElement.prototype;
    HTMLCanvasElement.prototype.toBlob = function (...given) {
        window.goOn = () => toBlob.apply(this, given);
    };
}"""


def databases(device) -> list[str]:
    return [each["name"] for each in device.page.evaluate("indexedDB.databases()")]


def test_every_orientation_arrives_upright_without_its_place_and_shows_offline(
    open_device, device, person, other, register
):
    list_id, names = person.create_list("Shopping"), [f"tin {letter}" for letter in "abcdefgh"]
    items = [person.add(list_id, name)["id"] for name in names]
    other.join(person.invite(list_id))
    phone = open_device(other, f"/list/{list_id}", **PHONE)
    phone.expects("status of 404")  # the server lists a photo a moment before it has all of it
    device.open_list(list_id).wait_names(*names)
    for one in phone, device:
        one.wait_live()
    device.go_offline()
    for orientation, name in enumerate(names, 1):
        give(device, name, taken(orientation, (4000, 3000)))
    device.page.reload()
    expect_shown(thumbnail(device, "tin h"))
    device.go_online()
    device.wait_saved()
    for name in names:
        photos.check_upright(stored(other, list_id, name), (1024, 768))
        expect_shown(thumbnail(phone, name))
    assert photos.request(register("carl"), "GET", list_id, items[0])[0] == 403

    phone.wait_installed()
    phone.go_offline()
    phone.page.reload()
    phone.page.get_by_role("button", name="Shop with this list").tap()
    shop = phone.page.get_by_role("dialog", name="Shopping")
    expect(shop.locator(".photo img")).to_have_count(8)
    thumbnail(phone, "tin f").tap()
    large = phone.page.get_by_role("img", name="Photo of tin f")
    expect(large).to_have_js_property("naturalWidth", 1024)
    phone.page.keyboard.press("Escape")
    expect(large).to_have_count(0)
    expect(shop.get_by_role("checkbox", checked=False)).to_have_count(8)


def test_the_api_keeps_the_orientation_and_drops_the_place(person, groceries):
    item = person.item(groceries, "milk")["id"]
    for orientation in range(1, 9):
        assert photos.request(person, "PUT", groceries, item, taken(orientation))[0] == 200
        photos.check_upright(stored(person, groceries, "milk"), (400, 300))
    progressive = photos.encoded(Image.open(io.BytesIO(taken())), progressive=True)
    assert photos.request(person, "PUT", groceries, item, progressive)[0] == 200
    photos.check_upright(stored(person, groceries, "milk"), (400, 300))
    assert photos.request(person, "PUT", groceries, item, photos.noise(1, (1500, 1000)))[0] == 413


def test_what_is_no_picture_is_refused_in_words_and_a_pasted_one_gets_a_white_ground(
    device, person, groceries
):
    device.open_list(groceries)
    with device.editor("milk") as form:
        for content, kind, told in [
            (b"\0\0\0\x18ftypheic" + bytes(500), "image/heic", "cannot read"),
            (b"", "image/jpeg", "cannot read"),
        ]:
            photos.choose(form, content, kind)
            expect(form.get_by_role("alert")).to_contain_text(told)
        clear = photos.encoded(Image.new("RGBA", (40, 30)), "PNG")
        form.get_by_label("Name", exact=True).evaluate(PASTE, base64.b64encode(clear).decode())
        expect_shown(form)
        expect(form.get_by_role("alert")).to_have_count(0)
        form.get_by_role("button", name="Save", exact=True).click()
    give(device, "bread", photos.noise(2, (1024, 1024)))
    device.wait_saved()
    assert Image.open(io.BytesIO(stored(person, groceries, "milk"))).getpixel((9, 9)) == (255,) * 3
    assert len(stored(person, groceries, "bread")) <= 256 << 10


def test_a_browser_that_garbles_its_canvas_says_so(open_device, person, groceries):
    garble = "CanvasRenderingContext2D.prototype.getImageData = () => new ImageData(8, 8);"
    device = open_device(person, f"/list/{groceries}", init=garble)
    with device.editor("milk") as form:
        photos.choose(form, taken())
        expect(form.get_by_role("alert")).to_contain_text("privacy protection")
    assert person.item(groceries, "milk")["photo"] is None


@pytest.mark.parametrize("name", ["milk", "coffee"], ids=["item", "product"])
def test_a_photo_that_is_still_being_scaled_outlasts_its_sheet(
    open_device, person, groceries, name
):
    buy(person, groceries, "coffee")
    device = open_device(person, f"/list/{groceries}", init=HOLD_SCALING)
    if name == "coffee":
        device.choose("Products")
        form = product_editor(device, name)
    else:
        device.name_button(name).click()
        form = device.page.get_by_role("dialog", name=f"Edit {name}")
    form.get_by_label("Note").fill("the blue one")
    photos.choose(form, taken())
    eventually(lambda: device.page.evaluate("'goOn' in window"), "scaling has begun")
    form.get_by_role("button", name="Save", exact=True).click()
    expect(form).to_have_count(0)
    device.page.evaluate("goOn()")
    eventually(lambda: products(person, groceries).get(name, {}).get("photo"), "it has the photo")
    noted = person.item(groceries, name) if name == "milk" else products(person, groceries)[name]
    assert noted["note"] == "the blue one"


def test_a_photo_that_is_not_sent_is_not_saved_and_outlasts_a_log_out(device, person, groceries):
    device.open_list(groceries).wait_saved()
    device.expects_no_server()
    device.page.route("**/photos/*", lambda route: route.abort())
    give(device, "milk", taken())
    device.check("bread")
    equals(lambda: profile_copy.waiting(device.page), 1, "the edits do not wait for it")
    assert person.item(groceries, "bread")["checked"] and stored(person, groceries, "milk") is None
    expect(device.sync_button()).not_to_contain_text("Saved")

    def log_out() -> None:
        device.page.locator(".sidebar [aria-haspopup=menu]").click()
        device.page.get_by_role("menuitem", name="Log out").click()
        device.page.get_by_role("dialog").get_by_role("button", name="Log out").click()
        expect(device.page.locator(".login-card")).to_be_visible()

    log_out()
    device.page.unroute("**/photos/*")
    device.log_in().wait_saved()
    photos.check_upright(stored(person, groceries, "milk"), (400, 300))
    log_out()
    eventually(lambda: not any(person.user in name for name in databases(device)), "nothing stays")


def test_it_stays_with_the_product_and_goes_along_with_its_item(
    device, person, groceries, tmp_path
):
    party, picnic = person.create_list("Party"), person.create_list("Picnic")
    device.open_list(groceries)
    give(device, "milk", taken())
    device.check("milk")
    device.choose("Clear completed")
    device.add("milk")
    expect_shown(thumbnail(device, "milk"))
    transfer(device, "milk", "Party")
    device.wait_saved()
    equals(lambda: person.names(party), ["milk"], "it has moved")
    jpeg = stored(person, party, "milk")
    photos.check_upright(jpeg, (400, 300))

    device.choose("Export")
    dialog = device.page.get_by_role("dialog")
    dialog.get_by_role("radio", name="JSON").check()
    with device.page.expect_download() as download:
        dialog.get_by_role("button", name="Download").click()
    exported = json.loads(download.value.path().read_text())
    assert [base64.b64decode(text) for text in exported["photos"].values()] == [jpeg]

    larder = CommandLine(person, tmp_path / "data")
    larder.run("transfer", "Party", "milk", "--to", "Picnic", "--copy")
    assert stored(person, picnic, "milk") == jpeg
    assert (
        json.loads(larder.run("export", "Groceries", "--format", "json"))["photos"]
        == exported["photos"]
    )
    (tmp_path / "a.json").write_text(json.dumps({**exported, "name": "Again"}))
    larder.run("import", str(tmp_path / "a.json"))
    larder.run("add", "Again", "milk")
    assert stored(person, person.lists()["Again"], "milk") == jpeg


def test_an_export_brings_its_photos_to_another_account(
    other_device, person, other, groceries, tmp_path
):
    photos.request(person, "PUT", groceries, person.item(groceries, "milk")["id"], taken(6))
    text = CommandLine(person, tmp_path).run("export", "Groceries", "--format", "json")
    other_device.page.locator(".sidebar [aria-haspopup=menu]").click()
    other_device.page.get_by_role("menuitem", name="Import").click()
    dialog = other_device.page.get_by_role("dialog", name="Import")
    file = {"name": "a.json", "mimeType": "application/json", "buffer": text.encode()}
    dialog.get_by_label("Choose or drop a file").set_input_files(file)
    dialog.get_by_role("button", name="Import", exact=True).click()
    expect_shown(thumbnail(other_device, "milk"))
    other_device.wait_saved()
    copy = other.lists()["Groceries"]
    assert stored(other, copy, "milk") == stored(person, groceries, "milk")
    assert [each["name"] for each in other.call("GET", f"/lists/{copy}/products")["products"]] == [
        "milk"
    ]


class TestOnOwnServers:
    @pytest.fixture
    def stack(self, own_stack):
        yield own_stack
        own_stack.mend()

    def test_a_backup_has_photos_and_devices_return_the_later_ones(
        self, device, person, stack, groceries
    ):
        device.expects_no_server()
        device.expects(r"status of 50\d")
        photos.request(person, "PUT", groceries, person.item(groceries, "apples")["id"], taken(3))
        early, backup = stored(person, groceries, "apples"), stack.backup()
        device.open_list(groceries)
        give(device, "milk", taken())
        device.wait_saved()
        late = stored(person, groceries, "milk")
        device.go_offline()
        stack.restore(backup)
        assert [stored(person, groceries, name) for name in ("apples", "milk")] == [early, None]
        device.go_online()
        eventually(lambda: stored(person, groceries, "milk") == late, "it is back", 60)
