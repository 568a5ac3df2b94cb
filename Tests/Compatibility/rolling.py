"""Replaces the last release's services by today's, one at a time, under edits."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path

import leaving
from command_line import CommandLine
from deployment import Deployment, role
from live_client import PlainClient
from programs import PATIENCE_SECONDS, TODAY
from story import log_in
from traffic import TALLY_TARGET, Traffic

# The release's would take an item that has left for a listed one. They are replaced first, and in
# this order, so that each of them meets a gateway of today.
READERS_OF_ITEMS = ("gateway", "bridge", "sync-batcher", "storage-replica")
# Starts a further instance of a service as scripts/up would, on ports of its own.
START_SPARE = """
export LARDER_POSTGRES_URLS="${LARDER_POSTGRES_URLS:-$(postgres_url larder)}"
export LARDER_SIGNING_KEY="$LARDER_HOME/signing-key"
export LARDER_LISTEN="127.0.0.1:$(port spare)" LARDER_LIVE_LISTEN="127.0.0.1:$(port spare)"
export LARDER_HEALTH_LISTEN="127.0.0.1:$(port spare-health)" LARDER_REDIS_URL="$(redis_url "$1")"
start spare "$BIN/$1"
await "$2" "the spare $1" curl -fsS "http://$LARDER_HEALTH_LISTEN/readyz"
"""


def replace_services(servers: Deployment) -> None:
    larder = CommandLine(servers.build, servers.folder / "busy")
    larder("login", "anna", "--server", servers.url)
    traffic = Traffic(larder, log_in(servers.url, "anna"))
    servers.build = TODAY
    services = servers.services()
    readers = [each for reader in READERS_OF_ITEMS for each in services if role(each) == reader]
    others = [each for each in services if each not in readers]
    with traffic.flowing():
        with _spare(servers, "bridge"):
            _wait_working(servers, traffic, "spare")
        print("ok  today's bridge worked beside the release's other services")
        for service in *readers, *others:
            _replace(servers, service, traffic)
            print(f"ok  {service} ran beside today's, and was replaced")
        servers.stop("redis")
        servers.up()
        _wait_working(servers, traffic, "bridge")
        print("ok  Redis was restarted by today's script")
    print(f"ok  {traffic.verify()}")


@contextmanager
def _spare(servers: Deployment, service: str) -> Iterator[None]:
    servers.shell(START_SPARE, role(service), str(PATIENCE_SECONDS))
    yield
    servers.stop("spare")


def _replace(servers: Deployment, service: str, traffic: Traffic) -> None:
    assert _program_folder(servers, service) != TODAY.bin.resolve(), f"{service} is not old"
    gateway = servers.address("spare") if service == "gateway" else servers.url
    bridges = ["bridge", "spare"] if service == "bridge" else ["bridge"]
    with _spare(servers, service):
        traffic.route_to(servers.url, gateway)
        _wait_working(servers, traffic, *bridges)
        if service.removesuffix("-1") == role(service):
            leaving.is_shown_alike(
                replace(traffic.person, url=gateway),
                gateways=[servers.url, gateway],
                bridges=[_live_url(servers, bridge) for bridge in bridges],
                is_held=role(service) in READERS_OF_ITEMS,
            )
        if service == "gateway":
            traffic.update_command_line()
        traffic.route_to(gateway)
        servers.stop(service)
        servers.up()
        traffic.route_to(servers.url)
    assert _program_folder(servers, service) == TODAY.bin.resolve(), f"{service} is not new"
    _wait_working(servers, traffic, "bridge")


def _program_folder(servers: Deployment, service: str) -> Path:
    process = (servers.home / "run" / f"{service}.pid").read_text().split()[0]
    return Path(f"/proc/{process}/exe").readlink().parent


def _live_url(servers: Deployment, bridge: str) -> str:
    return f"ws://127.0.0.1:{servers.port(bridge)}/v1/live"


def _wait_working(servers: Deployment, traffic: Traffic, *bridges: str) -> None:
    """Edits are acknowledged, and each of the bridges passes them on."""
    traffic.wait_progress()
    for bridge in bridges:
        with closing(PlainClient(_live_url(servers, bridge), traffic.person.token)) as client:
            client.receive("ready")
            client.send("follow", [{"list": traffic.list}])
            what = client.receive("change", '"target"')["what"]
        targets = [each["value"] for each in what if each["field"] == "target"]
        assert targets == [TALLY_TARGET], f"{bridge} misreads an edit: {what}"
