"""The Redis that scripts/up and compose start, with the shipped settings and users."""

import json
import os
import signal
import threading

import pytest
import redis
from api import PASSWORD, ask
from deployment import deployed
from programs import TODAY, output, run
from story import log_in
from waiting import eventually

READS = {
    "string": "GET",
    "hash": "HGETALL",
    "set": "SMEMBERS",
    "list": "LRANGE 0 -1",
    "zset": "ZREVRANGE 0 -1 WITHSCORES",
    "stream": "XREVRANGE + -",
}
# Heartbeats, leases, replies and rate limits may expire during a restart.
FLEETING = tuple(f"larder:{kind}" for kind in ("alive:", "lease", "reply:", "limit:", "open:"))


def client(servers, user):
    password = (servers.home / "secrets" / f"redis-{user}").read_text().strip()
    port = servers.port("redis")
    return redis.Redis("127.0.0.1", port, username=user, password=password, protocol=2)


def anonymous(servers, *command):
    done = run("redis-cli", "-p", str(servers.port("redis")), *command)
    return (done.stdout + done.stderr).strip()


def contents(servers):
    """No user may read everything, so each key is read by one that may."""
    found = {}
    with client(servers, "gateway") as gateway, client(servers, "operator") as operator:
        for kind, read in READS.items():
            command, *arguments = read.split()
            for key in map(bytes.decode, operator.scan_iter(_type=kind)):
                if key.startswith(FLEETING) or key.endswith((":pause", ":stalled-check")):
                    continue
                try:
                    found[key] = gateway.execute_command(command, key, *arguments)
                except redis.exceptions.NoPermissionError:
                    found[key] = operator.execute_command(command, key, *arguments)
    return found


def test_all_keys_survive_a_stop_and_a_crash_and_nobody_is_logged_out():
    with deployed(TODAY) as servers:
        servers.up()
        servers.wait_serving()
        account = {"username": "anna", "password": PASSWORD}
        session = json.loads(ask(servers.url, "POST", "/v1/users", account)[2])
        anna = log_in(servers.url, "anna")
        output(servers.operate("jobs", "pause", "sync"))
        anna.add(anna.create_list("Groceries"), "milk")
        servers.stop(*servers.services())
        before = contents(servers)
        for prefix in "larder:session:", "larder:placement", "bull:sync:wait":
            assert any(key.startswith(prefix) for key in before), prefix

        for signal in "TERM", "KILL":
            servers.shell('stop redis "$1"; start_redis', signal)
            assert contents(servers) == before

        servers.down()
        servers.up()
        token = {"refreshToken": session["refreshToken"]}
        status, _, body = ask(servers.url, "POST", "/v1/sessions/refresh", token)
        assert status == 200, body


def last_write_cut_off(data):
    return data[:-3]


def unknown_command(data):
    return data.replace(b"SET", b"SXT", 1)


def zeroed_block(data):
    return data[:20] + bytes(20) + data[40:]


@pytest.mark.parametrize(
    ("file", "damage", "kept"),
    [
        ("*.incr.aof", last_write_cut_off, b"1"),
        ("*.incr.aof", unknown_command, None),
        ("*.incr.aof", zeroed_block, None),
        ("*.base.rdb", zeroed_block, None),
        ("*.manifest", zeroed_block, None),
    ],
)
def test_redis_starts_with_a_damaged_file_and_keeps_it(file, damage, kept):
    with deployed(TODAY) as servers:
        servers.shell("start_redis")
        with client(servers, "gateway") as gateway:
            for key in "first", "last":
                gateway.execute_command("SET", f"larder:claim:{key}", "1")
        servers.shell("stop redis TERM")
        folder = servers.home / "redis"
        (path,) = folder.glob(f"appendonlydir/{file}")
        damaged = damage(path.read_bytes())
        path.write_bytes(damaged)

        servers.shell("start_redis")
        with client(servers, "gateway") as gateway:
            assert gateway.get("larder:claim:first") == kept
        aside = [found.read_bytes() for found in folder.glob(f"damaged-*/{file}")]
        assert aside == ([] if kept else [damaged])


