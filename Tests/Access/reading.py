"""Looks for marker words as every reader, through every request that returns some of a list."""

from base64 import b64decode, b64encode
from collections.abc import Iterator
from datetime import UTC, datetime

import wire
from client import Response
from model import Reader, markers_in
from world import World

TASKS = b"""<c:calendar-query xmlns="DAV:" xmlns:c="urn:ietf:params:xml:ns:caldav">
<prop><c:calendar-data/></prop><c:filter><c:comp-filter name="VCALENDAR"/></c:filter>
</c:calendar-query>"""

# A way to read, what it has returned, and the words that it owes a reader who has access.
Reading = tuple[str, list[Response], set[str]]


def _api(world: World, reader: Reader) -> Iterator[Reading]:
    content = world.content
    yield "the list", [world.ask(reader, "GET")], content.texts()
    yield "the index of lists", [world.client.ask(reader.token, "GET", "/lists")], set()
    link = reader.link()
    added = content.added - link.earlier if link else content.added
    yield "the history", [world.ask(reader, "GET", "/history?limit=1000")], added
    yield "the products", [world.ask(reader, "GET", "/products")], set() if link else content.bought


def _revert(world: World, reader: Reader) -> Iterator[Reading]:
    since = world.reading_random.choice(world.times)
    due = world.content.names() if reader.account.role == "owner" else set()
    yield "revert's preview", [world.ask(reader, "GET", f"/revert?since={since}")], due


def _photos(world: World, reader: Reader) -> Iterator[Reading]:
    for paths in zip(*world.photo_paths, strict=True):
        yield "a photo", [world.ask(reader, "GET", path) for path in paths], world.content.photos()


def _sync(world: World, reader: Reader) -> Iterator[Reading]:
    def sync(context: wire.Context) -> list[Response]:
        request = wire.sync_request(reader.account.id, world.list_id, context)
        headers = world.client.sync_headers
        return [world.client.ask(reader.token, "POST", "/sync", request, headers)]

    random = world.reading_random
    yield "a first sync", sync({}), world.content.texts()
    yield "a sync with an old context", sync(random.choice(world.contexts)), set()
    yield "a sync with a made-up context", sync(wire.made_up(world.contexts[-1], random)), set()


def _caldav(world: World, reader: Reader) -> Iterator[Reading]:
    password = b64encode(f"any:{reader.token}".encode()).decode()
    headers = {"Authorization": f"Basic {password}", "Depth": "1"}
    tasks = world.client.ask(None, "REPORT", f"/caldav/lists/{world.list_id}/", TASKS, headers)
    yield "CalDAV", [tasks], world.content.names() if reader.kind == "token" else set()


def read_as(world: World, reader: Reader) -> None:
    has_access = not reader.denial()
    allowed = reader.visible(world.written) if has_access else set()
    for ways in _api, _revert, _photos, _sync, _caldav:
        for way, responses, due in ways(world, reader):
            got = set().union(*(markers_in(response.body) for response in responses))
            world.check_words(reader, way, got, allowed)
            if has_access:
                world.check_complete(reader, way, got, due)
            for response in responses:
                if response.status >= 300 and not response.is_refusal:
                    world.report(f"{way} fails with {response.status}", response.body)


def try_ways_back(world: World) -> None:
    """Nothing that has ended gives new tokens."""
    for reader in world.readers:
        reason = reader.why_not_refreshed()
        if reason and reader.kind != "token":
            body = {"refreshToken": reader.handle}
            response = world.client.ask(None, "POST", "/sessions/refresh", body)
            world.check_refused(response, f"a {reader.kind} that {reason} is refreshed", reader)
    for account in world.accounts:
        while account.passwords_to_try:
            response = world.log_in(account, account.passwords_to_try.pop())
            world.check_refused(response, "an old password logs in", account.name)
    for link in world.links:
        if link.closed:
            kind = f"a link that {link.closed} admits"
            body = {"token": link.token}
            response = world.client.ask(None, "POST", "/guests", body)
            world.check_refused(response, f"{kind} a guest", world.links.index(link))
            for account in world.accounts:
                if account.came_by is link and not account.role:
                    world.check_kept_out(account, "/links/join", body, f"{kind} a former member")


def check_roles(world: World) -> None:
    members = world.as_owner("GET", "/members")["members"]
    found = {member["id"]: member["role"] for member in members}
    for account in dict.fromkeys(reader.account for reader in world.readers if reader.is_named):
        if (role := found.get(account.id)) != account.role:
            world.report("a role is wrong", f"{account.name} is {role}, not {account.role}")


def read_all(world: World) -> None:
    world.contexts.append(wire.decode(b64decode(world.as_owner("GET")["version"])))
    world.times.append(datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%f")[:-3] + "Z")
    for reader in world.readers:
        read_as(world, reader)
    check_roles(world)
    try_ways_back(world)
