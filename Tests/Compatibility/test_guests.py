"""What guests may do on real servers."""

import gzip
import json
from base64 import urlsafe_b64decode
from contextlib import closing

import pytest
from api import Person, ask
from command_line import CommandLine
from deployment import deployed
from guest_rights import EDITING, EMPTY_CONTEXT, READING, connect, receive, statuses
from links import Link
from live_client import SocketIOClient
from programs import TODAY, output, run
from waiting import eventually

ENDED = (1008, "the link no longer works")


@pytest.fixture(scope="module")
def today():
    with deployed(TODAY, LARDER_PASSWORD_COST="10", LARDER_LOG_LEVEL="debug") as servers:
        servers.up()
        servers.wait_serving()
        yield servers


@pytest.fixture
def owner(today):
    return Person.register(today.url, "anna")


@pytest.fixture
def party(owner):
    return owner.create_list("Party")


@pytest.mark.parametrize(
    ("role", "name", "allowed"),
    [("viewer", "Gil", READING), ("editor", None, READING), ("editor", "Gil", EDITING)],
)
def test_a_guest_is_refused_every_operation_but_a_few(today, owner, party, role, name, allowed):
    link = Link.make(owner, party, role)
    found = statuses(today.url, link.enter(name), owner, party)
    assert {operation: status for operation, status in found.items() if status != 403} == allowed

    other = owner.create_list("Private")
    Link.make(owner, other)
    guest = link.enter(name)
    part = {"id": other, "kind": "list", "context": EMPTY_CONTEXT}
    [told] = guest.call("POST", "/sync", {"replica": "0" * 16, "documents": [part]})["documents"]
    assert told["status"] == "forbidden" and not told.get("delta")
    assert guest.lists() == {"Party": party}
    found = statuses(today.url, guest, owner, other)
    assert {status for operation, status in found.items() if "{list}" in operation} == {403}


def test_a_revoked_guest_is_refused_everything(today, owner, party):
    link = Link.make(owner, party)
    guest = link.enter("Gil")
    guest.add(party, "crisps")
    link.revoke()
    assert set(statuses(today.url, guest, owner, party).values()) == {401}
    assert (
        ask(today.url, "POST", "/v1/sessions/refresh", {"refreshToken": guest.password})[0] == 401
    )
    with closing(connect(today.live_url(), guest.token)) as socket:
        assert receive(socket, "ready") == ENDED
    assert owner.members(party) == {owner.username: "owner"}


@pytest.mark.parametrize("role", ["viewer", "editor"])
def test_a_guest_follows_one_list_until_the_link_is_revoked(today, owner, party, role):
    link, other = Link.make(owner, party, role), owner.create_list("Private")
    guest, live = link.enter("Gil, 100% Ö"), today.live_url()
    with (
        closing(connect(live, guest.token)) as socket,
        closing(connect(live, link.enter(None).token)) as idle,
        closing(SocketIOClient(live, guest.token)) as events,
    ):
        assert receive(idle, "ready")["username"] == "(guest)"
        socket.send(json.dumps({"follow": [{"list": other}]}))
        assert receive(socket, "error")["code"] == "forbidden"
        socket.send(json.dumps({"follow": [{"list": party}], "open": [party]}))
        assert receive(socket, "following")[0]["role"] == role
        assert receive(socket, "presence")["users"][0]["username"] == guest.username
        events.send("follow", [{"list": party}])
        owner.add(party, "crisps")
        assert receive(socket, "change")["by"] == owner.username
        events.receive("change", "crisps")
        link.revoke()
        assert receive(socket, "nothing") == receive(idle, "nothing") == ENDED
        eventually(lambda: not events.client.connected, "Socket.IO is disconnected")


@pytest.mark.parametrize("below", ["", "/members/{user}"], ids=["trash", "removal"])
def test_the_trash_and_a_removal_close_a_guests_connection(today, owner, party, below):
    guest = Link.make(owner, party).enter("Gil")
    with closing(connect(today.live_url(), guest.token)) as socket:
        socket.send(json.dumps({"follow": [{"list": party}]}))
        receive(socket, "following")
        owner.call("DELETE", f"/lists/{party}{below.format(user=guest.user)}")
        assert receive(socket, "nothing") == ENDED


def refusal(larder, *arguments):
    done = run(TODAY.bin / "larder", *arguments, "--data", larder.folder)
    assert done.returncode != 0, done.stdout
    return done.stdout + done.stderr


