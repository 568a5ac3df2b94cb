"""Services whose clocks, and those of Redis and Postgres, are set together."""

import struct
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

from push_service import PushService
from stack import Stack


def set_clock(path: str, moment: datetime) -> None:
    with open(path, "r+b") as file:
        file.write(struct.pack("q", int(moment.timestamp() - time.time())))


@contextmanager
def stack_at(moment: datetime, push: PushService | None = None) -> Iterator[Stack]:
    """`set_clock` takes its setting SHIFTED_CLOCK."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)  # Postgres runs as another user
        library, clock = f"{folder}/clock.so", f"{folder}/ahead"
        subprocess.run(
            ["clang", "-shared", "-fPIC", "-o", library, Path(__file__).with_suffix(".c")],
            check=True,
        )
        Path(clock).touch()
        set_clock(clock, moment)
        running = Stack.start(push, LD_PRELOAD=library, SHIFTED_CLOCK=clock)
        try:
            yield running
        finally:
            running.stop()
