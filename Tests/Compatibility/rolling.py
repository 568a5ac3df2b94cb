"""Replaces the last release's services by today's, one at a time, under edits."""

from contextlib import closing
from pathlib import Path

from command_line import CommandLine
from deployment import Deployment, role
from live_client import PlainClient
from programs import PATIENCE_SECONDS, TODAY
from story import log_in
from traffic import Traffic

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
    with traffic.flowing():
        for service in servers.services():
            if service == "gateway":
                # Today's gateway would ask for this. Meanwhile it also meets the release's.
                traffic.larder = CommandLine(TODAY, larder.folder)
            _replace(servers, service, traffic)
            print(f"ok  {service} ran beside today's, and was replaced")
        servers.stop("redis")
        servers.up()
        _wait_working(servers, traffic, "bridge")
        print("ok  Redis was restarted by today's script")
    print(f"ok  {traffic.verify()}")


def _replace(servers: Deployment, service: str, traffic: Traffic) -> None:
    assert _program_folder(servers, service) != TODAY.bin.resolve(), f"{service} is not old"
    servers.shell(START_SPARE, role(service), str(PATIENCE_SECONDS))
    gateway = servers.address("spare") if service == "gateway" else servers.url
    bridge = "spare" if service == "bridge" else "bridge"
    traffic.route_to(servers.url, gateway)
    _wait_working(servers, traffic, "bridge", bridge)
    traffic.route_to(gateway)
    servers.stop(service)
    servers.up()
    traffic.route_to(servers.url)
    servers.stop("spare")
    assert _program_folder(servers, service) == TODAY.bin.resolve(), f"{service} is not new"
    _wait_working(servers, traffic, "bridge")


def _program_folder(servers: Deployment, service: str) -> Path:
    process = (servers.home / "run" / f"{service}.pid").read_text().split()[0]
    return Path(f"/proc/{process}/exe").readlink().parent


def _wait_working(servers: Deployment, traffic: Traffic, *bridges: str) -> None:
    """Edits are acknowledged, and each of the bridges passes them on."""
    traffic.wait_progress()
    for bridge in bridges:
        url = f"ws://127.0.0.1:{servers.port(bridge)}/v1/live"
        with closing(PlainClient(url, traffic.person.token)) as client:
            client.receive("ready")
            client.send("follow", [{"list": traffic.list}])
            client.receive("change")
