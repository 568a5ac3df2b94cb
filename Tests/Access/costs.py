"""What checking access costs: today's programs beside a release's. For scripts/bench-access.

Both run at once and take turns in short rounds, because a machine's speed drifts. A ratio is the
median of those of the rounds. Processor time is that of all services, Redis and Postgres.
"""

import statistics
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

import releases
import wire
from api import Person
from client import Client
from deployment import Deployment, deployed
from links import Link
from listener import PLAIN, Listener
from model import marker
from programs import PATIENCE_SECONDS, TODAY

ROUNDS = 24
REQUESTS_IN_ROUND = 40
ITEMS = 30
BOUGHT_ITEMS = 30
FOLLOWERS = 3
RATIO_MAX = 1.1
# For the work that follows an answer, such as the third shard's commit.
SETTLING_SECONDS = 0.1


class Pusher:
    """A device that adds items to a new list."""

    def __init__(self, client: Client, owner: Person) -> None:
        self.client = client
        self.owner = owner
        self.list_id = owner.create_list("Groceries")
        self.counter = 0
        self.context = wire.answered_context(self._sync({}, None))

    def _sync(self, context: wire.Context, delta: bytes | None) -> bytes:
        request = wire.sync_request(self.owner.user, self.list_id, context, delta, self.counter)
        headers = self.client.sync_headers
        response = self.client.ask(self.owner.token, "POST", "/sync", request, headers)
        assert response.status == 200, response
        return response.body

    def push(self) -> str:
        counter = self.counter + 1
        replica = wire.replica_of(self.owner.user)
        name = marker(0, counter)
        delta = wire.new_item(replica, counter, name, time.time_ns() // 1_000_000)
        context = self.context | {replica: [range(1, counter + 1)]}
        self.context = wire.answered_context(self._sync(context, delta))
        self.counter = counter
        return name


class Side:
    """Each measure is prepared for one round, and returns its request."""

    def __init__(self, servers: Deployment) -> None:
        self.servers = servers
        self.client = Client(servers.url)
        self.owner = Person.register(servers.url, "ada")
        self.members = [Person.register(servers.url, "ben") for _ in range(FOLLOWERS)]
        self.listeners: list[Listener] = []
        self.visits = 0
        party = self.owner.create_list("Party")
        for number in range(BOUGHT_ITEMS):
            bought = self.owner.add(party, f"bought {number}", checked=True)
            self.owner.remove(party, bought["id"])
        for number in range(ITEMS):
            self.owner.add(party, f"thing {number}")
        self.link = Link.make(self.owner, party)

    def push(self) -> Callable[[], object]:
        return Pusher(self.client, self.owner).push

    def first_items(self) -> Callable[[], object]:
        """The two requests with which a link's page shows the items."""
        client = self._new_visitors()

        def visit() -> None:
            guest = client.call(None, "POST", "/guests", {"token": self.link.token})
            shown = client.call(guest["accessToken"], "GET", f"/lists/{self.link.list_id}")
            assert len(shown["items"]) == ITEMS

        return visit

    def first_sync(self) -> Callable[[], object]:
        """With which the app then gets its copy."""
        guest = self._new_visitors().call(None, "POST", "/guests", {"token": self.link.token})
        request = wire.sync_request(guest["user"]["id"], self.link.list_id, {})
        headers = self.client.sync_headers

        def sync() -> None:
            response = self.client.ask(guest["accessToken"], "POST", "/sync", request, headers)
            assert response.body.count(b"thing ") == ITEMS, response

        return sync

    def _new_visitors(self) -> Client:
        """Visits are limited by address."""
        self.visits += 1
        return Client(self.servers.url, f"127.5.0.{self.visits}")

    def live_update(self) -> Callable[[], object]:
        """From a push until all followers have it."""
        pusher = Pusher(self.client, self.owner)
        invitation = self.owner.invite(pusher.list_id)
        for listener in self.listeners:
            listener.close()
        self.listeners = [Listener(self.servers.url, PLAIN, each.token) for each in self.members]
        for member, listener in zip(self.members, self.listeners, strict=True):
            member.join(invitation)
            listener.follow(pusher.list_id, {}, wants_items=False)

        def update() -> None:
            word = pusher.push()
            assert all(listener.wait_word(word, PATIENCE_SECONDS) for listener in self.listeners)

        return update

    def processor_seconds(self) -> float:
        run = self.servers.home / "run"
        processes = [file.read_text().split()[0] for file in run.glob("*.pid")]
        postgres = (run / "postgres.pid").read_text().split()[0]
        processes += Path(f"/proc/{postgres}/task/{postgres}/children").read_text().split()
        return sum(_processor_seconds(int(process)) for process in processes)

    def measure(self, prepare: "Measure") -> tuple[float, float]:
        """Milliseconds of one request: the median time, and the mean processor time."""
        # The gateway closes a connection that has been idle during another measure.
        self.client.close()
        request = prepare(self)
        request()
        time.sleep(SETTLING_SECONDS)
        before = self.processor_seconds()
        times = []
        for _ in range(REQUESTS_IN_ROUND):
            began = time.perf_counter()
            request()
            times.append(time.perf_counter() - began)
        time.sleep(SETTLING_SECONDS)
        used = self.processor_seconds() - before
        return 1000 * statistics.median(times), 1000 * used / REQUESTS_IN_ROUND


def _processor_seconds(process: int) -> float:
    """Linux's clock of that process, as clock_getcpuclockid(3) makes it. /proc counts 10 ms."""
    try:
        return time.clock_gettime(~process << 3 | 2)
    except OSError:
        # A short-lived process of Postgres has ended.
        return 0


Measure = Callable[[Side], Callable[[], object]]
MEASURES: dict[str, Measure] = {
    "a push": Side.push,
    "a guest's first items": Side.first_items,
    "a guest's first sync": Side.first_sync,
    "a live update": Side.live_update,
}


def compare(name: str, today: Side, release: Side) -> None:
    results: dict[Side, list[tuple[float, float]]] = {today: [], release: []}
    for number in range(ROUNDS):
        for side in (today, release) if number % 2 else (release, today):
            results[side].append(side.measure(MEASURES[name]))
    for index, cost in enumerate(("time", "processor time")):
        ours = [result[index] for result in results[today]]
        theirs = [result[index] for result in results[release]]
        ratios = [one / other for one, other in zip(ours, theirs, strict=True)]
        low, ratio, high = statistics.quantiles(ratios)
        print(
            f"| {name}, {cost} | {statistics.median(ours):.2f} | {statistics.median(theirs):.2f}"
            f" | {ratio:.2f} | {low:.2f} to {high:.2f} | {'yes' if ratio <= RATIO_MAX else 'no'} |"
        )


def main(commit: str) -> None:
    with ExitStack() as cleanup:
        sides = []
        for build in TODAY, releases.built(releases.short_name(commit)):
            servers = cleanup.enter_context(deployed(build, LARDER_USER_REQUESTS="100000"))
            servers.up()
            servers.wait_serving()
            sides.append(Side(servers))
        print(f"| Cost | Today, ms | Release, ms | Ratio | Quartiles | At most {RATIO_MAX} |")
        print("|---|---|---|---|---|---|")
        for name in MEASURES:
            compare(name, *sides)


if __name__ == "__main__":
    main(sys.argv[1])
