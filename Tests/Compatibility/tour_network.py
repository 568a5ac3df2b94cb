"""What is recorded of a release's HTTP API, sync and live updates. Each tour has its own people,
so that it can be replayed alone."""

import inboxes
import photos
import sync_wire
from api import PASSWORD
from command_line import CommandLine
from recorder import Recorder
from story import credentials, log_in


def _enter(tour: Recorder, name: str, is_new: bool = True) -> None:
    keep = {name: "accessToken", f"{name}_id": "user.id", f"{name}_refresh": "refreshToken"}
    request, status = ("POST /v1/users", 201) if is_new else ("POST /v1/sessions", 200)
    tour.http("", request, status, credentials(name), keep=keep)


def _share(tour: Recorder, owner: str, guest: str) -> None:
    role = {"role": "editor", "expiresInSeconds": 3600}
    keep = {"invitation": "token", "invitation_id": "id"}
    tour.http(owner, "POST /v1/lists/$list/invitations", 201, role, keep=keep)
    tour.http(guest, "POST /v1/invitations/$invitation", 200)


def api(tour: Recorder) -> None:
    _enter(tour, "cleo")
    _enter(tour, "dora")
    tour.http("", "GET /v1/endpoints", 200)
    tour.http("", "POST /v1/sessions/refresh", 200, {"refreshToken": "$cleo_refresh"})
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Market"}, keep={"list": "id"})
    _refusals(tour)
    _items(tour)
    _members(tour)
    tour.http("cleo", "DELETE /v1/lists/$list", 204)
    tour.http("cleo", "PATCH /v1/lists/$list", 200, {"name": "Bazaar", "trashed": False})
    tour.http("cleo", "GET /v1/lists/$list/history?limit=100", 200)
    tour.http("cleo", "GET /v1/lists", 200)
    _rows(tour)
    _tokens(tour)
    _notifications(tour)
    _products(tour)
    _links(tour)
    _kinds(tour)
    _occurrences_and_shares(tour)
    _accounts(tour)
    tour.http("cleo", "DELETE /v1/sessions", 204)


def _refusals(tour: Recorder) -> None:
    tour.http("", "POST /v1/users", 409, credentials("cleo"))
    tour.http("", "POST /v1/users", 422, {"username": "nobody", "password": "short"})
    tour.http("", "POST /v1/sessions", 401, {"username": "cleo", "password": "not her password"})
    tour.http("", "GET /v1/lists", 401)
    tour.http("cleo", "GET /v1/nothing", 404)
    tour.http("cleo", "POST /v1/lists", 409, {"name": "Market", "id": "$list"})
    tour.http("cleo", "POST /v1/lists/$list/items", 422, {"name": ""})


def _items(tour: Recorder) -> None:
    items = "/v1/lists/$list/items"
    pears = {"name": "pears", "target": 6, "unit": "kg", "note": "ripe", "category": "Fruit"}
    tour.http("cleo", f"POST {items}", 201, pears, keep={"pears": "id"})
    tour.http("cleo", "GET /v1/lists/$list", 200, keep={"version": "version"})
    tour.http("cleo", f"POST {items}", 201, {"name": "leek"}, keep={"leek": "id"})
    tour.http("cleo", f"POST {items}", 201, {"name": "figs", "after": "$pears"})
    tour.http("cleo", f"PATCH {items}/$pears", 200, {"acquire": 2})
    tour.http("cleo", f"PATCH {items}/$leek", 200, {"name": "leeks", "checked": True})
    plan = {"name": "rent", "assignee": "$cleo_id", "due": "2026-01-06", "repeat": "P1W"}
    tour.http("cleo", f"POST {items}", 201, plan, keep={"rent": "id"})
    tour.http("cleo", f"PATCH {items}/$rent", 200, {"checked": True, "today": "2026-01-07"})
    tour.http("cleo", "GET /v1/lists/$list", 200)
    tour.http("cleo", f"DELETE {items}/$leek", 204)
    tour.http("cleo", f"PATCH {items}/$leek", 404, {"checked": False})
    tour.http("cleo", "GET /v1/lists/$list/history?item=$pears", 200)
    documents = [{"id": "$list", "kind": "list", "context": "$version"}]
    for name in "cleo", "dora":
        tour.http(name, "POST /v1/sync", 200, {"replica": "12" * 8, "documents": documents})


def _members(tour: Recorder) -> None:
    members = "/v1/lists/$list/members"
    _share(tour, "cleo", "dora")
    tour.http("cleo", f"GET {members}", 200)
    tour.http("cleo", f"DELETE {members}/$cleo_id", 409)
    tour.http("dora", "POST /v1/lists/$list/invitations", 403, {"role": "owner"})
    tour.http("", "GET /v1/invitations/$invitation", 200)
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Bakery"}, keep={"other": "id"})
    tour.http("cleo", "POST /v1/lists/$other/members", 200, {"membersOf": "$list"})
    tour.http("cleo", f"PUT {members}/$dora_id", 200, {"role": "viewer"})
    tour.http("cleo", f"DELETE {members}/$dora_id", 204)


