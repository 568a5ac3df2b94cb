"""A device of `larder`: the program of some build, and a data folder."""

import json
import sqlite3
import subprocess
import uuid
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import sync_wire
from api import PASSWORD
from programs import PATIENCE_SECONDS, Build, environment, output, run
from waiting import eventually


@dataclass(frozen=True)
class CommandLine:
    build: Build
    folder: Path

    def __call__(self, *arguments: str) -> Any:
        variables = {"LARDER_DATA": str(self.folder), "LARDER_PASSWORD": PASSWORD}
        done = run(self.build.bin / "larder", *arguments, "--json", variables=variables)
        return json.loads(output(done))

    def sync(self) -> None:
        report = self("sync", "--patience", str(PATIENCE_SECONDS))
        assert report["complete"] and report["pending"] == 0, report
        assert not (refused := self("status")["refused"]), refused

    @contextmanager
    def using_server(self, url: str) -> Iterator[None]:
        [(before,)] = self.query("SELECT server FROM device")
        self.query("UPDATE device SET server = ?", url)
        yield
        self.query("UPDATE device SET server = ?", before)

    def sync_in_part(self, answer: Callable[[bytes], bytes]) -> None:
        """Syncs with a function, which has to cut the sync short with an empty answer."""
        options = ("--patience", str(PATIENCE_SECONDS), "--data", self.folder)
        with sync_wire.relay(answer) as url, self.using_server(url):
            done = run(self.build.bin / "larder", "sync", *options)
        assert done.returncode == 1 and "truncated" in done.stdout, done

    def watched_line(self, list_name: str) -> Any:
        """Adds items until `watch` reports one: it does not say when it has begun."""
        log = self.folder / "watched"

        def lines() -> list[str]:
            self("add", list_name, f"item-{uuid.uuid4().hex}", "--offline")
            return log.read_text().split("\n")[:-1]

        command = (self.build.bin / "larder", "watch", list_name, "--json", "--data", self.folder)
        with (
            log.open("w") as out,
            subprocess.Popen(command, stdout=out, env=environment()) as watch,
        ):
            try:
                return json.loads(eventually(lines, "watch reports", PATIENCE_SECONDS)[0])
            finally:
                watch.terminate()

    @property
    def database(self) -> Path:
        return self.folder / f"{(self.folder / 'current').read_text()}.sqlite"

    def query(self, sql: str, *parameters: str) -> list[Any]:
        with closing(sqlite3.connect(self.database)) as database, database:
            return database.execute(sql, parameters).fetchall()

    def dump(self) -> str:
        """The database as SQL, without the server's address and the identity of this machine."""
        with (
            closing(sqlite3.connect(self.database)) as database,
            closing(sqlite3.connect(":memory:")) as copy,
        ):
            database.backup(copy)
            copy.execute("UPDATE device SET server = '', home = ''")
            return "\n".join(copy.iterdump()) + "\n"

    def load(self, sql: str, user: str, server: str) -> None:
        """Restores a dump as the original file: a copy would take a new replica id."""
        self.folder.mkdir()
        (self.folder / "current").write_text(user)
        with closing(sqlite3.connect(self.database)) as database:
            database.executescript(sql)
        machine_file = Path("/etc/machine-id")
        machine = machine_file.read_text().strip() if machine_file.exists() else ""
        home = f"{machine}:{self.database.stat().st_ino}"
        self.query("UPDATE device SET server = ?, home = ?", server, home)
