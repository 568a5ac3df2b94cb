"""Redis' keys as JSON. Bytes are written as Latin-1 text."""

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from deployment import Deployment
from programs import PATIENCE_SECONDS
from redis import Redis

# Earlier entries have been read, and would be most of a fixture.
STREAM_ENTRIES_MAX = 2
# A number this close to the time of the dump is taken for a time.
NEAR_MILLISECONDS = 400 * 86_400_000
# Bull scores a delayed job with its time multiplied by this.
DELAYED_SCALE = 4096

START = """
mkdir -p "$LARDER_HOME/redis"
start redis redis-server --bind 127.0.0.1 --port "$(port redis)" --dir "$LARDER_HOME/redis" \
  --appendonly yes --save ''
await "$1" Redis redis-cli -e -p "$(port redis)" ping
"""


def now_milliseconds() -> int:
    return time.time_ns() // 1_000_000


def connect(url: str) -> Any:
    return Redis.from_url(url, encoding="latin-1", decode_responses=True, protocol=2)


@contextmanager
def plain_redis(servers: Deployment) -> Iterator[str]:
    """The URL of a Redis without users on the deployment's data folder. The shipped Redis has no
    user who may read or write every key."""
    servers.shell(START, str(PATIENCE_SECONDS))
    try:
        yield f"redis://127.0.0.1:{servers.port('redis')}"
    finally:
        servers.stop("redis")


def dump(url: str) -> list[dict[str, Any]]:
    keys = []
    with connect(url) as redis:
        for key in sorted(redis.scan_iter()):
            kind = redis.type(key)
            value = _read(redis, key, kind)
            if (ttl := redis.pttl(key)) != -2:  # it has not expired meanwhile
                keys.append({"key": key, "type": kind, "ttl": ttl, "value": value})
    return keys


def _read(redis: Any, key: str, kind: str) -> Any:
    match kind:
        case "hash":
            return redis.hgetall(key)
        case "list":
            return redis.lrange(key, 0, -1)
        case "set":
            return sorted(redis.smembers(key))
        case "zset":
            return dict(redis.zrange(key, 0, -1, withscores=True))
        case "stream":
            groups = redis.xinfo_groups(key)
            return {
                "entries": redis.xrevrange(key, count=STREAM_ENTRIES_MAX)[::-1],
                "groups": {group["name"]: group["last-delivered-id"] for group in groups},
            }
        case _:
            return redis.get(key)


def load(url: str, keys: list[dict[str, Any]], dumped_milliseconds: int) -> None:
    """Moves times and expiry forward by the dump's age, as if it had been made just now."""
    age = now_milliseconds() - dumped_milliseconds

    def moved(value: str | float) -> str | float:
        if isinstance(value, str) and not value.isdecimal():
            return value
        for scale in 1, DELAYED_SCALE:
            if abs(int(value) // scale - dumped_milliseconds) < NEAR_MILLISECONDS:
                return int(value) + age * scale
        return value

    def renamed(name: str) -> str:
        """The id of a schedule's job ends in its time."""
        return re.sub(r"(repeat:\w+:)(\d+)$", lambda job: f"{job[1]}{moved(job[2])}", name)

    with connect(url) as redis:
        for found in keys:
            key, value = renamed(found["key"]), found["value"]
            if found["type"] in ("hash", "zset"):
                value = {renamed(name): moved(each) for name, each in value.items()}
            if key.startswith("larder:session:") and "generation" in value:
                # The shards have the original expiry, which only a later generation replaces.
                value["generation"] = int(value["generation"]) + 1
            _write(redis, key, found["type"], value)
            if found["ttl"] >= 0:
                redis.pexpire(key, found["ttl"])


def _write(redis: Any, key: str, kind: str, value: Any) -> None:
    match kind:
        case "hash":
            redis.hset(key, mapping=value)
        case "list":
            redis.rpush(key, *value)
        case "set":
            redis.sadd(key, *value)
        case "zset":
            redis.zadd(key, value)
        case "stream":
            for entry, fields in value["entries"]:
                redis.xadd(key, fields, id=entry)
            for group, delivered in value["groups"].items():
                redis.xgroup_create(key, group, delivered, mkstream=True)
        case _:
            redis.set(key, value)
