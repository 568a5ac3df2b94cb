"""Edits that go on while services are replaced."""

import threading
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace

from api import Person, Refused
from command_line import CommandLine
from programs import PATIENCE_SECONDS, TODAY
from waiting import PAUSE_SECONDS, eventually

EDITS_PER_STAGE = 10
TALLY_TARGET = 9999


class Traffic:
    """A command line counts an item up, and a client of the API adds items."""

    def __init__(self, larder: CommandLine, person: Person) -> None:
        self.larder, self.person = larder, person
        self.gateways = [person.url]
        self.list = larder("new", "Traffic")["list"]
        larder("add", "Traffic", "tally", "--target", str(TALLY_TARGET))
        larder.sync()
        self.taken = 0
        self.synced = 0
        self.acknowledged: list[str] = []
        self.unconfirmed: list[str] = []
        self._stopped = threading.Event()
        self._balancer = threading.Lock()
        self._editors: list[Future[None]] = []

    @contextmanager
    def flowing(self) -> Iterator[None]:
        with ThreadPoolExecutor() as pool:
            self._editors = [pool.submit(self._count), pool.submit(self._add)]
            try:
                yield
            finally:
                self._stopped.set()
        for editor in self._editors:
            editor.result()

    def route_to(self, *gateways: str) -> None:
        """Changes where API requests go, after the one in flight, as a load balancer would."""
        with self._balancer:
            self.gateways = list(gateways)

    def _count(self) -> None:
        while not self._stopped.wait(PAUSE_SECONDS):
            report = self.larder("take", "Traffic", "tally", "1")
            self.taken += 1
            self.synced += report["saved"] == "shards"

    def _add(self) -> None:
        while not self._stopped.wait(PAUSE_SECONDS):
            number = len(self.acknowledged) + len(self.unconfirmed)
            name = f"item-{number}"
            try:
                with self._balancer:
                    url = self.gateways[number % len(self.gateways)]
                    replace(self.person, url=url).add(self.list, name)
                self.acknowledged.append(name)
            except Refused as refusal:
                if refusal.status != 503:
                    raise
                self.unconfirmed.append(name)

    def wait_progress(self) -> None:
        """Waits until the servers have acknowledged further edits of both kinds."""
        synced, added = self.synced, len(self.acknowledged)

        def has_progressed() -> bool:
            for editor in self._editors:
                if editor.done():
                    raise RuntimeError("an editor has ended") from editor.exception()
            return min(self.synced - synced, len(self.acknowledged) - added) >= EDITS_PER_STAGE

        eventually(has_progressed, "edits are acknowledged", PATIENCE_SECONDS)

    def update_command_line(self) -> None:
        """It still meets the release's gateway, which must take none of its edits."""

        def wait_taken() -> None:
            taken = self.taken
            eventually(lambda: self.taken > taken + 1, "the command line edits", PATIENCE_SECONDS)

        self.larder = CommandLine(TODAY, self.larder.folder)
        wait_taken()
        synced = self.synced
        wait_taken()
        assert self.synced == synced, "the release's gateway takes today's syncs"

    def verify(self) -> str:
        """Acknowledged edits are there once, and unconfirmed ones at most once."""
        self.larder.sync()
        counted = self.person.item(self.list, "tally")["quantity"]["acquired"]
        assert counted == self.taken, f"{self.taken} were taken, {counted} are counted"
        names = Counter(self.person.names(self.list))
        assert not (lost := Counter(self.acknowledged) - names), f"lost: {lost}"
        sent = Counter(["tally", *self.acknowledged, *self.unconfirmed])
        assert not (surplus := names - sent), f"duplicated: {surplus}"
        return (
            f"{self.taken} edits of the command line and {len(self.acknowledged)} of the API "
            f"arrived once; {len(self.unconfirmed)} requests were answered 503"
        )
