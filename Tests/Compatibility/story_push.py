"""Subscriptions to notifications, from 0.3.0 on. Bert's phone subscribes by the API and never
returns, so only the servers know of it. His browser keeps its choices itself."""

import json
from typing import Any

import inboxes
from api import Person
from device import Device
from playwright.sync_api import expect
from web_app import show_list


def fill(anna: Person, berts_phone: Person, berts: Device) -> dict[str, Any]:
    lists = {name: anna.create_list(f"Kiosk ({name})") for name in ("phone", "browser")}
    for each in lists.values():
        berts_phone.join(anna.invite(each))
    choices = {"lists": [{"id": lists["phone"], "occasions": ["shopping"]}], "language": "de"}
    subscription = {**inboxes.named("phone").subscription, **choices}
    berts_phone.call("PUT", "/notifications/subscription", subscription)

    page = show_list(berts, lists["browser"], "Kiosk (browser)").page
    berts.wait_installed()
    berts.choose("Notifications")
    page.get_by_role("checkbox", name="Others add items").uncheck()
    page.get_by_role("button", name="Turn on").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    return {**lists, "key": anna.call("GET", "/notifications")["publicKey"]}


def _is_notified(anna: Person, push: dict[str, Any], name: str, words: str) -> None:
    """A subscription is bound to the key that the servers had when it was made."""
    assert anna.call("GET", "/notifications")["publicKey"] == push["key"]
    path = f"/lists/{push[name]}/shopping"
    text = inboxes.message_after(lambda: anna.call("POST", path), name, push["key"])
    told = json.loads(text)["notification"]
    assert (told["title"], told["body"]) == (f"Kiosk ({name})", words), told


def phone_is_notified(anna: Person, push: dict[str, Any]) -> None:
    _is_notified(anna, push, "phone", "anna geht einkaufen. Fehlt noch etwas?")


def browser_keeps_its_choices(berts: Device, anna: Person, push: dict[str, Any]) -> None:
    page = show_list(berts, push["browser"], "Kiosk (browser)").page
    berts.choose("Notifications")
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("button", name="Turn off")).to_be_visible()
    expect(dialog.get_by_role("checkbox", name="Others add items")).not_to_be_checked()
    expect(dialog.get_by_role("checkbox", name="Somebody goes shopping")).to_be_checked()
    dialog.get_by_role("button", name="Close").click()
    _is_notified(anna, push, "browser", "anna is going shopping. Anything missing?")
