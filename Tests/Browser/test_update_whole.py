"""An update is applied whole or not at all. scripts/test-app-update cuts after every request."""

import os
import random
import re

import pytest
from device import Device
from playwright.sync_api import expect
from test_update import stack as stack
from updates import (
    UPDATE,
    CountingRelay,
    Phone,
    clear_http_cache,
    force_reload,
    language_file,
    later_version,
    reload_into_update,
    runs,
    shown_keys,
)
from waiting import equals, eventually

pytestmark = pytest.mark.first_visit

RECORD_NO_LANGUAGE = """async () =>
    (await caches.open("larder.languages")).put("languages", Response.json([]))"""
STORED_SIZE = "async (path) => (await (await caches.match(path))?.blob())?.size"
VERSIONS = "async () => (await caches.keys()).filter((name) => name.startsWith('larder-')).length"


@pytest.fixture
def relay(stack):
    with CountingRelay(stack.url) as running:
        yield running


@pytest.fixture
def address(relay):
    return relay.url


@pytest.fixture
def later(tmp_path):
    return later_version(tmp_path / "webapp")


@pytest.fixture
def installed(device, groceries):
    device.expects_no_server()
    device.open_list(groceries).wait_installed()
    return device


def test_wherever_an_update_is_cut_the_app_opens_whole_and_later_fetches_only_the_rest(
    playwright, stack, relay, person, later, tmp_path
):
    phone = Phone(playwright, relay, person, tmp_path)
    stack.serve(later)
    # Releases up to 0.5.0 have not recorded their languages.
    assert phone.update(later, 1000, before="caches.delete('larder.languages')")[0]
    is_updated, requests = phone.update(later, 1000)
    assert is_updated
    assert set(re.findall(r"(\w+)-messages-", " ".join(requests))) == {"de", "en", "fr"}

    last = len(set(requests)) - 1
    chance = random.Random(os.environ.get("LARDER_TEST_SEED", "4711"))
    for cut in chance.randrange(1, last), last:
        is_updated, fetched = phone.update(later, cut)
        assert not is_updated
    again = set(phone.finish(later)) & set(fetched)
    assert not [path for path in again if path.startswith("/assets/")]


def test_a_file_that_a_proxy_has_cut_or_replaced_is_not_stored(installed, stack, relay, later):
    installed.expects("is not of this version|is not available")
    patterns = ["assets/rare-*.js", "assets/files-*.wasm", "assets/en-messages-*"]
    files = [next(later.glob(pattern)) for pattern in patterns]
    assets = {f"/assets/{file.name}": file for file in files}
    replaced = {}

    def answer(route):
        body = replaced.get(route.request.url.removeprefix(relay.url))
        if body:
            route.fulfill(body=body)
        else:
            route.continue_()

    installed.context.route(re.compile("/$|/assets/"), answer)
    stack.serve(later)
    for damaged in assets, {"/": later / "index.html"}:
        replaced = dict.fromkeys(damaged, b"Back soon")
        assert not installed.page.evaluate(UPDATE)
        replaced = {path: file.read_bytes()[:-20] for path, file in damaged.items()}
        assert not installed.page.evaluate(UPDATE)
    replaced = {}
    # The first call may join the browser's own check, which has got the damaged page.
    eventually(lambda: installed.page.evaluate(UPDATE), "the update is complete")
    for path, file in assets.items():
        assert installed.page.evaluate(STORED_SIZE, path) == file.stat().st_size


def test_a_failed_first_installation_and_cleared_caches_are_made_up_for(browser, relay):
    with browser.new_context(locale="en-GB") as context:
        refused = []
        context.route("**/files-*.wasm", lambda route: (refused.append(route), route.abort()))
        device = Device(context, relay.url, None, "visitor").open()
        page = device.page
        has_none = "async () => !await navigator.serviceWorker.getRegistration()"
        eventually(lambda: page.evaluate(has_none) and refused, "the installation fails")
        eventually(lambda: page.evaluate(has_none), "the browser gives it up")
        context.unroute_all()
        page.evaluate("dispatchEvent(new Event('online'))")
        device.wait_installed()

        page.evaluate(
            "async () => { for (const it of await caches.keys()) await caches.delete(it) }"
        )
        page.reload()
        eventually(lambda: page.evaluate(STORED_SIZE, "/"), "the app is stored again")
        relay.cut()
        clear_http_cache(device)
        page.reload()
        expect(page.get_by_label("User name")).to_be_visible()


