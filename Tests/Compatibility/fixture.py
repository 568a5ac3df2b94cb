"""The folder with what one release wrote, and how its servers' data gets there and back."""

import json
import re
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import redis_dump
from deployment import ADDED_DATABASE, Deployment

FOLDER = Path(__file__).resolve().parent / "fixtures"
# The commits of all releases, from 0.1.0 to the last.
RELEASES = ("a726d48", "4ff584e", "d2f27eb", "d81dc795", "2d788332", "4c8ab949")
TRANSCRIPTS = ("live", "api", "sync", "commands")

LOAD_SHARDS = """
own_home
start_postgres
psql -Xq --single-transaction -v ON_ERROR_STOP=1 -f "$1" "$(postgres_url "$2")"
"""


@dataclass(frozen=True)
class Fixture:
    folder: Path

    @property
    def release(self) -> str:
        return self.folder.name

    def read(self, name: str) -> Any:
        return json.loads((self.folder / f"{name}.json").read_text())

    def write(self, name: str, value: list[Any] | dict[str, Any]) -> None:
        """Each element or field gets a line."""
        if isinstance(value, list):
            text = "[\n" + ",\n".join(json.dumps(each) for each in value) + "\n]\n"
        else:
            lines = (f"{json.dumps(key)}: {json.dumps(each)}" for key, each in value.items())
            text = "{\n" + ",\n".join(lines) + "\n}\n"
        (self.folder / f"{name}.json").write_text(text)

    def surface(self, kind: str) -> set[str]:
        lines = (self.folder / "surface.txt").read_text().splitlines()
        return {line for line in lines if line.startswith(f"{kind} ")}

    def tells_of(self, part: str) -> bool:
        return part in self.read("story")

    def _dumps(self, servers: Deployment) -> dict[str, Path]:
        """The file of each database."""
        dumps = {"larder": self.folder / "shards.sql"}
        if servers.has_added_servers:
            dumps[ADDED_DATABASE] = self.folder / "added-shards.sql"
        return dumps

    def save_servers(self, servers: Deployment, redis_url: str) -> None:
        for database, file in self._dumps(servers).items():
            dump = 'pg_dump --no-owner --no-privileges "$(postgres_url "$1")"'
            sql = servers.shell(dump, database)
            # Without pg_dump's headings, and the commands that only some versions of psql know.
            file.write_text(re.sub(r"(?m)^(--.*|\\(un)?restrict .*|)\n", "", sql))
        self.write("redis", redis_dump.dump(redis_url))
        shutil.copyfile(servers.home / "signing-key", self.folder / "signing-key")

    def load_servers(self, servers: Deployment) -> None:
        if self.tells_of("ring"):
            servers.add_servers()
        for database, file in self._dumps(servers).items():
            servers.shell(LOAD_SHARDS, file, database)
        with redis_dump.plain_redis(servers) as url:
            redis_dump.load(url, self.read("redis"), self.read("story")["savedAt"])
        shutil.copyfile(self.folder / "signing-key", servers.home / "signing-key")


FIXTURES = [Fixture(FOLDER / release) for release in RELEASES]
# Only this one has recorded exchanges and a surface.
LAST_RELEASE = FIXTURES[-1]
