"""Sessions that have ended, and several accounts in one browser. The lists on the device can still
be used; only syncing needs a log-in."""
import profile_copy as profile
from api import ask
from playwright.sync_api import expect
from waiting import equals, eventually

EVERYTHING = """async (user) => {
    const database = await new Promise((done) => Object.assign(indexedDB.open(`larder-${user}`), { onsuccess: (event) => done(event.target.result) }));
    const all = (table) => new Promise((done) => Object.assign(database.transaction(table).objectStore(table).getAll(), {
        onsuccess: (event) => done(event.target.result) }));
    const rows = (await Promise.all([...database.objectStoreNames].map(all))).flat();
    database.close();
    const text = (value) => value instanceof Uint8Array ? new TextDecoder().decode(value) : value instanceof Map ? [...value].map(text).join(" ")
        : value && typeof value === "object" ? Object.values(value).map(text).join(" ") : String(value);
    return rows.map(text).join("\\n");
}"""

DATABASES = "async () => (await indexedDB.databases()).map(({ name }) => name)"


def test_with_an_expired_session_lists_open_and_edits_wait_for_a_login(device, person, groceries):
    """The server accepts neither token any more. The lists open, edits are kept, and a notice says
    why nothing syncs. After a log-in everything arrives."""
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    device.expects(r"status of 401")
    profile.change_device_row(device.page, person.user, accessToken="expired", refreshToken="expired")
    device.page.reload()
    device.wait_sync("Not syncing")
    device.wait_names("milk", "bread", "apples")
    expect(device.page.get_by_text("Your session has ended. Your lists are here")).to_be_visible()
    device.add("coffee")
    device.check("milk")
    assert sorted(person.names(groceries)) == ["apples", "bread", "milk"]

    device.page.reload()
    device.wait_names("milk", "bread", "apples", "coffee")
    device.wait_checked("milk")
    device.page.get_by_role("link", name="Log in").click()
    expect(device.page.get_by_label("User name")).to_have_value(person.username)
    device.log_in()
    device.open_list(groceries)
    device.wait_saved()
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "coffee", "milk"], "all arrives")
    assert person.item(groceries, "milk")["checked"]
    person.add(groceries, "tea")
    device.wait_names("milk", "bread", "apples", "coffee", "tea")


def test_strangers_who_guess_do_not_keep_a_person_from_logging_in_again(device, person, groceries):
    """Somebody has guessed too many passwords from the same address. New browsers there are
    refused, but this one has logged in before."""
    device.open_list(groceries)
    device.wait_saved()
    guess = {"username": person.username, "password": "a wrong guess"}
    statuses = [ask(person.url, "POST", "/v1/sessions", guess)[0] for _ in range(12)]
    assert statuses[0] == 401 and statuses[-1] == 429
    device.expects(r"status of 401")
    profile.change_device_row(device.page, person.user, accessToken="expired", refreshToken="expired")
    device.page.reload()
    device.wait_sync("Not syncing")
    device.page.get_by_role("link", name="Log in").click()
    device.log_in()
    device.open_list(groceries)
    device.add("coffee")
    equals(lambda: "coffee" in person.names(groceries), True, "it arrives")


def test_an_access_token_that_has_run_out_is_renewed_without_a_word(device, person, groceries):
    """The refresh token is still valid, so the person notices nothing."""
    device.open_list(groceries)
    device.wait_saved()
    device.expects(r"status of 401")
    profile.change_device_row(device.page, person.user, accessToken="expired")
    device.page.reload()
    device.add("coffee")
    device.wait_saved()
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "coffee", "milk"], "it arrives")
    assert profile.device_row(device.page, person.user)["accessToken"] != "expired"


