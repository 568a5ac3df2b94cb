"""Products, photos and a chore on several weekdays, as stored from 0.4.0 on."""

import hashlib
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import photos
import profile_copy
from api import Person, ask
from command_line import CommandLine
from comparison import differences
from device import Device
from playwright.sync_api import Locator, expect
from programs import PATIENCE_SECONDS
from web_app import show_list

# The servers store a photo in parts of this size.
PART_BYTES = 16 << 10


def photo_id(jpeg: bytes) -> str:
    return hashlib.sha256(jpeg).hexdigest()[:32]


def _add(person: Person, list_id: str, text: str, jpeg: bytes = b"", **details: Any) -> Any:
    item = person.call("POST", f"/lists/{list_id}/items", {"text": text, **details})
    if jpeg:
        assert photos.request(person, "PUT", list_id, item["id"], jpeg)[0] == 200
    return item


def _buy(person: Person, list_id: str, text: str, jpeg: bytes = b"", **details: Any) -> None:
    person.remove(list_id, _add(person, list_id, text, jpeg, checked=True, **details)["id"])


def _read(person: Person, list_id: str) -> dict[str, Any]:
    return {
        part: person.call("GET", f"/lists/{list_id}/{part}")[part]
        for part in ("products", "photos")
    }


def fill(anna: Person, larder: CommandLine, berts: Device) -> dict[str, Any]:
    """The checks only read Pantry, and add to Cupboard."""
    pantry, cupboard = (anna.create_list(name) for name in ("Pantry", "Cupboard"))
    for each in pantry, cupboard:
        shop = anna.call("POST", f"/lists/{each}/shops", {"name": "Roastery"})["id"]
        details = {"category": "Breakfast", "shops": [shop]}
        _buy(anna, each, "500 g coffee", photos.taken(size=(40, 30)), **details)
    for text in "cofee", "2 l juice", "2 l juice", "anchovies":
        _buy(anna, pantry, text)
    large = photos.taken(size=(1200, 900))
    assert len(large) > PART_BYTES
    _add(anna, pantry, "honey", large)
    anna.add(pantry, "compost", due="2026-01-05", repeat="P1W", weekdays=["MO", "TH"])
    larder("login", "anna", "--server", anna.url)
    larder("products", pantry, "--rename", "cofee", "--to", "coffee")
    larder.sync()
    berts.person.join(anna.invite(pantry))
    with _product_editor(show_list(berts, pantry, "Pantry"), "anchovies") as sheet:
        sheet.get_by_role("checkbox").click()
    with _product_editor(berts, "coffee") as sheet:
        sheet.get_by_label("Note").fill("whole beans")
    stored = _read(anna, pantry)
    assert ["cofee"] in [each["aliases"] for each in stored["products"]], stored
    app_shows(berts, {"id": pantry})
    return {
        "id": pantry,
        "stored": stored,
        "cupboard": cupboard,
        "coffee": _read(anna, cupboard)["products"][0],
    }


@contextmanager
def _product_editor(device: Device, name: str) -> Iterator[Locator]:
    """Only the app can hide a product, or give it a note."""
    device.choose("Products")
    products = device.page.get_by_role("dialog", name="Products")
    products.get_by_text(name, exact=True).click()
    sheet = device.page.get_by_role("dialog", name=f"Edit {name}")
    yield sheet
    sheet.get_by_role("button", name="Save", exact=True).click()
    expect(sheet).to_have_count(0)
    products.get_by_role("button", name="Close").click()
    device.wait_saved(within=PATIENCE_SECONDS)


def is_whole(anna: Person, pantry: dict[str, Any]) -> None:
    stored, found = pantry["stored"], _read(anna, pantry["id"])
    assert not (changed := differences(stored, found, "pantry")), changed
    assert len(found["products"]) == len(stored["products"]), found
    headers = {"Authorization": f"Bearer {anna.token}"}
    for photo in stored["photos"]:
        path = f"/v1/lists/{pantry['id']}/photos/{photo}"
        status, _, jpeg = ask(anna.url, "GET", path, None, headers)
        assert (status, photo_id(jpeg)) == (200, photo), path


def adding_recalls_a_product(anna: Person, pantry: dict[str, Any]) -> None:
    item = _add(anna, pantry["cupboard"], "coffee")
    for key in "target", "unit", "note", "category", "shops", "photo":
        assert (item | item["quantity"])[key] == pantry["coffee"][key], (key, item)


def command_line_shows(larder: CommandLine, pantry: dict[str, Any]) -> None:
    found = larder("products", pantry["id"], "--offline")
    assert not (changed := differences(pantry["offline"], found, "products")), changed


def app_shows(device: Device, pantry: dict[str, Any]) -> None:
    page = show_list(device, pantry["id"], "Pantry").page
    photos.expect_shown(photos.thumbnail(device, "honey"))
    device.choose("Products")
    sheet = page.get_by_role("dialog", name="Products")
    products = sheet.get_by_role("listitem")
    expect(products).to_contain_text(["anchovies", "coffee", "honey", "juice"])
    expect(products).to_have_count(4)
    expect(products.filter(has_text="not suggested")).to_contain_text("anchovies")
    expect(products.filter(has_text="coffee")).to_contain_text("whole beans")
    sheet.get_by_role("button", name="Close").click()
    expect(sheet).to_have_count(0)


def take_photo_offline(device: Device, name: str) -> dict[str, str]:
    photos.give(device, name, photos.taken(size=(80, 60)))
    (unsent,) = profile_copy.device_row(device.page, device.person.user)["unsentPhotos"]
    return {"list": unsent["list"], "item": name, "id": unsent["photo"]}


def photo_has_arrived(person: Person, photo: dict[str, str]) -> None:
    jpeg = photos.stored(person, photo["list"], photo["item"])
    assert jpeg and photo_id(jpeg) == photo["id"], photo
