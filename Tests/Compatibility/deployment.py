"""A LARDER_HOME whose servers are started and stopped by the scripts of any build."""

import json
import re
import subprocess
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from socketserver import BaseRequestHandler, TCPServer
from typing import Any

import inboxes
from api import ask
from programs import PATIENCE_SECONDS, Build, output, run
from server_logs import alarming_lines
from waiting import eventually

SETTINGS = {
    "LARDER_REGISTRATION": "open",
    # The history in a fixture must not be pruned, however old the fixture is.
    "LARDER_HISTORY_DAYS": "36500",
    "LARDER_PUSH_HOSTS": inboxes.ORIGIN,
}
# A second database of the private Postgres stands for the servers onto which a ring grows.
ADDED_SERVERS = ("z1/b", "z2/b", "z3/b")
ADDED_DATABASE = "added"

START_GATEWAY = """
export LARDER_REDIS_URL="$(redis_url gateway)" LARDER_SIGNING_KEY="$LARDER_HOME/signing-key"
export LARDER_HEALTH_LISTEN="127.0.0.1:$(port gateway-health)"
start gateway "$BIN/gateway" --listen "127.0.0.1:$(port gateway)" --web-root "$1"
await "$2" gateway curl -fsS "http://$LARDER_HEALTH_LISTEN/readyz"
"""


def role(service: str) -> str:
    """`storage-replica` for `storage-replica-2`."""
    return re.sub(r"-\d+$", "", service)


class Deployment:
    def __init__(self, build: Build, folder: Path, settings: dict[str, str]) -> None:
        self.build = build
        # For whatever else belongs to this run, such as the data of devices.
        self.folder = folder
        self.home = folder / "home"
        self.settings = {**SETTINGS, **settings, "LARDER_HOME": str(self.home)}
        self.url = self.address("gateway")
        self.has_added_servers = False

    def shell(self, script: str, *arguments: str | Path, stdin: str = "") -> str:
        """Runs a script that has the functions of the build's scripts/lib.sh."""
        library = self.build.root / "scripts" / "lib.sh"
        command = ("bash", "-c", f'. "$0"\n{script}', library, *arguments)
        return output(run(*command, variables=self.settings, stdin=stdin))

    def port(self, name: str) -> int:
        return int(self.shell('port "$1"', name))

    def address(self, name: str) -> str:
        return f"http://127.0.0.1:{self.port(name)}"

    def add_servers(self) -> None:
        """Storage-replicas know them from their next start."""
        self.shell('own_home; start_postgres; ask_postgres "create database $1"', ADDED_DATABASE)
        first, added = self.shell('postgres_url larder; postgres_url "$1"', ADDED_DATABASE).split()
        urls = [first] * 3 + [f"{name}={added}" for name in ADDED_SERVERS]
        self.settings["LARDER_POSTGRES_URLS"] = ",".join(urls)
        self.has_added_servers = True

    def up(self, *options: str) -> None:
        """Starts whatever does not run."""
        try:
            # With LARDER_POSTGRES_URLS, scripts/up does not start it.
            if self.has_added_servers:
                self.shell("start_postgres")
            self.shell('"$ROOT/scripts/up" --detach --built "$@"', *options)
        except AssertionError as failure:
            failure.add_note(self.log_tails())
            raise

    def down(self, *options: str) -> None:
        self.shell('"$ROOT/scripts/down" "$@"', *options)

    def services(self) -> list[str]:
        started = {path.stem for path in (self.home / "run").glob("*.pid")}
        return sorted(started - {"redis", "postgres"})

    def stop(self, *names: str) -> None:
        self.shell('for name in "$@"; do stop "$name"; done', *names)

    def serve(self, webapp: Path) -> None:
        """Restarts the gateway with another build of the web app."""
        self.stop("gateway")
        self.shell(START_GATEWAY, webapp, str(PATIENCE_SECONDS))

    def operator_variables(self) -> dict[str, str]:
        lines = self.shell('. "$LARDER_HOME/environment"; env | grep ^LARDER_').splitlines()
        return dict(line.split("=", 1) for line in lines)

    def operate(self, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
        return run(self.build.bin / "larder", *arguments, variables=self.operator_variables())

    def wait_replicated(self) -> None:
        self._wait_success("shards", "verify")

    def wait_serving(self) -> None:
        """A worker is ready before it has taken all of its shards."""
        self._wait_success("ring", "status")

    def _wait_success(self, *command: str) -> None:
        eventually(lambda: output(self.operate(*command)), " ".join(command), PATIENCE_SECONDS)

    def get(self, path: str) -> Any:
        status, _, body = ask(self.url, "GET", path)
        assert status == 200, f"{path}: {status} {body}"
        return json.loads(body)

    def live_url(self) -> str:
        return str(
            eventually(lambda: self.get("/v1/endpoints")["live"], "a bridge", PATIENCE_SECONDS)
        )

    def log_tails(self) -> str:
        return "\n".join(
            f"{log.stem}: {line}"
            for log in sorted((self.home / "logs").glob("*.log"))
            for line in log.read_text(errors="replace").splitlines()[-5:]
        )


@contextmanager
def absent_server() -> Iterator[str]:
    """The address of a server that hangs up. Clients would try a closed port for many seconds."""
    with TCPServer(("127.0.0.1", 0), BaseRequestHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


@contextmanager
def deployed(build: Build, **settings: str) -> Iterator[Deployment]:
    """An empty deployment in which nothing runs yet. It is stopped and removed afterwards."""
    with tempfile.TemporaryDirectory(prefix="larder-compatibility-") as folder:
        servers = Deployment(build, Path(folder), settings)
        try:
            yield servers
            assert not (alarms := alarming_lines(servers.home / "logs")), "\n".join(alarms[:10])
        finally:
            servers.down("--wipe")
