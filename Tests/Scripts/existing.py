"""Servers that an operator already has. They end with the deployment in whose home they run."""

import redis
from api import Refused
from waiting import eventually


def plain_redis(servers, name):
    """A Redis without users. Returns its URL and a client."""
    port = servers.port(name)
    folder = servers.folder / name
    folder.mkdir()
    options = "--bind", "127.0.0.1", "--port", str(port), "--dir", folder, "--save", ""
    servers.shell('start "$@"', name, "redis-server", *options, "--repl-diskless-sync-delay", "0")
    servers.shell('await 30 Redis redis-cli -e -p "$1" ping', str(port))
    return f"redis://127.0.0.1:{port}", redis.Redis("127.0.0.1", port, protocol=2)


def postgres(servers):
    """Starts the deployment's own Postgres alone, and returns its URL."""
    return servers.shell("own_home; start_postgres; postgres_url larder").strip()


def sql(servers, statement):
    return servers.shell('ask_postgres "$1" larder', statement).strip()


def logged(servers, name, text):
    log = servers.home / "logs" / f"{name}.log"
    eventually(lambda: text in log.read_text(), f"{name} logs “{text}”", 60)


def saved(person, list_id, name):
    """Adds an item, as soon as the servers take it."""

    def add():
        try:
            return name in person.names(list_id) or person.add(list_id, name)
        except Refused as refusal:
            raise AssertionError(refusal) from refusal

    eventually(add, f"{name} is saved", 90)
