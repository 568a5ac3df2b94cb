"""Devices of a release on a list that has products, a photo, and a chore from a task app."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import photos
from api import Person
from command_line import CommandLine
from dav import HOME, Collection, todo
from device import Device
from story import read_list
from waiting import equals
from web_app import show_list


@contextmanager
def _task_app(person: Person, list_id: str) -> Iterator[Collection]:
    """Its token is revoked afterwards, because another check lists the person's tokens."""
    made = person.call("POST", "/tokens", {"name": "tasks"})
    yield Collection(person.url, f"{HOME}{list_id}/", made["token"])
    person.call("DELETE", f"/tokens/{made['id']}")


def fill(person: Person, name: str) -> str:
    list_id = person.create_list(name)
    items = f"/lists/{list_id}/items"
    coffee = person.call("POST", items, {"text": "500 g coffee", "checked": True})["id"]
    assert photos.request(person, "PUT", list_id, coffee, photos.taken())[0] == 200
    person.remove(list_id, coffee)
    person.call("POST", items, {"text": "coffee"})
    chore = todo("bins", "SUMMARY:bins", "RRULE:FREQ=WEEKLY;BYDAY=MO,TH", "PRIORITY:1")
    with _task_app(person, list_id) as app:
        assert app.put("bins.ics", chore) == 201
    return list_id


def is_kept(person: Person, list_id: str) -> None:
    """After the device has ticked both items."""
    equals(lambda: person.item(list_id, "coffee")["checked"], True, "its tick arrives")
    coffee, bins = (person.item(list_id, name) for name in ("coffee", "bins"))
    (product,) = person.call("GET", f"/lists/{list_id}/products")["products"]
    assert coffee["photo"] and product["photo"] == coffee["photo"] and product["target"] == 500
    assert (bins["checked"], bins["weekdays"]) == (False, ["MO", "TH"])
    with _task_app(person, list_id) as app:
        served = app.tasks()["bins.ics"].splitlines()
    assert {"UID:bins", "PRIORITY:1"} <= set(served), served


def command_line_goes_on(larder: CommandLine, person: Person) -> None:
    list_id = fill(person, "Remembered")
    larder.sync()
    assert [item["name"] for item in larder("show", list_id)["items"]] == ["coffee", "bins"]
    larder("check", list_id, "bins", "coffee")
    larder.sync()
    is_kept(person, list_id)


def app_goes_on(device: Device, person: Person) -> None:
    # If the app of 0.4.0 misses the photo's live update, it brings the removed coffee back.
    device.go_offline()
    list_id = fill(person, "Recalled")
    device.go_online()
    show_list(device, list_id, "Recalled").wait_names("coffee", "bins")
    device.checkbox("bins").click()
    device.check("coffee")
    device.wait_saved()
    is_kept(person, list_id)


def habits_have_moved(person: Person, household: dict[str, Any]) -> None:
    """The browser of 0.3.0 noted its eggs for its own list and for the one where it first saw
    them. Moving them there is an edit, which changes that list's version and time, and no more."""
    own, first = (household["rows"][name]["ids"][0] for name in ("browser", "servers"))
    for list_id in own, first:
        products = person.call("GET", f"/lists/{list_id}/products")["products"]
        assert "eggs" in [product["name"] for product in products], products
    stored, found = household["lists"][first], read_list(person, first)
    for part, field in ("list", "version"), ("summary", "updatedAt"):
        stored[part][field] = found[part][field]