def _rows(tour: Recorder) -> None:
    items = "/v1/lists/$baking/items"
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Baking"}, keep={"baking": "id"})
    for name, text in ("first", "1 kg sugar"), ("second", "500 g sugar"):
        wish = {"text": text, "category": "Staples", "shops": ["0" * 32]}
        tour.http("cleo", f"POST {items}", 201, wish, keep={name: "id"})
    wishes = ["$first", "$second"]
    copy = {"to": "$other", "items": wishes, "copy": True}
    tour.http("cleo", "POST /v1/lists/$baking/transfer", 200, copy)
    tour.http("cleo", f"PATCH {items}/$first", 200, {"wishes": wishes, "checked": True})
    tour.http("cleo", "GET /v1/lists/$baking", 200)


def _tokens(tour: Recorder) -> None:
    scope = {"name": "display", "readOnly": True, "lists": ["$list"], "expiresInSeconds": 3600}
    tour.http("cleo", "POST /v1/tokens", 201, scope, keep={"display": "token", "token_id": "id"})
    tour.http("cleo", "GET /v1/tokens", 200)
    tour.http("display", "POST /v1/lists/$list/items", 403, {"name": "plums"})
    tour.http("cleo", "DELETE /v1/tokens/$token_id", 204)
    tour.http("display", "GET /v1/tokens/current", 401)


def _notifications(tour: Recorder) -> None:
    lists = [{"id": "$baking", "occasions": ["added", "shopping", "assigned", "due"]}]
    subscription = {**inboxes.named("tablet").subscription, "lists": lists}
    tour.http("cleo", "GET /v1/notifications", 200)
    tour.http("cleo", "PUT /v1/notifications/subscription", 204, subscription)
    tour.http("cleo", "DELETE /v1/notifications/subscription", 204)
    tour.http("cleo", "POST /v1/lists/$baking/shopping", 204)


def _products(tour: Recorder) -> None:
    deli = "/v1/lists/$deli"
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Deli"}, keep={"deli": "id"})
    tour.http("cleo", f"POST {deli}/shops", 201, {"name": "Stall"}, keep={"shop": "id"})
    tour.http("cleo", f"PATCH {deli}/shops/$shop", 200, {"name": "Corner"})
    olives = {"text": "200 g olives", "note": "black", "category": "Jars", "shops": ["$shop"]}
    tour.http("cleo", f"POST {deli}/items", 201, olives, keep={"olives": "id"})
    item, jpeg = f"{deli}/items/$olives", photos.taken(size=(16, 16)).hex()
    tour.http("cleo", f"PUT {item}/photo", 200, jpeg=jpeg, keep={"photo": "photo"})
    tour.http("cleo", f"PUT {item}/photo", 415, {"name": "no photo"})
    for path in f"{item}/photo", f"{deli}/photos", f"{deli}/photos/$photo":
        tour.http("cleo", f"GET {path}", 200)
    served = tour.steps[-1]["answer"]["body"]
    tour.http("cleo", "PUT /v1/lists/$other/photos/$photo", 204, jpeg=served)
    tour.http("cleo", f"PATCH {item}", 200, {"target": 300})
    seen = {"amounts": [{"number": "200", "unit": "g"}], "checked": False}
    tour.http("cleo", f"PATCH {item}", 200, {"wishes": ["$olives"], "checked": True, "seen": seen})
    chore = {"name": "sweep", "due": "2026-01-05", "repeat": "P1W", "weekdays": ["MO", "TH"]}
    tour.http("cleo", f"POST {deli}/items", 201, chore, keep={"sweep": "id"})
    tour.http("cleo", f"PATCH {deli}/items/$sweep", 200, {"checked": True, "today": "2026-01-05"})
    tour.http("cleo", f"GET {deli}", 200)
    tour.http("cleo", f"PATCH {item}", 200, {"checked": True})
    tour.http("cleo", f"DELETE {item}", 204)
    tour.http("cleo", f"GET {deli}/products", 200)
    tour.http("cleo", f"POST {deli}/items", 201, {"text": "olives"}, keep={"olives": "id"})
    tour.http("cleo", f"DELETE {item}/photo", 204)
    tour.http("cleo", f"GET {item}/photo", 404)
    tour.http("cleo", f"DELETE {deli}/shops/$shop", 204)
    tour.http("cleo", "GET /v1/storage", 200, types_only=True)


