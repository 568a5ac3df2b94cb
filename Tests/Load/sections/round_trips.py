"""What requests cost when Redis and Postgres are far away."""

import base64
import itertools
import re
import socket
import statistics
import time
import uuid

from api import Person, ask
from delay import DelayingProxy
from deployment import deployed
from existing import postgres, sql
from harness import EACH_WAY_SECONDS, FOLDER, RELEASE, ROUNDS, milliseconds, names, report
from hosted import hosted
from programs import TODAY, output, run
from waiting import eventually

# Roles are remembered for two seconds.
PAUSE_SECONDS = 2.2
SAMPLES = 3 * len(ROUNDS)
TASK = (
    "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nBEGIN:VTODO\r\n"
    "UID:{0}\r\nSUMMARY:{0}\r\nEND:VTODO\r\nEND:VCALENDAR\r\n"
)


class Household:
    """An account with 20 lists. Each of its measures returns the milliseconds of one request."""

    def __init__(self, servers, gateway):
        self.servers, self.gateway = servers, gateway
        self.person = Person.register(servers.url, "bench")
        self.lists = [
            self.person.create_list(f"List {letter}") for letter in "abcdefghijklmnopqrst"
        ]
        self.names = iter(names(10_000))
        self.password = base64.b64encode(f"any:{self.new_token()}".encode()).decode()
        self.devices = itertools.count()
        self.larder("phone", "login", self.person.username)
        self.other = Person.register(servers.url, "bench")

    def larder(self, device, *arguments):
        """Returns the milliseconds that the gateway took for each of the command's requests."""
        variables = {
            "LARDER_SERVER": self.gateway.url,
            "LARDER_DATA": str(FOLDER / f"{self.person.username}-{device}"),
            "LARDER_PASSWORD": self.person.password,
            "LARDER_SYNC_WAIT_SECONDS": "30",
        }
        self.gateway.answer_seconds.clear()
        output(run(self.servers.build.bin / "larder", *arguments, variables=variables))
        return [seconds * 1e3 for seconds in self.gateway.answer_seconds]

    def new_token(self):
        return self.person.call("POST", "/tokens", {"name": uuid.uuid4().hex})["token"]

    def timed(self, method, path, body, headers):
        began = time.perf_counter()
        status, _, answer = ask(self.servers.url, method, path, body, headers, self.person.source)
        assert status < 300, (method, path, answer)
        return (time.perf_counter() - began) * 1e3

    def push(self):
        """The command first fetches the list, so the roles are remembered."""
        return self.larder("phone", "add", "List a", next(self.names))[-1]

    def push_after_a_pause(self):
        self.gateway.seconds = PAUSE_SECONDS / 2
        try:
            return self.push()
        finally:
            self.gateway.seconds = 0

    def add(self, token=None, **headers):
        headers["Authorization"] = f"Bearer {token or self.person.token}"
        body = {"name": next(self.names)}
        return self.timed("POST", f"/v1/lists/{self.lists[1]}/items", body, headers)

    def keyed_add(self):
        return self.add(**{"Idempotency-Key": uuid.uuid4().hex})

    def add_with_a_rare_token(self):
        return self.add(self.new_token())

    def new_list(self):
        return milliseconds(self.other.create_list, next(self.names))

    def login(self):
        body = {"username": self.person.username, "password": self.person.password}
        return self.timed("POST", "/v1/sessions", body, {})

    def first_sync(self):
        time.sleep(PAUSE_SECONDS)
        _login, *syncs = self.larder(next(self.devices), "login", self.person.username)
        return sum(syncs)

    def caldav(self, method, path, body=None, **headers):
        headers["Authorization"] = f"Basic {self.password}"
        return self.timed(method, f"/v1/caldav/lists/{path}", body, headers)

    def caldav_put(self):
        name = uuid.uuid4().hex
        headers = {"Content-Type": "text/calendar", "If-None-Match": "*"}
        task = TASK.format(name).encode()
        return self.caldav("PUT", f"{self.lists[2]}/{name}.ics", task, **headers)

    def caldav_poll(self):
        return self.caldav("PROPFIND", "", Depth="1")


