"""Clients of the bridge's two protocols. Both keep what arrives as `{event: content}`."""

import json
import threading
from abc import ABC, abstractmethod
from typing import Any
from urllib.parse import urlsplit

import socketio  # type: ignore[import-untyped]
import websocket
from programs import PATIENCE_SECONDS
from waiting import eventually


class LiveClient(ABC):
    def __init__(self) -> None:
        self.frames: list[dict[str, Any]] = []

    @abstractmethod
    def send(self, event: str, content: Any) -> Any:
        """Returns the acknowledgement, if the protocol has one."""

    @abstractmethod
    def close(self) -> None: ...

    def receive(self, event: str, containing: str = "") -> Any:
        """Takes the first frame of this event whose JSON contains the text."""

        def fitting() -> list[dict[str, Any]]:
            found = [each for each in self.frames if containing in json.dumps(each)]
            assert any(event in each for each in found), self.frames
            return [each for each in found if event in each]

        frame = eventually(fitting, f"{event} {containing} arrives", PATIENCE_SECONDS)[0]
        self.frames.remove(frame)
        return frame[event]


class PlainClient(LiveClient):
    def __init__(self, url: str, token: str) -> None:
        super().__init__()
        self.socket = websocket.WebSocketApp(
            url,
            on_open=lambda _: self.send("token", token),
            on_message=lambda _, text: self.frames.append(json.loads(text)),
            on_error=lambda _, error: self.frames.append({"failure": repr(error)}),
        )
        threading.Thread(target=self.socket.run_forever, daemon=True).start()

    def send(self, event: str, content: Any) -> None:
        self.socket.send(json.dumps({event: content}))

    def close(self) -> None:
        self.socket.close(timeout=0)


class SocketIOClient(LiveClient):
    def __init__(self, url: str, token: str) -> None:
        super().__init__()
        self.client = socketio.Client(
            reconnection=False, handle_sigint=False, request_timeout=PATIENCE_SECONDS
        )
        self.client.on("*", lambda event, content: self.frames.append({event: content}))
        self.client.connect(
            f"http://{urlsplit(url).netloc}", auth={"token": token}, wait_timeout=PATIENCE_SECONDS
        )

    def send(self, event: str, content: Any) -> Any:
        return self.client.call(event, content, timeout=PATIENCE_SECONDS)

    def close(self) -> None:
        self.client.disconnect()
