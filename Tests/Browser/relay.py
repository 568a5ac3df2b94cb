"""A TCP relay on loopback that can be cut, for browsers that have no switch for their network."""

import socket
import threading
from contextlib import suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from urllib.parse import urlsplit


class Relay(ThreadingTCPServer):
    """Passes connections to `url` on to `target`. While it is cut, it ends them at once."""

    def __init__(self, target: str) -> None:
        super().__init__(("127.0.0.1", 0), BaseRequestHandler)
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self._target = urlsplit(target)
        self._is_cut = False
        self._clients: set[socket.socket] = set()
        self._guard = threading.Lock()
        threading.Thread(target=self.serve_forever).start()

    def cut(self) -> None:
        with self._guard:
            self._is_cut = True
            for client in self._clients:
                _end(client)

    def mend(self) -> None:
        self._is_cut = False

    def passes(self, sent: bytes) -> bool:
        """Whether to pass on what a client has sent, or else to end its connection."""
        return True

    def forwarded(self, sent: bytes) -> bytes:
        """What the target gets in place of what a client has sent."""
        return sent

    def server_close(self) -> None:
        self.cut()
        self.shutdown()
        super().server_close()

    def finish_request(self, client: socket.socket, _: object) -> None:
        with self._guard:
            if self._is_cut:
                return
            self._clients.add(client)
        with socket.create_connection((self._target.hostname, self._target.port)) as server:
            answers = threading.Thread(target=_copy, args=(server, client))
            answers.start()
            _copy(client, server, self.passes, self.forwarded)
            answers.join()
        with self._guard:
            self._clients.remove(client)


def _copy(
    source: socket.socket, sink: socket.socket, passes=lambda _: True, forwarded=lambda sent: sent
) -> None:
    with suppress(ConnectionError):  # one side has hung up, which the other learns below
        while (received := source.recv(65_536)) and passes(received):
            sink.sendall(forwarded(received))
    _end(sink)


def _end(connection: socket.socket) -> None:
    with suppress(OSError):  # it has ended already
        connection.shutdown(socket.SHUT_RDWR)
