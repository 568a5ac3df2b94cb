"""Edits that race, from 0.4.0 on. A device and the API edit the same items of a list:

    item    the API                          the device            stored by the release
    milk    raises 2 to 6                    ticks                 merged and written again
    rice    raises 1 to 3                    ticks                 both versions, on the servers
    onions  adds a note                      moves                 on both lists: the answer is lost
    eggs    raises 2 to 12                   ticks                 unsent
    flour   changes 2 kg to 2500 g           takes 1 kg            unsent
    limes   ticks 5, then lowers them to 3   raises them to 8      unsent
    tea     moves                            adds a note           unsent, to a moved item
    jam     ticks and removes                adds a note           unsent, to a retired item
    salt                                     ticks and removes     unsent, with its product
    pears   raises 2 to 7                    raises, and undoes    unsent; the app only
    plums   raises 2 to 6                    ticks, and undoes     synced; the app only

No other device may have these lists, because it would merge the edits too.
"""

from functools import partial
from typing import Any

import profile_copy
import rows
import sync_wire
from api import Person
from command_line import CommandLine
from device import Device
from playwright.sync_api import Route, expect
from profile_copy import Profile
from programs import PATIENCE_SECONDS
from waiting import equals, eventually
from web_app import move_in_app, show_list

# The ids and names of two lists, and their items as they were `stored` and must be when `merged`.
Race = dict[str, Any]

NAMES = ["Today's shop", "Next shop"]
TYPED = "2 milk, 1 rice, 3 onions, 2 eggs, 2 kg flour, 4 limes, tea, jam, salt, 2 pears, 2 plums"
# Name, tick, target, acquired, unit and note.
MERGED = [
    [
        ["eggs", False, 12, 2, None, None],
        ["flour", False, 2500, 1000, "g", None],
        ["jam", True, 0, 0, None, "apricot"],
        ["limes", False, 8, 5, None, None],
        ["milk", False, 6, 2, None, None],
        ["pears", False, 7, 0, None, None],
        ["plums", False, 6, 0, None, None],
        ["rice", False, 3, 1, None, None],
    ],
    [["onions", False, 3, 0, None, "red"], ["tea", False, 0, 0, None, "green"]],
]
MERGED_IN_APP = [
    [
        "[ ] eggs, 2 of 12",
        "[ ] flour, 1 of 2.5 kg",
        "[ ] limes, 5 of 8",
        "[ ] milk, 2 of 6",
        "[ ] pears, 7",
        "[ ] plums, 6",
        "[ ] rice, 1 of 3",
        "[x] jam",
    ],
    ["[ ] onions, 3", "[ ] tea"],
]
NOTES = {"tea": "green", "jam": "apricot"}


def _facts(item: dict[str, Any]) -> list[Any]:
    counts = (item.get("quantity", {}).get(key, 0) for key in ("target", "acquired"))
    return [item["name"], item["checked"], *counts, item.get("unit"), item.get("note")]


def _on_servers(person: Person, race: Race) -> list[Any]:
    return [sorted(map(_facts, person.items(each)), key=str) for each in race["ids"]]


def _in_command_line(larder: CommandLine, race: Race) -> list[Any]:
    shown = (larder("show", each, "--offline") for each in race["ids"])
    return [sorted(map(_facts, each["items"]), key=str) for each in shown]


def _prepare(person: Person) -> Race:
    ids = [person.create_list(name) for name in NAMES]
    for text in TYPED.split(", "):
        person.call("POST", f"/lists/{ids[0]}/items", {"text": text})
    return {"username": person.username, "ids": ids, "names": NAMES, "merged": MERGED}


def _edit(person: Person, race: Race, name: str, **changes: Any) -> None:
    source = race["ids"][0]
    item = person.item(source, name)["id"]
    person.edit(source, item, wishes=[item], **changes)


def _edit_meanwhile(person: Person, race: Race) -> None:
    source, target = race["ids"]
    edit = partial(_edit, person, race)
    edit("onions", note="red")
    edit("eggs", target=12)
    edit("flour", text="2500 g flour")  # a `target` would begin a new count
    edit("pears", target=7)
    edit("limes", target=5)
    for is_ticked in True, False, True:
        edit("limes", checked=is_ticked)
    edit("limes", target=3)
    move = {"to": target, "items": [person.item(source, "tea")["id"]]}
    person.call("POST", f"/lists/{source}/transfer", move)
    edit("jam", checked=True)
    person.remove(source, person.item(source, "jam")["id"])
    race["stored"] = _on_servers(person, race)
    assert ["rice", False, 3, 1, None, None] in race["stored"][0], race["stored"]
    assert all("onions" in person.names(each) for each in race["ids"]), race["stored"]


