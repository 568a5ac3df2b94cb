"""Clients of the bridge that record every frame in both directions.

Socket.IO's packets are read here, since its library hides those that are not events.
"""

import json
import re
import time
from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any

import websocket

# A digest comes every 20 s.
PATIENCE_SECONDS = 60


@dataclass
class Frame:
    channel: str
    is_from_bridge: bool
    # The type of a Socket.IO packet. Plain frames have none.
    packet: str | None
    name: str | None
    payload: Any
    # A request that the test has made wrong on purpose.
    is_malformed: bool = False

    @property
    def content(self) -> Any:
        return self.payload if self.packet else self.payload[self.name]


class Client(ABC):
    channel: str

    def __init__(self, url: str, record: list[Frame]) -> None:
        self.socket = websocket.create_connection(url, timeout=PATIENCE_SECONDS)
        self.record = record
        self.unread: list[Frame] = []

    @abstractmethod
    def log_in(self, token: str) -> None: ...

    @abstractmethod
    def send(self, name: str, content: Any, is_malformed: bool = False) -> None: ...

    @abstractmethod
    def parse(self, text: str) -> Frame | None:
        """Returns None for what belongs to the transport, such as a ping."""

    def receive(self, name: str, containing: str = "") -> Any:
        """Takes the first message of this name whose JSON contains the text."""
        return self.take(name, (None, "EVENT"), containing).content

    def take(self, name: str | None, packets: tuple, containing: str = "") -> Frame:
        deadline = time.monotonic() + PATIENCE_SECONDS
        wanted = f"{self.channel}: {name or packets} {containing}"
        while True:
            for frame in self.unread:
                is_named = frame.name == name and frame.packet in packets
                if is_named and containing in json.dumps(frame.payload):
                    self.unread.remove(frame)
                    return frame
            self.socket.settimeout(max(0.01, deadline - time.monotonic()))
            try:
                text = self.socket.recv()
            except websocket.WebSocketTimeoutException:
                text = ""
            assert text, f"closed or timed out before {wanted}; unread: {self.unread}"
            if frame := self.parse(text):
                self.record.append(frame)
                self.unread.append(frame)


class PlainClient(Client):
    channel = "webSocket"

    def log_in(self, token: str) -> None:
        self.send("token", token)

    def send(self, name: str, content: Any, is_malformed: bool = False) -> None:
        self.send_object({name: content}, is_malformed)

    def send_object(self, payload: dict, is_malformed: bool = False) -> None:
        name = only_key(payload)
        self.record.append(Frame(self.channel, False, None, name, payload, is_malformed))
        self.socket.send(json.dumps(payload))

    def parse(self, text: str) -> Frame:
        payload = json.loads(text)
        return Frame(self.channel, True, None, only_key(payload), payload)


def only_key(payload: dict) -> str | None:
    return next(iter(payload)) if len(payload) == 1 else None


class SocketIOClient(Client):
    channel = "socketIO"
    # By their number on the wire, where Engine.IO's "4" for a message comes before it.
    PACKETS = ["CONNECT", "DISCONNECT", "EVENT", "ACK", "CONNECT_ERROR"]

    def __init__(self, url: str, record: list[Frame]) -> None:
        super().__init__(url.replace("/v1/live", "/socket.io/?EIO=4&transport=websocket"), record)
        assert self.socket.recv().startswith("0"), "Engine.IO opens the session"
        # The events that have asked for an acknowledgement. The index is its id.
        self.calls: list[str] = []

    def log_in(self, token: str) -> None:
        self.record.append(Frame(self.channel, False, "CONNECT", None, {"token": token}))
        self.socket.send("40" + json.dumps({"token": token}))

    def leave(self) -> None:
        self.record.append(Frame(self.channel, False, "DISCONNECT", None, None))
        self.socket.send("41")

    def send(self, name: str, content: Any, is_malformed: bool = False, ack_id: str = "") -> None:
        self.record.append(Frame(self.channel, False, "EVENT", name, content, is_malformed))
        self.socket.send(f"42{ack_id}{json.dumps([name, content])}")

    def call(self, name: str, content: Any, is_malformed: bool = False) -> Any:
        """Sends an event, and returns its acknowledgement."""
        self.send(name, content, is_malformed, ack_id=str(len(self.calls)))
        self.calls.append(name)
        return self.take(name, ("ACK",)).payload

    def parse(self, text: str) -> Frame | None:
        if text == "2":
            self.socket.send("3")
            return None
        parts = re.fullmatch(r"4([0-4])(\d*)(.*)", text, re.DOTALL)
        assert parts, f"an undocumented packet: {text}"
        packet = self.PACKETS[int(parts[1])]
        payload = json.loads(parts[3]) if parts[3] else None
        name = None
        if packet == "EVENT":
            name = payload.pop(0)
        elif packet == "ACK":
            name = self.calls[int(parts[2])]
        if name is not None:
            assert len(payload) == 1, f"not exactly one argument: {text}"
            payload = payload[0]
        return Frame(self.channel, True, packet, name, payload)
