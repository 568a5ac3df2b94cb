"""Keeps an exact copy of a list's items, and prints it as a line of JSON whenever it is sent news.

python3 subscriber.py websocket|socketio SERVER TOKEN LIST
Needs: pip install "python-socketio[client]"
"""

import json
import sys
import time
from typing import Any

import requests
import socketio  # type: ignore[import-untyped, unused-ignore]
import websocket

transport, server, token, wanted = sys.argv[1:]
copy: dict[str, Any] = {}
follow = {"list": wanted, "items": True, "context": ""}


def hear(name: str, content: Any) -> None:
    if name in ("error", "unfollowed"):
        raise ConnectionError(content)
    if name != "items":
        return
    if content["reset"]:
        copy.clear()
    for removed in content["removed"]:
        copy.pop(removed, None)
    copy.update({placed["item"]["id"]: placed for placed in content["set"]})
    follow["context"] = content["version"]  # from where the next connection goes on
    if content["version"]:
        order = sorted(copy, key=lambda key: (copy[key]["position"], key))
        print(json.dumps([copy[key]["item"] for key in order]), flush=True)


def by_websocket(url: str) -> None:
    line = websocket.create_connection(url, timeout=60)
    line.send(json.dumps({"token": token, "follow": [follow]}))
    while text := line.recv():
        hear(*json.loads(text).popitem())


def by_socketio(url: str) -> None:
    with socketio.SimpleClient(reconnection=False) as client:
        client.connect(url.removesuffix("/v1/live"), auth={"token": token}, wait_timeout=20)
        client.emit("follow", [follow])
        while True:
            hear(*client.receive(timeout=60))


while True:
    try:
        live = requests.get(f"{server}/v1/endpoints", timeout=20).json()["live"]
        {"websocket": by_websocket, "socketio": by_socketio}[transport](live)
    except (OSError, KeyError, websocket.WebSocketException, socketio.exceptions.SocketIOError) as e:
        print(f"connecting again: {e!r}", file=sys.stderr)
    time.sleep(1)
