"""The AsyncAPI document describes exactly the frames that a real bridge sends and takes."""

import json
import uuid
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from functools import cache
from typing import Any

import jsonschema_rs
import pytest
from api import PROTOCOL, Person
from bridge_frames import PATIENCE_SECONDS, Client, Frame, PlainClient, SocketIOClient
from stack import ROOT
from waiting import eventually

DOCUMENT = json.loads((ROOT / "Services/Bridge/asyncapi.json").read_text())
MESSAGES = DOCUMENT["components"]["messages"]
UNKNOWN_LIST = "ab" * 16


# Reading the document


def resolve(reference: dict) -> Any:
    found = DOCUMENT
    for key in reference["$ref"].split("/")[1:]:
        found = found[key]
    return found


def message_id(reference: dict) -> str:
    """Operations refer to a channel's messages, and these to the components."""
    return resolve(reference)["$ref"].rsplit("/", 1)[1]


@cache
def documented(channel: str, is_from_bridge: bool) -> set[str]:
    """The ids of the messages that travel in this direction."""
    references = []
    for operation in DOCUMENT["operations"].values():
        if operation["channel"]["$ref"] != f"#/channels/{channel}":
            continue
        if (operation["action"] == "send") == is_from_bridge:
            references += operation["messages"]
        elif is_from_bridge:
            references += operation.get("reply", {}).get("messages", [])
    return {message_id(reference) for reference in references}


@cache
def validator(message: str) -> jsonschema_rs.Draft7Validator:
    """AsyncAPI's schemas extend draft 7. A message without a schema has no payload."""
    payload = MESSAGES[message].get("payload", {"type": "null"})
    schema = {"allOf": [payload], "components": {"schemas": DOCUMENT["components"]["schemas"]}}
    return jsonschema_rs.Draft7Validator(schema, validate_formats=True)


def violations(frame: Frame) -> dict[str, list[str]]:
    """For each message of the frame's type and name, what its schema objects to."""
    return {
        message: [
            f"{error.instance_path}: {error.message}"
            for error in validator(message).iter_errors(frame.payload)
        ]
        for message in documented(frame.channel, frame.is_from_bridge)
        if MESSAGES[message].get("x-socketio-packet") == frame.packet
        and MESSAGES[message].get("name") in (None, frame.name)
    }


def matches(frame: Frame) -> list[str]:
    return [message for message, errors in violations(frame).items() if not errors]


def objects_in(value: Any) -> Iterator[dict]:
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for part in value:
            yield from objects_in(part)


# Provoking every message


def follow_and_edit(client: Client, owner: Person) -> None:
    """The list stays followed, so that its digest arrives later."""
    groceries = owner.create_list("Groceries", kind="shopping")
    earlier_version = owner.read(groceries)["version"]
    pears = owner.add(groceries, "pears", target=2, unit="kg", note="ripe")
    client.log_in(owner.token)
    assert client.receive("ready")["user"] == owner.user

    client.send("follow", [{"list": groceries, "context": earlier_version, "protocol": PROTOCOL}])
    assert "delta" in client.receive("following")[0]
    client.send("follow", [{"list": groceries, "items": True, "context": ""}])
    assert client.receive("items", "pears")["reset"]
    client.send("open", [groceries])
    client.receive("presence", owner.username)

    await_changes(client, owner, groceries, pears["id"])
    shop = owner.call("POST", f"/lists/{groceries}/shops", {"name": "Market"})
    schedule = {"due": "2031-01-06", "time": "08:30", "weekdays": ["MO", "TH"]}
    owner.add(groceries, "bread", assignee=owner.user, shops=[shop["id"]], **schedule)
    client.receive("change", "bread")
    client.receive("items", "bread")
    owner.edit(groceries, pears["id"], acquire=1, checked=True, category="Fruit")
    client.receive("change", "Fruit")
    owner.invite(groceries)
    client.receive("change", "invitation")
    owner.remove(groceries, pears["id"])
    client.receive("change", "removed")
    client.receive("items", f'"removed": ["{pears["id"]}"]')


def await_changes(client: Client, owner: Person, list_id: str, item: str) -> None:
    """Edits until a change arrives: none does before the subscription has reached the batchers."""

    def has_arrived() -> bool:
        note = uuid.uuid4().hex
        owner.edit(list_id, item, note=note)
        # Any answer is read after the changes that were sent before it.
        client.send("unfollow", [UNKNOWN_LIST])
        client.receive("unfollowed", "asked")
        return any(frame.name == "change" for frame in client.unread)

    eventually(has_arrived, "a change arrives", within=PATIENCE_SECONDS)