@pytest.mark.parametrize("is_downloaded", [False, True])
def test_a_language_that_the_server_no_longer_has_comes_with_the_update(
    open_device, stack, relay, later, is_downloaded
):
    device = open_device(None)
    device.expects_no_server()
    device.expects("status of 404")
    device.wait_installed()
    stack.serve(later)
    page = device.page
    if is_downloaded:
        assert page.evaluate(UPDATE)
    page.get_by_label("User name").fill("half typed")
    page.get_by_label("Language").select_option("fr")
    expect(page.get_by_text("The language will change with the new version")).to_be_visible()
    expect(page.get_by_role("button", name="Reload")).to_be_visible()
    expect(page.get_by_label("User name")).to_have_value("half typed")
    french = [f"/assets/{language_file(later, 'fr', kind).name}" for kind in ("messages", "pack")]
    eventually(lambda: all(page.evaluate(STORED_SIZE, path) for path in french), "French is stored")
    relay.cut()
    reload_into_update(device)
    expect(page.locator("html[lang=fr][data-version=new]")).to_be_attached()
    expect(page.get_by_label("Langue")).to_be_visible()


def test_a_language_changes_only_with_its_catalogue(installed, relay, groceries):
    page = installed.open("/settings").page
    chooser = page.get_by_label("Language", exact=True)
    installed.context.route("**/fr-pack-*", lambda route: route.fulfill(body="Back soon"))
    chooser.select_option("fr")
    expect(page.locator(".toast")).to_contain_text("No connection")
    expect(chooser).to_have_value("en")

    installed.context.unroute_all()
    chooser.select_option("fr")
    expect(page.locator("html")).to_have_attribute("lang", "fr")
    relay.cut()
    clear_http_cache(installed)
    installed.open(f"/list/{groceries}")
    page.locator("[data-add]").fill("lait")
    expect(page.locator(".add-listed")).to_contain_text("milk")


def test_a_language_that_the_update_lacks_shows_no_keys(installed, stack, relay, later):
    """The person has chosen it while the update was waiting."""
    page = installed.page
    page.evaluate("localStorage['larder.language'] = 'de'")
    page.reload()
    installed.wait_names("milk", "bread", "apples")
    installed.wait_settled()
    page.evaluate(RECORD_NO_LANGUAGE)
    stack.serve(later)
    assert page.evaluate(UPDATE)
    relay.cut()
    reload_into_update(installed)
    installed.wait_names("milk", "bread", "apples")
    assert runs(page, later) and shown_keys(page, later) == set()
    expect(page.locator("html")).to_have_attribute("lang", "de")
    expect(page.get_by_role("button", name="More for this list")).to_be_visible()


def test_an_old_tab_keeps_its_files_until_it_is_closed(installed, stack, relay, later, groceries):
    old = installed.page
    installed.page = new = installed.new_tab(f"/list/{groceries}")
    installed.wait_names("milk", "bread", "apples")
    stack.serve(later)
    assert new.evaluate(UPDATE)
    relay.cut()
    new.locator("[data-add]").fill("half typed")
    reload_into_update(installed)
    installed.wait_names("milk", "bread", "apples")
    expect(new.locator("[data-add]")).to_have_value("half typed")
    installed.page = old
    installed.choose("Products")
    expect(old.get_by_role("dialog", name="Products")).to_be_visible()
    old.close()
    new.reload()
    equals(lambda: new.evaluate(VERSIONS), 1, "the old version is removed")


def test_a_forced_reload_also_installs_the_version_that_it_shows(installed, stack, later):
    page = installed.page
    # This takes the place of the check that the browser has planned since the last load.
    assert not page.evaluate(UPDATE)
    stack.serve(later)
    force_reload(installed)
    assert runs(page, later)
    expect(page.locator(".toast")).to_contain_text("A new version")
