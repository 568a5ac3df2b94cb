"""Using a list by its link, without an account."""

import json
import re
from pathlib import Path

import firefox
import profile_copy
import pytest
import webkit
from conftest import PHONE
from links import Link
from playwright.sync_api import expect
from relay import Relay
from share_sheet import link_in, open_sheet
from test_first_visit import Held
from test_people import register as fill_registration
from waiting import equals, eventually

GROCERIES = ["milk", "bread", "apples"]
REFUSED = r"status of 40[134]"


@pytest.fixture
def link(person, groceries):
    return Link.make(person, groceries)


@pytest.fixture
def guest(open_device, link):
    """A phone that has opened the link, and given no name yet."""
    phone = open_device(None, link.path, name="guest", viewport=PHONE)
    phone.wait_names(*GROCERIES)
    return phone


@pytest.fixture
def closed(stack):
    stack.larder("users", "registration", "closed", "--as-operator")
    yield
    stack.larder("users", "registration", "open", "--as-operator")


def add_as(guest, name, item):
    guest.add_box().fill(item)
    guest.add_box().press("Enter")
    guest.page.get_by_label("Your name").fill(name)
    guest.page.keyboard.press("Enter")
    expect(guest.name_button(item)).to_be_visible()


def choose(device, entry):
    device.page.get_by_role("button", name=re.compile("account and more")).click()
    device.page.get_by_role("menuitem", name=entry).click()


@pytest.mark.first_visit
def test_from_the_owners_link_to_a_saved_item_with_one_name(
    device, second_device, person, groceries, closed, open_device
):
    device.open_list(groceries)
    sheet = open_sheet(device)
    sheet.get_by_text("Anyone with the link", exact=True).click()
    sheet.get_by_role("button", name="Turn on").click()
    expect(sheet.get_by_text("Anyone with the link can edit")).to_be_visible()
    url = link_in(sheet)
    device.page.keyboard.press("Escape")

    guest = open_device(None, "/join", name="guest", viewport=PHONE)
    asked = []
    guest.context.on("request", lambda request: asked.append(request))
    guest.page.get_by_label("Link", exact=True).fill(f"Look: {url}")
    guest.page.keyboard.press("Enter")
    guest.wait_names(*GROCERIES)
    assert guest.page.url == f"{guest.url}/list/{groceries}"
    assert list(person.members(groceries)) == [person.username]

    guest.checkbox("milk").click()
    guest.page.get_by_role("button", name="Cancel").click()
    expect(guest.page.get_by_text("To change the list, give a name.")).to_be_visible()
    assert not guest.is_checked("milk")
    add_as(guest, "<b>Gil</b>", "crisps")
    guest.check("milk")
    guest.wait_saved()
    assert person.members(groceries)["<b>Gil</b> (guest)"] == "editor"
    expect(device.row("crisps").get_by_text("guest", exact=True)).to_be_visible()
    expect(device.page.get_by_role("img", name="<b>Gil</b> (guest)")).to_be_visible()
    device.choose("History")
    expect(device.page.locator(".change").first).to_contain_text("<b>Gil</b> (guest)")
    person.add(groceries, "tea")
    guest.wait_names(*GROCERIES, "crisps", "tea")
    secret = url.partition("#")[2]
    assert asked and not [r for r in asked if secret in r.url + json.dumps(r.headers)]

    guest.expects(REFUSED)
    second_device.open_list(groceries)
    sheet = open_sheet(second_device)
    expect(sheet.get_by_text("Only the device that made this link")).to_be_visible()
    sheet.get_by_role("button", name="Revoke").click()
    question = second_device.page.get_by_role("dialog", name="Revoke this link?")
    question.get_by_role("button", name="Revoke").click()
    expect(sheet.get_by_role("button", name="Turn on")).to_be_visible()
    expect(guest.page.get_by_text("Your link no longer works")).to_be_visible()
    expect(guest.add_box()).to_have_count(0)


@pytest.mark.filterwarnings("ignore:setting remote_server_addr")  # within Selenium
@pytest.mark.parametrize("launch", [webkit.launch, firefox.launch], ids=["WebKit", "Firefox"])
def test_in_other_browsers_a_guest_saves_an_item_and_is_revoked_offline(
    launch, stack, person, groceries, link, closed, tmp_path
):
    with Relay(stack.url) as network, launch(tmp_path) as browser:

        def wait_names(*more):
            wanted = sorted([*GROCERIES, *more])
            equals(lambda: sorted(browser.texts("main .item-name")), wanted, "it shows", 30)

        browser.open(network.url + link.path, f"/list/{groceries}")
        wait_names()
        browser.enter("Add an item", "crisps")
        browser.enter("Your name", "Gil")
        eventually(lambda: "crisps" in person.names(groceries), "the item is saved")
        assert person.history(groceries)[0]["by"] == "Gil (guest)"
        person.add(groceries, "tea")
        wait_names("crisps", "tea")
        browser.wait_for("navigator.serviceWorker.controller !== null", "the app is kept")
        assert browser.errors == []

        network.cut()
        browser.open(network.url + link.path, f"/list/{groceries}")
        wait_names("crisps", "tea")
        browser.enter("Add an item", "melon")
        wait_names("crisps", "tea", "melon")
        link.revoke()
        network.mend()
        browser.wait_for(
            "/no longer works.*not sent: 1.*melon/s.test(document.body.innerText)", "told"
        )