def test_a_late_refusal_of_the_old_session_does_not_end_the_new_one(device, person, groceries):
    """A sync with a token that was just renewed is on its way while the person logs in again
    and the old session ends, as when a lost account comes back."""
    page, held = device.page, []
    device.wait_saved()
    device.expects(r"status of 401")
    device.open("/icon.svg")
    # A live connection might renew the token first, so the device syncs every five minutes.
    profile.change_device_row(page, person.user, accessToken="expired", policy=5)

    def hold_the_first_renewed(route) -> None:
        if held or route.request.headers["authorization"] == "Bearer expired":
            route.continue_()
        else:
            held.append(route)
    page.route("**/v1/sync", hold_the_first_renewed)
    device.open("/login")
    eventually(lambda: held, "it syncs", while_waiting=lambda: page.wait_for_timeout(20))
    device.log_in()
    expect(page.get_by_label("User name")).to_have_count(0)
    old = {"Authorization": held[0].request.headers["authorization"]}
    assert ask(person.url, "DELETE", "/v1/sessions", headers=old)[0] == 204
    equals(lambda: ask(person.url, "GET", "/v1/lists", headers=old)[0], 401, "it has ended")
    person.add(groceries, "tea")

    held[0].continue_()
    device.wait_saved()
    device.open_list(groceries).wait_names("milk", "bread", "apples", "tea")


def test_a_logout_with_unsent_changes_warns_and_keeps_them(device, person, groceries):
    """The dialog says how many changes wait. The list that has them stays on the device and opens
    without a password; the other lists are removed. After the next log-in all are back."""
    page = device.page
    tools = person.create_list("Tools")
    person.add(tools, "hammer")
    device.open_list(tools)
    device.wait_names("hammer")
    device.open_list(groceries)
    device.wait_saved()
    device.go_offline()
    device.add("coffee")
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Log out").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_text("Changes not sent yet:")).to_be_visible()
    dialog.get_by_role("button", name="Log out", exact=True).click()
    expect(page.get_by_role("heading", name="Welcome back")).to_be_visible()
    page.get_by_role("button", name=person.username).click()
    expect(page.get_by_role("heading", level=1, name="Lists", exact=True)).to_be_visible()
    expect(page.get_by_role("main").get_by_role("link", name="Groceries")).to_be_visible()
    expect(page.get_by_role("main").get_by_role("link", name="Tools")).to_have_count(0)
    assert "hammer" not in page.evaluate(EVERYTHING, person.user)
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples", "coffee")
    device.wait_sync("Not syncing")
    device.go_online()
    page.get_by_role("link", name="Log in").click()
    device.log_in()
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "coffee", "milk"], "it arrives after the login")
    device.open_list(tools)
    device.wait_names("hammer")
    device.add("saw")
    device.wait_saved()
    equals(lambda: person.names(tools), ["hammer", "saw"], "the other list is whole, and takes edits")


def test_several_accounts_on_one_device_stay_apart(device, person, other, groceries):
    """A second person logs in on the same browser and sees only their own lists. Switching back
    needs no password."""
    page = device.page
    device.open_list(groceries)
    device.wait_saved()
    other.create_list("Tools")
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Add an account").click()
    device.person = other
    device.log_in()
    main = page.get_by_role("main")
    expect(main.get_by_role("link", name="Tools")).to_be_visible()
    expect(main.get_by_role("link", name="Groceries")).to_have_count(0)
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Switch account").click()
    page.get_by_role("menuitem", name=f"Switch to {person.username}").click()
    expect(main.get_by_role("link", name="Groceries")).to_be_visible()
    expect(main.get_by_role("link", name="Tools")).to_have_count(0)


def test_a_logout_removes_the_lists_from_the_device(device, person, groceries):
    """This is the default. Afterwards nothing of the person is left in the browser, and another tab
    with the list open stops showing it."""
    page = device.page
    device.open_list(groceries)
    device.wait_saved()
    other_tab = device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=other_tab)
    page.bring_to_front()
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Log out").click()
    page.get_by_role("dialog").get_by_role("button", name="Log out", exact=True).click()
    expect(page.get_by_label("User name")).to_be_visible()
    equals(lambda: page.evaluate(DATABASES), ["larder"], "the person's data is gone")
    expect(page.get_by_text(person.username)).to_have_count(0)
    expect(other_tab.get_by_label("User name")).to_be_visible()
    expect(other_tab.get_by_text("milk")).to_have_count(0)


