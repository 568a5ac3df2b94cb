"""The program in the folder KitProgram, which was written against the last release of LarderKit."""

import json
import subprocess
import time
from dataclasses import dataclass
from typing import Any

import sync_wire
from api import PASSWORD, Person
from command_line import CommandLine
from comparison import differences
from deployment import absent_server
from programs import KIT_PROGRAM, PATIENCE_SECONDS, environment, output, run
from waiting import equals, eventually

SYNC = ("sync", str(PATIENCE_SECONDS))
MERGED = {
    "Fridge": [["apples", False], ["butter", True], ["cream", False], ["yoghurt", False]],
    "Freezer": [["peas", False]],
    "Shed": [["twine", False]],
    "Notice board": [],
}


@dataclass(frozen=True)
class KitProgram:
    """It uses the build and the data folder of a command line."""

    larder: CommandLine

    @property
    def command(self) -> tuple[Any, ...]:
        return self.larder.build.bin / KIT_PROGRAM, self.larder.folder

    def __call__(self, *arguments: str, secret: str = "") -> Any:
        return json.loads(output(run(*self.command, *arguments, stdin=secret)))

    def error(self, *arguments: str, secret: str = "") -> tuple[str, str]:
        done = run(*self.command, *arguments, stdin=secret)
        assert done.returncode == 1, done
        error = json.loads(done.stdout)
        assert error["description"], error
        return error["kind"], error["code"]


def _ticks(items: list[dict[str, Any]], key: str) -> list[list[Any]]:
    return sorted([item["name"], item[key]] for item in items)


def _get_refused(kit: KitProgram, person: Person, other: Person) -> None:
    board = other.create_list("Notice board")
    person.join(other.invite(board))
    eventually(lambda: "Notice board" in kit(*SYNC)["lists"], "the list arrives", PATIENCE_SECONDS)
    kit("add", board, "pins")
    other.call("PUT", f"/lists/{board}/members/{person.user}", {"role": "viewer"})
    refusals = kit(*SYNC)["refusals"]
    assert refusals == [{"list": board, "item": "pins", "code": "forbidden"}], refusals


def _move_halfway(larder: CommandLine, person: Person) -> None:
    """The copy is confirmed, and the removal of the original stays in the outbox."""

    def answer_until_confirmed(request: bytes) -> bytes:
        is_confirmed = not larder.query("SELECT 1 FROM departure")
        return b"" if is_confirmed else sync_wire.post(person.url, person.token, request)

    larder("transfer", "Fridge", "peas", "--to", "Freezer", "--offline")
    larder.sync_in_part(answer_until_confirmed)
    assert all("peas" in person.names(person.lists()[name]) for name in ("Fridge", "Freezer"))


def fill(larder: CommandLine, person: Person, other: Person) -> dict[str, Any]:
    """Leaves a refusal, unsent edits, and a move that the command line has begun."""
    kit = KitProgram(larder)
    fridge = person.create_list("Fridge")
    details = {"note": "sour", "category": "Fruit", "due": "2026-01-06"}
    person.edit(fridge, person.add(fridge, "apples", target=5, **details)["id"], acquire=2)
    kit("login", person.url, person.username, secret=PASSWORD)
    kit("new", "Freezer")
    kit("add", "Fridge", "250 g butter\ncream\nham\npeas")
    kit("check", "Fridge", "cream")
    _get_refused(kit, person, other)
    _move_halfway(larder, person)
    kit("check", "Fridge", "butter")
    kit("uncheck", "Fridge", "cream")
    kit("remove", "Fridge", "ham")
    kit("add", "Fridge", "4 yoghurt")
    offline = kit("new", "Shed", "twine")
    larder.query("UPDATE device SET accessToken = 'spent'")
    return {"username": person.username, "offline": offline, "merged": MERGED}


def opens_and_delivers(larder: CommandLine, person: Person, stored: dict[str, Any]) -> None:
    kit = KitProgram(larder)
    assert not (changed := differences(stored["offline"], kit("show"), "stored")), changed
    for _ in range(2):
        synced = kit(*SYNC)
        assert not (changed := differences(stored["offline"] | {"pending": 0}, synced, "")), changed
        lists = synced["lists"].items()
        found = {name: _ticks(person.items(each["id"]), "checked") for name, each in lists}
        assert found == stored["merged"], found
    assert kit("forget")["refusals"] == []


