"""Follows the logs of the suites. Prints each failure at once, and regularly how far they are.

progress.py FOLDER [--every SECONDS]

It ends when its parent does, or on SIGTERM.
"""

import argparse
import os
import re
import time
from dataclasses import dataclass
from pathlib import Path

# As Swift Testing, Node's spec reporter and pytest_lines.py write them.
PASSED = re.compile(r"\s*✔ (?!Suite |Test run )")
FAILED = re.compile(r"\s*(✘ .* recorded an issue|✖ (?!failing tests:))")
# A test with many arguments can fail thousands of times. The suite prints all when it ends.
FAILURES_SHOWN = 20


@dataclass
class Log:
    path: Path
    offset: int = 0
    passed: int = 0
    failures: int = 0

    @property
    def is_running(self) -> bool:
        return not self.path.with_suffix(".time").exists()

    def read_new_lines(self) -> None:
        with self.path.open("rb") as file:
            file.seek(self.offset)
            lines = [line for line in file if line.endswith(b"\n")]
        for line in lines:
            self.offset += len(line)
            self._count(line.decode(errors="replace"))

    def _count(self, line: str) -> None:
        if PASSED.match(line):
            self.passed += 1
        elif FAILED.match(line):
            self.failures += 1
            if self.failures <= FAILURES_SHOWN:
                print(f"{self.path.stem}: {line.strip()[:400]}", flush=True)

    def __str__(self) -> str:
        failures = f", failures: {self.failures}" if self.failures else ""
        return f"{self.path.stem} (passed: {self.passed}{failures})"


def follow(folder: Path, interval: float) -> None:
    parent = os.getppid()
    began = time.monotonic()
    next_report = began + interval
    logs: dict[Path, Log] = {}
    while os.getppid() == parent:
        for path in sorted(folder.glob("*.log")):
            # With --repeat, each round writes the log anew.
            if path not in logs or path.stat().st_size < logs[path].offset:
                logs[path] = Log(path)
            logs[path].read_new_lines()
        now = time.monotonic()
        if now >= next_report:
            next_report = now + interval
            running = ", ".join(str(log) for log in logs.values() if log.is_running)
            minutes, seconds = divmod(int(now - began), 60)
            print(f"[{minutes}:{seconds:02}] {running or 'building or linting'}", flush=True)
        time.sleep(min(interval, 1))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--every", type=float, default=45)
    given = parser.parse_args()
    follow(given.folder, given.every)
