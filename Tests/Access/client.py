"""HTTP requests over one connection, because a campaign makes hundreds of thousands."""

import json
import time
from dataclasses import dataclass
from functools import cached_property
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlsplit

from api import PROTOCOL_HEADER
from programs import PATIENCE_SECONDS
from waiting import PAUSE_SECONDS


@dataclass(frozen=True)
class Response:
    status: int
    body: bytes

    @property
    def is_refusal(self) -> bool:
        return self.status in (401, 403, 404, 410)

    def json(self) -> Any:
        assert self.status < 300, f"{self.status} {self.body!r}"
        return json.loads(self.body) if self.body else None


class Client:
    def __init__(self, url: str, source: str = "127.0.0.1") -> None:
        """`source` is the loopback address that the servers' rate limits count by."""
        self.url = url
        self._connection = HTTPConnection(
            urlsplit(url).netloc, timeout=PATIENCE_SECONDS, source_address=(source, 0)
        )

    def ask(
        self,
        token: str | None,
        method: str,
        path: str,
        body: object = None,
        headers: dict[str, str] | None = None,
    ) -> Response:
        """Repeats the request after a 503, as the API tells its clients to."""
        sent = {"Authorization": f"Bearer {token}"} if token else {}
        if body is not None and not isinstance(body, bytes):
            sent["Content-Type"] = "application/json"
            body = json.dumps(body).encode()
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            self._connection.request(method, f"/v1{path}", body, sent | (headers or {}))
            answer = self._connection.getresponse()
            response = Response(answer.status, answer.read())
            if response.status != 503 or time.monotonic() > deadline:
                return response
            time.sleep(10 * PAUSE_SECONDS)

    def call(self, token: str | None, method: str, path: str, body: object = None) -> Any:
        """A request that has to succeed."""
        response = self.ask(token, method, path, body)
        assert response.status < 300, f"{method} {path}: {response.status} {response.body!r}"
        return response.json()

    @cached_property
    def sync_headers(self) -> dict[str, str]:
        """For binary syncs. The servers may be of a release that has another media type."""
        route = self.call(None, "GET", "/openapi.json")["paths"]["/v1/sync"]["post"]
        (media_type,) = set(route["requestBody"]["content"]) - {"application/json"}
        return {"Content-Type": media_type, **PROTOCOL_HEADER}

    def close(self) -> None:
        """The next request connects again."""
        self._connection.close()