def _kinds(tour: Recorder) -> None:
    stew = {"name": "Stew", "kind": "recipe", "servings": 2, "note": "Simmer."}
    tour.http("cleo", "POST /v1/lists", 201, stew, keep={"stew": "id"})
    tour.http("cleo", "POST /v1/lists/$stew/items", 201, {"text": "300 g beans"})
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Week"}, keep={"week": "id"})
    week = "/v1/lists/$week"
    tour.http("cleo", f"PATCH {week}", 422, {"kind": "groceries"})
    tour.http("cleo", f"PATCH {week}", 200, {"kind": "shopping"})
    tour.http("cleo", f"POST {week}/ingredients", 200, {"recipe": "$stew", "servings": 3})
    apples = {"text": "2 kg de pommes", "language": "fr"}
    tour.http("cleo", f"POST {week}/items", 201, apples, keep={"since": "updatedAt"})
    tour.http("cleo", f"GET {week}/revert?since=$since", 200, types_only=True)
    keep = {"undo": "undo"}
    tour.http("cleo", f"POST {week}/revert", 200, {"since": "$since"}, keep=keep, types_only=True)
    tour.http("cleo", f"POST {week}/revert", 200, {"undo": "$undo"}, types_only=True)
    tour.http("cleo", f"GET {week}", 200)
    tour.http("cleo", "POST /v1/lists", 201, {"name": "Rota", "kind": "tasks"}, keep={"rota": "id"})
    items = "/v1/lists/$rota/items"
    bins = {"text": "bins every Tue at 7pm @cleo", "today": "2099-06-08", "now": "09:00"}
    tour.http("cleo", f"POST {items}", 201, bins, keep={"bins": "id"})
    tour.http("cleo", f"PATCH {items}/$bins", 200, {"checked": True, "today": "2099-06-09"})


def _occurrences_and_shares(tour: Recorder) -> None:
    items, today = "/v1/lists/$rota/items", {"today": "2099-06-19"}
    club = {"name": "club", "due": "2099-06-19", "rule": "FREQ=MONTHLY;BYDAY=3FR"}
    tour.http("cleo", f"POST {items}", 201, club, keep={"club": "id"})
    tour.http("cleo", f"PATCH {items}/$club", 200, {"due": "2099-06-20", "postpone": True, **today})
    tour.http("cleo", f"PATCH {items}/$club", 200, {"skip": True, **today})
    tour.http("cleo", f"DELETE {items}/$club?wishes=$club,$bins", 204)
    week = "/v1/lists/$week"
    tour.http("cleo", f"POST {week}/items", 201, {"text": "4 figs"}, keep={"figs": "id"})
    tour.http("cleo", f"PATCH {week}/items/$figs", 200, {"acquire": 1})
    tour.http("cleo", f"PATCH {week}/items/$figs", 200, {"startAgain": True})
    tour.http("cleo", f"DELETE {week}/ingredients/$stew", 204)
    tour.http("cleo", f"GET {week}", 200)


def _links(tour: Recorder) -> None:
    deli, role = "/v1/lists/$deli", {"role": "editor", "expiresInSeconds": 3600}
    tour.http("cleo", f"POST {deli}/links", 201, role, keep={"link": "token", "link_id": "id"})
    keep = {"gil": "accessToken", "gil_refresh": "refreshToken"}
    tour.http("", "POST /v1/guests", 201, {"token": "$link", "name": "Gil"}, keep=keep)
    tour.http("", "POST /v1/sessions/refresh", 200, {"refreshToken": "$gil_refresh"})
    tour.http("gil", f"POST {deli}/items", 201, {"name": "capers"})
    tour.http("gil", f"PATCH {deli}", 403, {"name": "Mine"})
    tour.http("dora", "POST /v1/links/join", 200, {"token": "$link"})
    for part in "links", "members":
        tour.http("cleo", f"GET {deli}/{part}", 200)
    tour.http("cleo", f"DELETE {deli}/links/$link_id", 204)
    tour.http("gil", f"GET {deli}", 401)
    tour.http("", "POST /v1/guests", 404, {"token": "$link"})


def _accounts(tour: Recorder) -> None:
    other = "another long phrase"
    tour.http("", "GET /v1/oidc/provider", 200)
    tour.http("cleo", "GET /v1/sessions", 200)
    tour.http("cleo", "DELETE /v1/sessions/others", 204)
    tour.http("cleo", "PUT /v1/password", 204, {"password": PASSWORD, "newPassword": other})
    tour.http("cleo", "PUT /v1/username", 200, {"username": "clea", "password": other})
    _enter(tour, "anna", is_new=False)
    tour.http("anna", "GET /v1/admin", 200)
    tour.http("anna", "PATCH /v1/admin", 200, {"registration": "open"})
    tour.http("anna", "GET /v1/admin/users", 200, types_only=True)
    tour.http("anna", "PATCH /v1/admin/users/dora", 200, {"locked": False}, types_only=True)
    tour.http("anna", "POST /v1/admin/users/dora/reset", 201, keep={"reset": "token"})
    tour.http("", "POST /v1/resets", 200, {"token": "$reset", "password": other})
    tour.http("anna", "DELETE /v1/admin/users/dora", 200)


