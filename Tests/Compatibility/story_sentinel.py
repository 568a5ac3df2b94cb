"""The files in which a Redis and its sentinel keep a failover, from 0.6.0 on.

The group begins with its first member as the primary, and fails over to the second. Started alone
on their files, the first member and the sentinel can learn that from nobody else. Each server has
a loopback address of its own, as it has a host name in a deployment; ports may change.
"""

import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from deployment import Deployment
from programs import PATIENCE_SECONDS, environment, output, run
from waiting import equals, eventually

HOSTS = {"first": "127.0.4.1", "second": "127.0.4.2", "sentinel": "127.0.4.3"}
FILES = {"first": "member.conf", "sentinel": "sentinel.conf"}
PASSWORD = "only-for-this-fixture"
USERS = "GATEWAY", "RING_ROUTER", "STORAGE_REPLICA", "SYNC_BATCHER", "BRIDGE", "OPERATOR", "PEER"


class Group:
    def __init__(self, servers: Deployment) -> None:
        self.script = servers.build.root / "compose" / "servers" / "larder-redis-group"
        self.folder = servers.folder / "group"
        self.port = str(servers.port("spare"))
        for name in HOSTS:
            (self.folder / name).mkdir(parents=True)

    def file(self, name: str) -> Path:
        return self.folder / name / FILES[name]

    def _address(self, name: str) -> str:
        return f"{HOSTS[name]}:{self.port}"

    def ask(self, name: str, *words: str) -> list[str]:
        client = ("redis-cli", "-e", "-h", HOSTS[name], "-p", self.port, "--user", "peer")
        return output(run(*client, *words, variables={"REDISCLI_AUTH": PASSWORD})).splitlines()

    def primary(self) -> dict[str, str]:
        """Its address and its epoch, as the sentinel tells them."""
        words = self.ask("sentinel", "sentinel", "master", "larder")
        told = dict(zip(words[::2], words[1::2], strict=True))
        return {key: told[key] for key in ("ip", "config-epoch")}

    def first_follows_second(self) -> None:
        wanted = ["slave", HOSTS["second"], self.port]
        equals(lambda: self.ask("first", "role")[:3], wanted, "it follows", PATIENCE_SECONDS)

    @contextmanager
    def running(self, name: str) -> Iterator[None]:
        settings = {
            "LARDER_REDIS_SELF": self._address(name),
            "LARDER_REDIS_NODES": f"{self._address('first')} {self._address('second')}",
            "LARDER_REDIS_SENTINELS": self._address("sentinel"),
            "LARDER_REDIS_BIND": HOSTS[name],
            "LARDER_REDIS_FOLDER": str(self.folder / name),
            **{f"LARDER_REDIS_{user}_PASSWORD": PASSWORD for user in USERS},
        }
        command = (self.script, "sentinel" if name == "sentinel" else "member")
        with subprocess.Popen(command, cwd=self.folder, env=environment(settings)) as server:
            try:
                eventually(lambda: self.ask(name, "ping"), f"{name} answers", PATIENCE_SECONDS)
                yield
            finally:
                server.terminate()


def fill(servers: Deployment) -> dict[str, Any]:
    group = Group(servers)
    with ExitStack() as running:
        for name in HOSTS:
            running.enter_context(group.running(name))
        failover = ("sentinel", "sentinel", "failover", "larder")
        eventually(lambda: group.ask(*failover), "a replica is ready", PATIENCE_SECONDS)
        group.first_follows_second()
        equals(lambda: group.primary()["ip"], HOSTS["second"], "it is known", PATIENCE_SECONDS)
        primary = group.primary()
    return {"primary": primary, "files": {name: group.file(name).read_text() for name in FILES}}


def remembers(servers: Deployment, stored: dict[str, Any]) -> None:
    group = Group(servers)
    for name, text in stored["files"].items():
        group.file(name).write_text(text)
    with group.running("first"):
        group.first_follows_second()
    with group.running("sentinel"):
        assert group.primary() == stored["primary"], group.primary()
