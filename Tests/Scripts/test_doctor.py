"""Each check of `larder doctor`, with its fault."""

import json
import os
import signal
import time

import pytest
from api import Person, Refused, ask
from deployment import deployed
from existing import logged, plain_redis, saved, sql
from programs import TODAY, output, run
from waiting import eventually

SHARDS = [f"shard_s{number}" for number in range(1, 7)]


def pause():
    """The gateway limits how often it is checked."""
    time.sleep(0.7)


@pytest.fixture(scope="module")
def both():
    with deployed(TODAY) as servers:
        servers.settings["LARDER_REDIS_URL"], redis = plain_redis(servers, "own")
        servers.up()
        servers.wait_serving()
        yield servers, redis


@pytest.fixture
def servers(both):
    """Each test begins and ends without a fault."""
    yield both[0]
    eventually(lambda: not faults(both[0]), "all is well again", 60, pause)
    eventually(lambda: health(both[0]) == 200, "the health check passes", 60)


def health(servers):
    return ask(servers.url, "GET", "/v1/health")[0]


def checks(servers, *options):
    done = servers.operate("doctor", "--json", *options)
    report = json.loads(done.stdout)
    assert done.returncode == (0 if report["healthy"] else 1)
    assert all(("advice" in check) == (check["state"] != "ok") for check in report["checks"])
    return {check["name"]: check for check in report["checks"]}


def faults(servers):
    return [name for name, check in checks(servers).items() if check["state"] == "fault"]


def finds(servers, name, state, text):
    def found():
        check = checks(servers)[name]
        assert check["state"] == state and text in check["finding"], check
        return True

    eventually(found, f"{name} is {state}", 60, pause)


def restart(servers, name):
    servers.stop(name)
    servers.up()


def test_only_administrators_may_ask_and_they_are_told_the_same(servers):
    first, second = Person.register(servers.url, "anna"), Person.register(servers.url, "ben")
    assert servers.operate("users", "promote", first.username, "--as-operator").returncode == 0
    names = [check["name"] for check in first.call("POST", "/admin/checks")["checks"]]
    assert list(checks(servers)) == [*names, "address", "https", "websocket"]
    with pytest.raises(Refused, match="administrators"):
        second.call("POST", "/admin/checks")
    assert "ok       write       An edit was saved" in servers.operate("doctor").stdout


def test_the_age_of_the_last_backup(servers, tmp_path):
    finds(servers, "backup", "warning", "No backup")
    then = int(time.time() - 72.5 * 3600) * 1000
    sql(servers, f"comment on schema shard_s1 is 'Backed up at {then}'")
    finds(servers, "backup", "fault", "72 h old")
    output(servers.operate("backup", tmp_path))
    finds(servers, "backup", "warning", "less than 1 h old. All recent backups are on the server")


def test_durability(servers):
    for setting in "fsync", "full_page_writes":
        sql(servers, f"alter system set {setting} = off")
    sql(servers, "select pg_reload_conf()")
    finds(servers, "durability", "fault", "fsync and full_page_writes off")
    sql(servers, "alter system reset all")
    sql(servers, "select pg_reload_conf()")


def test_failing_commits_are_told_by_doctor_ring_status_and_readiness(servers):
    anna = Person.register(servers.url, "anna")
    groceries = anna.create_list("Groceries")
    refuse = "returns trigger language plpgsql as $$ begin raise disk_full; end $$"
    sql(servers, f"create function refuse() {refuse}")
    trigger = "create trigger refuse before insert on {}.operation execute function refuse()"
    sql(servers, ";".join(map(trigger.format, SHARDS)))
    finds(servers, "commits", "fault", "53100")
    assert checks(servers)["write"]["state"] == "fault"
    eventually(lambda: health(servers) == 503, "the health check fails", 60)
    status = servers.operate("ring", "status")
    assert status.returncode == 1 and "Commits fail on" in status.stdout
    ready = run("curl", "-si", f"{servers.address('storage-replica-1-health')}/readyz").stdout
    assert " 503 " in ready and "53100" in ready
    sql(servers, "drop function refuse cascade")
    saved(anna, groceries, "milk")


def test_without_a_router_and_then_with_an_evicting_redis(servers, both):
    servers.stop("ring-router")
    assert faults(servers) == ["services", "write", "read", "live"]
    both[1].config_set("maxmemory-policy", "allkeys-lru")
    servers.up()
    finds(servers, "eviction", "fault", "allkeys-lru")
    assert "allkeys-lru" in servers.operate("ring", "status").stdout
    logged(servers, "ring-router", "allkeys-lru")
    both[1].config_set("maxmemory-policy", "noeviction")
    restart(servers, "ring-router")


def test_a_redis_that_does_not_answer_is_named(servers, both):
    process = both[1].info("server")["process_id"]
    os.kill(process, signal.SIGSTOP)
    try:
        found = checks(servers)
    finally:
        os.kill(process, signal.SIGCONT)
    assert "The gateway cannot use Redis" in found["services"]["finding"], found
    assert "proxy" not in found["websocket"]["advice"], found


def test_live_updates_that_do_not_arrive(servers):
    output(servers.operate("jobs", "pause", "sync"))
    assert faults(servers) == ["live"]
    output(servers.operate("jobs", "resume", "sync"))


def test_a_wrong_clock_and_an_older_version(servers, both):
    start = 'FAKETIME=+1h FAKETIME_DONT_FAKE_MONOTONIC=1 LD_PRELOAD="$1" start ahead "$BIN/$2"'
    servers.shell(start, "/usr/$LIB/faketime/libfaketimeMT.so.1", "sync-batcher")
    finds(servers, "clocks", "fault", "3600 s ahead")
    servers.shell("stop ahead KILL")
    facts = json.loads(both[1].get(both[1].keys("larder:alive:ring-router-*:facts")[0]))
    both[1].set("larder:alive:ring-router-old:facts", json.dumps({**facts, "version": "0.0.1"}))
    both[1].set("larder:alive:ring-router-old", "there")
    both[1].hset("larder:instances", "ring-router-old", "ring-router 0 ")
    finds(servers, "versions", "warning", "0.0.1")
    both[1].delete("larder:alive:ring-router-old", "larder:alive:ring-router-old:facts")


def test_a_wrong_public_address_and_a_gateway_that_is_not_there(servers):
    here, wrong = f"127.0.0.2:{servers.port('second')}", f"127.0.0.3:{servers.port('closed')}"
    options = "--server", f"http://{here}"
    assert "cannot be reached" in checks(servers, *options)["services"]["finding"]
    start = '. "$LARDER_HOME/environment"; start second "$BIN/gateway" --listen "$1" "${@:2}"'
    servers.shell(start, here, "--public-url", f"http://{wrong}")
    eventually(lambda: "write" in checks(servers, *options), "it answers", 60, pause)
    found = checks(servers, *options)
    states = [found[name]["state"] for name in ("address", "https", "websocket")]
    assert states == ["fault", "warning", "fault"]
    servers.stop("second")
