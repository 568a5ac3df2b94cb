import subprocess
import time

import pytest
from checkout import Checkout
from faults import KINDS
from host import Host
from network import Network
from three_machines import deploy, is_well
from traffic import ITEM


def pytest_addoption(parser):
    parser.addoption("--seed", nargs="+", type=int, default=[int(time.time())])
    parser.addoption("--rounds", type=int, default=60)
    parser.addoption("--kinds", nargs="+", choices=list(KINDS))
    parser.addoption("--release")


@pytest.fixture(scope="session")
def cables():
    return Network([1, 2, 3, 4, 9], ITEM)


@pytest.fixture
def network(cables):
    yield cables
    for faults in cables.cut, cables.closed, cables.dropped, cables.unconnectable:
        faults.clear()


@pytest.fixture
def hosts(request, network, checkout):
    """Three machines that serve, each with a small disk of its own."""
    made = [Host(machine) for machine in deploy(checkout, request.config.option.release)]
    for host in made:
        request.addfinalizer(host.unmount_disk)
        containers = host.checkout.containers()
        host.stop(*containers)
        host.mount_disk()
        host.start(*containers)
        is_well(host.checkout)
    return made


@pytest.fixture
def checkout(tmp_path):
    made = {}

    def on(host):
        if host not in made:
            made[host] = Checkout(host, tmp_path)
        return made[host]

    yield on
    for each in made.values():
        each.destroy()


@pytest.fixture
def start(tmp_path):
    """Starts a server that ends with the test."""
    started = []

    def server(*command, **options):
        with (tmp_path / f"{command[0]}.log").open("a") as log:
            started.append(
                subprocess.Popen(command, cwd=tmp_path, stdout=log, stderr=log, **options)
            )

    yield server
    for process in started:
        process.kill()
        process.wait()


@pytest.fixture
def proxy(start, tmp_path):
    """Starts Caddy with a site for lists.example.org, and returns its address."""

    def caddy(site):
        url = "http://127.0.0.1:18000"
        (tmp_path / "Caddyfile").write_text(
            "{\nadmin off\n}\n" + site.replace("lists.example.org", url)
        )
        start("caddy", "run", env={"HOME": str(tmp_path)})
        ask = (
            f"curl -fso /dev/null --retry 30 --retry-delay 1 --retry-connrefused {url}/v1/endpoints"
        )
        subprocess.check_call(ask.split())
        return url

    return caddy
