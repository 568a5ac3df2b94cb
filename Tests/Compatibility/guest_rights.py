"""Tries everything that a server offers with the token of a guest."""

import json
import re
from typing import Any

import websocket
from api import PROTOCOL_HEADER, Person, ask
from programs import PATIENCE_SECONDS

LIST = "/v1/lists/{list}"
READING = {
    "GET /v1/lists": 200,
    f"GET {LIST}": 200,
    f"GET {LIST}/history": 200,
    f"GET {LIST}/members": 200,
    f"GET {LIST}/products": 200,
    f"GET {LIST}/photos": 200,
    f"GET {LIST}/photos/{{photo}}": 404,
    f"GET {LIST}/items/{{item}}/photo": 404,
    "POST /v1/sync": 200,
    "DELETE /v1/sessions": 204,
}
EDITING = READING | {
    f"GET {LIST}/room": 200,
    f"POST {LIST}/items": 201,
    f"PATCH {LIST}/items/{{item}}": 200,
    f"DELETE {LIST}/items/{{item}}": 204,
    f"POST {LIST}/clear": 200,
    f"POST {LIST}/shops": 201,
    f"PATCH {LIST}/shops/{{shop}}": 200,
    # These are refused for what they ask: the usual shop stays, and JSON is no photo.
    f"DELETE {LIST}/shops/{{shop}}": 422,
    f"PUT {LIST}/photos/{{photo}}": 415,
    f"PUT {LIST}/items/{{item}}/photo": 415,
    f"DELETE {LIST}/items/{{item}}/photo": 204,
}
EMPTY_CONTEXT = "EQA="


def statuses(url: str, guest: Person, owner: Person, list_id: str) -> dict[str, int]:
    """The status of every operation that needs a token. The others must ignore the guest's."""
    paths = json.loads(ask(url, "GET", "/v1/openapi.json")[2])["paths"]
    values = {
        "list": list_id,
        "item": owner.add(list_id, "salt")["id"],
        "user": owner.user,
        "username": owner.username,
    }
    body = {
        "role": "editor",
        "replica": "0" * 16,
        "documents": [{"id": list_id, "kind": "list", "context": EMPTY_CONTEXT}],
    }
    operations = [(m.upper(), p) for p in paths for m in paths[p] if m != "parameters"]
    # Removals come late, and the log-out last.
    last = [f"{LIST}/items/{{item}}", "/v1/sessions"]
    operations.sort(
        key=lambda each: (each[0] == "DELETE", [each[1] == path for path in last][::-1])
    )
    found = {}
    for method, path in operations:
        target = re.sub(r"\{(\w+)\}", lambda name: values.get(name[1], "0" * 32), path)
        # Two shops cannot have the same name.
        named = body | {"name": f"pepper by {method}"}
        request = (url, method, target, None if method in ("GET", "DELETE") else named)
        status = ask(*request, {"Authorization": f"Bearer {guest.token}", **PROTOCOL_HEADER})[0]
        if paths[path][method.lower()].get("security") == []:
            assert status == ask(*request)[0], f"{method} {path}"
        else:
            found[f"{method} {path}"] = status
    return found


def connect(live: str, token: str) -> websocket.WebSocket:
    socket = websocket.create_connection(live, timeout=PATIENCE_SECONDS)
    socket.send(json.dumps({"token": token}))
    return socket


def receive(socket: websocket.WebSocket, event: str) -> Any:
    """The next frame of this event, or the code and the reason with which the bridge closes."""
    while True:
        opcode, data = socket.recv_data()
        if opcode == websocket.ABNF.OPCODE_CLOSE:
            return int.from_bytes(data[:2]), data[2:].decode()
        if event in (frame := json.loads(data)):
            return frame[event]
