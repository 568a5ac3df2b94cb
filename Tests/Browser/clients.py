"""The app, the command line and the HTTP API behind the same verbs, so that a story is written
once. Each stands for one person, who works on the list that they have opened."""

import json
import os
import subprocess
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from api import Person, Refused
from device import Device
from playwright.sync_api import expect
from stack import ROOT
from test_wishes import PASTE, add

READ_ROWS = """rows => rows.map((row) => [
    ...[".item-name", ".item-quantity, [data-col=amount]", ".item-note"]
        .map((part) => row.querySelector(part)?.textContent ?? ""),
    row.querySelector("[role=checkbox]").ariaChecked === "true",
])"""


class Row(NamedTuple):
    """A row as a person sees it. The amount is in the app's words: "2 tbsp", or "2 of 12"."""

    name: str
    amount: str = ""
    note: str = ""
    done: bool = False


class SharedList(NamedTuple):
    name: str
    id: str


def _amount(target: object, taken: int, unit: str | None) -> str:
    number = f"{taken} of {target}" if taken else str(target)
    return f"{number} {unit}" if unit else number


class App:
    """The web app in Chromium."""

    def __init__(self, device: Device) -> None:
        self.device, self.page = device, device.page

    def open(self, shared: SharedList) -> None:
        self.device.open_list(shared.id)
        expect(self.page.get_by_role("heading", level=1, name=shared.name)).to_be_visible()

    def rows(self) -> list[Row]:
        self.device.expand_completed()
        return [Row(*parts) for parts in self.device.rows().evaluate_all(READ_ROWS)]

    def go_offline(self) -> None:
        self.device.wait_settled()
        self.device.go_offline()

    def sync(self) -> None:
        """Asks for a sync, since "Saved" alone does not say that others' edits have arrived."""
        self.device.go_online()
        with self.page.expect_response("**/v1/sync"):
            self.page.evaluate("dispatchEvent(new Event('online'))")
        self.device.wait_saved()

    def add(self, line: str) -> None:
        add(self.device, line)

    def paste(self, text: str) -> None:
        self.device.add_box().evaluate(PASTE, text)
        self.page.get_by_role("dialog").get_by_role("button", name="Add", exact=True).click()

    def set_amount(self, name: str, amount: int) -> None:
        self._edit(name, "Amount", str(amount))

    def write_note(self, name: str, note: str) -> None:
        self._edit(name, "Note", note)

    def take_singly(self, name: str, times: int) -> None:
        self.device.amount(name).get_by_role("button").nth(1).click()
        sheet = self.page.get_by_role("dialog")
        count = sheet.locator("output")
        for _ in range(times):
            before = count.text_content()
            sheet.get_by_role("button", name="More", exact=True).press("Enter")
            expect(count).not_to_have_text(before)
        sheet.get_by_role("button", name="Close").click()

    def tick(self, name: str) -> None:
        self.device.check(name)

    def tick_all(self) -> None:
        self.device.choose("Select several")
        for button in "Select all", "Check off":
            self.page.get_by_role("toolbar").get_by_role("button", name=button, exact=True).click()

    def clear(self, name: str) -> None:
        self.device.expand_completed()
        self.device.remove(name)

    def undo_add(self, name: str) -> None:
        self.device.undo(f"Added {name}")

    def _edit(self, name: str, field: str, text: str) -> None:
        with self.device.editor(name) as sheet:
            sheet.get_by_role("textbox", name=field).fill(text)
            sheet.get_by_role("button", name="Save").click()
            expect(sheet).to_be_hidden()


class CommandLine:
    """`larder` with a data folder of its own. It has neither undo nor a plus."""

    def __init__(self, person: Person, data: Path) -> None:
        self._environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith("LARDER_")},
            "LARDER_SERVER": person.url,
            "LARDER_DATA": str(data),
            "LARDER_PASSWORD": person.password,
        }
        self._is_offline = False
        self.run("login", person.username)
        self.sync()

    def run(self, *arguments: str) -> str:
        command = [ROOT / ".build" / "release" / "larder", *arguments]
        done = subprocess.run(
            command, env=self._environment, capture_output=True, text=True, timeout=60
        )
        if done.returncode != 0:
            raise RuntimeError(f"larder {arguments}: {done.returncode} {done.stdout}{done.stderr}")
        return done.stdout

    def open(self, shared: SharedList) -> None:
        self._list = shared.name

    def rows(self) -> list[Row]:
        if not self._is_offline:
            self.sync()
        return [self._row(item) for item in self._items()]

    def go_offline(self) -> None:
        self._is_offline = True

    def sync(self) -> None:
        self._is_offline = False
        self.run("sync", "--patience", "15")

    def add(self, line: str) -> None:
        self._edit("add", line)

    paste = add

    def raise_by_one(self, name: str) -> None:
        (item,) = (item for item in self._items() if item["name"] == name)
        self.set_amount(name, item["quantity"]["target"] + 1)

    def set_amount(self, name: str, amount: int) -> None:
        self._edit("edit", name, "--target", str(amount))

    def write_note(self, name: str, note: str) -> None:
        self._edit("edit", name, "--note", note)

    def take_singly(self, name: str, times: int) -> None:
        for _ in range(times):
            self._edit("take", name)

    def tick(self, name: str) -> None:
        self._edit("check", name)

    def tick_all(self) -> None:
        self._edit("check", *(item["name"] for item in self._items()))

    def untick(self, name: str) -> None:
        self._edit("uncheck", name)

    def clear(self, name: str) -> None:
        self._edit("rm", name)

    def move(self, name: str, to: SharedList) -> None:
        self._edit("transfer", name, "--to", to.name)

    def copy_all(self, to: SharedList) -> None:
        names = [item["name"] for item in self._items()]
        self._edit("transfer", *names, "--to", to.name, "--copy")

    def _edit(self, command: str, *arguments: str) -> None:
        self.run(command, self._list, *arguments, *(["--offline"] if self._is_offline else []))

    def _items(self) -> list[dict]:
        return json.loads(self.run("show", self._list, "--json", "--offline"))["items"]

    @staticmethod
    def _row(item: dict) -> Row:
        count = item.get("quantity")
        amount = _amount(count["target"], count["acquired"], item.get("unit")) if count else ""
        return Row(item["name"], amount, item.get("note", ""), item["checked"])


