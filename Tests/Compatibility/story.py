"""Fills a release with a household's data. Each function returns, as JSON, what `checks` expects
to find later. `fill_servers`, `fill_command_line` and `fill_browser` must work with every release,
because the upgrade test uses them."""

import json
from typing import Any

import profile_copy
import story_caldav
import story_guests
import story_kinds
import story_kit
import story_pantry
import story_push
import story_races
import story_ring
import story_rows
import story_tokens
import story_week
from api import PASSWORD, Person, ask
from command_line import CommandLine
from deployment import Deployment
from device import Device
from programs import PATIENCE_SECONDS, output
from waiting import equals
from web_app import show_list


def open_session(url: str, path: str, body: dict[str, str]) -> Any:
    status, _, answer = ask(url, "POST", path, body)
    assert status in (200, 201), f"{path}: {status} {answer}"
    return json.loads(answer)


def credentials(username: str) -> dict[str, str]:
    return {"username": username, "password": PASSWORD}


def person_of(url: str, session: dict[str, Any]) -> Person:
    user = session["user"]
    return Person(url, user["username"], user["id"], session["accessToken"], "127.0.0.1")


def log_in(url: str, username: str) -> Person:
    return person_of(url, open_session(url, "/v1/sessions", credentials(username)))


def _setup(servers: Deployment) -> dict[str, str]:
    """What makes a registration that of the first administrator. Up to 0.6.0, being first does."""
    if "/v1/setup" not in servers.get("/v1/openapi.json")["paths"]:
        return {}
    link = output(servers.operate("users", "setup", "--as-operator", "--json"))
    return {"setup": json.loads(link)["token"]}


def fill_servers(servers: Deployment) -> dict[str, Any]:
    url = servers.url
    accounts = credentials("anna") | _setup(servers), credentials("bert")
    sessions = [open_session(url, "/v1/users", account) for account in accounts]
    anna, bert = (person_of(url, session) for session in sessions)
    ended = open_session(url, "/v1/sessions", credentials("bert"))
    person_of(url, ended).call("DELETE", "/sessions")

    groceries = _groceries(anna, bert)
    chores = anna.create_list("Chores")
    bert.join(anna.invite(chores, "viewer"))
    fields = servers.get("/v1/openapi.json")["components"]["schemas"]["NewItem"]["properties"]
    plan = {"assignee": bert.user, "due": "2026-01-06", "repeat": "P1W"}
    anna.add(chores, "bins", **{name: plan[name] for name in plan if name in fields})
    party = anna.create_list("Party")
    anna.add(party, "candles")
    anna.call("DELETE", f"/lists/{party}")
    garden = anna.create_list("Garden")
    invitation = anna.call("POST", f"/lists/{garden}/invitations", {"role": "editor"})
    equals(lambda: len(anna.lists()), 4, "the shelf has all lists", PATIENCE_SECONDS)
    return {
        "sessions": sessions,
        "ended": ended["refreshToken"],
        "invitation": {name: invitation[name] for name in ("token", "expiresAt")},
        "lists": {each: read_list(anna, each) for each in (groceries, chores, party)},
    }


def _groceries(anna: Person, bert: Person) -> str:
    groceries = anna.create_list("Shopping")
    anna.call("PATCH", f"/lists/{groceries}", {"name": "Groceries"})
    bert.join(anna.invite(groceries))
    milk = anna.add(groceries, "milk", note="not skimmed", category="Dairy")["id"]
    apples = anna.add(groceries, "apples", target=5, unit="kg")["id"]
    bert.add(groceries, "Käse جبن 🧀")
    anna.remove(groceries, bert.add(groceries, "crisps")["id"])
    anna.edit(groceries, apples, acquire=1)
    bert.edit(groceries, apples, acquire=2)
    bert.edit(groceries, milk, checked=True, after=apples)
    return groceries


def read_list(person: Person, list_id: str) -> dict[str, Any]:
    shelf = {found["id"]: found for found in person.call("GET", "/lists")["lists"]}
    return {
        "summary": shelf.get(list_id),
        "list": person.read(list_id),
        "members": person.members(list_id),
        "history": person.history(list_id),
    }


def fill_command_line(larder: CommandLine, url: str) -> dict[str, Any]:
    """Leaves edits unsent, to a list that the servers know and to one that they do not."""
    user = larder("login", "anna", "--server", url)["user"]
    known, unknown = f"Workshop ({larder.folder.name})", f"Attic ({larder.folder.name})"
    known_id = larder("new", known)["list"]
    larder("add", known, "glue", "tape")
    larder("add", known, "screws", "--target", "10")
    larder("take", known, "screws", "1")
    larder.sync()
    larder("take", known, "screws", "2", "--offline")
    larder("check", known, "glue", "--offline")
    larder("rm", known, "tape", "--offline")
    larder("add", known, "nails", "--offline")
    unknown_id = larder("new", unknown, "--offline")["list"]
    larder("add", unknown, "boxes", "--offline")
    lists = {
        known_id: [["glue", True, 0], ["nails", False, 0], ["screws", False, 3]],
        unknown_id: [["boxes", False, 0]],
    }
    return {"user": user, "lists": lists}


