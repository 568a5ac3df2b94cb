"""A new version of the app is released while tabs with the old one are open. They keep working and
offer to reload, or reload by themselves if the server no longer syncs with them."""
import pytest
from playwright.sync_api import expect
from proxies import FRONTS
from stack import WEB_ROOT
from updates import later_version

pytestmark = pytest.mark.first_visit

# Keeps several requests to the API under way for as long as the page lives. Resolves at the first
# answer.
KEEP_ASKING = """() => new Promise((resolve) => {
    const ask = () => fetch("v1/endpoints", { cache: "no-store" }).then((answer) => answer.json()).then(() => { resolve(); ask(); });
    for (let count = 0; count < 4; count++) ask();
})"""
# Until it is loaded again, the page speaks a protocol that the server refuses.
SPEAK_FIRST_PROTOCOL = """() => {
    const send = fetch;
    globalThis.fetch = (address, options) => send(address, { ...options, headers: { ...options?.headers, "Larder-Protocol": "1" } });
}"""


@pytest.fixture
def stack(own_stack):
    yield own_stack
    own_stack.serve(WEB_ROOT)


@pytest.fixture
def address(request, stack, tmp_path):
    """The gateway's own, unless the test names a proxy."""
    if proxy := getattr(request, "param", None):
        with FRONTS[proxy](stack.url, tmp_path) as front:
            yield front.url
    else:
        yield stack.url


@pytest.fixture
def new_version(tmp_path):
    return later_version(tmp_path / "webapp")


def expect_version(page, version: str) -> None:
    expect(page.locator("html[data-version=new]")).to_have_count(1 if version == "new" else 0)


def offer_of(page):
    """Lets the browser look for an update. Returns the button that reloads into the new version."""
    page.evaluate("async () => { await (await navigator.serviceWorker.ready).update(); }")
    notice = page.get_by_role("region", name="Notifications").locator(".toast", has_text="A new version of Larder is ready")
    expect(notice).to_be_visible()
    return notice.get_by_role("button", name="Reload")


def test_an_old_tab_goes_on_after_an_update_and_offers_to_reload_into_it(device, stack, new_version, person, groceries):
    """Edits made in the old tab are still there after the reload. The new version
    also opens offline."""
    device.expects_no_server()
    page = device.page
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    device.wait_installed()

    stack.serve(new_version)
    offer = offer_of(page)
    expect_version(page, "old")
    device.add("coffee")
    device.wait_saved(within=40)
    assert "coffee" in person.names(groceries)
    device.add("tea")
    offer.click()
    expect_version(page, "new")
    device.wait_names("milk", "bread", "apples", "coffee", "tea")

    device.go_offline()
    page.reload()
    device.wait_names("milk", "bread", "apples", "coffee", "tea")
    expect_version(page, "new")


def test_a_tab_that_stays_in_the_old_version_works_without_a_network_too(device, stack, new_version, groceries):
    """The old version keeps working, also offline, until the person chooses to reload."""
    device.expects_no_server()
    device.open_list(groceries)
    device.wait_installed()
    stack.serve(new_version)
    offer_of(device.page)
    device.go_offline()
    device.page.reload()
    device.wait_names("milk", "bread", "apples")
    expect_version(device.page, "old")
    device.add("coffee")


def test_a_tab_left_in_the_old_version_goes_on_beside_a_tab_in_the_new_one(device, stack, new_version, person, groceries):
    """One of two tabs reloads into the new version. Edits still reach the other tab and the server
    from both, and the old tab can be reloaded at any time."""
    device.expects_no_server()
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_installed()
    old, new = device.page, device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=new)
    stack.serve(new_version)
    offer_of(new).click()
    expect_version(new, "new")
    expect_version(old, "old")
    device.add("coffee", page=old)
    device.add("tea", page=new)
    for page in old, new:
        device.wait_names("milk", "bread", "apples", "coffee", "tea", page=page)
        device.wait_saved(page, within=40)
    assert sorted(person.names(groceries)) == ["apples", "bread", "coffee", "milk", "tea"]
    old.reload()
    expect_version(old, "new")
    device.wait_names("milk", "bread", "apples", "coffee", "tea", page=old)


def test_tabs_that_the_server_refuses_update_by_themselves_once_nothing_is_typed(device, stack, new_version, person, groceries):
    device.expects_no_server()
    device.expects("status of 426")
    device.open_list(groceries).wait_installed()
    typing, idle = device.page, device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=idle)
    box = typing.locator("main input[role=combobox]")
    box.fill("cof")
    stack.serve(new_version)
    for page in typing, idle:
        page.evaluate(SPEAK_FIRST_PROTOCOL)
    device.add("tea", page=idle)

    expect(idle.locator("html[data-version=new]")).to_be_attached(timeout=60_000)
    idle.evaluate("globalThis.isUpdatedPage = true")
    expect(typing.get_by_text("too old for the server")).to_be_visible()
    expect_version(typing, "old")
    expect(box).to_have_value("cof")
    assert "tea" not in person.names(groceries)

    box.fill("coffee")
    box.press("Enter")
    expect(typing.locator("html[data-version=new]")).to_be_attached(timeout=60_000)
    for page in typing, idle:
        device.wait_names("milk", "bread", "apples", "tea", "coffee", page=page)
        device.wait_saved(page, within=40)
    assert sorted(person.names(groceries)) == ["apples", "bread", "coffee", "milk", "tea"]
    assert idle.evaluate("globalThis.isUpdatedPage"), "a tab with the server's version does not reload"


@pytest.mark.parametrize("address", [None, "nginx-subpath"], ids=["root", "subpath"], indirect=True)
def test_reload_leads_to_the_new_version_while_another_tab_keeps_asking_the_server(device, stack, new_version, person, groceries):
    """Chromium stops the old service worker before it activates the new one. A request that
    reached the old one meanwhile would start it again, and the new one would go on waiting."""
    device.expects_no_server()
    device.expects("status of 502")  # from the proxy, while the gateway restarts
    device.open_list(groceries)
    device.wait_installed()
    busy, page = device.page, device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=page)
    stack.serve(new_version)
    offer = offer_of(page)
    busy.evaluate(KEEP_ASKING)
    device.add("tea", page=page)
    offer.click()
    expect(page.locator("html[data-version=new]")).to_be_attached(timeout=8_000)
    device.wait_names("milk", "bread", "apples", "tea", page=page)
    device.wait_saved(page, within=40)
    assert "tea" in person.names(groceries)
