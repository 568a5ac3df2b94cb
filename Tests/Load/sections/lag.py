"""Uses every route of a list, the bridge and the command line at the stated limits, and reports the
highest bucket of `larder_event_loop_lag_seconds` that each has filled in any service."""

import asyncio
import json
import re
import time
from collections import defaultdict
from contextlib import contextmanager
from datetime import UTC, datetime

import aiohttp
from api import ask
from harness import ORDERS, ROUNDS, Account, names, report

STACK = ORDERS.stacks[0]
LIST = "/v1/lists/{list}"
ITEM = LIST + "/items/{item}"
LINES = "\n".join(f"2 kg more {name}" for name in names(300))
lags = defaultdict(list)


def buckets(address):
    text = ask(f"http://{address}", "GET", "/metrics")[2].decode()
    found = re.findall(r'larder_event_loop_lag_seconds_bucket\{le="(.+)"\} (\d+)', text)
    return {float(bound) * 1e3: int(count) for bound, count in found}


@contextmanager
def watched(label):
    services = vars(STACK.health)
    before = {name: buckets(address) for name, address in services.items()}
    yield
    time.sleep(0.2)  # for the announcements
    highest = []
    for name, address in services.items():
        new = {bound: count - before[name][bound] for bound, count in buckets(address).items()}
        highest.append((max(new, key=new.get), name.rstrip("-123")))
    lags[label].append(max(highest))


class Driver:
    """Sends requests, and fills their paths with the ids that it has been given so far."""

    def __init__(self):
        self.other, self.owner = Account(STACK), Account(STACK)
        with watched("an import of 19,000 items"):
            self.ids = {"list": self.owner.fill(19_000), "user": self.other.person.user}

    def __call__(self, method, route, body=None, query="", by=None, **ids):
        self.ids |= ids
        with watched(f"`{method} {route}`"):
            answer = (by or self.owner).send(method, route.format(**self.ids) + query, body)
        return json.loads(answer) if answer.startswith(b"{") else None


def items(send):
    ids = [item["id"] for item in send("GET", LIST)["items"][:201]]
    for route in "/v1/lists", "/v1/storage", LIST + "/products", LIST + "/room":
        send("GET", route)
    send("GET", LIST + "/history", query="?limit=1000")
    send("PATCH", LIST, {"name": "n" * 500, "note": "n" * 10_000})
    send("POST", LIST + "/items", {"text": LINES})
    send("PATCH", ITEM, {"checked": True, "note": "n" * 10_000}, item=ids[0])
    photos(send)
    send("DELETE", ITEM)
    recipe = send("POST", "/v1/lists", {"name": "Stew", "kind": "recipe"})["id"]
    send("POST", LIST + "/transfer", {"to": recipe, "items": ids[1:]})
    send("POST", LIST + "/ingredients", {"recipe": recipe})
    send("DELETE", LIST + "/ingredients/{recipe}", recipe=recipe)
    shop = send("POST", LIST + "/shops", {"name": "Market"})["id"]
    send("PATCH", LIST + "/shops/{shop}", {"name": "Hall"}, shop=shop)
    send("DELETE", LIST + "/shops/{shop}")
    send("POST", LIST + "/items", {"name": "saffron", "checked": True})
    send("POST", LIST + "/clear", {})
    send("POST", LIST + "/shopping")
    send("POST", LIST + "/members", {"membersOf": recipe})


def photos(send):
    headers = bytes.fromhex("ffd8 ffc0000b080400040001011100 ffda0008010100003f00")
    photo = headers.ljust((256 << 10) - 2, b"U") + b"\xff\xd9"
    stored = send("PUT", ITEM + "/photo", photo)["photo"]
    for route in ITEM + "/photo", LIST + "/photos", LIST + "/photos/{photo}":
        send("GET", route, photo=stored)
    send("PUT", LIST + "/photos/{photo}", photo)
    send("DELETE", ITEM + "/photo")


def sharing(send):
    for _ in range(990):
        send.owner.person.invite(send.ids["list"])
    token = send("POST", LIST + "/invitations", {"role": "editor"})["token"]
    for method in "GET", "POST":
        send(method, "/v1/invitations/{token}", by=send.other, token=token)
    send("GET", LIST + "/members")
    send("PUT", LIST + "/members/{user}", {"role": "viewer"})
    link = send("POST", LIST + "/links", {"role": "editor"})
    send("POST", "/v1/links/join", {"token": link["token"]}, by=send.other)
    send("POST", "/v1/guests", {"token": link["token"], "name": "Guest"})
    send("GET", LIST + "/links")
    send("DELETE", LIST + "/links/{link}", link=link["id"])
    send("DELETE", LIST + "/members/{user}")


async def bridge(send):
    async with aiohttp.ClientSession() as session, session.ws_connect(STACK.live) as line:
        await line.send_json({"token": send.owner.person.token})
        with watched("an exact copy from the bridge"):
            await line.send_json({"follow": [{"list": send.ids["list"], "items": True}]})
            while not (await line.receive_json(timeout=30)).get("items", {}).get("version"):
                pass
        with watched("a push of 1,000 ticks, to a follower"):
            send.owner.larder("check", send.ids["list"], *names(2_000)[1_000:], "--offline")
            send.owner.larder("sync")
            while "change" not in await line.receive_json(timeout=30):
                pass


def accounts(send):
    with watched("a first sync of the list"):
        send.owner.larder("login", send.owner.person.username, device="second")
        send.owner.larder("sync", device="second")
    with watched("a body of 1 MiB without a login"):
        assert ask(STACK.url, "POST", "/v1/sessions", {"username": [0] * 340_000})[0] == 422
    send("GET", "/v1/openapi.json")
    send("DELETE", LIST)
    send("POST", "/v1/deletion", {"password": send.owner.person.password})


def many_lists():
    account = Account(STACK)
    with watched("an import of the baskets"):
        account.larder("import", ORDERS.baskets)
    with watched("a sync of the baskets"):
        account.larder("sync")
    with watched("`GET /v1/lists` of the baskets"):
        account.send("GET", "/v1/lists")


def main():
    for _ in ROUNDS:
        send = Driver()
        since = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        items(send)
        asyncio.run(bridge(send))
        send("GET", LIST + "/revert", query=f"?since={since}")
        send("POST", LIST + "/revert", {"since": since})
        sharing(send)
        accounts(send)
    if ORDERS.baskets:
        many_lists()
    for label, rounds in lags.items():
        lag, service = sorted(rounds)[len(rounds) // 2]
        report(f"{label} ({service})", [lag], "ms", most=10)
    for path, methods in json.loads(ask(STACK.url, "GET", "/v1/openapi.json")[2])["paths"].items():
        for method in methods.keys() - {"parameters"} if "/lists" in path else ():
            assert f"`{method.upper()} {path}`" in lags, f"{method} {path} was not used"


main()
