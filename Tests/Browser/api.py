"""A client of the HTTP API. Tests use it to see what the server has, and to make edits as a person
on another device."""
import http.client
import json
import random
import re
import time
import uuid
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

from waiting import PAUSE_SECONDS

PASSWORD = "correct horse battery"
SYNC_FORMAT = Path(__file__).resolve().parents[2] / "Shared/Devices/SyncProtocol/SyncFormat.swift"
PROTOCOL = int(re.findall(r"protocolNumber = (\d+)", SYNC_FORMAT.read_text(encoding="utf-8"))[0])
# The header without which the server refuses a sync.
PROTOCOL_HEADER = {"Larder-Protocol": str(PROTOCOL)}


class Refused(Exception):
    def __init__(self, status: int, code: str, message: str):
        super().__init__(f"{status} {code}: {message}")
        self.status, self.code = status, code


def ask(url: str, method: str, path: str, body: object = None, headers: dict | None = None, source: str | None = None):
    """Sends one request. `source` is the loopback address to send it from, as if from
    another computer."""
    place = urlsplit(url)
    connection = http.client.HTTPConnection(place.hostname, place.port, timeout=20, source_address=(source, 0) if source else None)
    try:
        sent = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        connection.request(method, path, sent, {**({"Content-Type": "application/json"} if sent else {}), **(headers or {})})
        answer = connection.getresponse()
        return answer.status, dict((name.lower(), value) for name, value in answer.getheaders()), answer.read()
    finally:
        connection.close()


@dataclass
class Person:
    """A person with an account. They have a session of their own for the API."""
    url: str
    username: str
    user: str
    token: str
    source: str = field(repr=False)
    password: str = PASSWORD

    @classmethod
    def register(cls, url: str, name: str, is_unique: bool = False) -> "Person":
        """Adds random characters to the name, unless the caller knows that nobody has it yet."""
        username = name if is_unique else f"{name}-{uuid.uuid4().hex[:10]}"
        # The server limits registrations by address, so each person registers from another one.
        source = f"127.{random.randint(2, 250)}.{random.randint(1, 250)}.{random.randint(1, 250)}"
        status, _, answer = ask(url, "POST", "/v1/users", {"username": username, "password": PASSWORD}, source=source)
        assert status == 201, answer
        told = json.loads(answer)
        return cls(url, username, told["user"]["id"], told["accessToken"], source)

    def call(self, method: str, path: str, body: object = None):
        """What only reads is asked again if the server says that it may succeed later."""
        deadline = time.monotonic() + 15
        headers = {"Authorization": f"Bearer {self.token}", **(PROTOCOL_HEADER if path == "/sync" else {})}
        while True:
            status, _, answer = ask(self.url, method, f"/v1{path}", body, headers, self.source)
            told = json.loads(answer) if answer else None
            if status < 400:
                return told
            error = (told or {}).get("error", {})
            if method == "GET" and error.get("retryable") and time.monotonic() < deadline:
                time.sleep(PAUSE_SECONDS)
                continue
            raise Refused(status, error.get("code", ""), error.get("message", ""))

    # Reading from the server

    def lists(self) -> dict[str, str]:
        """The ids of all lists, by name."""
        return {found["name"]: found["id"] for found in self.call("GET", "/lists")["lists"]}

    def read(self, list_id: str) -> dict:
        return self.call("GET", f"/lists/{list_id}")

    def items(self, list_id: str) -> list[dict]:
        return self.read(list_id)["items"]

    def names(self, list_id: str) -> list[str]:
        return [item["name"] for item in self.items(list_id)]

    def item(self, list_id: str, name: str) -> dict:
        found = [item for item in self.items(list_id) if item["name"] == name]
        assert len(found) == 1, f"{len(found)} items are called {name}"
        return found[0]

    def facts(self, list_id: str) -> list[tuple]:
        """Everything that each item has, in the order that people arranged. An amount of
        0 counts as none."""
        def amount(item: dict) -> tuple:
            quantity = item.get("quantity", {})
            return (quantity["target"], quantity["acquired"]) if quantity.get("target") else (None, None)
        return [(item["name"], item["checked"], *amount(item), item["unit"], item["category"], item["note"]) for item in self.items(list_id)]

    def history(self, list_id: str, limit: int = 1000) -> list[dict]:
        return self.call("GET", f"/lists/{list_id}/history?limit={limit}")["changes"]

    def members(self, list_id: str) -> dict[str, str]:
        """The role of each member, by user name."""
        return {member["username"]: member["role"] for member in self.call("GET", f"/lists/{list_id}/members")["members"]}

    def is_refused(self, list_id: str) -> bool:
        """Whether the server does not let this person see the list."""
        try:
            self.read(list_id)
            return False
        except Refused as refusal:
            return refusal.status in (403, 404)

    # Editing on the server

    def create_list(self, name: str, **rest) -> str:
        return self.call("POST", "/lists", {"name": name, **rest})["id"]

    def add(self, list_id: str, name: str, **rest) -> dict:
        return self.call("POST", f"/lists/{list_id}/items", {"name": name, **rest})

    def edit(self, list_id: str, item_id: str, **changes) -> dict:
        return self.call("PATCH", f"/lists/{list_id}/items/{item_id}", changes)

    def remove(self, list_id: str, item_id: str) -> None:
        self.call("DELETE", f"/lists/{list_id}/items/{item_id}")

    def invite(self, list_id: str, role: str = "editor") -> str:
        """Returns the token of a new invitation link."""
        return self.call("POST", f"/lists/{list_id}/invitations", {"role": role})["token"]

    def join(self, token: str) -> None:
        self.call("POST", f"/invitations/{token}")

    def remove_member(self, list_id: str, user: str) -> None:
        self.call("DELETE", f"/lists/{list_id}/members/{user}")
