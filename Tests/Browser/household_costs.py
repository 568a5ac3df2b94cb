"""What five years of shopping and many uploads cost a household. For scripts/bench-household."""

import base64
import os
import statistics
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import photos
import pytest
import redis
from api import Person, Refused
from device import Device
from links import Link
from playwright.sync_api import Browser
from shifted_clock import set_clock, stack_at
from stack import Stack
from waiting import eventually

EMPTY_CONTEXT = "EQA="
BASKETS_EACH, UPLOADS = 2, 50
ROUNDS = int(os.environ.get("LARDER_ROUNDS", "30"))
# Each jump of the clock costs seconds, so it advances by 91 days at once. Each measured list has
# the removals of its last 13 weeks then, as it would with a daily upkeep.
QUARTER_WEEKS, QUARTERS = 13, 20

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
# From the tap until the app says that all is saved.
TICK = """(box) => new Promise((done) => {
    const [began, post] = [performance.now(), BroadcastChannel.prototype.postMessage];
    BroadcastChannel.prototype.postMessage = function (message) {
        post.call(this, message);
        if (message.status?.phase !== "synced") return;
        BroadcastChannel.prototype.postMessage = post;
        done(performance.now() - began);
    };
    box.click();
})"""


@dataclass
class Home:
    people: list[Person]
    list_id: str

    @classmethod
    def found(cls, url: str) -> "Home":
        people = [Person.register(url, name) for name in ("anna", "bert")]
        list_id = people[0].create_list("Shopping")
        people[1].join(people[0].invite(list_id))
        return cls(people, list_id)

    def log_in(self) -> bool:
        """A jump of the clock ends tokens, and the leases of shards."""
        try:
            for person in self.people:
                login = {"username": person.username, "password": person.password}
                person.token = person.call("POST", "/sessions", login)["accessToken"]
            self.people[0].read(self.list_id)
        except Refused:
            return False
        return True


def timed(action: Callable[[], object]) -> float:
    start = time.perf_counter()
    action()
    return (time.perf_counter() - start) * 1000


def shop(home: Home, baskets: list[str], quarter: int) -> None:
    """Each week both add their baskets. One ticks all and puts it away."""
    for week in range(quarter * QUARTER_WEEKS, (quarter + 1) * QUARTER_WEEKS):
        for turn, person in enumerate(home.people):
            first = (2 * week + turn) * BASKETS_EACH
            text = ",".join(baskets[first : first + BASKETS_EACH]).replace(",", "\n")
            person.call("POST", f"/lists/{home.list_id}/items", {"text": text})
        shopper = home.people[week % 2]
        for item in shopper.items(home.list_id):
            shopper.edit(home.list_id, item["id"], checked=True)
            shopper.remove(home.list_id, item["id"])


def size(home: Home) -> int:
    documents = [{"id": home.list_id, "kind": "list", "context": EMPTY_CONTEXT}]
    answer = home.people[0].call("POST", "/sync", {"replica": "0" * 16, "documents": documents})
    return len(base64.b64decode(answer["documents"][0].get("delta") or ""))


def advance(stack: Stack, moment: datetime, homes: list[Home]) -> None:
    """Waits until the upkeep has compacted their lists."""
    sizes = [size(home) for home in homes]
    set_clock(stack.settings["SHIFTED_CLOCK"], moment)
    time.sleep(4)  # until the services have read Redis' clock again
    for home in homes:
        eventually(home.log_in, "the servers answer again", 60, lambda: time.sleep(1))

    def retry() -> None:
        """The job becomes due with the jump, and may meet shards without an owner."""
        time.sleep(1)
        with redis.Redis.from_url(
            stack.redis_url("gateway"), protocol=2, decode_responses=True
        ) as jobs:
            delayed = jobs.zrange("bull:upkeep:delayed", 0, -1)
        for job in delayed:
            if job.startswith("repeat:compaction:"):
                stack.larder("jobs", "promote", "upkeep", job)

    def are_compacted() -> bool:
        return all(0 < size(home) < before for home, before in zip(homes, sizes, strict=True))

    eventually(are_compacted, "the lists are compacted", 120, retry)


