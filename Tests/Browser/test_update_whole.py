"""An update is applied whole or not at all. scripts/test-app-update cuts after every request."""

import os
import random
import re

import pytest
from playwright.sync_api import expect
from test_update import stack as stack
from updates import UPDATE, CountingRelay, Phone, later_version, reopen, runs, shown_keys
from waiting import equals

pytestmark = pytest.mark.first_visit

RECORD_NO_LANGUAGE = """async () =>
    (await caches.open("larder.languages")).put("languages", Response.json([]))"""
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


@pytest.mark.parametrize("file", ["index.html", "assets/files-*.wasm"])
def test_a_proxys_page_in_place_of_a_file_stops_the_update(installed, stack, relay, later, file):
    path = str(next(later.glob(file)).relative_to(later)).removesuffix("index.html")
    installed.expects("is not of this version|is not available")
    installed.context.route(
        f"{relay.url}/{path}",
        lambda route: route.fulfill(content_type="text/html", body="<p>Back soon"),
    )
    stack.serve(later)
    assert not installed.page.evaluate(UPDATE)
    installed.context.unroute_all()
    assert installed.page.evaluate(UPDATE)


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
    reopen(installed, is_updated=True)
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
    reopen(installed, is_updated=True)
    installed.wait_names("milk", "bread", "apples")
    installed.page = old
    installed.choose("Products")
    expect(old.get_by_role("dialog", name="Products")).to_be_visible()
    old.close()
    new.reload()
    equals(lambda: new.evaluate(VERSIONS), 1, "the old version is removed")