def prepare_sync(url: str, larder: CommandLine) -> str:
    """Returns a list for `sync`. Binary requests name ids, so the fixture has to store it."""
    larder("register", "emil", "--server", url)
    emil = log_in(url, "emil")
    cellar = emil.create_list("Cellar")
    emil.add(cellar, "cider", target=6)
    return cellar


def sync(tour: Recorder, larder: CommandLine, cellar: str) -> None:
    """Captures what the release's command line sends. Its last push is then repeated, as after a
    lost answer, and sent by somebody without a role."""

    def forward(request: bytes) -> bytes:
        answer = sync_wire.post(tour.player.servers.url, tour.player.values["emil"], request)
        step = {"sync": request.hex(), "by": "emil", "answer": sync_wire.without_time(answer)}
        tour.steps.append(step)
        return answer

    _enter(tour, "emil", is_new=False)
    with sync_wire.relay(forward) as url:
        larder.query("UPDATE device SET server = ?", url)
        larder.sync()
        larder("take", "Cellar", "cider", "2", "--offline")
        larder.sync()
        larder("add", "Cellar", "potatoes", "--offline")
        larder.sync()
    push = next(step for step in tour.steps if b"potatoes".hex() in step.get("sync", ""))
    _enter(tour, "bert", is_new=False)
    for name in "emil", "bert":
        tour.record({"sync": push["sync"], "by": name})
    tour.http("emil", f"GET /v1/lists/{cellar}", 200)


def live(tour: Recorder) -> None:
    _enter(tour, "finn")
    _enter(tour, "gus")
    keep = {"list": "id", "version": "version"}
    tour.http("finn", "POST /v1/lists", 201, {"name": "Camp"}, keep=keep)
    tour.http("finn", "POST /v1/lists/$list/items", 201, {"name": "tent"}, keep={"tent": "id"})
    tour.record({"connect": "plain", "by": "finn"})
    tour.send("finn", "follow", [{"list": "$list", "context": "$version"}])
    tour.receive("finn", "following")
    tour.send("finn", "open", ["$list"])
    tour.receive("finn", "presence", "finn")
    _changes(tour)
    _share(tour, "finn", "gus")
    tour.receive("finn", "change", "$invitation_id")
    tour.receive("finn", "change", "$gus_id")
    _socket_io(tour)
    _exact_copy(tour)
    tour.send("finn", "follow", [{"list": "12" * 16}])
    tour.receive("finn", "error")
    tour.send("finn", "unfollow", ["$list"])
    tour.receive("finn", "unfollowed")
    tour.send("finn", "follow", [{"list": "$list"}])


def _changes(tour: Recorder) -> None:
    items = "/v1/lists/$list/items"
    pegs = {"name": "pegs", "target": 8, "unit": "box", "note": "steel", "category": "Gear"}
    tour.http("finn", f"POST {items}", 201, pegs, keep={"pegs": "id"})
    tour.receive("finn", "change", "$pegs")
    tour.http("finn", f"PATCH {items}/$pegs", 200, {"acquire": 3, "checked": True})
    tour.receive("finn", "change", "$pegs")
    tour.http("finn", f"DELETE {items}/$pegs", 204)
    tour.receive("finn", "change", "$pegs")
    tour.http("finn", "PATCH /v1/lists/$list", 200, {"name": "Campsite"})
    tour.receive("finn", "change", "Campsite")


def _exact_copy(tour: Recorder) -> None:
    tour.send("gus", "follow", [{"list": "$list", "items": True, "context": ""}])
    tour.record({"receive": "items", "by": "gus", "containing": "tent", "types_only": True})
    tour.http("finn", "DELETE /v1/lists/$list/items/$tent", 204)
    tour.receive("gus", "items", "$tent")


def _socket_io(tour: Recorder) -> None:
    tour.record({"connect": "socket.io", "by": "gus"})
    tour.send("gus", "token", "$gus")
    tour.send("gus", "follow", [{"list": "$list", "context": "$version"}, {"list": "12" * 16}])
    tour.send("gus", "open", ["$list"])
    tour.receive("gus", "presence", "gus")
    tour.http("finn", "PATCH /v1/lists/$list/items/$tent", 200, {"note": "the green one"})
    tour.receive("gus", "change", "the green one")
    tour.send("gus", "unfollow", ["$list"])


def digest(tour: Recorder) -> None:
    """Continues `live`. A digest takes 20 seconds, in which other tests can run."""
    tour.receive("finn", "digest")