def new_page(browser: Browser, home: Home) -> Device:
    context = browser.new_context(locale="en-GB", reduced_motion="reduce", service_workers="block")
    return Device(context, home.people[0].url, home.people[0], "device", init=OPENED)


def opening(device: Device) -> float:
    return eventually(lambda: device.page.evaluate("window.openedAt"), "the list opens")


def costs(browser: Browser, home: Home, device: Device, link: Link) -> dict[str, float]:
    person, list_id = home.people[0], home.list_id
    device.page.reload()
    found = {"opening in the app, ms": opening(device)}
    device.wait_saved()
    device.add_box().fill("whole milk")
    found["an add in the app, ms"] = device.add_box().evaluate(ADD)
    device.wait_saved()
    found["a tick in the app until it is saved, ms"] = device.checkbox("whole milk").evaluate(TICK)
    found["opening by the API, ms"] = timed(lambda: person.read(list_id))
    found["an add by the API, ms"] = timed(
        lambda: person.call("POST", f"/lists/{list_id}/items", {"text": "yogurt"})
    )
    added = [person.item(list_id, name)["id"] for name in ("whole milk", "yogurt")]
    found["a tick by the API, ms"] = timed(lambda: person.edit(list_id, added[1], checked=True))
    for item in added:
        person.remove(list_id, item)
    device.wait_names("bread")
    guest = new_page(browser, home)
    guest.page.goto(guest.url + link.path)
    found["a new guest's wait, ms"] = opening(guest)
    guest.context.close()
    return found


def compare(samples: dict[str, dict[str, list[float]]]) -> None:
    late = samples.pop("week 260")
    for name, other in samples.items():
        print(f"\nweek 260 ÷ {name}")
        for what in other:
            first, last = statistics.median(other[what]), statistics.median(late[what])
            print(f"{what}: {last:.1f} ÷ {first:.1f} = {last / first:.2f}")


@pytest.fixture
def years():
    """Lists that were used until today, by the API alone. In a week, all get the same baskets."""
    baskets = Path(os.environ["LARDER_BASKETS"]).read_text().splitlines()
    moments = [
        datetime.now() - timedelta(weeks=QUARTER_WEEKS * left) for left in reversed(range(QUARTERS))
    ]
    homes: dict[str, Home] = {}
    with stack_at(moments[0]) as stack:
        for quarter, moment in enumerate(moments):
            if homes:
                # The last jump ends at the present, so that browsers have the servers' time.
                advance(
                    stack,
                    moment if quarter < QUARTERS - 1 else datetime.now(),
                    list(homes.values()),
                )
            for name, first in ("week 260", 0), ("week 26", QUARTERS - 2):
                if quarter == first:
                    homes[name] = Home.found(stack.url)
                if quarter >= first:
                    shop(homes[name], baskets, quarter)
        if url := os.environ.get("LARDER_OTHER_URL"):
            homes["week 260 of the other server"] = other = Home.found(url)
            for quarter in range(QUARTERS):
                shop(other, baskets, quarter)
        yield homes


def test_weeks(years, browser):
    samples = {name: {"bytes": [size(home)]} for name, home in years.items()}
    opened = {}
    for name, home in years.items() if ROUNDS else ():
        assert home.log_in()
        home.people[0].add(home.list_id, "bread")
        device = new_page(browser, home).open().log_in().open_list(home.list_id)
        opened[name] = (home, device, Link.make(home.people[0], home.list_id))
    for _ in range(ROUNDS):
        for name, each in opened.items():
            for what, cost in costs(browser, *each).items():
                samples[name].setdefault(what, []).append(cost)
    compare(samples)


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