def _follows(kit: KitProgram, person: Person, list_id: str) -> None:
    """Each change is awaited, because quick ones may arrive as their sum."""
    log, told = kit.larder.folder / "followed", []

    def lines() -> list[Any]:
        return [json.loads(line) for line in log.read_text().split("\n")[:-1]]

    def wait_told(kind: str, item: str | None) -> None:
        told.append([kind, item, person.username])
        equals(changes, told, "the change is told", PATIENCE_SECONDS)

    def changes() -> list[Any]:
        return [[each["kind"], each["item"], each["author"]] for each in lines() if "kind" in each]

    command = (*kit.command, "follow", list_id)
    with log.open("w") as out, subprocess.Popen(command, stdout=out, env=environment()) as process:
        try:
            eventually(lines, "the program follows", PATIENCE_SECONDS)
            item = person.add(list_id, "yeast")["id"]
            wait_told("added", "yeast")
            for kind in "checked", "unchecked":
                person.edit(list_id, item, checked=kind == "checked")
                wait_told(kind, "yeast")
            person.edit(list_id, item, note="dried")
            wait_told("other", "yeast")
            person.remove(list_id, item)
            wait_told("removed", "yeast")
            assert process.wait(PATIENCE_SECONDS) == 0
        finally:
            process.terminate()
    added = lines()[1]
    assert added["summary"] == "added" and abs(time.time() - added["date"]) < 3600, added


def works(larder: CommandLine, other: Person) -> None:
    """Calls the library's functions with a new account and a new folder."""
    kit, person = KitProgram(larder), Person.register(other.url, "kim")
    assert kit.error("show") == ("loggedOut", "logged_out")
    assert kit("login", person.url, person.username, secret=PASSWORD)["lists"] == {}
    token = person.call("POST", "/tokens", {"name": "oven"})["token"]
    kit = KitProgram(CommandLine(larder.build, larder.folder / "by token"))
    assert kit("login", person.url, secret=token)["username"] == person.username
    kit("new", "Baking", "1 kg flour", "500 g flour", "sugar\nsalt")
    for command, name in ("check", "sugar"), ("check", "flour"), ("uncheck", "flour"):
        kit(command, "Bak", name)
    edited = kit("remove", "Baking", "salt")
    baking = edited["lists"]["Baking"]
    shown = [[each["name"], each["amount"], each["isDone"]] for each in baking["items"]]
    assert shown == [["flour", "1.5 kg", False], ["sugar", None, True]], shown
    assert edited["pending"] > 0 and not baking["isTrashed"], edited
    assert kit.error("add", "Nowhere", "salt") == ("refused", "unknown_list")
    with absent_server() as address, kit.larder.using_server(f"http://{address}"):
        assert kit.error("sync", "0")[0] == "unavailable"
    assert kit("sync")["pending"] == 0
    sent = person.read(baking["id"])["rows"]
    assert _ticks(sent, "checked") == _ticks(baking["items"], "isDone"), sent
    _follows(kit, person, baking["id"])
    person.call("DELETE", f"/lists/{baking['id']}")
    _get_refused(kit, person, other)
    assert kit("show")["lists"]["Baking"]["isTrashed"]


def _tour(larder: CommandLine, url: str, command: str) -> list[str]:
    """The lines that the tour prints for a new account, without the store's content."""
    kit = KitProgram(larder)
    kit("login", url, Person.register(url, "kim").username, secret=PASSWORD)
    return [line for line in output(run(*kit.command, command)).splitlines() if line[0] != "{"]


def edits_lists(larder: CommandLine, url: str) -> None:
    said = _tour(larder, url, "tour-lists")
    assert said == [
        "task: vet 16:00",
        "kind: packing",
        "kind: none",
        "ingredients: 8 leeks Soup",
        "edited: 2 kg rice brown",
        "undone true: 2 kg rice",
        "redone true: 2 kg rice brown",
        "copied and moved: 4 kg rice",
        "no amount: rice",
        "bought 1: 3 pears apples",
        "products: 0",
    ], said


def edits_chores(larder: CommandLine, url: str) -> None:
    said = _tour(larder, url, "tour-chores")
    assert said == [
        "added: bins 2099-06-09 FREQ=WEEKLY",
        "put off: bins 2099-06-10 FREQ=WEEKLY",
        "put off to a time: bins 2099-06-11 16:30 FREQ=WEEKLY",
        "skipped: bins 2099-06-16 FREQ=WEEKLY",
        "packed: hat done",
        "started again: hat open",
    ], said
