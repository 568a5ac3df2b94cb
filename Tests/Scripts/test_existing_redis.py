"""A hosted Redis, which fails over and charges for traffic; and a network with IPv6 alone."""

import json
import socket
import time
from urllib.parse import urlsplit

import pytest
from api import Person
from deployment import deployed
from existing import logged, plain_redis, saved
from programs import TODAY, output
from relay import Relay
from waiting import eventually

MONTH_SECONDS = 30 * 86_400
# Everything that services do regularly happens within this time, except a survey.
ROUND_SECONDS = 30


class Endpoint(Relay):
    """Like a provider's name for the primary: open connections stay when it leads elsewhere."""

    def lead_to(self, url):
        self._target = urlsplit(url)


def test_writes_resume_after_a_failover():
    with deployed(TODAY) as servers:
        (old_url, old), (new_url, new) = plain_redis(servers, "old"), plain_redis(servers, "new")
        new.replicaof("127.0.0.1", servers.port("old"))
        with Endpoint(old_url) as endpoint:
            servers.settings["LARDER_REDIS_URL"] = endpoint.url.replace("http", "redis")
            servers.up()
            servers.wait_serving()
            anna = Person.register(servers.url, "anna")
            groceries = anna.create_list("Groceries")
            anna.add(groceries, "milk")

            new.replicaof("NO", "ONE")
            endpoint.lead_to(new_url)
            old.replicaof("127.0.0.1", servers.port("new"))
            saved(anna, groceries, "bread")
            assert anna.names(groceries) == ["milk", "bread"]
            logged(servers, "gateway", "read-only replica")
            eventually(lambda: output(servers.operate("doctor")), "live updates come", 60)
            servers.stop(*(name for name in servers.services() if name not in ("old", "new")))


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


@pytest.fixture(scope="module")
def servers():
    changes = "tcp://[::1]:*" if has_ipv6() else "tcp://127.0.0.1:*"
    with deployed(TODAY, LARDER_CHANGES_BIND=changes) as servers:
        servers.up()
        servers.wait_serving()
        yield servers


@pytest.mark.skipif(not has_ipv6(), reason="loopback has no IPv6 address")
def test_changes_reach_a_bridge_over_ipv6(servers):
    report = json.loads(eventually(lambda: output(servers.operate("doctor", "--json")), "well", 30))
    assert [check["state"] for check in report["checks"] if check["name"] == "live"] == ["ok"]


def test_idle_traffic_is_below_five_gigabytes_a_month(servers):
    def ask(*words):
        password = 'REDISCLI_AUTH="$(secret redis-operator)"'
        return servers.shell(
            f'{password} redis-cli -p "$(port redis)" --user operator "$@"', *words
        )

    def traffic():
        stats = dict(line.split(":", 1) for line in ask("info", "stats").split() if ":" in line)
        return int(stats["total_net_input_bytes"]) + int(stats["total_net_output_bytes"])

    def gigabytes_a_month():
        before, began = traffic(), time.monotonic()
        time.sleep(ROUND_SECONDS)
        return (traffic() - before) / (time.monotonic() - began) * MONTH_SECONDS / 1e9

    Person.register(servers.url, "anna").create_list("Groceries")
    time.sleep(ROUND_SECONDS / 2)
    # A round may still have the survey that follows the edit.
    assert any((measured := gigabytes_a_month()) < 5 for _ in range(3)), measured
    print(f"measured: idle traffic to Redis: {measured:.1f} GB a month")
    output(servers.operate("ring", "status"))