@pytest.mark.first_visit
def test_a_guest_names_themselves_offline_and_comes_back_with_the_same_link(
    guest, person, groceries, link
):
    guest.wait_installed()
    guest.go_offline()
    add_as(guest, "Gil", "crisps")
    guest.open(link.path)
    guest.add("melon")
    guest.go_online()
    guest.wait_saved()
    assert person.names(groceries) == [*GROCERIES, "crisps", "melon"]
    guest.open("/")
    guest.wait_names(*GROCERIES, "crisps", "melon")
    assert sorted(person.members(groceries)) == ["Gil (guest)", person.username]

    choose(guest, "Leave")
    guest.page.get_by_role("dialog").get_by_role("button", name="Leave").click()
    expect(guest.page.get_by_label("User name")).to_be_visible()
    assert list(person.members(groceries)) == [person.username]


def test_an_offline_guest_whose_link_was_revoked_is_told_and_copies_the_edits_out(
    guest, person, groceries, link
):
    add_as(guest, "Gil", "crisps")
    guest.wait_saved()
    guest.wait_installed()
    guest.go_offline()
    guest.add("melon")
    link.revoke()
    guest.expects(REFUSED)
    guest.go_online()
    for _ in range(2):
        notice = guest.page.locator(".banners .notice").filter(has_text="no longer works")
        expect(notice).to_contain_text(re.compile("not sent: 1.*melon"))
        guest.open(link.path)
    notice.get_by_role("button", name="Export").click()
    with guest.page.expect_download() as download:
        guest.page.get_by_role("dialog").get_by_role("button", name="Download").click()
    assert "melon" in Path(download.value.path()).read_text()

    guest.open(Link.make(person, groceries).path)
    eventually(lambda: "melon" in person.names(groceries), "a new link sends it")
    guest.add("plates")
    guest.open(Link.make(person, groceries, "viewer").path)
    guest.add("cups")
    guest.wait_saved()
    assert len(profile_copy.rows(guest.page, "larder", "account")) == 1


def test_a_guest_in_the_shop_is_told_of_the_trash_and_goes_on_after_it(guest, person, groceries):
    add_as(guest, "Gil", "crisps")
    guest.wait_saved()
    guest.wait_live()
    guest.page.get_by_role("button", name="Shop with this list").click()
    guest.expects(REFUSED)
    person.call("DELETE", f"/lists/{groceries}")
    expect(guest.page.get_by_text("Your link no longer works")).to_be_in_viewport()
    expect(guest.page.get_by_role("dialog")).to_have_count(0)
    person.call("PATCH", f"/lists/{groceries}", {"trashed": False})
    guest.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    guest.add("melon")
    guest.wait_saved()


@pytest.mark.parametrize("has_account", [True, False], ids=["log-in", "registration"])
def test_a_guest_who_gets_an_account_keeps_the_list_and_unsent_edits(
    guest, person, other, groceries, link, has_account
):
    guest.expects_no_server()
    guest.page.route("**/v1/sync", lambda route: route.abort())
    add_as(guest, "Gil", "crisps")
    assert profile_copy.waiting(guest.page) == 1
    choose(guest, "Log in or register")
    name = other.username if has_account else other.username.replace("bert", "gil")
    if has_account:
        guest.person = other
        guest.log_in()
    else:
        guest.page.locator(".login-other button").click()
        fill_registration(guest.page, name, "a first password")
    expect(guest.page.get_by_role("button", name=re.compile(f"^{name}: account"))).to_be_visible()
    assert "crisps" not in person.names(groceries)
    guest.page.unroute("**/v1/sync")
    guest.open(f"/list/{groceries}")
    guest.wait_names(*GROCERIES, "crisps")
    equals(lambda: len(profile_copy.rows(guest.page, "larder", "account")), 1, "the guest is gone")
    link.revoke()
    guest.add("melon")
    guest.wait_saved()


def test_a_guest_whose_link_has_ended_logs_in_and_a_new_link_brings_the_edits(
    guest, person, other, groceries, link
):
    add_as(guest, "Gil", "crisps")
    guest.wait_saved()
    guest.go_offline()
    guest.add("melon")
    link.revoke()
    guest.expects(REFUSED)
    guest.go_online()
    choose(guest, "Log in or register")
    guest.person = other
    guest.log_in()
    expect(guest.page.get_by_text("is not in this account yet")).to_be_visible()
    guest.open(Link.make(person, groceries).path)
    guest.wait_names(*GROCERIES, "crisps", "melon")
    equals(lambda: len(profile_copy.rows(guest.page, "larder", "account")), 1, "the guest is gone")