REQUESTS = [
    ("a push", Household.push, 4),
    ("a push after a pause of 2 s", Household.push_after_a_pause, 8),
    ("an add with `Idempotency-Key`", Household.keyed_add, 13),
    ("a CalDAV PUT", Household.caldav_put, 13),
    ("an add with a rarely used token", Household.add_with_a_rare_token, 12),
    ("a new list", Household.new_list, 9),
    ("a login", Household.login, 20),
    ("a first sync of 20 lists", Household.first_sync, 16),
    ("a CalDAV poll of 20 lists", Household.caldav_poll, 8),
]


def median(measure, household):
    """The first run fills caches. Between runs, the jobs that follow a request end."""
    times = []
    for _ in range(SAMPLES + 1):
        times.append(measure(household))
        time.sleep(0.3)
    return statistics.median(times[1:])


def move_away(proxy, household):
    """Services notice the distance within some heartbeats."""
    proxy.seconds = EACH_WAY_SECONDS
    for _ in range(40):
        household.add()


def ping(far):
    """The proxy's timers are a little late, so its round trip is measured too."""
    with socket.create_connection(("127.0.0.1", far.to_redis.port)) as connection:

        def once():
            connection.sendall(b"PING\r\n")
            assert connection.recv(100) == b"+PONG\r\n"

        return statistics.median(milliseconds(once) for _ in range(20))


def round_trips(build):
    """Those to Redis of each request, and the milliseconds of a push with Postgres far away too."""
    with hosted(build) as far, DelayingProxy(far.servers.url) as gateway:
        household = Household(far.servers, gateway)
        near = [median(measure, household) for _, measure, _ in REQUESTS]
        near_ping = ping(far)
        move_away(far.to_redis, household)
        round_trip = ping(far) - near_ping
        distant = [median(measure, household) for _, measure, _ in REQUESTS]
        far.to_postgres.seconds = EACH_WAY_SECONDS
        push = median(Household.push, household)
    added = [later - sooner for sooner, later in zip(near, distant, strict=True)]
    return [each / round_trip for each in added], push


STANDBY = """
folder="$(postgres_folder)-$1" bin="$(postgres_bin)"
mkdir -m 700 "$folder" && chown --reference "$(postgres_folder)" "$folder"
(cd / && "${AS_POSTGRES[@]}" "$bin/pg_basebackup" -c fast -R -D "$folder" \
  -d "$2?application_name=$1")
(cd / && start "$1" "${AS_POSTGRES[@]}" "$bin/postgres" -D "$folder" -c port="$(port "$1")" \
  -c listen_addresses=127.0.0.1 -c unix_socket_directories='' -c max_connections=200)
"""


def quorum_commit():
    """Milliseconds of a commit on two of three servers, with a distant client and standbys."""
    with deployed(TODAY) as servers, DelayingProxy(postgres(servers)) as proxy:
        rule = "host replication all 127.0.0.1/32 scram-sha-256"
        servers.shell('echo "$1" >>"$(postgres_folder)/pg_hba.conf"', rule)
        sql(servers, "create table item (id serial)")
        sql(servers, "alter system set synchronous_standby_names = 'ANY 1 (one, two)'")
        sql(servers, "select pg_reload_conf()")
        try:
            for name in "one", "two":
                servers.shell(STANDBY, name, proxy.url)
            count = "select count(*) from pg_stat_replication where sync_state = 'quorum'"
            eventually(lambda: sql(servers, count) == "2", "both standbys count", 60)
            proxy.seconds = EACH_WAY_SECONDS
            script = FOLDER / "commit.sql"
            script.write_text("insert into item default values;")
            said = output(run("pgbench", "-nM", "prepared", "-t", "50", "-f", script, proxy.url))
        finally:
            servers.shell(
                'for name in one two; do stop $name INT; rm -rf "$(postgres_folder)-$name"; done'
            )
    return float(re.search(r"latency average = ([\d.]+) ms", said)[1])


def main():
    ours, push = round_trips(TODAY)
    theirs = round_trips(RELEASE)[0] if RELEASE else None
    for index, (label, _, goal) in enumerate(REQUESTS):
        report(f"Redis round trips of {label}", [round(ours[index], 1)], "trips", most=goal)
        if theirs:
            report("the same in the release", [round(theirs[index], 1)], "trips")
    peer = "PostgreSQL's quorum commit", [quorum_commit()]
    report("a push with both servers 20 ms away", [push], "ms", *peer)


if __name__ == "__main__":
    main()
