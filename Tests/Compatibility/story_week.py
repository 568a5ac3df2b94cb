"""A household's week, from 0.6.0 on: chores that are put off and skipped, moved items, recipes that
are raised and taken off, sections, a list without a kind, and tasks from a task app.

The servers, a command line and the app each have a set of these lists, which Pia owns. She edits
them in two rounds, while Quinn edits by the API. A device has synced the first round, and holds
the second one unsent. The checks look only at what people see, so that the stored form may change.
"""

from functools import partial
from typing import Any

import profile_copy
import story_week_tasks
from api import Person
from command_line import CommandLine
from device import Device, words
from editors import ByApi, Editor, InApp, InCommandLine
from playwright.sync_api import expect
from programs import PATIENCE_SECONDS
from waiting import equals, eventually
from web_app import show_list

# The names of both people, the ids of the lists by their names, and what a task app has.
Week = dict[str, Any]
# A method of an editor, and its arguments.
Edit = tuple[str, ...]
Lines = dict[str, list[str]]

KINDS = {
    "Rota": "tasks",
    "Desk": "tasks",
    "Week": "shopping",
    "Market": "shopping",
    "Trip": "packing",
    "Camp": "packing",
    "Notes": None,
}
RECIPES = {
    "Pie": "3 apples\n50 g sugar",
    "Cake": "2 eggs\n200 g flour",
    "Soup": "2 leeks\n80 ml cream",
    "Stew": "300 g beans",
}
SYNCED: list[Edit] = [
    ("put_off", "Rota", "filter", "2099-06-11"),
    ("skip", "Rota", "sheets"),
    ("tick", "Rota", "towels"),
    ("set_amount", "Week", "apples", "5"),
    ("take_off", "Week", "apples", "Pie"),
    ("set_amount", "Week", "leeks", "5"),
    ("move", "Week", "tea", "Market"),
    ("move", "Trip", "sun cream", "Market"),
    ("tick", "Notes", "cake"),
    ("remove", "Notes", "cake"),
]
BESIDE_SYNCED: list[Edit] = [("tick", "Rota", "towels")]
UNSENT: list[Edit] = [
    ("put_off", "Rota", "bins", "2099-06-10"),
    ("skip", "Rota", "plants"),
    ("tick", "Rota", "club"),
    ("set_note", "Rota", "towels", "hot"),
    ("add", "Rota", "choir every third Friday starting 1 June 2099"),
    ("set_note", "Desk", "tax", "signed"),
    ("put_off", "Desk", "gym", "2099-06-12"),
    ("tick", "Desk", "keys"),
    ("move", "Desk", "visa", "Rota"),
    ("set_amount", "Week", "eggs", "6"),
    ("take_off", "Week", "eggs", "Cake"),
    ("set_amount", "Week", "cream", "200"),
    ("set_amount", "Week", "beans", "500"),
    ("move", "Week", "milk", "Market"),
    ("move", "Week", "batteries", "Trip"),
    ("move", "Trip", "hat", "Market"),
    ("set_kind", "Camp", "shopping"),
    ("add", "Notes", "cake"),
    ("set_note", "Notes", "cake", "lemon"),
    ("add", "Notes", "3 lemons"),
    ("tick", "Notes", "rice"),
]
BESIDE_UNSENT: list[Edit] = [("take_off", "Week", "beans", "Stew")]

DELIVERED: Lines = {
    "Rota": [
        "[ ] bins | 2099-06-10 | 19:00 | pia's turn",
        "[ ] choir | 2099-06-19",
        "[ ] club | 2099-07-17",
        "[ ] filter | 2099-06-11",
        "[ ] plants | 2099-06-16 | quinn's turn",
        "[ ] sheets | 2099-06-16 | quinn's turn",
        "[ ] towels | 2099-06-16 | quinn's turn | (hot)",
        "[ ] visa | 2099-06-30",
    ],
    "Desk": [
        "[ ] gym | 2099-06-12",
        "[ ] receipts",
        "[ ] tax | 2099-06-09 | 16:00 | (signed)",
        "[x] keys",
    ],
    "Week": [
        "[ ] apples, 2",
        "[ ] beans, 200 g",
        "[ ] cream, 200 ml | for Soup",
        "[ ] eggs, 4",
        "[ ] leeks, 5 | for Soup",
    ],
    "Market": ["[ ] hat", "[ ] milk, 2 | (whole)", "[ ] sun cream", "[ ] tea"],
    "Trip": ["[ ] batteries | #Hardware", "[ ] shirts, 3 | #Mia"],
    "Camp": ["[ ] bread", "[ ] matches"],
    "Notes": ["[ ] cake | (lemon)", "[ ] candles | 2099-06-20", "[ ] lemons, 3", "[x] rice, 2 kg"],
}
# The device does not know yet that Quinn has taken the stew off.
OFFLINE: Lines = DELIVERED | {
    "Week": [line.replace("beans, 200 g", "beans, 500 g | for Stew") for line in DELIVERED["Week"]]
}