def test_a_logout_removes_a_list_that_the_person_has_left(device, person, other):
    """On another device. That the server tells them nothing of it is no reason to keep it."""
    page = device.page
    party = other.create_list("Party")
    other.add(party, "balloons")
    person.join(other.invite(party))
    device.open_list(party)
    device.wait_names("balloons")
    device.wait_saved()
    profile.change_device_row(page, person.user, policy="manual")
    page.reload()
    device.wait_names("balloons")
    person.remove_member(party, person.user)
    equals(person.lists, {}, "they have left it")
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Log out").click()
    page.get_by_role("dialog").get_by_role("button", name="Log out", exact=True).click()
    expect(page.get_by_label("User name")).to_be_visible()
    equals(lambda: page.evaluate(DATABASES), ["larder"], "the person's data is gone")


def test_two_tabs_keep_their_own_account_over_a_reload(device, person, other, groceries):
    """The second tab has another person's account. Reloading either tab keeps its account."""
    first = device.open_list(groceries).page
    second = device.new_tab("/login")
    device.page, device.person = second, other
    device.log_in()
    for page, somebody in (first, person), (second, other), (first, person):
        page.reload()
        expect(page.get_by_role("button", name=f"{somebody.username}: account and more")).to_be_visible()
    device.wait_names("milk", "bread", "apples", page=first)


def log_out(page) -> None:
    """Logs out, but keeps the lists on the device."""
    page.bring_to_front()
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Log out").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("checkbox", name="Keep my lists on this device").check()
    dialog.get_by_role("button", name="Log out", exact=True).click()
    expect(page.get_by_role("heading", name="Welcome back")).to_be_visible()


def test_after_a_logout_in_one_tab_a_login_there_makes_both_sync_again(device, person, groceries):
    """The tab that stayed open is the one that syncs, and it had no session meanwhile."""
    first = device.open_list(groceries).page
    device.wait_saved()
    second = device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=second)
    log_out(second)
    device.add("coffee", page=first)
    device.wait_sync("Not syncing", first)
    device.page = second
    second.bring_to_front()
    device.log_in().open_list(groceries)
    device.add("tea")
    for page in first, second:
        device.wait_saved(page)
    equals(lambda: sorted(person.names(groceries)), ["apples", "bread", "coffee", "milk", "tea"], "the server has both")
    person.add(groceries, "rice")
    for page in first, second:
        expect(device.name_button("rice", page)).to_be_visible()


def test_a_tab_whose_session_has_ended_does_not_bring_its_account_back(device, person, other, groceries):
    """The second tab logs out of the account and into another one. The first tab still has the
    first account open, but the browser's current account stays the second one."""
    first = device.open_list(groceries).page
    device.wait_saved()
    second = device.new_tab()
    log_out(second)
    device.page, device.person = second, other
    device.log_in()
    device.wait_saved()
    first.bring_to_front()
    device.add("coffee", page=first)
    device.wait_sync("Not syncing", first)
    menu = f"{other.username}: account and more"
    expect(device.new_tab().get_by_role("button", name=menu)).to_be_visible()
    second.reload()
    expect(second.get_by_role("button", name=menu)).to_be_visible()


def test_an_invitation_is_opened_again_after_the_login_that_it_asked_for(device, other, person):
    """The session had ended when the link was opened. The log-in joins the list."""
    party = other.create_list("Party")
    other.add(party, "balloons")
    token = other.invite(party)
    device.wait_saved()
    device.expects(r"status of 401")
    profile.change_device_row(device.page, person.user, accessToken="expired", refreshToken="expired")
    device.open(f"/join/{token}")
    device.page.get_by_role("link", name="Log in").click()
    device.log_in()
    device.wait_names("balloons")
