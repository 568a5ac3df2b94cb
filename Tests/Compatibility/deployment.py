"""A LARDER_HOME whose servers are started and stopped by the scripts of any build."""

import json
import re
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from api import ask
from programs import PATIENCE_SECONDS, Build, output, run
from server_logs import alarming_lines
from waiting import eventually

# The history in a fixture must not be pruned, however old the fixture is.
SETTINGS = {"LARDER_REGISTRATION": "open", "LARDER_HISTORY_DAYS": "36500"}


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

    def shell(self, script: str, *arguments: str | Path, stdin: str = "") -> str:
        """Runs a script that has the functions of the build's scripts/lib.sh."""
        library = self.build.root / "scripts" / "lib.sh"
        command = ("bash", "-c", f'. "$0"\n{script}', library, *arguments)
        return output(run(*command, variables=self.settings, stdin=stdin))

    def port(self, name: str) -> int:
        return int(self.shell('port "$1"', name))

    def address(self, name: str) -> str:
        return f"http://127.0.0.1:{self.port(name)}"

    def up(self, *options: str) -> None:
        """Starts whatever does not run."""
        try:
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
def deployed(build: Build, **settings: str) -> Iterator[Deployment]:
    """An empty deployment in which nothing runs yet. It is stopped and removed afterwards."""
    with tempfile.TemporaryDirectory(prefix="larder-compatibility-") as folder:
        servers = Deployment(build, Path(folder), settings)
        try:
            yield servers
            assert not (alarms := alarming_lines(servers.home / "logs")), "\n".join(alarms[:10])
        finally:
            servers.down("--wipe")
