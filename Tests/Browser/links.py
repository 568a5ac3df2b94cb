"""Links for anyone, and their guests, over the HTTP API."""

import json
import random
from dataclasses import dataclass

from api import Person, Refused, ask


@dataclass(frozen=True)
class Link:
    owner: Person
    list_id: str
    id: str
    token: str

    @classmethod
    def make(cls, owner: Person, list_id: str, role: str = "editor") -> "Link":
        made = owner.call("POST", f"/lists/{list_id}/links", {"role": role})
        return cls(owner, list_id, made["id"], made["token"])

    @property
    def path(self) -> str:
        return f"/join#{self.token}"

    def enter(self, name: str | None) -> Person:
        """A new guest, from an address of their own. Their `password` is their refresh token."""
        source = f"127.{random.randint(2, 250)}.{random.randint(1, 250)}.1"
        body = {"token": self.token, "name": name}
        status, _, answer = ask(self.owner.url, "POST", "/v1/guests", body, source=source)
        told = json.loads(answer)
        if status != 201:
            raise Refused(status, told["error"]["code"], told["error"]["message"])
        user, tokens = told["user"], (told["accessToken"], source, told["refreshToken"])
        return Person(self.owner.url, user["username"], user["id"], *tokens)

    def revoke(self) -> None:
        self.owner.call("DELETE", f"/lists/{self.list_id}/links/{self.id}")
