"""The binary form of `POST /v1/sync`: sends requests, and captures those of a real device."""

import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import urlsplit

from api import PROTOCOL_HEADER
from programs import PATIENCE_SECONDS

MEDIA_TYPE = "application/vnd.larder.sync.v2"


def post(url: str, token: str, request: bytes) -> bytes:
    headers = {"Content-Type": MEDIA_TYPE, "Authorization": f"Bearer {token}", **PROTOCOL_HEADER}
    with closing(HTTPConnection(urlsplit(url).netloc, timeout=PATIENCE_SECONDS)) as connection:
        connection.request("POST", "/v1/sync", request, headers)
        answer = connection.getresponse()
        body = answer.read()
        assert answer.status == 200, f"sync: {answer.status} {body!r}"
        return body


def without_time(answer: bytes) -> dict[str, Any]:
    """An answer is a version byte, the server's time as a varint, and the documents."""
    last = next(index for index in range(1, len(answer)) if answer[index] < 0x80)
    return {"format": answer[0], "documents": answer[last + 1 :].hex()}


@contextmanager
def relay(answer: Callable[[bytes], bytes]) -> Iterator[str]:
    """The URL of a server that answers every sync with what the function returns."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = answer(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response_only(200)
            self.send_header("Content-Type", MEDIA_TYPE)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
