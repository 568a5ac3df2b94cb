"""One address is enough: by itself, and behind the proxies as compose/proxy sets them up."""

import json
import queue
import socket
from contextlib import contextmanager
from urllib.parse import urlsplit

import pytest
import redis
import requests
import socketio
import websocket
from api import Person, ask
from deployment import deployed
from programs import TODAY
from proxies import FRONTS, HOME_SERVER
from waiting import eventually


@pytest.fixture(scope="module")
def servers():
    with deployed(TODAY, LARDER_TRUSTED_PROXIES="127.0.0.1") as servers:
        servers.up()
        servers.wait_serving()
        yield servers


@pytest.fixture(autouse=True)
def name_on_loopback(monkeypatch):
    resolve = socket.getaddrinfo
    monkeypatch.setattr(
        socket,
        "getaddrinfo",
        lambda host, *rest, **more: resolve(
            "127.0.0.1" if host == HOME_SERVER else host, *rest, **more
        ),
    )
    monkeypatch.setenv("no_proxy", "*")


@pytest.mark.parametrize("name", FRONTS)
def test_links_and_live_updates_are_at_the_address_at_which_people_came(name, servers, tmp_path):
    anna = Person.register(servers.url, "anna")
    groceries = anna.create_list("Groceries")
    with FRONTS[name](servers.url, tmp_path) as front, requests.Session() as web:
        url, authority = front.url, front.authority
        web.trust_env, web.verify = False, str(authority) if authority else True
        web.headers["Authorization"] = f"Bearer {anna.token}"
        if name != "plain":
            web.headers["X-Forwarded-Prefix"] = "/only-the-proxy-may-say-this"
        invited = web.post(f"{url}/v1/lists/{groceries}/invitations", json={"role": "editor"})
        assert invited.json()["url"].startswith(f"{url}/join/")
        live = web.get(f"{url}/v1/endpoints").json()["live"]
        assert live == f"ws{url.removeprefix('http')}/v1/live"

        frames = websocket.create_connection(live, timeout=20, sslopt={"ca_certs": authority})
        for request, answer in (
            ({"token": anna.token}, "ready"),
            ({"follow": [{"list": groceries}]}, "following"),
        ):
            frames.send(json.dumps(request))
            assert answer in json.loads(frames.recv())
        changes = queue.Queue()
        polling = socketio.Client(http_session=web)
        polling.on("change", changes.put)
        polling.connect(
            url,
            auth={"token": anna.token},
            transports=["polling"],
            socketio_path=f"{urlsplit(url).path}/socket.io",
            wait_timeout=20,
        )
        try:
            polling.call("follow", [{"list": groceries}])
            anna.add(groceries, "milk")
            eventually(lambda: "milk" in str(changes.get(timeout=20)), "the poll has it", 20)
            eventually(lambda: "milk" in frames.recv(), "the WebSocket has it", 20)
        finally:
            polling.disconnect()
            frames.close()


@pytest.mark.parametrize(
    ("source", "host", "live"),
    [
        ("127.0.0.1", "a.test", "wss://b.test"),
        ("127.0.0.2", "a.test", "ws://a.test"),
        ("127.0.0.2", "[::1]:81", "ws://[::1]:81"),
        ("127.0.0.2", 'a.test/"><x', None),
    ],
)
def test_forwarded_headers_count_from_trusted_proxies_only(servers, source, host, live):
    headers = {"Host": host, "X-Forwarded-Host": "b.test, c.test", "X-Forwarded-Proto": "https"}
    body = ask(servers.url, "GET", "/v1/endpoints", headers=headers, source=source)[2]
    own = servers.url.replace("http", "ws")
    assert json.loads(body)["live"] == f"{live or own}/v1/live"


@contextmanager
def own_bridge(servers):
    """A socket that the gateway takes for the bridge `bridge-own`."""
    password = (servers.home / "secrets" / "redis-bridge").read_text().strip()
    port, alive = servers.port("redis"), "larder:alive:bridge-own"
    with (
        socket.create_server(("127.0.0.1", 0)) as door,
        redis.Redis("127.0.0.1", port, username="bridge", password=password, protocol=2) as bus,
    ):
        bus.set(f"{alive}:door", f"127.0.0.1:{door.getsockname()[1]} usual")
        bus.set(alive, "here")
        bus.hset("larder:instances", "bridge-own", "bridge 0 ")
        door.settimeout(20)
        try:
            yield door
        finally:
            bus.delete(alive)


def test_the_gateway_takes_no_more_than_the_other_end_does_and_loses_nothing(servers):
    request = b"GET /socket.io/?sid=bridge-own.1 HTTP/1.1\r\nHost: a.test\r\n\r\n"
    gateway = ("127.0.0.1", servers.port("gateway"))
    with own_bridge(servers) as door, socket.create_connection(gateway) as device:
        device.sendall(request)
        with door.accept()[0] as bridge:
            assert bridge.recv(1000) == request
            for sender, reader in (device, bridge), (bridge, device):
                sender.settimeout(1)
                reader.settimeout(20)
                sent = 0
                with pytest.raises(TimeoutError):
                    while sent < 200 << 20:
                        sent += sender.send(bytes(1 << 16))
                while sent > 0:
                    sent -= len(reader.recv(1 << 20) or pytest.fail("the connection has ended"))
                assert sent == 0
        assert device.recv(1) == b""


def test_configured_addresses_hold_and_the_gateway_listens_where_it_is_told():
    addresses = {"LARDER_PUBLIC_URL": "https://a.test", "LARDER_LIVE_URL": "wss://b.test/v1/live"}
    with deployed(TODAY, **addresses) as servers:
        servers.up("--listen=127.0.0.3")
        servers.wait_serving()
        url = servers.operator_variables()["LARDER_SERVER"]
        assert url == f"http://127.0.0.3:{servers.port('gateway')}"
        anna = Person.register(url, "anna")
        path = f"/lists/{anna.create_list('Groceries')}/invitations"
        assert anna.call("POST", path, {"role": "editor"})["url"].startswith("https://a.test/join/")
        assert anna.call("GET", "/endpoints")["live"] == addresses["LARDER_LIVE_URL"]
