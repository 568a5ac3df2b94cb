"""A stand-in push service whose address and keys are the same in every run, because the fixtures'
subscriptions hold them."""

import errno
import hashlib
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, HTTPServer

from cryptography.hazmat.primitives.asymmetric import ec
from programs import PATIENCE_SECONDS
from push_service import Inbox
from waiting import eventually

# Below the ports that the scripts and the kernel choose.
ADDRESS = ("127.0.3.1", 19030)
ORIGIN = f"http://{ADDRESS[0]}:{ADDRESS[1]}"


def named(name: str) -> Inbox:
    seed = hashlib.sha256(name.encode()).digest()
    key = ec.derive_private_key(int.from_bytes(seed[:16]), ec.SECP256R1())
    return Inbox(ORIGIN, f"/{name}", key, seed[16:])


def message_after(cause: Callable[[], object], name: str, server_key: str) -> str:
    """Listens only until the message is there. Runs on one machine take turns at the port."""
    inbox = named(name)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            if self.path == inbox.path:
                inbox.requests.append((self.headers, body))
            self.send_response_only(201)
            self.send_header("Content-Length", "0")
            self.end_headers()

    def listen() -> HTTPServer | None:
        try:
            return HTTPServer(ADDRESS, Handler)
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
            return None

    with eventually(listen, f"{ORIGIN} is free", PATIENCE_SECONDS) as server:
        server.timeout = PATIENCE_SECONDS
        cause()
        server.handle_request()
    assert inbox.requests, f"the {name} got no notification"
    return inbox.texts(server_key)[0]
