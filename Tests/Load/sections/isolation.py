"""What the largest lists and files cost, and what another account notices of them."""

import os
import statistics
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from harness import FOLDER, ORDERS, ROUNDS, Account, cpu_milliseconds, milliseconds, names, report


def p99_of_adds(account):
    times = []
    for _ in range(6):
        path = f"/v1/lists/{account.person.create_list('Groceries')}/items"
        for name in names(50):
            time.sleep(0.01)
            times.append(milliseconds(account.send, "POST", path, {"name": name}))
    return statistics.quantiles(times, n=100)[98]


def beside_reads(reader, path):
    def read():
        while not enough.is_set():
            reader.send("GET", path)

    other, quiet, beside = Account(reader.stack), [], []
    for _ in ROUNDS:
        quiet.append(p99_of_adds(other))
        enough = threading.Event()
        reading = ThreadPoolExecutor().submit(read)
        try:
            beside.append(p99_of_adds(other))
        finally:
            enough.set()
        reading.result()
    report(
        "p99 of another account's adds beside GETs of 19,500 items",
        beside,
        "ms",
        "a quiet server",
        quiet,
        most=3,
    )


def cpu_of_get(account, path):
    before = cpu_milliseconds(account.stack.gateway_pid)
    for _ in range(3):
        account.send("GET", path)
    return (cpu_milliseconds(account.stack.gateway_pid) - before) / 3


def reads(owner, path):
    readers = [(owner, path)]
    for release in map(Account, ORDERS.stacks[1:]):
        readers.append((release, f"/v1/lists/{release.fill(19_500)}"))
        cpu_of_get(*readers[-1])
    ours, *theirs = zip(*([cpu_of_get(*each) for each in readers] for _ in ROUNDS), strict=True)
    peer = ("the release", theirs[0], 0.2) if theirs else ()
    report("the gateway's CPU for that GET", ours, "ms", *peer)


def compare(label, measure, large, small, most):
    ours, tenth = zip(*((measure(large), measure(small)) for _ in ROUNDS), strict=True)
    report(label, ours, "ms", "a tenth as many", tenth, most)


def refusal(name, text, times):
    file, seconds, megabytes = FOLDER / name, [], []
    with file.open("w") as written:
        written.writelines(text for _ in range(times))
    for _ in ROUNDS:
        start = time.perf_counter()
        larder = subprocess.Popen(
            [ORDERS.stacks[0].larder, "import", "--dry-run", file], stderr=subprocess.PIPE
        )
        assert b"Nothing was imported" in larder.stderr.read()
        megabytes.append(os.wait4(larder.pid, 0)[2].ru_maxrss * 1024 / 1e6)
        seconds.append(time.perf_counter() - start)
    report(f"refusing `{name}`", seconds, "s", most=2)
    report("its peak memory", megabytes, "MB", most=256)


def main():
    def add(path):
        request = "POST", f"{path}/items", {"text": "milk"}
        return statistics.median(milliseconds(owner.send, *request) for _ in range(50))

    def remove(count):
        account = Account(owner.stack)
        return milliseconds(account.larder, "rm", account.fill(count), *names(count), "--offline")

    for ending in "txt", "csv":
        refusal(f"one line of 60 MB.{ending}", "green tea " * 100, 60_000)
        refusal(f"two million lines.{ending}", "green tea\n", 2_000_000)
    owner = Account(ORDERS.stacks[0])
    large, small = (f"/v1/lists/{owner.fill(count)}" for count in (19_500, 1_950))
    beside_reads(owner, large)
    reads(owner, large)
    compare("an add by `text` to 19,500 items", add, large, small, most=2)
    compare("`larder rm` of 1,300 names", remove, 1_300, 130, most=12)


main()