def test_the_command_line_joins_without_an_account_and_takes_edits_along(today, owner, tmp_path):
    anna, gil = CommandLine(TODAY, tmp_path / "anna"), CommandLine(TODAY, tmp_path / "gil")
    anna("login", owner.username, "--server", today.url)
    anna("new", "Picnic")
    picnic = owner.lists()["Picnic"]
    pills = owner.add(picnic, "pills")["id"]
    owner.edit(picnic, pills, checked=True)
    owner.remove(picnic, pills)
    made = anna("share", "Picnic", "--link")
    assert gil("join", made["url"], "--name", "Gil")["name"] == "Picnic"
    gil("add", "Picnic", "crisps", "--offline")
    gil("join", made["url"])
    gil.sync()
    assert gil("status")["troubles"] == []
    assert [link["guests"] for link in anna("links", "Picnic")["links"]] == [1]
    listed = run(TODAY.bin / "larder", "links", "Picnic", "--data", anna.folder)
    assert "anyone can edit the list, 1 guest" in output(listed)
    assert "needs an account" in refusal(gil, "new", "Mine")
    assert "pills" not in str(gil("products", "Picnic"))

    gil("add", "Picnic", "melon", "--offline")
    gil("register", f"gil-{picnic[:8]}")
    gil.sync()
    assert "pills" in str(gil("products", "Picnic"))
    assert owner.names(picnic) == ["crisps", "melon"]
    removal = ("members", "Picnic", "--member", "Gil (guest)", "--remove", "--data", anna.folder)
    assert "larder share LIST --link --role editor" in run(TODAY.bin / "larder", *removal).stderr
    assert [link["closed"] for link in anna("links", "Picnic")["links"]] == [True]
    assert "admits nobody new" in refusal(CommandLine(TODAY, tmp_path / "new"), "join", made["url"])
    assert anna("links", "Picnic", "--revoke", made["id"][:8])["links"] == []
    gil("add", "Picnic", "plates")
    gil.sync()
    assert "no longer works" in refusal(CommandLine(TODAY, tmp_path / "late"), "join", made["url"])


def test_the_command_line_removes_its_copy_of_a_deleted_list(today, owner, tmp_path):
    anna = CommandLine(TODAY, tmp_path / "anna")
    anna("login", owner.username, "--server", today.url)
    anna("new", "Outing")
    anna("add", "Outing", "crisps", "--offline")
    outing = owner.lists()["Outing"]
    owner.call("DELETE", f"/lists/{outing}")
    owner.call("DELETE", f"/trash/{outing}")
    assert "1 unsent change" in refusal(anna, "delete", "Outing")
    assert anna("delete", "Outing", "--yes")["lists"] == [outing]
    anna.sync()
    assert "Outing" not in str(anna("lists", "--all"))


def test_the_command_line_keeps_what_a_guest_may_no_longer_send(today, owner, party, tmp_path):
    link = Link.make(owner, party)
    gil, hal = CommandLine(TODAY, tmp_path / "gil"), CommandLine(TODAY, tmp_path / "hal")
    for larder in gil, hal:
        larder("join", today.url + link.path)
        larder("add", "Party", "crisps", "--offline")
    owner.call("PUT", f"/lists/{party}/members/{hal.database.stem}", {"role": "viewer"})
    assert "not accepted" in refusal(hal, "sync")
    link.revoke()
    assert "no longer works" in refusal(gil, "sync")
    assert "have not reached the server" in refusal(gil, "login", owner.username)
    assert "crisps" in json.dumps(gil("show", "Party", "--offline"))
    assert "--discard" in refusal(gil, "logout")
    assert owner.names(party) == []
    gil("join", f"{today.url}{Link.make(owner, party).path}.")
    gil.sync()
    assert owner.names(party) == ["crisps"]


def test_the_command_line_says_that_a_cut_link_is_incomplete(today, owner, party, tmp_path):
    url = today.url + Link.make(owner, party).path
    for missing in 1, 5, 48:
        assert "incomplete" in refusal(CommandLine(TODAY, tmp_path), "join", url[:-missing])


def test_the_secret_is_in_no_log_stream_or_backup(today, owner, party, tmp_path):
    link = Link.make(owner, party)
    guest = link.enter("Gil")
    guest.add(party, "crisps")
    Person.register(today.url, "bert").call("POST", "/links/join", {"token": link.token})
    made = json.loads(output(today.operate("backup", tmp_path, "--json")))["made"]
    stored = b"".join(
        gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()
        for path in (tmp_path / made).rglob("*")
        if path.is_file()
    )
    logs = b"".join(path.read_bytes() for path in (today.home / "logs").iterdir())
    # Redis appends every command that writes to this file.
    written = b"".join(path.read_bytes() for path in today.home.rglob("*.aof"))
    secret = urlsafe_b64decode(link.token.removeprefix("link_") + "=")[16:]
    forms = [
        link.token[-20:].encode(),
        guest.password[-60:].encode(),
        secret,
        secret.hex().encode(),
    ]
    for place in stored, logs, written:
        assert party.encode() in place, "the search has looked in the wrong place"
        assert not [form for form in forms if form in place]
