"""What an idle Larder asks of a provider's Redis and Postgres."""

import re
import subprocess
import time

from api import Person
from existing import sql
from harness import RELEASE, ROUNDS, report
from hosted import hosted
from programs import TODAY

IDLE_SECONDS = 120 if len(ROUNDS) > 1 else 30


def idle(build):
    """Connections, Redis commands without and with those in scripts, and Postgres statements."""
    with hosted(build) as far:
        Person.register(far.servers.url, "bench").create_list("Groceries")
        sql(far.servers, "alter system set log_statement = 'all'")
        sql(far.servers, "select pg_reload_conf()")
        time.sleep(max(IDLE_SECONDS / 2, 70))
        connections = far.connections()
        log = far.servers.home / "logs/postgres.log"
        logged = log.stat().st_size
        port = str(far.servers.port("hosted"))
        monitor = "timeout", str(IDLE_SECONDS), "redis-cli", "-p", port, "monitor"
        commands = subprocess.run(monitor, capture_output=True).stdout.splitlines()[1:]
        statements = re.findall(rb"LOG: +(?:execute|statement)", log.read_bytes()[logged:])
    sent = [command for command in commands if b" lua] " not in command]
    counts = len(sent), len(commands), len(statements)
    return connections, *(count * 3_600 / IDLE_SECONDS for count in counts)


def main():
    connections, *ours = idle(TODAY)
    report("Redis connections under scripts/up", [connections], "connections", most=24)
    theirs = idle(RELEASE)[1:] if RELEASE else None
    rows = [
        ("Redis commands of an idle hour", 0.5),
        ("the same with the commands inside scripts", None),
        ("Postgres statements of an idle hour", 0.5),
    ]
    for index, (label, goal) in enumerate(rows):
        peer = ("the release", [theirs[index]], goal) if theirs else ()
        report(label, [ours[index]], "an hour", *peer)


if __name__ == "__main__":
    main()
