"""A live connection in either protocol of the bridge, which collects the marker words it gets."""

import json
import re
import threading
from base64 import b64decode, b64encode
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import websocket
import wire
from api import PROTOCOL
from model import markers_in
from programs import PATIENCE_SECONDS

PLAIN = "WebSocket"
SOCKET_IO = "Socket.IO"
PATHS = {PLAIN: "/v1/live", SOCKET_IO: "/socket.io/?EIO=4&transport=websocket"}
DELTA = re.compile(r'"delta":"([^"]*)"')


class Listener:
    def __init__(self, url: str, protocol: str, token: str) -> None:
        self.protocol = protocol
        self.is_open = True
        self.is_following = False
        self._is_ready = False
        self._answers = 0
        self._words: set[str] = set()
        self._changed = threading.Condition()
        self._token = token
        self._socket = websocket.create_connection(
            url.replace("http", "ws", 1) + PATHS[protocol],
            timeout=PATIENCE_SECONDS,
            skip_utf8_validation=True,
            http_no_proxy=["*"],
        )
        self._socket.settimeout(None)
        if protocol == PLAIN:
            self._send(json.dumps({"token": token}))
        threading.Thread(target=self._read, daemon=True).start()

    def follow(self, list_id: str, context: wire.Context, wants_items: bool) -> None:
        """Returns once the bridge has answered, or has closed the connection."""
        assert self.wait(lambda: self._is_ready or not self.is_open), "the token gets no answer"
        encoded = b64encode(wire.encode(context)).decode()
        follow = {"list": list_id, "context": encoded, "items": wants_items, "protocol": PROTOCOL}
        answers = self._answers
        if self.protocol == PLAIN:
            self._send(json.dumps({"follow": [follow]}))
        else:
            self._send("42" + json.dumps(["follow", [follow]]))
        assert self.wait(lambda: self._answers > answers or not self.is_open), "no answer to follow"

    def wait(self, condition: Callable[[], object], seconds: float = PATIENCE_SECONDS) -> bool:
        with self._changed:
            return bool(self._changed.wait_for(condition, seconds))

    def wait_closed(self, seconds: float) -> bool:
        return self.wait(lambda: not self.is_open, seconds)

    def wait_word(self, word: str, seconds: float) -> bool:
        """Gives up early if the list is not followed."""
        self.wait(lambda: word in self._words or not self.is_following, seconds)
        return word in self.words()

    def words(self) -> set[str]:
        with self._changed:
            return set(self._words)

    def take_words(self) -> set[str]:
        with self._changed:
            words = self._words
            self._words = set()
            return words

    def close(self) -> None:
        # The bridge may have closed it first.
        with suppress(OSError):
            self._socket.abort()
        assert self.wait_closed(PATIENCE_SECONDS)

    def _send(self, text: str) -> None:
        try:
            self._socket.send(text)
        except (OSError, websocket.WebSocketConnectionClosedException):
            assert self.wait_closed(PATIENCE_SECONDS), "an open connection takes no message"

    def _receive(self) -> str:
        """Empty at the end of the connection."""
        try:
            return str(self._socket.recv())
        except (OSError, websocket.WebSocketConnectionClosedException):
            return ""

    def _read(self) -> None:
        while (text := self._receive()) and not self._is_disconnect(text):
            if self.protocol == SOCKET_IO and text[0] in "02":
                self._answer_engine(text)
                continue
            with self._changed:
                self._words |= markers_in(text.encode())
                for delta in DELTA.findall(text):
                    self._words |= markers_in(b64decode(delta))
                for event in self._events(text):
                    self._note(event)
                self._changed.notify_all()
        with self._changed:
            self.is_open = False
            self.is_following = False
            self._changed.notify_all()
        self._socket.shutdown()

    def _is_disconnect(self, text: str) -> bool:
        """Socket.IO's DISCONNECT and CONNECT_ERROR, after which a client closes the connection."""
        return self.protocol == SOCKET_IO and text.startswith(("41", "44"))

    def _answer_engine(self, text: str) -> None:
        """Engine.IO's OPEN is answered with the token, and its PING with a PONG."""
        answer = "40" + json.dumps({"token": self._token}) if text[0] == "0" else "3"
        try:
            self._socket.send(answer)
        except (OSError, websocket.WebSocketConnectionClosedException):
            self._socket.shutdown()

    def _events(self, text: str) -> list[Any]:
        if self.protocol == PLAIN:
            return list(json.loads(text))
        return json.loads(text[2:])[:1] if text.startswith("42") else []

    def _note(self, event: str) -> None:
        if event == "ready":
            self._is_ready = True
        if event in ("following", "error"):
            self._answers += 1
        if event in ("following", "error", "unfollowed"):
            self.is_following = event == "following"
