"""A deployment whose Redis and Postgres are a provider's: far away, and with limits."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import redis
from delay import DelayingProxy
from deployment import Deployment, deployed
from existing import plain_redis, postgres
from programs import Build

# Redis Cloud's free plan. One more connection is the test's own.
FREE_PLAN = {"maxclients": 31, "maxmemory": 30_000_000}
# The manual's settings for it, but with as many storage-replicas as Compose starts.
FREE_PLAN_SETTINGS = {
    "LARDER_STORAGE_REPLICAS": "3",
    "LARDER_REDIS_MEGABYTES": "30",
    "LARDER_PYTHON_WORKER_NAMES": "false",
}


@dataclass
class Hosted:
    servers: Deployment
    # It does not go through the proxy.
    redis: redis.Redis
    to_redis: DelayingProxy
    to_postgres: DelayingProxy

    def connections(self) -> int:
        return int(self.redis.info("clients")["connected_clients"]) - 1

    def stop_services(self) -> None:
        self.servers.stop(*(name for name in self.servers.services() if name != "hosted"))


@contextmanager
def hosted(
    build: Build, plan: dict[str, int] | None = None, seconds: float = 0.0, **settings: str
) -> Iterator[Hosted]:
    """The services run, `seconds` away from both servers each way."""
    with deployed(build, LARDER_PASSWORD_COST="10", **settings) as servers:
        url, client = plain_redis(servers, "hosted")
        for name, value in (plan or {}).items():
            client.config_set(name, value)
        with (
            DelayingProxy(url, seconds) as to_redis,
            DelayingProxy(postgres(servers), seconds) as to_postgres,
        ):
            servers.settings["LARDER_REDIS_URL"] = to_redis.url
            servers.settings["LARDER_POSTGRES_URLS"] = to_postgres.url
            made = Hosted(servers, client, to_redis, to_postgres)
            try:
                servers.up()
                servers.wait_serving()
                yield made
            finally:
                made.stop_services()
