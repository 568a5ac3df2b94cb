"""What must hold for the data of `story` under later programs."""

import json
from datetime import UTC, datetime
from typing import Any

import profile_copy
import story_caldav
import story_kinds
import story_pantry
import story_races
import story_rows
import story_week
from api import Person, Refused, ask
from command_line import CommandLine
from comparison import differences
from device import Device
from programs import PATIENCE_SECONDS
from story import log_in, open_session, person_of, read_list
from waiting import equals, eventually


def lists_are_whole(url: str, household: dict[str, Any]) -> None:
    anna = log_in(url, "anna")
    found = {list_id: read_list(anna, list_id) for list_id in household["lists"]}
    assert not (changed := differences(household["lists"], found, "stored")), "\n".join(changed)
    if "rows" in household:
        story_rows.api_shows(anna, household["rows"]["servers"], "merged")
    if "pantry" in household:
        story_pantry.is_whole(anna, household["pantry"])
    if "kinds" in household:
        story_kinds.servers_show(anna, household["kinds"]["servers"])
        story_caldav.is_whole(url, household["caldav"])
    if "weeks" in household:
        week = household["weeks"]["servers"]
        story_week.servers_show(log_in(url, week["username"]), week)


def sessions_go_on(url: str, household: dict[str, Any]) -> None:
    for session in household["sessions"]:
        token = {"refreshToken": session["refreshToken"]}
        person = person_of(url, open_session(url, "/v1/sessions/refresh", token))
        assert person.user == session["user"]["id"], person
        assert "Groceries" in person.lists(), person
    status, _, body = ask(url, "POST", "/v1/sessions/refresh", {"refreshToken": household["ended"]})
    assert status == 401 and json.loads(body)["error"]["code"] == "session_ended", body


def invitation_is_known(url: str, household: dict[str, Any]) -> None:
    """Its expiry is a part of the list. After it, the servers still tell it from a wrong token."""
    invitation = household["invitation"]
    try:
        joined = log_in(url, "bert").call("POST", f"/invitations/{invitation['token']}")
    except Refused as refusal:
        has_expired = datetime.fromisoformat(invitation["expiresAt"]) <= datetime.now(UTC)
        if not (has_expired and refusal.code == "invitation_expired"):
            raise
    else:
        assert (joined["name"], joined["role"]) == ("Garden", "editor"), joined


def contents(person: Person, list_id: str) -> list[list[Any]]:
    """An edit that arrived twice shows as a second item, or as too much acquired."""
    return sorted(
        [item["name"], item["checked"], item.get("quantity", {}).get("acquired", 0)]
        for item in person.items(list_id)
    )


def _arrived_once(person: Person, unsent: dict[str, Any]) -> None:
    found = {list_id: contents(person, list_id) for list_id in unsent["lists"]}
    assert found == unsent["lists"], f"{found} instead of {unsent['lists']}"


def command_line_delivers(larder: CommandLine, person: Person, unsent: dict[str, Any]) -> None:
    assert larder("status")["waiting"], "the outbox is empty before the first sync"
    for _ in range(2):
        larder.sync()
        _arrived_once(person, unsent)


def command_line_goes_on(larder: CommandLine, person: Person) -> None:
    """It has to refresh its session, and then receives an edit and sends one."""
    before = larder.query("SELECT refreshToken FROM device")
    larder.query("UPDATE device SET accessToken = 'spent'")
    name = f"Errands {len(person.lists())}"
    errands = person.create_list(name)
    person.add(errands, "stamps", target=5)
    eventually(lambda: name in person.lists(), "the list is on the shelf", PATIENCE_SECONDS)
    larder.sync()
    larder("take", name, "stamps", "2", "--offline")
    larder.sync()
    _arrived_once(person, {"lists": {errands: [["stamps", False, 2]]}})
    assert larder.query("SELECT refreshToken FROM device") != before, "nothing was refreshed"


def browser_delivers(device: Device, person: Person, unsent: dict[str, Any]) -> None:
    for list_id, items in unsent["lists"].items():
        device.open_list(list_id)
        device.wait_names(*(name for name, _, _ in items), within=PATIENCE_SECONDS)
    device.wait_saved(within=PATIENCE_SECONDS)
    _arrived_once(person, unsent)
    if "photo" in unsent:
        story_pantry.photo_has_arrived(person, unsent["photo"])


def browser_merges(device: Device, household: dict[str, Any]) -> None:
    """The further edits that the browser of a fixture holds, from 0.3.0 on."""
    if "rows" in household:
        story_rows.app_delivers(device, household["rows"]["browser"])
    if "pantry" in household:
        story_races.app_finishes(device, household["browser-races"])


def browser_goes_on(device: Device, person: Person, list_id: str, mark: str) -> None:
    """It has to refresh its session, and then sends an edit and receives one."""

    def refresh_token() -> Any:
        return profile_copy.device_row(device.page, person.user)["refreshToken"]

    device.open_list(list_id)
    before = refresh_token()
    profile_copy.change_device_row(device.page, person.user, accessToken="spent")
    names = sorted([*person.names(list_id), f"sent {mark}", f"received {mark}"])
    device.add(f"sent {mark}")
    device.wait_saved(within=PATIENCE_SECONDS)
    device.wait_live()
    person.add(list_id, f"received {mark}")
    device.wait_names(*names, within=PATIENCE_SECONDS)
    equals(lambda: sorted(person.names(list_id)), names, "the servers agree", PATIENCE_SECONDS)
    assert refresh_token() not in (before, None), "nothing was refreshed"
