"""Summed rows, shops and a move to another list, from 0.3.0 on. The servers, the command line and
the browser each get a pair of lists, and the same edits are made on each. The devices make them
offline, while somebody else goes on adding."""

from collections.abc import Iterator
from functools import partial
from typing import Any

import rows
from api import Person
from command_line import CommandLine
from deployment import absent_server
from device import Device
from programs import PATIENCE_SECONDS
from waiting import equals
from web_app import move_in_app, show_list

# Ids and names of two lists, and the rows of both at each stage.
Pair = dict[str, Any]

UNTOUCHED = ["[ ] lemons, 4", "[ ] rolls, 6 @Bakery"]
SYNCED = [*UNTOUCHED, "[ ] eggs, 18 @Market", "[ ] flour, 750 g", "[ ] onions, 5", "[ ] soap"]
EDITED = [*UNTOUCHED, "[x] flour, 750 g", "[ ] soap @Market"]
MOVED = ["[ ] onions, 5"]
STAGES = {
    "synced": (SYNCED, []),
    "edited": ([*EDITED, "[ ] eggs, 21 @Market"], MOVED),
    # The tick does not complete the flour that was added meanwhile.
    "merged": ([*EDITED, "[ ] eggs, 23 @Market", "[ ] flour, 200 g"], MOVED),
}


def _add(person: Person, list_id: str, text: str, *shops: str) -> Any:
    return person.call("POST", f"/lists/{list_id}/items", {"text": text, "shops": shops})


def prepare(name: str, anna: Person, berts: Device) -> Pair:
    bert, names = berts.person, [f"Weekly ({name})", f"Later ({name})"]
    ids = [anna.create_list(each) for each in names]
    for each in ids:
        bert.join(anna.invite(each))
    weekly = ids[0]
    for text in "0.5 kg flour", "2 onions", "soap":
        _add(anna, weekly, text)
    for shop in "Bakery", "Market":
        bert.call("POST", f"/lists/{weekly}/shops", {"name": shop})
    _add(anna, weekly, "12 eggs", "Market")
    _add(bert, weekly, "6 eggs", "Market")
    _add(bert, weekly, "6 rolls", "Bakery")
    # What is bought and added again keeps its amount.
    anna.edit(weekly, _add(anna, weekly, "4 lemons")["id"], checked=True)
    for text in "250 g flour", "3 onions", "lemons":
        _add(bert, weekly, text)
    pair = {"ids": ids, "names": names, **STAGES}
    app_shows(berts, pair, "synced")
    return pair


def add_meanwhile(person: Person, pair: Pair) -> None:
    _add(person, pair["ids"][0], "2 eggs", "Market")
    _add(person, pair["ids"][0], "200 g flour")


def edit_by_api(person: Person, other: Person, pair: Pair) -> None:
    weekly, later = pair["ids"]
    wishes = {row["name"]: row["wishes"] for row in person.read(weekly)["rows"]}
    add_meanwhile(other, pair)
    _add(person, weekly, "3 eggs")
    person.edit(weekly, wishes["flour"][0], wishes=wishes["flour"], checked=True)
    person.edit(weekly, wishes["soap"][0], shops=["Market"])
    person.call("POST", f"/lists/{weekly}/transfer", {"to": later, "items": wishes["onions"]})
    api_shows(person, pair, "merged")


def edit_in_command_line(larder: CommandLine, pair: Pair) -> None:
    weekly, later = pair["names"]
    larder.sync()
    larder("add", weekly, "3 eggs", "--offline")
    larder("check", weekly, "flour", "--offline")
    larder("edit", weekly, "soap", "--shop", "Market", "--offline")
    larder("transfer", weekly, "onions", "--to", later, "--offline")
    command_line_shows(larder, pair, "edited")


def edit_in_app(device: Device, pair: Pair) -> None:
    show_list(device, pair["ids"][0], pair["names"][0]).check("flour")
    device.add_box().fill("3 eggs")
    device.add_box().press("Enter")
    with device.editor("soap") as sheet:
        sheet.get_by_role("group", name="Where to buy").get_by_role("button", name="Market").click()
        sheet.get_by_role("button", name="Save", exact=True).click()
    move_in_app(device, "onions", pair["names"][1])
    app_shows(device, pair, "edited")


def _lists(pair: Pair, stage: str) -> Iterator[tuple[str, str, list[str]]]:
    return zip(pair["ids"], pair["names"], map(sorted, pair[stage]), strict=True)


def api_shows(person: Person, pair: Pair, stage: str, within: float = 0) -> None:
    for list_id, name, wanted in _lists(pair, stage):
        equals(partial(rows.by_api, person, list_id), wanted, f"{name} is {stage}", within)


def command_line_shows(larder: CommandLine, pair: Pair, stage: str) -> None:
    for list_id, name, wanted in _lists(pair, stage):
        found = rows.in_command_line(larder, list_id)
        assert found == wanted, f"{name}, {stage}: {found} instead of {wanted}"


def app_shows(device: Device, pair: Pair, stage: str) -> None:
    for list_id, name, wanted in _lists(pair, stage):
        show_list(device, list_id, name)
        equals(partial(rows.in_app, device), wanted, f"{name} is {stage}", PATIENCE_SECONDS)


def command_line_delivers(larder: CommandLine, person: Person, pair: Pair) -> None:
    # Without a server, it can show only what is stored.
    with absent_server() as address:
        larder.query("UPDATE device SET server = ?", f"http://{address}")
        command_line_shows(larder, pair, "edited")
    larder.query("UPDATE device SET server = ?", person.url)
    for _ in range(2):
        larder.sync()
        command_line_shows(larder, pair, "merged")
        api_shows(person, pair, "merged")


def app_delivers(device: Device, pair: Pair) -> None:
    app_shows(device, pair, "merged")
    api_shows(device.person, pair, "merged", PATIENCE_SECONDS)
