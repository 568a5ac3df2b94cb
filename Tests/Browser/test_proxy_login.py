"""A proxy with a log-in of its own, which runs out. It is nginx with `auth_request`, and its log-in
page is at another origin."""

import time
from collections.abc import Iterator
from pathlib import Path

import profile_copy as profile
import pytest
from api import Person
from conftest import OpenDevice
from device import Device
from playwright.sync_api import Locator, Page, expect
from proxies import HOME_SERVER, SUBPATH, example, nginx, plain
from stack import Stack, free_port
from two_tabs import GROCERIES

# Pages are always sent to the log-in. Requests of scripts get REFUSAL.
GATE = """
    location = /gate {
        internal;
        if ($cookie_gate = open) { return 204; }
        return 401;
    }
    location @closed {
        default_type application/json;
        if ($http_sec_fetch_mode != navigate) { return REFUSAL; }
        return 302 PORTAL/?https://$http_host$request_uri;
    }
    location /larder/ {
        auth_request /gate;
        error_page 401 = @closed;
"""
PORTAL = """
server {
    listen 127.0.0.1:PORT;
    location / { default_type text/html; return 200 '<a href="/in?$args">Pass the gate</a>'; }
    location /in { add_header Set-Cookie "gate=open; Path=/"; return 302 $args; }
}
"""
REFUSALS = {"302": "302 PORTAL/", "401": """401 '{"error": {"code": 401, "message": "Who?"}}'"""}
LONG_AGO = """(key) => localStorage.setItem(key, Number(localStorage.getItem(key)) - 3_600_000)"""


@pytest.fixture
def address(request: pytest.FixtureRequest, stack: Stack, tmp_path: Path) -> Iterator[str]:
    if request.param == "plain":
        front = plain(stack.url, tmp_path)
    else:
        port = free_port()
        gate = GATE.replace("REFUSAL", REFUSALS[request.param])
        gate = gate.replace("PORTAL", f"http://{HOME_SERVER}:{port}")
        site = example("nginx-subpath.conf").replace("location /larder/ {", gate)
        front = nginx(stack.url, tmp_path, site + PORTAL.replace("PORT", str(port)), SUBPATH)
    with front as opened:
        yield opened.url


def pass_gate(page: Page) -> None:
    page.get_by_role("link", name="Pass the gate").click()
    expect(page.locator("#app")).to_be_attached()


def way_there(page: Page) -> Locator:
    return page.get_by_role("button", name="Log in there")


def arrive(open_device: OpenDevice, person: Person, path: str) -> Device:
    device = open_device(person, path, log_in=False)
    device.expects_no_server()
    # Once the gate has closed, the browser's own requests for the manifest and the icons fail too.
    device.expects("status of 40[14]", "[Mm]anifest", "img-src")
    pass_gate(device.page)
    device.wait_installed()
    return device


def session_of(device: Device) -> str:
    """The family of the refresh token. A refresh keeps it, and a new log-in has another."""
    database = f"{SUBPATH}#larder-{device.person.user}"
    return profile.rows(device.page, database, "device")[0]["refreshToken"].partition(".")[0]


@pytest.mark.parametrize("address", REFUSALS, indirect=True)
def test_the_app_leads_there_once_and_goes_on_with_its_session_and_its_edits(
    open_device: OpenDevice, address: str, person: Person, groceries: str
) -> None:
    """Somebody who does not log in there still has their lists, also an hour later."""
    device = arrive(open_device, person, f"/list/{groceries}").log_in()
    page = device.page
    device.wait_names(*GROCERIES)
    device.go_offline()
    device.check("milk")
    session = session_of(device)

    device.context.clear_cookies()
    device.go_online()
    expect(page.get_by_role("link", name="Pass the gate")).to_be_visible()
    page.clock.set_fixed_time(time.time() + 3600)
    device.open(f"/list/{groceries}")
    expect(way_there(page)).to_be_visible()
    device.wait_sync("Offline · 1 waiting")
    device.wait_checked("milk")

    way_there(page).click()
    pass_gate(page)
    device.wait_names(*GROCERIES)
    device.wait_saved()
    assert person.item(groceries, "milk")["checked"]
    assert (page.url, session_of(device)) == (f"{address}/list/{groceries}", session)
    expect(way_there(page)).to_have_count(0)


@pytest.mark.parametrize("address", ["302"], indirect=True)
def test_typed_text_stays_and_the_log_in_opens_in_another_tab(
    open_device: OpenDevice, person: Person, groceries: str
) -> None:
    """Before that, the log-in form comes from the service worker, and leads there too."""
    device = arrive(open_device, person, f"/list/{groceries}")
    page = device.page
    device.context.clear_cookies()
    page.reload(wait_until="commit")
    pass_gate(page)
    device.wait_installed()
    device.log_in().wait_names(*GROCERIES)
    page.evaluate(LONG_AGO, f"{SUBPATH}#larder.proxyLogin")
    device.wait_live()
    device.wait_saved()

    device.add_box().fill("half a wor")
    device.context.clear_cookies()
    device.checkbox("milk").click()
    with device.context.expect_page() as other:
        way_there(page).click()
    pass_gate(other.value)
    device.wait_names(*GROCERIES, page=other.value)
    page.evaluate("dispatchEvent(new Event('online'))")  # spares the pause before the next sync
    device.wait_saved()
    assert person.item(groceries, "milk")["checked"]
    expect(device.add_box()).to_have_value("half a wor")


@pytest.mark.parametrize("address", ["plain"], indirect=True)
def test_on_plain_http_a_captive_portal_does_not_take_the_lists_away(
    device: Device, groceries: str
) -> None:
    """The app could not be opened again."""
    device.open_list(groceries).wait_names(*GROCERIES)
    device.page.route(
        "**/v1/sync", lambda route: route.fulfill(status=302, headers={"Location": "/portal"})
    )
    device.checkbox("milk").click()
    with device.context.expect_page():
        way_there(device.page).click()
    device.add("tea")