def lose_access(client: Client, member: Person, owner: Person) -> None:
    shared = owner.create_list("Shared")
    member.join(owner.invite(shared, "viewer"))
    client.send("follow", [{"list": shared, "items": True}])
    client.receive("items", shared)
    owner.remove_member(shared, member.user)
    client.receive("unfollowed", "revoked")


def make_mistakes(client: Client) -> None:
    client.send("follow", [{"list": UNKNOWN_LIST}])
    client.receive("error", "forbidden")
    client.send("follow", [{"list": "Groceries"}], is_malformed=True)
    client.receive("error", "malformed")
    client.send("open", "Groceries", is_malformed=True)
    client.receive("error", "malformed")
    client.send("open", [f"{number:032x}" for number in range(1, 18)], is_malformed=True)
    client.receive("error", "too_many")


def use_plain_only(client: PlainClient, owner: Person) -> None:
    notes = owner.create_list("Notes")
    client.send("follow", [{"list": notes}])
    client.receive("error", "unauthenticated")
    client.send_object({"token": owner.token, "follow": [{"list": notes}]})
    client.receive("ready")
    client.receive("following")


def use_socketio_only(client: SocketIOClient, owner: Person) -> None:
    notes = owner.create_list("Notes")
    token = owner.call("POST", "/tokens", {"name": "Script"})
    client.log_in(owner.token)
    client.receive("ready")
    client.call("token", owner.token)
    answer = client.call("follow", [{"list": notes}, {"list": UNKNOWN_LIST}])
    assert len(answer["following"]) == len(answer["errors"]) == 1
    client.call("open", [notes])
    client.call("unfollow", [notes])
    client.call("subscribe", [notes], is_malformed=True)

    client.leave()
    client.log_in(token["token"])
    client.receive("ready")
    owner.call("DELETE", f"/tokens/{token['id']}")
    client.take(None, ("DISCONNECT",))


@pytest.fixture(scope="module")
def frames(stack) -> list[Frame]:
    record: list[Frame] = []
    anna = Person.register(stack.url, "anna")
    bert = Person.register(stack.url, "bert")
    with ExitStack() as connections:

        def connect(kind: type[Client]) -> Any:
            client = kind(stack.url.replace("http", "ws", 1) + "/v1/live", record)
            connections.callback(client.socket.shutdown)
            return client

        followers = []
        for kind in PlainClient, SocketIOClient:
            client = connect(kind)
            follow_and_edit(client, anna)
            lose_access(client, anna, bert)
            make_mistakes(client)
            followers.append(client)

        use_plain_only(connect(PlainClient), anna)
        use_socketio_only(connect(SocketIOClient), anna)
        stranger = connect(SocketIOClient)
        stranger.log_in("no token")
        stranger.take(None, ("CONNECT_ERROR",))

        # Both wait for the bridge's first round of digests, 20 s after its start.
        for client in followers:
            client.receive("digest")
    return record


# The frames against the document


def test_each_frame_is_exactly_one_documented_message(frames):
    for frame in frames:
        expected = 0 if frame.is_malformed else 1
        assert len(matches(frame)) == expected, f"{frame}\n{violations(frame)}"


def test_each_documented_message_was_seen(frames):
    seen = {message for frame in frames for message in matches(frame)}
    assert seen == set(MESSAGES)


def test_an_undocumented_field_or_type_would_be_noticed(frames):
    for frame in frames:
        if frame.name:
            renamed = replace(frame, name="surprise")
            assert matches(renamed) in ([], ["socketIOErrorAck"]), frame
        changed = replace(frame, payload=json.loads(json.dumps(frame.payload)))
        for part in list(objects_in(changed.payload)):
            part["surprise"] = 1
            assert not matches(changed), changed
            del part["surprise"]


# The document by itself


@pytest.mark.parametrize("message", [key for key in MESSAGES if "payload" in MESSAGES[key]])
def test_examples_are_valid(message):
    assert MESSAGES[message]["examples"]
    for example in MESSAGES[message]["examples"]:
        validator(message).validate(example["payload"])


def test_references_resolve_and_objects_are_closed():
    for part in objects_in(DOCUMENT):
        if "$ref" in part:
            resolve(part)
        if part.get("type") == "object":
            assert part.get("additionalProperties") is False, part


def test_items_have_the_fields_of_the_http_api():
    http = json.loads((ROOT / "Services/Gateway/HTTP/openapi.json").read_text())
    only_in_answers_to_edits = {"leftOut", "rows"}
    expected = set(http["components"]["schemas"]["Item"]["properties"]) - only_in_answers_to_edits
    assert set(DOCUMENT["components"]["schemas"]["Item"]["properties"]) == expected