def fill_since_030(
    servers: Deployment, household: dict[str, Any], berts: Device, script: CommandLine
) -> dict[str, Any]:
    """Grows the ring under what is stored, and adds what came with 0.3.0. The script logs in with
    a token, and leaves edits unsent."""
    anna, bert = (person_of(servers.url, session) for session in household["sessions"])
    tokens = story_tokens.fill(anna)
    push = story_push.fill(anna, bert, berts)
    names = "servers", "browser", "script"
    pairs = {name: story_rows.prepare(name, anna, berts) for name in names}
    # It would report the restart of the storage-replicas as errors.
    berts.go_offline()
    ring = story_ring.grow(servers)
    berts.go_online()
    story_rows.edit_by_api(anna, bert, pairs["servers"])
    story_tokens.log_in(script, servers.url, tokens)
    story_rows.edit_in_command_line(script, pairs["script"])
    story_rows.add_meanwhile(bert, pairs["script"])
    lists = household["lists"] | {each: read_list(anna, each) for each in pairs["servers"]["ids"]}
    return {"lists": lists, "tokens": tokens, "push": push, "rows": pairs, "ring": ring}


def fill_since_040(
    servers: Deployment, household: dict[str, Any], berts: Device, guests: Device
) -> dict[str, Any]:
    """Adds what came with 0.4.0. It leaves the data folders `races`, `guest` and `kit`."""

    def larder(name: str) -> CommandLine:
        return CommandLine(servers.build, servers.folder / name)

    anna = person_of(servers.url, household["sessions"][0])
    pantry = story_pantry.fill(anna, larder("pantry"), berts)
    added = {
        "pantry": pantry,
        "links": story_guests.fill(anna),
        "browser-races": story_races.prepare_app(berts),
        "browser-guest": story_guests.fill_browser(guests, anna),
    }
    mia, kim = (Person.register(servers.url, name) for name in ("mia", "kim"))
    mia.join(anna.invite(pantry["id"], "viewer"))
    added["races"] = story_races.fill_command_line(larder("races"), mia)
    pantry["offline"] = larder("races")("products", pantry["id"], "--offline")
    added["guest"] = story_guests.fill_command_line(larder("guest"), anna)
    added["kit"] = story_kit.fill(larder("kit"), kim, anna)
    return added | {"lists": household["lists"] | {pantry["id"]: read_list(anna, pantry["id"])}}


def fill_since_050(servers: Deployment, household: dict[str, Any], cooks: Device) -> dict[str, Any]:
    """Adds what came with 0.5.0. The browser and a command line in the folder `kinds` log in, and
    leave edits unsent."""
    anna = person_of(servers.url, household["sessions"][0])
    nora = Person.register(servers.url, "nora")
    cooks.person = Person.register(servers.url, "otto")
    kinds = {
        "servers": story_kinds.prepare("servers", anna, nora),
        "browser": story_kinds.prepare("browser", cooks.person, nora),
    }
    story_kinds.edit_by_api(anna, kinds["servers"])
    story_kinds.servers_show(anna, kinds["servers"])
    story_kinds.edit_in_app(cooks.open().log_in(), kinds["browser"])
    larder = CommandLine(servers.build, servers.folder / "kinds")
    lists = story_kinds.prepare("kinds", nora, anna)
    kinds["kinds"] = story_kinds.edit_in_command_line(larder, servers.url, lists)
    caldav = story_caldav.fill(nora)
    anna.join(nora.invite(caldav["read"]["id"]))
    ids = [caldav["read"]["id"], *(kinds["servers"][kind] for kind in story_kinds.KINDS)]
    equals(lambda: set(ids) - {*anna.lists().values()}, set(), "all are listed", PATIENCE_SECONDS)
    stored = {each: read_list(anna, each) for each in ids}
    return {"kinds": kinds, "caldav": caldav, "lists": household["lists"] | stored}


def fill_since_060(servers: Deployment, pias: Device) -> dict[str, Any]:
    """Adds what came with 0.6.0. The browser and a command line in the folder `week` log in, and
    leave edits unsent."""
    larder = CommandLine(servers.build, servers.folder / "week")
    weeks = {
        "servers": story_week.fill_servers(servers.url),
        "browser": story_week.fill_app(pias),
        "week": story_week.fill_command_line(larder, servers.url),
    }
    return {"weeks": weeks}


def fill_browser(device: Device, household: dict[str, Any]) -> dict[str, Any]:
    """Leaves the browser offline, with edits unsent."""
    picnic = device.create_list("Picnic")
    device.add("blanket", "plates")
    device.wait_saved(within=PATIENCE_SECONDS)
    device.go_offline()
    unsent: dict[str, Any] = {}
    if "pantry" in household:
        story_races.edit_in_app(device, household["browser-races"])
        show_list(device, picnic, "Picnic")
        unsent["photo"] = story_pantry.take_photo_offline(device, "plates")
    device.add("lemonade")
    device.check("blanket")
    assert profile_copy.waiting(device.page) >= 2, "the edits are not in the outbox"
    if "rows" in household:
        pair = household["rows"]["browser"]
        story_rows.edit_in_app(device, pair)
        story_rows.add_meanwhile(person_of(device.url, household["sessions"][0]), pair)
    items = [["blanket", True, 0], ["lemonade", False, 0], ["plates", False, 0]]
    return unsent | {"lists": {picnic: items}}
