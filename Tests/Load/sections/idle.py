"""What idle servers write to disk, with the home profile's Redis and with an append-only file."""

import re
import signal
import time
from contextlib import ExitStack
from pathlib import Path

from api import Person
from harness import ROUNDS, report
from stack import ROOT, Stack

SECONDS = 120 if len(ROUNDS) > 1 else 20
HOME = dict(
    re.findall(r"^(LARDER_(?!POSTGRES)\w+)=(.*)", (ROOT / "compose/home.env").read_text(), re.M)
)


def written(process):
    """A child's bytes pass to its parent when it ends."""
    children = Path(f"/proc/{process}/task/{process}/children").read_text().split()
    try:
        theirs = sum(map(written, children))
    except (FileNotFoundError, ProcessLookupError):
        return written(process)
    return theirs + int(
        re.search(r"write_bytes: (\d+)", Path(f"/proc/{process}/io").read_text())[1]
    )


def megabytes(stack):
    return sum(written(stack.pid(file.stem)) for file in (stack.home / "run").glob("*.pid")) / 1e6


def start(cleanup, settings):
    stack = Stack.start(**settings)
    cleanup.callback(stack.stop)
    person = Person.register(stack.url, "bench")
    person.add(person.create_list("Groceries"), "milk")
    return stack


def main():
    with ExitStack() as cleanup:
        home, usual = start(cleanup, HOME), start(cleanup, HOME | {"LARDER_REDIS_SAVE_HOURS": "0"})
        rates = {home: [], usual: []}
        time.sleep(SECONDS / 2)
        for stack in rates:
            stack.settle()
        time.sleep(20)
        for _ in ROUNDS:
            before = {stack: megabytes(stack) for stack in rates}
            time.sleep(SECONDS)
            for stack, found in rates.items():
                found.append((megabytes(stack) - before[stack]) * 86_400 / SECONDS)
        home.kill("redis", signal.SIGTERM)
        snapshots = (
            (home.home / "redis/snapshot.rdb").stat().st_size
            / 1e6
            * 24
            / int(HOME["LARDER_REDIS_SAVE_HOURS"])
        )
        report(
            "written by the home profile",
            [rate + snapshots for rate in rates[home]],
            "MB/day",
            most=50,
        )
        report("with an append-only file", rates[usual], "MB/day")


main()