def test_who_is_logged_in_joins_as_themselves(other_device, other, person, groceries):
    other_device.open(Link.make(person, groceries, "viewer").path)
    other_device.wait_names(*GROCERIES)
    assert person.members(groceries) == {person.username: "owner", other.username: "viewer"}
    other_device.open(Link.make(person, groceries).path)
    other_device.add("crisps")


def test_a_viewing_guest_changes_nothing_and_a_wrong_link_gets_a_plain_message(
    open_device, person, groceries
):
    link = Link.make(person, groceries, "viewer")
    guest = open_device(None, link.path[:-2], name="guest")
    guest.expects(REFUSED)
    expect(guest.page.get_by_text("This link is incomplete or no longer works")).to_be_visible()
    gone = Link.make(person, groceries)
    gone.revoke()
    guest.open(gone.path)
    expect(guest.page.get_by_text("This link is incomplete or no longer works")).to_be_visible()
    guest.open(link.path)
    guest.wait_names(*GROCERIES)
    expect(guest.page.get_by_text("You can look at this list")).to_be_visible()
    expect(guest.add_box()).to_have_count(0)
    expect(guest.page.get_by_role("button", name="New list")).to_have_count(0)
    guest.open("/settings")
    expect(guest.page.get_by_role("heading", name="Settings")).to_be_visible()


def wait_asked(page, held):
    eventually(lambda: held.routes, "it is asked for", 60, lambda: page.wait_for_timeout(50))


@pytest.mark.first_visit
def test_a_link_shows_its_list_before_the_app_has_come(open_device, person, groceries, link):
    person.add(groceries, "<b>tea</b>", category="<i>Drinks</i>", note="green")
    person.edit(groceries, person.item(groceries, "bread")["id"], checked=True)
    guest = open_device(None, "/icon.svg", name="guest", viewport=PHONE)
    page, asked = guest.page, []
    guest.context.on("request", lambda request: asked.append(request.url))
    module = Held(page, "**/assets/larder-*.wasm")
    page.goto(guest.url + link.path)

    preview = page.locator(".link-preview")
    expect(preview.get_by_role("heading", level=1)).to_have_text("Groceries")
    expect(preview.get_by_role("heading", name="<i>Drinks</i>")).to_be_visible()
    expect(preview.get_by_role("listitem").filter(has_text="<b>tea</b>")).to_contain_text("green")
    expect(preview.locator("s")).to_have_text("bread")
    wait_asked(page, module)
    assert not any(url.endswith("/sw.js") or "/files-" in url for url in asked)

    module.release()
    expect(guest.name_button("<b>tea</b>")).to_be_visible()
    expect(preview).to_have_count(0)
    assert sum(url.endswith("/v1/guests") for url in asked) == 1
    page.evaluate("navigator.serviceWorker.ready.then(() => true)")


@pytest.mark.first_visit
def test_the_preview_stays_if_the_app_cannot_be_fetched(open_device, link):
    guest = open_device(None, "/icon.svg", name="guest", viewport=PHONE, service_workers="block")
    guest.expects("ERR_FAILED|Service Worker registration blocked")
    page = guest.page
    module = Held(page, "**/assets/larder-*.wasm")
    page.goto(guest.url + link.path)
    milk = page.locator(".link-preview").get_by_text("milk")
    expect(milk).to_be_visible()

    def refuse(route):
        route.abort()

    wait_asked(page, module)
    page.route("**/assets/larder-*.wasm", refuse)
    for route in module.routes:
        refuse(route)
    expect(page.get_by_role("button", name="Try again")).to_be_in_viewport()
    expect(milk).to_be_visible()

    module.routes = None
    page.unroute("**/assets/larder-*.wasm", refuse)
    page.get_by_role("button", name="Try again").click()
    guest.wait_names(*GROCERIES)
    expect(milk).to_have_count(0)


@pytest.mark.first_visit
@pytest.mark.parametrize("script", ["main", "openAccount", "rare"])
def test_a_link_opens_by_itself_after_a_script_was_lost(open_device, link, script):
    guest = open_device(None, "/icon.svg", name="guest", viewport=PHONE, service_workers="block")
    guest.expects("ERR_FAILED|Service Worker registration blocked|Failed to fetch")
    guest.page.route(f"**/assets/{script}-*.js", lambda route: route.abort(), times=1)
    guest.page.goto(guest.url + link.path)
    expect(guest.name_button("milk")).to_be_visible(timeout=60_000)
    expect(guest.page.locator(".link-preview")).to_have_count(0)