def fill_command_line(larder: CommandLine, person: Person) -> Race:
    race = _prepare(person)
    source, target = race["ids"]

    def edit(command: str, *arguments: str) -> None:
        larder(command, source, *arguments, "--offline")

    def lose_answer(request: bytes) -> bytes:
        sync_wire.post(person.url, person.token, request)
        return b""

    larder("login", person.username, "--server", person.url)
    larder.sync()
    edit("check", "milk")
    for name in "milk", "plums":
        _edit(person, race, name, target=6)
    larder.sync()
    _edit(person, race, "rice", target=3)
    edit("check", "rice")
    edit("transfer", "onions", "--to", target)
    larder.sync_in_part(lose_answer)
    _edit_meanwhile(person, race)
    edit("check", "eggs", "salt")
    edit("rm", "salt")
    edit("take", "flour", "1")
    edit("edit", "limes", "--target", "8")
    for name, note in NOTES.items():
        edit("edit", name, "--note", note)
    assert larder.query("SELECT count(state) FROM departure") == [(1,)], "no move is under way"
    return {**race, "offline": _in_command_line(larder, race)}


def prepare_app(device: Device) -> Race:
    """What the app syncs before it goes offline for good."""
    person = device.person
    race = _prepare(person)
    expect(show_list(device, race["ids"][1], NAMES[1]).rows()).to_have_count(0)
    expect(show_list(device, race["ids"][0], NAMES[0]).rows()).to_have_count(TYPED.count(",") + 1)
    device.go_offline()
    for name in "milk", "plums":
        device.check(name)
        _edit(person, race, name, target=6)
    device.go_online()
    expect(device.checkbox("plums")).not_to_be_checked()
    device.undo("Ticked off plums")
    device.wait_saved(within=PATIENCE_SECONDS)
    return {**race, "shown": MERGED_IN_APP}


def _type(device: Device, name: str, label: str, text: str) -> None:
    with device.editor(name) as sheet:
        sheet.get_by_label(label, exact=True).fill(text)
        sheet.get_by_role("button", name="Save", exact=True).click()
        expect(sheet).to_have_count(0)


def _lose_answers(device: Device, race: Race) -> None:
    """A copy of the browser sends the outbox, so that the original learns of no answer."""
    person, (source, target) = device.person, race["ids"]

    def lose_answer(route: Route) -> None:
        sync_wire.post(person.url, person.token, route.request.post_data_buffer)
        route.abort()

    def has_arrived() -> bool:
        return person.names(target) and person.item(source, "rice")["quantity"]["acquired"]

    with device.context.browser.new_context(service_workers="block") as context:
        Profile.of(device.page).restore_into(context, device.url)
        context.route("**/v1/**", lambda route: route.abort())
        context.route("**/v1/sync", lose_answer)
        page = context.new_page()
        page.goto(device.url)
        eventually(has_arrived, "the copy sends", PATIENCE_SECONDS, page.title)


def edit_in_app(device: Device, race: Race) -> None:
    """The app must be offline, with an empty outbox."""
    _edit(device.person, race, "rice", target=3)
    show_list(device, race["ids"][0], NAMES[0]).check("rice")
    move_in_app(device, "onions", NAMES[1])
    expect(device.row("onions")).to_have_count(0)
    _lose_answers(device, race)
    _edit_meanwhile(device.person, race)
    device.take("flour")
    _type(device, "limes", "Amount", "8")
    _type(device, "pears", "Amount", "3")
    device.undo("Changed pears")
    for name, note in NOTES.items():
        _type(device, name, "Note", note)
    for name in "eggs", "salt":
        device.check(name)
    device.remove("salt")
    documents = profile_copy.table(device.page, device.person.user, "document")
    assert any(each.get("arrivals") for each in documents), "no move is under way"


def servers_show(person: Person, race: Race, stage: str, within: float = 0) -> None:
    equals(partial(_on_servers, person, race), race[stage], f"the lists are {stage}", within)


def _is_merged(person: Person, race: Race, within: float = 0) -> None:
    servers_show(person, race, "merged", within)
    products = person.call("GET", f"/lists/{race['ids'][0]}/products")["products"]
    assert {each["name"]: each["uses"] for each in products} == {"jam": 1, "salt": 1}, products


def command_line_finishes(larder: CommandLine, person: Person, race: Race) -> None:
    servers_show(person, race, "stored")
    assert (found := _in_command_line(larder, race)) == race["offline"], found
    for _ in range(2):
        larder.sync()
        assert (found := _in_command_line(larder, race)) == race["merged"], found
        _is_merged(person, race)


def app_finishes(device: Device, race: Race) -> None:
    _is_merged(device.person, race, PATIENCE_SECONDS)
    for list_id, name, wanted in zip(race["ids"], race["names"], race["shown"], strict=True):
        show_list(device, list_id, name)
        equals(partial(rows.in_app, device), wanted, f"{name} is merged", PATIENCE_SECONDS)
