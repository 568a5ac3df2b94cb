"""The real services. They are started in a folder of their own, unless LARDER_TEST_URL and
LARDER_TEST_HOME name ones that already run."""
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING

from server_logs import alarming_lines
from waiting import eventually

if TYPE_CHECKING:  # the Python of Home Assistant's tests lacks what it imports
    from push_service import PushService

ROOT = Path(__file__).resolve().parents[2]
WEB_ROOT = ROOT / ".build" / "webapp"
# With a worker for each zone, each of them has one copy of every list.
LAYOUT = {"LARDER_STORAGE_REPLICAS": "3", "LARDER_REGISTRATION": "open", "LARDER_LIVE_ORIGINS": "*", "LARDER_TRUSTED_PROXIES": "127.0.0.1",
          "LARDER_PASSWORD_COST": "10"}


def free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return found.getsockname()[1]


class Stack:
    """A set of running services. Each can be stopped by the process id that scripts/up noted,
    and started again."""

    def __init__(self, url: str, home: Path, is_own: bool):
        self.settings: dict[str, str] = {}
        self.url = url
        self.home = home
        self.is_own = is_own
        self.push: "PushService | None" = None
        self._started_pids: list[int] = []

    @classmethod
    def given(cls) -> "Stack | None":
        url, home = os.environ.get("LARDER_TEST_URL"), os.environ.get("LARDER_TEST_HOME")
        is_own = os.environ.get("LARDER_TEST_MAY_KILL") == "yes"
        return cls(url.rstrip("/"), Path(home), is_own) if url and home else None

    @classmethod
    def start(cls, push: "PushService | None" = None, **settings: str) -> "Stack":
        """The services may send notifications to `push`, which is stopped with them."""
        home = Path(tempfile.mkdtemp(prefix="larder-browser-"))
        port = free_port()
        (home / "ports").mkdir()
        (home / "ports" / "gateway").write_text(f"{port}\n")
        stack = cls(f"http://127.0.0.1:{port}", home, is_own=True)
        stack.push, stack.settings = push, settings
        try:
            stack.mend()
        except BaseException:
            stack.stop()
            raise
        return stack

    def mend(self) -> None:
        """Starts the services that do not run, with their old ports and data."""
        if self._started_pids and all(map(_runs, self._started_pids)):
            return
        up = self._run(str(ROOT / "scripts" / "up"), "--detach", "--built")
        if up.returncode != 0:
            raise RuntimeError(f"scripts/up failed:\n{up.stdout}{up.stderr}")
        self._started_pids = [self.pid(file.stem) for file in (self.home / "run").glob("*.pid")]

    def stop(self) -> None:
        """Stops all services and removes their data. Fails if a server has logged something alarming."""
        alarms = alarming_lines(self.home / "logs")
        self._run(str(ROOT / "scripts" / "down"), "--wipe")
        if self.push:
            self.push.stop()
        shutil.rmtree(self.home, ignore_errors=True)
        assert not alarms, "\n".join(alarms[:10])

    def pid(self, service: str) -> int:
        return int((self.home / "run" / f"{service}.pid").read_text().split()[0])

    def kill(self, service: str, by: int = signal.SIGKILL) -> None:
        """Kills a service and waits until its process is gone."""
        assert self.is_own, "others use this stack"
        pid = self.pid(service)
        os.kill(pid, by)
        eventually(lambda: not _runs(pid), f"{service} has ended")

    def promote(self, username: str) -> None:
        """Makes somebody an administrator, as the operator of the servers."""
        self.larder("users", "promote", username, "--as-operator")

    def larder(self, *arguments: str) -> str:
        """Runs the command line as the operator of the servers."""
        return self._done("bash", "-c", '. "$0" && larder "$@"', str(self.home / "environment"), *arguments)

    def redis_url(self, user: str) -> str:
        return self._done("bash", "-c", '. "$0" && redis_url "$1"', str(ROOT / "scripts" / "lib.sh"), user).strip()

    def backup(self) -> Path:
        """Makes a backup of Postgres, as an operator would."""
        path = Path(tempfile.mkstemp(prefix="backup-", dir=self.home)[1])
        self._done("pg_dump", "-Fc", "-f", str(path), self._postgres())
        return path

    def settle(self) -> None:
        """Has a new Postgres vacuum and write now what it would spread over its first minutes."""
        for work in "--analyze", "--freeze":
            self._done("vacuumdb", "--all", work, "--maintenance-db", self._postgres())
        self._done("psql", self._postgres(), "-qc", "checkpoint")

    def restore(self, backup: Path) -> None:
        """Restores a backup of Postgres. All other services are stopped meanwhile, except Redis."""
        for running in (self.home / "run").glob("*.pid"):
            if running.stem not in ("postgres", "redis"):
                self.kill(running.stem, signal.SIGTERM)
        self._done("pg_restore", "--clean", "--if-exists", "-d", self._postgres(), str(backup))
        self.mend()

    def serve(self, web_root: Path) -> None:
        """Restarts the gateway at the same port, with another build of the app."""
        self.kill("gateway", signal.SIGTERM)
        done = self._run("bash", "-c", SERVE, "serve", str(ROOT / "scripts" / "lib.sh"), str(web_root))
        assert done.returncode == 0, done.stderr

    def homes(self, list_id: str) -> list[str]:
        """The three storage replicas whose shards have the list."""
        logs = (self.home / "logs").glob("storage-replica-*.log")
        taken = [(line, log.stem) for log in logs for line in re.findall(r".*Owns the shard.*", log.read_text())]
        # Each line begins with its time, so the present owner comes last.
        owners = {re.search(r"shard=(\w+)", line)[1]: worker for line, worker in sorted(taken)}
        query = " union ".join(f"select '{shard}' from shard_{shard}.document where id = '\\x{list_id}'" for shard in owners)
        return [owners[shard] for shard in sorted(self._done("psql", self._postgres(), "-qtAc", query).split())]

    def stores(self, text: str) -> bool:
        """Whether any shard has an entry that contains the text."""
        shards = self._done("psql", self._postgres(), "-qtAc", "select nspname from pg_namespace where nspname like 'shard\\_%'").split()
        query = " union ".join(f"select 1 from {shard}.entry where position('\\x{text.encode().hex()}'::bytea in state) > 0" for shard in shards)
        return bool(self._done("psql", self._postgres(), "-qtAc", query).strip())

    def _postgres(self) -> str:
        port, password = ((self.home / place / "postgres").read_text().strip() for place in ("ports", "secrets"))
        return f"postgresql://larder:{password}@127.0.0.1:{port}/larder"

    def _done(self, *command: str) -> str:
        done = self._run(*command)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def _run(self, *command: str) -> subprocess.CompletedProcess:
        keeps = {name: value for name, value in os.environ.items() if name == "LARDER_PORT_CLAIMS" or not name.startswith("LARDER_")}
        # Tests promote the jobs that join notifications, so these must not run by themselves meanwhile.
        push = {"LARDER_PUSH_HOSTS": self.push.origin, "LARDER_PUSH_JOIN_SECONDS": "600"} if self.push else {}
        return subprocess.run(command, cwd=ROOT, env={**keeps, **LAYOUT, **push, **self.settings, "LARDER_HOME": str(self.home)}, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=180)


# Starts the gateway like scripts/up does. `lib.sh` finds its folder by BASH_SOURCE, so it is
# sourced by its path.
SERVE = """
. "$1"
export LARDER_REDIS_URL="$(redis_url gateway)" LARDER_SIGNING_KEY="$LARDER_HOME/signing-key" LARDER_HEALTH_LISTEN="127.0.0.1:$(port gateway-health)"
start gateway "$BIN/larderd" gateway --listen "127.0.0.1:$(port gateway)" --web-root "$2"
await 30 gateway curl -fsS "http://$LARDER_HEALTH_LISTEN/readyz"
"""


def _runs(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False
