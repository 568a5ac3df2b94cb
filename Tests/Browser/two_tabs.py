"""Steps and checks for tests in which two tabs have the list of groceries open."""

from collections.abc import Callable

import profile_copy as profile
from api import Person
from device import Device, leaders
from playwright.sync_api import APIResponse, Page, Route
from proxies import HOME_SERVER
from waiting import equals, eventually

Tabs = tuple[Page, Page]
GROCERIES = ["milk", "bread", "apples"]


def hold_answer(page: Page, path: str) -> Callable[[], Callable[[], None]]:
    """Lets the tab's next request to `path` reach the server, and holds the answer back. Returns a
    function that waits for that, and which returns one that delivers the answer."""
    held: list[tuple[Route, APIResponse]] = []

    def hold(route: Route) -> None:
        # Only the browser knows the name of the home server.
        held.append((route, route.fetch(url=route.request.url.replace(HOME_SERVER, "127.0.0.1"))))

    page.route(f"**{path}", hold, times=1)

    def wait() -> Callable[[], None]:
        eventually(lambda: held, "it is answered", while_waiting=lambda: page.wait_for_timeout(20))
        route, answer = held[0]
        return lambda: route.fulfill(response=answer)

    return wait


def renew_session(device: Device, person: Person, page: Page, item: str) -> None:
    """Lets the access token run out, and adds an item, for which it has to be renewed."""
    device.expects(r"status of 401")
    profile.change_device_row(page, person.user, accessToken=f"expired before {item}")
    device.add(item, page=page)


def expect_everywhere(device: Device, person: Person, list_id: str, *added: str) -> None:
    """Both tabs and the server have each item once, and only one of the tabs syncs."""
    names = sorted([*GROCERIES, *added])
    for page in device.context.pages:
        device.wait_names(*names, page=page)
        device.wait_saved(page)
    assert sorted(person.names(list_id)) == names
    equals(lambda: [len(each) for each in leaders(device, person).values()], [1, 1], "one syncs")
