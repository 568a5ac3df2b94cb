"""Notifications, from an edit to the service worker. No vendor's push service takes part."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
import redis
from api import PASSWORD, Person, Refused, ask
from dav import Collection, todo
from notifying import Jobs, show, shown, subscribing_at, zone_at
from playwright.sync_api import expect
from push_service import Inbox, decoded
from stack import Stack
from waiting import equals, eventually

ALL = ["added", "shopping", "assigned", "due"]
SUBSCRIPTION = "/notifications/subscription"


@pytest.fixture
def stack(shared_stack: Stack) -> Stack:
    if not shared_stack.push:
        pytest.skip("services that were started elsewhere do not allow the stand-in push service")
    return shared_stack


@pytest.fixture
def jobs(stack: Stack) -> Jobs:
    return Jobs(stack)


def subscribe(
    stack: Stack,
    person: Person,
    list_id: str,
    *statuses: int,
    occasions: list[str] = ALL,
    **rest: str,
) -> Inbox:
    inbox = stack.push.inbox(*statuses)
    person.call(
        "PUT",
        SUBSCRIPTION,
        {**inbox.subscription, "lists": [{"id": list_id, "occasions": occasions}], **rest},
    )
    return inbox


def another_session(person: Person) -> Person:
    _, _, answer = ask(
        person.url,
        "POST",
        "/v1/sessions",
        {"username": person.username, "password": PASSWORD},
        source=person.source,
    )
    return replace(person, token=json.loads(answer)["accessToken"])


def bodies(inbox: Inbox, asker: Person) -> list[str]:
    return [
        json.loads(text)["notification"]["body"]
        for text in inbox.texts(asker.call("GET", "/notifications")["publicKey"])
    ]


@pytest.fixture
def family(person: Person, other: Person) -> str:
    """An empty list of two people."""
    list_id = person.create_list("Groceries")
    other.join(person.invite(list_id))
    return list_id


def test_ten_items_make_one_notification_which_the_service_worker_shows(
    stack, jobs, open_device, whole_browser, person, other, family
):
    inbox, second = stack.push.inbox(), stack.push.inbox()
    phone = open_device(
        other,
        f"/list/{family}",
        browser=whole_browser,
        init=subscribing_at(inbox, second),
        permissions=["notifications"],
    )
    page = phone.page
    phone.wait_installed()
    phone.choose("Notifications")
    page.get_by_role("checkbox", name="Somebody goes shopping").uncheck()
    page.get_by_role("button", name="Turn on").click()
    expect(
        page.locator(".toast").get_by_text("Notifications are on for this list.")
    ).to_be_visible()
    key = other.call("GET", "/notifications")["publicKey"]
    assert json.loads(page.evaluate("localStorage.subscribedWith")) == list(decoded(key))

    names = ["milk", "<b>eggs</b>", "Äpfel", "خبز", "🥕", "rice", "tea", "salt", "oil", "soap"]
    for name in names:
        person.add(family, name)
    person.call("POST", f"/lists/{family}/shopping")
    jobs.join(family, deeds=10)
    [text] = inbox.texts(key)
    body = f"{person.username} added: {', '.join(names)}"
    assert show(page, stack.url, text) == [["Groceries", body, f"{stack.url}/list/{family}"]]

    # The push service has ended the subscription; the app makes another when it starts.
    inbox.statuses.append(410)
    person.add(family, "lost")
    jobs.join(family, deeds=1)
    page.reload()
    statuses = "url => performance.getEntriesByName(url).map((entry) => entry.responseStatus)"
    sent = f"{stack.url}/v1{SUBSCRIPTION}"
    eventually(lambda: 204 in page.evaluate(statuses, sent), "it is sent again", within=30)
    person.add(family, "found")
    jobs.join(family, deeds=1)
    assert bodies(inbox, other)[1:] == [f"{person.username} added: lost"]
    assert bodies(second, other) == [f"{person.username} added: found"]

    # Going shopping is in the list's menu.
    theirs = subscribe(stack, person, family, language="de")
    phone.choose("I’m going shopping")
    equals(
        lambda: bodies(theirs, person),
        [f"{other.username} geht einkaufen. Fehlt noch etwas?"],
        "the other member is told",
    )

    phone.choose("Notifications")
    expect(page.get_by_role("checkbox", name="Somebody goes shopping")).not_to_be_checked()
    page.get_by_role("button", name="Turn off").click()
    expect(
        page.locator(".toast").get_by_text("Notifications are off for this list.")
    ).to_be_visible()
    person.add(family, "unheard")
    jobs.join(family, deeds=1)
    assert (len(inbox.requests), len(second.requests)) == (2, 1)

    # A log-out that the server does not hear of ends the browser's subscription.
    phone.choose("Notifications")
    page.get_by_role("button", name="Turn on").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    phone.go_offline()
    page.locator(".sidebar [aria-haspopup=menu]").click()
    page.get_by_role("menuitem", name="Log out").click()
    page.get_by_role("dialog").get_by_role("button", name="Log out").click()
    equals(
        lambda: (page.evaluate("localStorage.subscribedWith"), shown(page)),
        (None, []),
        "nothing is left",
    )


def test_a_test_shows_the_answer_and_the_service_worker_renews_an_endpoint(
    stack, open_device, whole_browser, person, family
):
    inbox, renewed = stack.push.inbox(403), stack.push.inbox()
    phone = open_device(
        person,
        f"/list/{family}",
        browser=whole_browser,
        init=subscribing_at(inbox),
        permissions=["notifications"],
    )
    page = phone.page
    phone.wait_installed()
    phone.choose("Notifications")
    page.get_by_role("button", name="Turn on").click()
    expect(page.locator(".toast")).to_be_visible()
    phone.choose("Notifications")
    for answer in "answered 403 no, says", f"Sent: {stack.push.origin} answered 201":
        page.get_by_role("button", name="Send a test notification").click()
        expect(page.get_by_role("dialog")).to_contain_text(answer, timeout=20_000)
    assert bodies(inbox, person) == ["Notifications reach this device."] * 2

    [worker] = page.context.service_workers
    # An open app may send its subscription again, and its stand-in knows only the old endpoint.
    page.goto("about:blank")
    worker.evaluate(
        """async (subscription) => {
            PushManager.prototype.subscribe = async () => ({ toJSON: () => subscription });
            const event = new Event("pushsubscriptionchange");
            await new Promise((resolve) => {
                event.waitUntil = resolve;
                self.dispatchEvent(event);
            });
        }""",
        renewed.subscription,
    )
    other = another_session(person)
    forged = {**renewed.subscription, "renewal": "A" * 86}
    with pytest.raises(Refused, match="no subscription"):
        other.call("POST", "/notifications/renewal", forged)
    guest = Person.register(stack.url, "guest")
    guest.join(person.invite(family))
    guest.call("POST", f"/lists/{family}/shopping")
    eventually(lambda: renewed.requests, "the new endpoint is told", within=30)
    assert len(inbox.requests) == 2


def test_none_for_the_author_a_removed_member_an_ended_session_or_who_has_not_asked(
    stack, jobs, register, person, other, family
):
    removed, stranger, locked = register("carl"), register("dora"), register("emil")
    for member in removed, locked:
        member.join(person.invite(family))
    ended = another_session(other)
    told = subscribe(stack, other, family)
    silent = {
        who: subscribe(stack, session, family)
        for who, session in {
            "author": person,
            "removed": removed,
            "ended": ended,
            "stranger": stranger,
            "locked": locked,
        }.items()
    }
    silent["another list"] = subscribe(stack, another_session(other), other.create_list("Own"))
    silent["other occasions"] = subscribe(stack, another_session(other), family, occasions=["due"])
    person.add(family, "milk")
    person.remove(family, person.add(family, "mistake")["id"])
    person.remove_member(family, removed.user)
    ended.call("DELETE", "/sessions")
    stack.larder("users", "lock", locked.username, "--as-operator")
    jobs.join(family, deeds=2)
    for _ in range(2):
        person.call("POST", f"/lists/{family}/shopping")
        jobs.wait_done()
    assert bodies(told, other) == [
        f"{person.username} added: milk",
        f"{person.username} is going shopping. Anything missing?",
    ]
    assert [who for who, inbox in silent.items() if inbox.requests] == []
    with pytest.raises(Refused, match="403"):
        stranger.call("POST", f"/lists/{family}/shopping")


def test_an_assignment_is_told_once_and_only_to_whom_it_concerns(
    stack, jobs, person, other, family
):
    bins = person.add(family, "bins", target=2)
    mine, theirs = (
        subscribe(stack, one, family, occasions=["assigned"]) for one in (person, other)
    )
    person.edit(family, bins["id"], assignee=other.user)
    eventually(
        lambda: any(
            "assignee" in deed
            for deed in jobs.redis.zrevrange(f"larder:notify:news:{family}", 0, -1)
        ),
        "it is noted",
    )
    jobs.join(family, deeds=jobs.redis.zcard(f"larder:notify:news:{family}"))
    person.edit(family, bins["id"], acquired=1)
    person.add(family, "dishes", assignee=person.user)
    jobs.join(family, deeds=2)
    assert (
        bodies(theirs, other) == [f"{person.username} assigned to you: bins"] and not mine.requests
    )


def test_the_round_reminds_once_a_day_tidies_and_restores_what_redis_has_lost(
    stack, jobs, person, other, family
):
    (noon, today), (night, _) = zone_at(12), zone_at(2)
    person.add(family, "bins", due=today)
    person.add(family, "dishes", due=today, assignee=person.user)
    person.add(family, "taxes", due="2999-01-01")
    awake = subscribe(stack, other, family, occasions=["due"], timeZone=noon)
    asleep = subscribe(stack, person, family, occasions=["due", "added"], timeZone=night)
    ended = another_session(other)
    forgotten = subscribe(stack, ended, family, occasions=["due"], timeZone=noon)
    ended.call("DELETE", "/sessions")
    assert stack.stores(forgotten.path)
    with redis.Redis.from_url(stack.redis_url("gateway"), protocol=2) as gateway:
        assert gateway.zrem("larder:notify:lists", family) == 1
    jobs.round()
    jobs.round()
    assert bodies(awake, other) == ["Due today: bins"] and not asleep.requests
    assert family in jobs.redis.zrevrange("larder:notify:lists", 0, -1)
    eventually(lambda: not stack.stores(forgotten.path), "an ended session's endpoint is deleted")
    assert stack.stores(awake.path) and not forgotten.requests


def test_a_list_reminds_nobody_who_has_archived_it(stack, jobs, device, person, other, family):
    noon, today = zone_at(12)
    person.add(family, "bins", due=today)
    mine, theirs = (
        subscribe(stack, each, family, occasions=["due"], timeZone=noon) for each in (person, other)
    )
    device.open_list(family).choose("Archive")
    eventually(lambda: person.call("GET", "/lists")["lists"][0]["archived"], "it is archived")
    jobs.round()
    assert bodies(theirs, other) == ["Due today: bins"] and not mine.requests


def test_404_and_410_end_a_subscription_429_and_5xx_are_retried_and_redirects_not_followed(
    stack, jobs, person, other, family
):
    inboxes = {
        statuses: subscribe(stack, another_session(other), family, *statuses, occasions=["added"])
        for statuses in ((404,), (410,), (429,), (406, 503), (403,), (307,))
    }
    leaver = another_session(other)
    left = subscribe(stack, leaver, family, 503, occasions=["shopping"])
    left.answers.clear()
    person.call("POST", f"/lists/{family}/shopping")
    eventually(lambda: left.requests, "the first attempt is made")
    leaver.call("DELETE", "/sessions")
    left.answers.set()

    def counts() -> list[int]:
        return [len(inbox.requests) for inbox in inboxes.values()]

    person.add(family, "milk")
    jobs.join(family, deeds=1)
    equals(counts, [1, 1, 2, 3, 1, 1], "each is accepted or given up")
    assert bodies(inboxes[406, 503], other) == [f"{person.username} added: milk"] * 3
    person.add(family, "eggs")
    jobs.join(family, deeds=1)
    assert counts() == [1, 1, 3, 4, 2, 2] and len(left.requests) == 1
    log = (stack.home / "logs" / "sync-batcher.log").read_text()
    assert "answered 403 no, says" in log and inboxes[403,].path not in log


def test_a_push_service_that_hangs_delays_no_edit_and_no_live_update(
    stack, jobs, device, person, other, family
):
    hanging = subscribe(stack, person, family, occasions=["shopping"])
    hanging.answers.clear()
    try:
        device.open_list(family).wait_live()
        other.call("POST", f"/lists/{family}/shopping")
        eventually(lambda: hanging.requests, "the push service has the request")
        other.add(family, "milk")
        device.wait_names("milk")
        device.add("eggs")
        equals(lambda: other.names(family), ["milk", "eggs"], "the edit is stored")
    finally:
        hanging.answers.set()


def test_bad_subscriptions_are_refused_and_the_former_one_stays(stack, jobs, person, other, family):
    inbox = subscribe(stack, other, family, occasions=["shopping"])
    good = {**stack.push.inbox().subscription, "lists": []}
    for field, value in (
        ("endpoint", f"{stack.url}/v1/lists"),
        ("keys", {**good["keys"], "p256dh": "B" + "A" * 86}),
        ("timeZone", "Middle/Earth"),
        ("appUrl", "javascript:alert(1)//"),
        ("lists", [{"id": "milk", "occasions": []}]),
        ("lists", [{"id": family, "occasions": ["everything"]}]),
    ):
        with pytest.raises(Refused, match=f"422 invalid_field: The field `{field}"):
            other.call("PUT", SUBSCRIPTION, {**good, field: value})
    with pytest.raises(Refused, match="limit_exceeded"):
        other.call("PUT", SUBSCRIPTION, {**good, "lists": [{"id": family, "occasions": []}] * 201})
    sessions = [another_session(other) for _ in range(20)]
    for session in sessions[1:]:
        subscribe(stack, session, family, occasions=[])
    with pytest.raises(Refused, match="At most 20 devices"):
        subscribe(stack, sessions[0], family)
    sessions[1].call("DELETE", "/sessions")
    subscribe(stack, sessions[0], family, occasions=[])
    person.call("POST", f"/lists/{family}/shopping")
    eventually(lambda: inbox.requests, "the first subscription still gets its message")


def test_a_time_of_day_is_told_once_to_the_member_whose_turn_it_is(
    stack, jobs, person, other, family
):
    own, theirs = (subscribe(stack, each, family, occasions=["due"]) for each in (person, other))
    soon = datetime.now(UTC).replace(second=0, microsecond=0) + timedelta(minutes=40)
    when = {"due": f"{soon:%F}", "time": f"{soon:%H:%M}"}
    person.add(family, "bins", **when, repeat="P1W", turns=[other.user, person.user])
    person.remove(family, person.add(family, "vet", **when)["id"])
    jobs.remind(family, soon.timestamp(), sessions=2)
    jobs.round()
    assert (bodies(own, person), bodies(theirs, other)) == ([], [f"{soon:%H:%M} · bins"])
    assert jobs.reminders(family) == {}


def test_an_item_from_a_task_app_is_told_in_the_language_of_the_reader(
    stack, jobs, person, other, family
):
    inbox = subscribe(stack, other, family, language="nl-BE")
    assert Collection.of(person, family).put("a", todo("a", "SUMMARY:{people}")) == 201
    jobs.join(family, deeds=1)
    assert bodies(inbox, other) == [f"Toegevoegd door {person.username}: {{people}}"]