class HTTP:
    """A script that uses the JSON routes. It has neither undo nor a plus. Offline, it acts on the
    rows that it read before, and its requests wait for `sync`."""

    def __init__(self, person: Person) -> None:
        self.person = person
        self._remembered: list[dict] | None = None
        self._waiting: list[tuple[str, str, dict | None]] = []
        self._running: list[Future] = []
        self.refusals: list[int] = []

    def open(self, shared: SharedList) -> None:
        self._list = shared.id

    def rows(self) -> list[Row]:
        return [self._row(row) for row in self._seen()]

    def go_offline(self) -> None:
        self._remembered = self._seen()

    def sync(self) -> None:
        """What was meant for an item that has left the list is refused, which `refusals` notes."""
        waiting, self._waiting, self._remembered = self._waiting, [], None
        for request in waiting:
            try:
                self.person.call(*request)
            except Refused as refusal:
                if refusal.status != 404:
                    raise
                self.refusals.append(refusal.status)
        while self._running:
            self._running.pop().result()

    def add(self, line: str) -> None:
        self._send("POST", "items", {"text": line})

    paste = add

    def raise_by_one(self, name: str) -> None:
        self.set_amount(name, int(self._find(name)["amounts"][0]["number"]) + 1)

    def set_amount(self, name: str, amount: int) -> None:
        self._change(self._find(name), target=amount)

    def write_note(self, name: str, note: str) -> None:
        self._change(self._find(name), note=note)

    def take_singly(self, name: str, times: int) -> None:
        """Sends all requests at once, to each wish in turn. `sync` waits for their answers."""
        wishes = self._find(name)["wishes"]
        senders = ThreadPoolExecutor(times)
        for number in range(times):
            path = f"/lists/{self._list}/items/{wishes[number % len(wishes)]}"
            body = {"acquire": 1, "wishes": wishes}
            self._running.append(senders.submit(self.person.call, "PATCH", path, body))
        senders.shutdown(wait=False)

    def tick(self, name: str) -> None:
        self._change(self._find(name), checked=True)

    def tick_all(self) -> None:
        for row in self._seen():
            self._change(row, checked=True)

    def untick(self, name: str) -> None:
        self._change(self._find(name), checked=False)

    def clear(self, name: str) -> None:
        for wish in self._find(name)["wishes"]:
            self._send("DELETE", f"items/{wish}")

    def move(self, name: str, to: SharedList) -> None:
        self._send("POST", "transfer", {"to": to.id, "items": self._find(name)["wishes"]})

    def copy_all(self, to: SharedList) -> None:
        wishes = [wish for row in self._seen() for wish in row["wishes"]]
        self._send("POST", "transfer", {"to": to.id, "items": wishes, "copy": True})

    def _seen(self) -> list[dict]:
        if self._remembered is not None:
            return self._remembered
        return self.person.read(self._list)["rows"]

    def _find(self, name: str) -> dict:
        (row,) = (row for row in self._seen() if row["name"] == name)
        return row

    def _change(self, row: dict, **changes: object) -> None:
        self._send("PATCH", f"items/{row['id']}", {**changes, "wishes": row["wishes"], "seen": row})

    def _send(self, method: str, route: str, body: dict | None = None) -> None:
        request = method, f"/lists/{self._list}/{route}", body
        if self._remembered is None:
            self.person.call(*request)
        else:
            self._waiting.append(request)

    @staticmethod
    def _row(row: dict) -> Row:
        left = row.get("remaining")
        taken = int(row["amounts"][0]["number"]) - int(left["number"]) if left else 0
        amounts = (_amount(each["number"], taken, each["unit"]) for each in row["amounts"])
        return Row(row["name"], " + ".join(amounts), row["note"] or "", row["checked"])


Client = App | CommandLine | HTTP