# These edits bring out what no row shows: schedules, recipes' shares, and earlier sections.
LATER: list[Edit] = [
    ("tick", "Rota", "bins"),
    ("tick", "Rota", "choir"),
    ("tick", "Rota", "club"),
    ("tick", "Rota", "filter"),
    ("tick", "Rota", "plants"),
    ("take_off", "Week", "leeks", "Soup"),
    ("move", "Market", "hat", "Trip"),
    ("move", "Market", "sun cream", "Trip"),
    ("set_kind", "Camp", "packing"),
]
AFTERWARDS: Lines = {
    "Rota": [
        "[ ] bins | 2099-06-16 | 19:00 | quinn's turn",
        "[ ] choir | 2099-07-17",
        "[ ] club | 2099-08-21",
        "[ ] filter | 2099-06-16",
        "[ ] plants | 2099-06-23 | pia's turn",
        "[ ] sheets | 2099-06-16 | quinn's turn",
        "[ ] towels | 2099-06-16 | quinn's turn | (hot)",
        "[ ] visa | 2099-06-30",
    ],
    "Week": [
        "[ ] apples, 2",
        "[ ] beans, 200 g",
        "[ ] cream, 120 ml",
        "[ ] eggs, 4",
        "[ ] leeks, 3",
    ],
    "Market": ["[ ] milk, 2 | (whole)", "[ ] tea"],
    "Trip": [
        "[ ] batteries | #Hardware",
        "[ ] hat | #Mia",
        "[ ] shirts, 3 | #Mia",
        "[ ] sun cream | #Mia",
    ],
    "Camp": ["[ ] bread | #Box", "[ ] matches | #Box"],
}


def _play(editor: Editor, edits: list[Edit]) -> None:
    for method, *arguments in edits:
        getattr(editor, method)(*arguments)


def _shows(editor: Editor, wanted: Lines, within: float = 0) -> None:
    def lines(name: str, has_sections: bool) -> list[str]:
        return sorted(row.line(has_sections) for row in editor.rows(name))

    for name, rows in wanted.items():
        has_sections = any("#" in row for row in rows)
        what = f"{name}, {type(editor).__name__}"
        equals(partial(lines, name, has_sections), rows, what, within)


def _add_chores(pia: Person, quinn: Person, rota: str) -> None:
    weekly, turns = {"due": "2099-06-09", "repeat": "P1W"}, [pia.user, quinn.user]
    pia.add(rota, "bins", **weekly, turns=turns, time="19:00")
    for name in "plants", "sheets", "towels":
        pia.add(rota, name, **weekly, turns=turns)
    pia.add(rota, "filter", **weekly)
    pia.add(rota, "club", due="2099-06-19", rule="FREQ=MONTHLY;BYDAY=3FR")


def _prepare(pia: Person, quinn: Person) -> Week:
    ids = {name: pia.create_list(name, kind=kind) for name, kind in KINDS.items()}
    api = ByApi(pia, ids)
    for name in "Rota", "Week":
        quinn.join(pia.invite(ids[name]))
    _add_chores(pia, quinn, ids["Rota"])
    for name, text in RECIPES.items():
        ids[name] = pia.create_list(name, kind="recipe")
        api.add(name, text)
        pia.call("POST", f"/lists/{ids['Week']}/ingredients", {"recipe": ids[name]})
    pia.add(ids["Week"], "tea")
    pia.add(ids["Week"], "milk", target=2, note="whole")
    pia.add(ids["Week"], "batteries", category="Hardware")
    api.add("Trip", "Mia:\nsun cream\nhat\n3 shirts")
    api.add("Camp", "Box:\nbread\nmatches")
    pia.add(ids["Notes"], "cake")
    pia.add(ids["Notes"], "candles", due="2099-06-20")
    api.add("Notes", "2 kg rice")
    app = story_week_tasks.fill(pia, ids["Desk"])
    eventually(lambda: {*ids.values()} <= {*pia.lists().values()}, "listed", PATIENCE_SECONDS)
    return {"username": pia.username, "partner": quinn.username, "ids": ids, "app": app}


def _household(url: str) -> tuple[Person, ByApi, Week]:
    """Returns Pia, Quinn's editor, and their lists."""
    pia, quinn = (Person.register(url, name) for name in ("pia", "quinn"))
    week = _prepare(pia, quinn)
    return pia, ByApi(quinn, week["ids"]), week


