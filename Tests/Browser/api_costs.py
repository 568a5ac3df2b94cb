"""What edits by the JSON API cost, beside another release's server. For scripts/bench-app --api."""

import os
import statistics
import time
from functools import partial

from api import Person

ITEMS, TURNS = 200, 200


def edits(person, list_id, item, turn):
    change = partial(person.edit, list_id, item)
    return {
        "add": partial(
            person.call, "POST", f"/lists/{list_id}/items", {"text": f"2 cheese no{turn}"}
        ),
        "tick": partial(change, checked=True, wishes=[item]),
        "untick": partial(change, checked=False),
        "note": partial(change, note="ripe"),
        "rewrite": partial(change, text=f"3 pears no{turn}"),
    }


def fill(url):
    person = Person.register(url, "anna")
    list_id = person.create_list("Groceries", kind="shopping")
    lines = "\n".join(f"2 apples no{number}" for number in range(ITEMS))
    person.call("POST", f"/lists/{list_id}/items", {"text": lines})
    return person, list_id, [item["id"] for item in person.items(list_id)]


def test_costs(stack):
    servers = {"today": fill(stack.url), "other": fill(os.environ["LARDER_OTHER_URL"])}
    times = {}
    for turn in range(TURNS):
        for name in sorted(servers, reverse=turn % 2 == 1):
            person, list_id, items = servers[name]
            for what, edit in edits(person, list_id, items[turn], turn).items():
                began = time.perf_counter()
                edit()
                times.setdefault((what, name), []).append(1000 * (time.perf_counter() - began))
    for what in dict.fromkeys(what for what, _ in times):
        today, other = (statistics.median(times[what, name]) for name in servers)
        print(f"\n{what}: {today:.2f} ms today, {other:.2f} ms other, ratio {today / other:.2f}")
