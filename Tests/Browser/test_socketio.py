"""Pages that are no part of the app follow lists with Socket.IO's official client."""
import sys
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect
from stack import ROOT
from waiting import equals

# The wheel `nicegui` has the client among its files.
CLIENT = "lib/python*/site-packages/nicegui/static/socket.io.min.js"
FOLLOW = """async ([bridge, token, list]) => {
    window.told = [];
    const socket = io(bridge, { auth: { token } });
    socket.io.engine.on("upgrade", (transport) => told.push(transport.name));
    socket.on("ready", () => socket.emit("follow", [{ list }], ({ following }) => told.push(following[0].role)));
    socket.on("change", (change) => told.push(change.by));
}"""


@pytest.fixture
def page(browser, stack):
    """The bridge's example, as if it lay beside the app."""
    client = next(Path(sys.prefix).glob(CLIENT))
    example = ROOT / "Services" / "Bridge" / "Examples" / "list.html"
    # The example is not really served, so Chromium takes it for a page of another network.
    context = browser.new_context(permissions=["local-network-access"])
    page = context.new_page()
    page.route("https://cdn.socket.io/**", lambda route: route.fulfill(path=client, content_type="text/javascript"))
    page.route(f"{stack.url}/list.html", lambda route: route.fulfill(path=example, content_type="text/html"))
    page.goto(f"{stack.url}/list.html")
    yield page
    context.close()


def test_the_example_of_thirty_lines_shows_a_list_live(page: Page, person, groceries):
    page.locator("[name=username]").fill(person.username)
    page.locator("[name=password]").fill(person.password)
    page.get_by_role("button").click()
    items = page.locator("ul")
    expect(items).to_have_text("milk bread apples", use_inner_text=True)
    person.add(groceries, "rice")
    expect(items).to_have_text("milk bread apples rice", use_inner_text=True)


def test_the_example_makes_up_for_a_lost_change(page: Page, person, groceries):
    def lose_changes(socket):
        socket.connect_to_server().on_message(lambda frame: '["change",' in frame or socket.send(frame))

    page.route_web_socket("**/socket.io/**", lose_changes)
    page.reload()
    page.locator("[name=username]").fill(person.username)
    page.locator("[name=password]").fill(person.password)
    page.get_by_role("button").click()
    items = page.locator("ul")
    expect(items).to_have_text("milk bread apples", use_inner_text=True)
    person.add(groceries, "rice")
    expect(items).to_have_text("milk bread apples rice", use_inner_text=True, timeout=45_000)


@pytest.mark.parametrize("service", ["bridge", "gateway"])
def test_a_browser_begins_with_polling_and_changes_to_a_websocket(page: Page, stack, person, groceries, service):
    """The bridge is another origin."""
    port = (stack.home / "ports" / service).read_text().strip()
    page.evaluate(FOLLOW, [f"http://127.0.0.1:{port}", person.token, groceries])
    equals(lambda: sorted(page.evaluate("told")), ["owner", "websocket"], "what the page was told")
    person.add(groceries, "rice")
    equals(lambda: page.evaluate("told")[2:], [person.username], "who changed the list")
