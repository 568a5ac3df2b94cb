"""What five years of shopping and many uploads cost a household. For scripts/bench-household."""

import base64
import os
import statistics
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import photos
from api import Person
from device import Device
from test_products import offered, products
from waiting import eventually

EMPTY_CONTEXT = "EQA="
BASKETS_EACH, ROUNDS, UPLOADS = 2, 30, 50

# From the start of the page until it has rows.
OPENED = """new MutationObserver((_, observer) => {
    if (!document.querySelector("[data-item]")) return;
    window.openedAt = performance.now();
    observer.disconnect();
}).observe(document, { childList: true, subtree: true });"""
ADD = """(box) => new Promise((done) => {
    const [began, count] = [performance.now(), document.querySelectorAll("[data-item]").length];
    new MutationObserver((_, observer) => {
        if (document.querySelectorAll("[data-item]").length === count) return;
        observer.disconnect();
        done(performance.now() - began);
    }).observe(document, { childList: true, subtree: true });
    box.form.requestSubmit();
})"""


def timed(action: Callable[[], object]) -> float:
    start = time.perf_counter()
    action()
    return (time.perf_counter() - start) * 1000


def shop(people: list[Person], list_id: str, baskets: list[str], week: int) -> None:
    """Both add their baskets. One ticks all and puts it away."""
    for turn, person in enumerate(people):
        first = (2 * week + turn) * BASKETS_EACH
        text = ",".join(baskets[first : first + BASKETS_EACH]).replace(",", "\n")
        person.call("POST", f"/lists/{list_id}/items", {"text": text})
    shopper = people[week % 2]
    for item in shopper.items(list_id):
        shopper.edit(list_id, item["id"], checked=True)
        shopper.remove(list_id, item["id"])


def size(person: Person, list_id: str) -> int:
    documents = [{"id": list_id, "kind": "list", "context": EMPTY_CONTEXT}]
    answer = person.call("POST", "/sync", {"replica": "0" * 16, "documents": documents})
    return len(base64.b64decode(answer["documents"][0]["delta"]))


def costs(device: Device, list_id: str) -> dict[str, float]:
    person, page = device.person, device.page
    page.reload()
    opening = eventually(lambda: page.evaluate("window.openedAt"), "the list opens")
    device.wait_saved()
    device.add_box().fill("whole milk")
    adding = device.add_box().evaluate(ADD)
    device.wait_saved()
    by_api = timed(lambda: person.call("POST", f"/lists/{list_id}/items", {"text": "yogurt"}))
    for name in "whole milk", "yogurt":
        person.remove(list_id, person.item(list_id, name)["id"])
    device.wait_names("bread")
    return {
        "opening, ms": opening,
        "an add in the app, ms": adding,
        "an add by the API, ms": by_api,
    }


def test_weeks(open_device, register):
    baskets = Path(os.environ["LARDER_BASKETS"]).read_text().splitlines()
    homes = []
    for weeks in 26, 260:
        people = [register("anna"), register("bert")]
        list_id = people[0].create_list("Shopping")
        people[1].join(people[0].invite(list_id))
        old = open_device(people[0], f"/list/{list_id}", init=OPENED)
        for week in range(weeks):
            if week % 13 == 0:
                old.go_online()
                old.wait_saved()
                old.go_offline()
            shop(people, list_id, baskets, week)
        people[0].add(list_id, "bread")
        old.go_online()
        old.wait_names("bread")
        new = open_device(people[1], f"/list/{list_id}")
        new.wait_names("bread")
        assert offered(new) == offered(old)
        new.page.goto("about:blank")
        count = len(products(people[0], list_id))
        print(f"\nweek {weeks}: {count} products; a new phone suggests the same")
        homes.append((old, list_id))
    early, late = ({"bytes": [size(device.person, list_id)]} for device, list_id in homes)
    for _ in range(ROUNDS):
        for home, samples in zip(homes, (early, late), strict=True):
            for what, cost in costs(*home).items():
                samples.setdefault(what, []).append(cost)
    for what in early:
        first, last = statistics.median(early[what]), statistics.median(late[what])
        print(f"{what}: {last:.1f} ÷ {first:.1f} = {last / first:.2f}")


def test_uploads(person, other):
    list_id = person.create_list("Shopping")
    other.join(person.invite(list_id))
    ticked, *items = (person.add(list_id, f"tin {number}")["id"] for number in range(UPLOADS + 1))

    def ticks(goes_on: Callable[[int], bool]) -> list[float]:
        times: list[float] = []
        while goes_on(len(times)):
            times.append(timed(lambda: person.edit(list_id, ticked, checked=len(times) % 2 == 0)))
            time.sleep(0.01)
        return times

    for turn in range(3):
        jpegs = [photos.noise(turn * UPLOADS + number, (512, 384)) for number in range(UPLOADS)]
        quiet = ticks(lambda count: count < 300)
        with ThreadPoolExecutor(UPLOADS) as pool:
            start = time.monotonic()
            uploads = [
                pool.submit(photos.request, other, "PUT", list_id, item, jpeg)
                for item, jpeg in zip(items, jpegs, strict=True)
            ]
            busy = ticks(lambda _, uploads=uploads: not all(each.done() for each in uploads))
        assert {each.result()[0] for each in uploads} == {200}
        before, during = (statistics.quantiles(times, n=20)[18] for times in (quiet, busy))
        print(
            f"\n{UPLOADS} uploads of {len(jpegs[0]) >> 10} KiB in {time.monotonic() - start:.1f} s;"
            f" p95 of {len(busy)} ticks: {during:.1f} ms ÷ {before:.1f} ms = {during / before:.2f}"
        )