def test_keys_survive_each_change_between_snapshots_and_the_append_only_file():
    with deployed(TODAY) as servers:
        folder, keys = servers.home / "redis", []
        for number, hours in enumerate([0, 24, 24, 0, 0, 24]):
            servers.shell(f"LARDER_REDIS_SAVE_HOURS={hours} start_redis")
            keys.append(f"larder:claim:{number}")
            with client(servers, "gateway") as gateway:
                gateway.execute_command("SET", keys[-1], "1")
                assert all(map(gateway.get, keys))
            servers.shell("stop redis TERM")
            assert os.listdir(folder) == ["snapshot.rdb" if hours else "appendonlydir"]

        damaged = zeroed_block((folder / "snapshot.rdb").read_bytes())
        (folder / "snapshot.rdb").write_bytes(damaged)
        servers.shell("LARDER_REDIS_SAVE_HOURS=24 start_redis")
        assert [found.read_bytes() for found in folder.glob("damaged-*/*.aof")] == [damaged]


def test_a_wrong_setting_of_redis_is_named():
    with deployed(TODAY, LARDER_REDIS_SAVE_HOURS="daily") as servers:
        assert "from 0 to 99, not daily" in servers.shell("(start_redis) 2>&1 || true")


def test_a_crash_back_to_a_snapshot_loses_no_edit_and_revives_no_session():
    with deployed(TODAY, LARDER_REDIS_SAVE_HOURS="24") as servers:
        servers.up()
        servers.wait_serving()
        account = {"username": "anna", "password": PASSWORD}
        ended = json.loads(ask(servers.url, "POST", "/v1/users", account)[2])
        servers.down()
        servers.up()
        servers.wait_serving()
        anna = log_in(servers.url, "anna")
        groceries = anna.create_list("Groceries")
        anna.add(groceries, "milk")
        anna.call("DELETE", "/sessions/others")

        servers.stop(*servers.services())
        servers.shell("stop redis KILL")
        servers.up()
        servers.wait_serving()
        assert anna.names(groceries) == ["milk"]
        token = {"refreshToken": ended["refreshToken"]}
        assert ask(servers.url, "POST", "/v1/sessions/refresh", token)[0] == 401


def test_a_stranger_can_only_ping_also_while_redis_starts():
    with deployed(TODAY) as servers:
        servers.shell("await() { :; }; start_redis")
        answers = set()

        def is_open():
            answers.add(anonymous(servers, "set", "key", "value").split()[0])
            return anonymous(servers, "ping") == "PONG"

        eventually(is_open, "Redis answers a health check", 60)
        assert "OK" not in answers
        for command in "get key", "set key value", "keys *", "acl list", "config get *", "multi":
            assert anonymous(servers, *command.split()).startswith("NOPERM"), command


def test_a_refused_replay_in_a_log_fails_a_test():
    with pytest.raises(AssertionError, match="redis: .*-NOPERM"), deployed(TODAY) as servers:
        (servers.home / "logs").mkdir()
        (servers.home / "logs" / "redis.log").write_text(
            "sending an error to its AOF-loading-client: '-NOPERM ACLs rules changed'"
        )


def test_an_operator_command_waits_for_a_slow_connection():
    with deployed(TODAY) as servers:
        servers.up()
        servers.wait_serving()
        process = int((servers.home / "run" / "redis.pid").read_text().split()[0])
        variables = servers.operator_variables()
        os.kill(process, signal.SIGSTOP)
        wake = threading.Timer(1.8, os.kill, (process, signal.SIGCONT))
        wake.start()
        done = run(TODAY.bin / "larder", "ring", "status", variables=variables)
        wake.join()
        assert "not sent to Redis" not in done.stderr
        assert "s1" in done.stdout
