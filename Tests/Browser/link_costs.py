"""The owner ticks items of a visited list and of a private one in turn."""

import statistics
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from api import Person, Refused
from links import Link
from stack import Stack

VISITS, VISITS_PER_SECOND, ITEMS, TICKS = 5_000, 50, 50, 500


def visit(link: Link, number: int, start: float) -> str:
    """Every visitor reads the list. Every second one asks to be entered with a name."""
    time.sleep(max(0, start + number / VISITS_PER_SECOND - time.monotonic()))
    link.enter(None).read(link.list_id)
    if number % 2 == 0:
        return "without a name"
    try:
        link.enter(f"Guest {number}")
    except Refused as refusal:
        return f"name {refusal.code}"
    return "with a name"


def compare(owner: Person, lists: list[str], goes_on: Callable[[int], bool], when: str) -> None:
    items = [owner.items(each)[0]["id"] for each in lists]
    times: list[list[float]] = [[], []]
    while goes_on(len(times[0])):
        for list_id, item, taken in zip(lists, items, times, strict=True):
            start = time.perf_counter()
            owner.edit(list_id, item, checked=len(taken) % 2 == 0)
            taken.append((time.perf_counter() - start) * 1000)
        time.sleep(0.02)
    for name, index in ("p50", 9), ("p95", 18):
        visited, private = (statistics.quantiles(taken, n=20)[index] for taken in times)
        print(f"{when}, {name}: {visited:.1f} ms ÷ {private:.1f} ms = {visited / private:.2f}")


def main(stack: Stack) -> None:
    owner = Person.register(stack.url, "anna")
    lists = [owner.create_list(name) for name in ("Visited", "Private")]
    for list_id in lists:
        for number in range(ITEMS):
            owner.add(list_id, f"thing {number}")
    link = Link.make(owner, lists[0])
    compare(owner, lists, lambda count: count < TICKS, "before")
    with ThreadPoolExecutor(8) as pool:
        start = time.monotonic()
        visits = [pool.submit(visit, link, number, start) for number in range(VISITS)]
        compare(owner, lists, lambda _: not visits[-1].done(), "during")
    compare(owner, lists, lambda count: count < TICKS, "after")
    print(dict(Counter(each.result() for each in visits)), len(owner.members(lists[0])), "members")


if __name__ == "__main__":
    running = Stack.start()
    try:
        main(running)
    finally:
        running.stop()
