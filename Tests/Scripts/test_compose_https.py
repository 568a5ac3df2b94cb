"""Whom a gateway trusts behind compose's Caddy, and where Caddy gets its certificate."""

import ipaddress
import json
import os
import subprocess

import pytest
from programs import TODAY

COMPOSE = TODAY.root / "compose"


def route(network, router="0.0.0.0"):
    """A line of /proc/net/route."""
    network = ipaddress.ip_network(network)
    addresses = network.network_address, ipaddress.ip_address(router), network.netmask
    to, by, mask = (address.packed[::-1].hex().upper() for address in addresses)
    return f"eth0\t{to}\t{by}\t0003\t0\t0\t0\t{mask}\t0\t0\t0\n"


def neighbours(routes, *own):
    command = ["bash", "-c", '. ./trust-neighbours; neighbours "$@"', "bash", *own]
    table = "Iface\tDestination\n" + "".join(routes)
    return subprocess.run(command, cwd=COMPOSE, input=table, capture_output=True, text=True)


@pytest.mark.parametrize(
    ("network", "host", "own"),
    [
        ("10.89.3.0/24", "10.89.3.1", "10.89.3.7"),
        ("192.168.16.0/20", "192.168.16.1", "192.168.31.9"),
    ],
)
def test_the_network_is_trusted_without_the_sources_of_published_ports(network, host, own):
    done = neighbours([route("0.0.0.0/0", host), route(network)], own, "fd00::7")
    trusted = {a for part in done.stdout.strip().split(",") for a in ipaddress.ip_network(part)}
    assert trusted == {a for a in ipaddress.ip_network(network) if str(a) not in (host, own)}


def test_among_several_networks_none_is_trusted():
    routes = [route("0.0.0.0/0", "10.1.0.1"), route("10.1.0.0/24"), route("10.2.0.0/24")]
    done = neighbours(routes, "10.1.0.2", "10.2.0.2")
    assert (done.returncode, done.stdout) == (1, "")


@pytest.fixture
def start_caddy(tmp_path):
    """Runs larder-caddy with a Caddy that prints its configuration in place of serving it."""
    adapt = f'PATH="${{PATH#*:}}" exec caddy adapt --config "{COMPOSE}/caddy/Caddyfile"'
    (tmp_path / "caddy").write_text(f"#!/bin/sh\n{adapt}\n")
    (tmp_path / "caddy").chmod(0o755)

    def started(domain, certificate=""):
        environment = {
            "PATH": f"{tmp_path}:{os.environ['PATH']}",
            "XDG_DATA_HOME": tmp_path,
            "XDG_CONFIG_HOME": tmp_path,
            "LARDER_DOMAIN": domain,
            "LARDER_CERTIFICATE": certificate,
        }
        script = COMPOSE / "caddy" / "larder-caddy"
        return subprocess.run([script], env=environment, capture_output=True, text=True)

    return started


@pytest.mark.parametrize(
    ("domain", "certificate", "is_local"),
    [
        ("lists.example.org", "", False),
        ("lists.example.org", "local", True),
        ("nas", "", True),
        ("NAS.local", "", True),
        ("192.168.1.20", "", True),
    ],
)
def test_the_name_chooses_the_authority(start_caddy, domain, certificate, is_local):
    done = start_caddy(domain, certificate)
    assert done.returncode == 0, done.stderr
    configuration = json.dumps(json.loads(done.stdout))
    assert ('"module": "internal"' in configuration) == is_local
    assert ("/root.crt" in configuration) == is_local


@pytest.mark.parametrize(
    ("domain", "certificate", "reason"),
    [
        ("", "", "LARDER_DOMAIN must be"),
        ("nas.test:8443", "", "LARDER_DOMAIN must be"),
        ("nas.test", "mine", "must be public or local"),
    ],
)
def test_a_wrong_setting_is_named(start_caddy, domain, certificate, reason):
    done = start_caddy(domain, certificate)
    assert done.returncode == 1
    assert reason in done.stderr