def fill_servers(url: str) -> Week:
    """Here nothing races, so Quinn does not tick what Pia has ticked."""
    pia, quinns, week = _household(url)
    _play(ByApi(pia, week["ids"]), SYNCED + UNSENT)
    _play(quinns, BESIDE_UNSENT)
    _shows(ByApi(pia, week["ids"]), DELIVERED)
    return week | {"copies": story_week_tasks.fetch_all(pia, week)}


def fill_command_line(larder: CommandLine, url: str) -> Week:
    pia, quinns, week = _household(url)
    editor = InCommandLine(larder, week["ids"])
    larder("login", pia.username, "--server", url)
    larder.sync()
    _play(quinns, BESIDE_SYNCED)
    _play(editor, SYNCED)
    larder.sync()
    _play(quinns, BESIDE_UNSENT)
    _play(editor, UNSENT)
    _shows(editor, OFFLINE)
    return week


def fill_app(device: Device) -> Week:
    """Logs in on a new browser, and leaves it offline."""
    device.person, quinns, week = _household(device.url)
    editor = InApp(device.open().log_in(), week["ids"])
    for name in KINDS:
        show_list(device, week["ids"][name], name)
    device.wait_saved(within=PATIENCE_SECONDS)
    device.wait_installed()
    device.go_offline()
    _play(quinns, BESIDE_SYNCED)
    _play(editor, SYNCED)
    device.go_online()
    device.wait_saved(within=PATIENCE_SECONDS)
    device.go_offline()
    _play(quinns, BESIDE_UNSENT)
    _play(editor, UNSENT)
    _share_new_lists(device)
    _shows(editor, OFFLINE, PATIENCE_SECONDS)
    return week


def _share_new_lists(device: Device) -> None:
    """Only the app offers this. It makes the list Party for both people."""
    device.page.get_by_role("button", name="New list", exact=True).last.click()
    dialog = device.page.get_by_role("dialog")
    dialog.get_by_label("Name of the list").fill("Party")
    dialog.get_by_label("Share with").select_option(index=1)
    dialog.get_by_label("Also share my new lists").check()
    dialog.get_by_role("button", name="Create", exact=True).click()
    expect(device.page.get_by_role("heading", level=1, name="Party")).to_be_visible()


def _has_its_kinds(pia: Person, week: Week) -> None:
    found = {name: pia.read(week["ids"][name])["kind"] for name in KINDS}
    assert found == KINDS | {"Camp": "shopping"}, found


def servers_show(pia: Person, week: Week) -> None:
    """Changes nothing."""
    _shows(ByApi(pia, week["ids"]), DELIVERED)
    _has_its_kinds(pia, week)
    story_week_tasks.copies_are_current(pia, week)


def _goes_on(pia: Person, week: Week) -> None:
    _has_its_kinds(pia, week)
    story_week_tasks.learns_of_the_edits(pia, week)
    _play(ByApi(pia, week["ids"]), LATER)
    _shows(ByApi(pia, week["ids"]), AFTERWARDS)


def command_line_delivers(larder: CommandLine, pia: Person, week: Week) -> None:
    editor = InCommandLine(larder, week["ids"])
    assert larder("status")["waiting"], "the outbox is empty before the first sync"
    _shows(editor, OFFLINE)
    for _ in range(2):
        larder.sync()
        _shows(ByApi(pia, week["ids"]), DELIVERED)
    _shows(editor, DELIVERED)
    _goes_on(pia, week)
    larder.sync()
    _shows(editor, AFTERWARDS)


def app_shows_offline(device: Device, week: Week) -> None:
    _shows(InApp(device, week["ids"]), OFFLINE, PATIENCE_SECONDS)
    assert profile_copy.waiting(device.page), "the outbox is empty before the first sync"


def app_delivers(device: Device, pia: Person, week: Week) -> None:
    editor = InApp(device, week["ids"])
    _shows(ByApi(pia, week["ids"]), DELIVERED, PATIENCE_SECONDS)
    device.wait_saved(within=PATIENCE_SECONDS)
    _shows(editor, DELIVERED, PATIENCE_SECONDS)
    _shows(ByApi(pia, week["ids"]), DELIVERED)
    _goes_on(pia, week)
    _shows(editor, AFTERWARDS, PATIENCE_SECONDS)
    _new_lists_are_shared(device, pia, week["partner"])


def _new_lists_are_shared(device: Device, pia: Person, partner: str) -> None:
    party = eventually(lambda: pia.lists().get("Party"), "the list arrives", PATIENCE_SECONDS)
    eventually(lambda: partner in pia.members(party), "it is shared", PATIENCE_SECONDS)
    device.page.get_by_role("button", name="New list", exact=True).last.click()
    dialog = device.page.get_by_role("dialog")
    expect(dialog.get_by_label("Share with").locator(":checked")).to_contain_text(words(partner))
