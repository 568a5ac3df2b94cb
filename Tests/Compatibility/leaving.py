"""Items leave their lists through a gateway of today, while the last release's services run."""

from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from functools import partial
from typing import Any

from api import Person, Refused
from live_client import PlainClient
from programs import PATIENCE_SECONDS
from waiting import equals, eventually

# The name, amount and recipe of each item of two lists.
Shown = list[list[list[Any]]]

BEFORE: Shown = [
    [["beans", 500, "Stew"], ["leeks", 2, "Stew"], ["milk", None, None], ["tea", None, None]],
    [["soap", None, None]],
]
AFTER: Shown = [[["beans", 200, None]], [["soap", None, None], ["tea", None, None]]]


def _facts(items: list[dict[str, Any]]) -> list[list[Any]]:
    return sorted(
        [item["name"], item.get("quantity", {}).get("target"), item["recipe"]] for item in items
    )


def _by_gateway(person: Person, url: str, lists: list[str]) -> Shown:
    return [_facts(replace(person, url=url).items(each)) for each in lists]


def _by_bridge(person: Person, url: str, lists: list[str]) -> Shown:
    with closing(PlainClient(url, person.token)) as client:
        client.receive("ready")
        client.send("follow", [{"list": each, "items": True, "context": ""} for each in lists])
        copies = [client.receive("items", each) for each in lists]
    return [_facts([each["item"] for each in copy["set"]]) for copy in copies]


def _prepare(person: Person) -> tuple[list[str], list[Callable[[], object]]]:
    """Returns two lists, and the requests by which items leave the first."""
    week, market = (person.create_list(name, kind="shopping") for name in ("Week", "Market"))
    stew = person.create_list("Stew", kind="recipe")
    for text in "300 g beans", "2 leeks":
        person.call("POST", f"/lists/{stew}/items", {"text": text})
    person.call("POST", f"/lists/{week}/ingredients", {"recipe": stew})
    person.edit(week, person.item(week, "beans")["id"], target=500)
    milk, tea = (person.add(week, name)["id"] for name in ("milk", "tea"))
    person.add(market, "soap")
    return [week, market], [
        partial(person.remove, week, milk),
        partial(person.call, "POST", f"/lists/{week}/transfer", {"to": market, "items": [tea]}),
        partial(person.call, "DELETE", f"/lists/{week}/ingredients/{stew}"),
    ]


def _is_confirmed(request: Callable[[], object]) -> bool:
    try:
        request()
    except Refused as refusal:
        if refusal.code != "not_confirmed":
            raise
        return False
    return True


def is_shown_alike(person: Person, gateways: list[str], bridges: list[str], is_held: bool) -> None:
    """Removes, moves and takes off through the person's gateway, and reads all that are given."""
    lists, requests = _prepare(person)
    for request in requests:
        if is_held:
            assert not _is_confirmed(request), f"not held back: {request}"
        else:
            eventually(partial(_is_confirmed, request), "the item leaves", PATIENCE_SECONDS)
    wanted = BEFORE if is_held else AFTER
    for read, urls in (_by_gateway, gateways), (_by_bridge, bridges):
        for url in urls:
            equals(partial(read, person, url, lists), wanted, f"{url} shows", PATIENCE_SECONDS)
