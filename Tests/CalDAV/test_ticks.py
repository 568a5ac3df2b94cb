"""Ticks that arrive late, chores that move on, and deletions of what was completed."""

import re
import time
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from clients import CommandLine
from dav import Collection, todo


def day(away: int) -> str:
    return f"{datetime.now(ZoneInfo('Europe/Berlin')) + timedelta(away):%F}"


def due(away: int) -> str:
    return "DUE;VALUE=DATE:" + day(away).replace("-", "")


def completed(text: str, at: datetime | None = None) -> str:
    lines = f"STATUS:COMPLETED\nCOMPLETED:{at or datetime.now(UTC):%Y%m%dT%H%M%SZ}\nEND:VTODO"
    return re.sub("STATUS:.*\n", "", text).replace("END:VTODO", lines, 1)


def a_moment_ago() -> datetime:
    """A time after all edits so far, and before the next ones. iCalendar has only whole seconds."""
    moment = datetime.now(UTC)
    time.sleep(1.05 - moment.microsecond / 1e6)
    return moment


def test_the_start_and_absolute_alarms_follow_a_chore_across_a_change_of_the_clocks(app):
    def chore(date, alarm, count):
        return [
            f"DTSTART;TZID=Europe/Berlin:{date}T180000",
            f"DUE;TZID=Europe/Berlin:{date}T190001",
            f"RRULE:FREQ=WEEKLY;COUNT={count}",
            f"TRIGGER;VALUE=DATE-TIME:{date}T{alarm}Z",
        ]

    *lines, trigger = chore("20990324", "174500", 3)
    text = todo("a", "SUMMARY:bins", *lines, "BEGIN:VALARM", trigger, "END:VALARM")
    app.put("a", text)
    status, headers, _ = app.ask("PUT", "a", text.replace("SUMMARY", "STATUS:COMPLETED\r\nSUMMARY"))
    assert status == 204 and "etag" not in headers
    assert set(chore("20990331", "164500", 2)) <= set(app.tasks()["a"].splitlines())


def test_a_chore_keeps_its_time_in_its_own_zone_while_only_that_has_changed_its_clocks(
    person, chores, app
):
    def tick():
        assert app.put("a", completed(app.tasks()["a"])) == 204

    new_york = "DUE;TZID=America/New_York:2099"
    app.put("a", todo("a", "SUMMARY:call", new_york + "0303T090000", "RRULE:FREQ=WEEKLY"))
    tick()
    assert new_york + "0310T090000" in app.tasks()["a"]
    call = person.item(chores, "call")["id"]
    person.edit(chores, call, checked=False)
    person.edit(chores, call, due="2099-03-17")
    app.put("a", app.tasks()["a"].replace("SUMMARY:call", "SUMMARY:call Ben"))
    assert new_york + "0317T090000" in app.tasks()["a"]
    tick()
    assert new_york + "0324T090000" in app.tasks()["a"]
    person.edit(chores, call, time="16:00")
    assert new_york + "0324T110000" in app.tasks()["a"]


def test_a_chore_that_is_moved_by_copying_keeps_its_schedule(person, chores, app):
    bins = person.add(chores, "bins", due="2099-06-09", rule="FREQ=WEEKLY;COUNT=5")["id"]
    person.edit(chores, bins, due="2099-06-10", postpone=True)
    ((file, text),) = app.tasks().items()
    garden = person.create_list("Garden", kind="tasks")
    assert Collection.of(person, garden).put(file, text) == 201
    person.edit(garden, person.item(garden, "bins")["id"], checked=True)
    assert person.item(garden, "bins")["due"] == "2099-06-16"


def test_an_alarm_at_the_time_of_a_task_goes_with_its_date(person, chores, app):
    def alarm(moment):
        return ["BEGIN:VALARM", f"TRIGGER;VALUE=DATE-TIME:{moment}", "END:VALARM"]

    alarms = alarm("20990609T070000Z") + alarm("20990601T070000Z")
    app.put("a", todo("a", "SUMMARY:tax", "DUE:20990609T070000Z", *alarms))
    person.edit(chores, person.item(chores, "tax")["id"], due=None)
    assert re.findall("TRIGGER.*:(.*)", app.tasks()["a"]) == ["20990601T070000Z"]


def test_a_client_that_moves_a_chore_to_its_next_date_has_ticked_it(person, chores, app):
    def send(away, count):
        text = todo("a", "SUMMARY:bins", due(away), f"RRULE:FREQ=WEEKLY;COUNT={count}")
        status, headers, _ = app.ask("PUT", "a", text)
        assert status in (201, 204) and "etag" in headers
        item = person.item(chores, "bins")
        return item["due"], item["occurrence"], item["rule"]

    rule = "FREQ=WEEKLY;COUNT=9"
    for away, count in (0, 9), (7, 8), (0, 9), (7, 8), (14, 7), (21, 6):
        assert send(away, count) == (day(away), day(away), rule)
    assert send(22, 6) == (day(22), day(21), rule)
    actions = [change["action"] for change in person.history(chores) if change.get("action")]
    assert actions == ["postponed", "done", "done", "done", "reopened", "done"]
    assert Collection.of(person, chores).ask("DELETE", "a")[0] == 204
    assert person.names(chores) == []


def test_a_finished_occurrence_of_a_series_is_a_tick(person, chores, app):
    series = ["SUMMARY:bins", due(0), "RRULE:FREQ=DAILY"]
    first = ["END:VTODO", "BEGIN:VTODO", "UID:a", due(0).replace("DUE", "RECURRENCE-ID")]
    app.put("a", todo("a", *series))
    finished = todo("a", *series, *first, "STATUS:COMPLETED")
    assert app.put("a", finished) == 204 and app.ask("GET", "a")[2].decode() == finished
    assert person.item(chores, "bins")["due"] == day(1)
    for reopened in todo("a", *series, *first, "STATUS:NEEDS-ACTION"), todo("a", *series):
        assert app.put("a", reopened) == 204
        assert person.item(chores, "bins")["due"] == day(0)
        assert app.put("a", finished) == 204
    person.edit(chores, person.item(chores, "bins")["id"], checked=False, today=day(0))
    assert "COMPLETED" not in app.tasks()["a"]


def test_finishing_the_occurrence_of_today_completes_those_before(person, chores, app):
    series = ["SUMMARY:bins", due(-2), "RRULE:FREQ=DAILY"]
    third = ["END:VTODO", "BEGIN:VTODO", "UID:a", due(0).replace("DUE", "RECURRENCE-ID")]
    app.put("a", todo("a", *series))
    assert app.put("a", todo("a", *series, *third, "STATUS:COMPLETED")) == 204
    assert person.item(chores, "bins")["due"] == day(1) and due(1) in app.tasks()["a"]


def test_the_next_day_at_another_time_is_no_tick(person, chores, app):
    for moment in "20990609T190000", "20990610T080000":
        app.put("a", todo("a", "SUMMARY:bins", f"DUE:{moment}", "RRULE:FREQ=DAILY"))
    bins = person.item(chores, "bins")
    assert (bins["occurrence"], bins["due"], bins["time"]) == ("2099-06-09", "2099-06-10", "08:00")


def test_the_delete_of_a_completed_task_is_taken_back(dav):
    done = completed(todo("a", "SUMMARY:2 tea"))
    assert [dav.put("a", done), dav.ask("DELETE", "a")[0], dav.put("a", done)] == [201, 204, 201]


def test_deleting_a_completed_chore_that_is_due_again_leaves_it(person, chores, app):
    tablets = person.add(chores, "tablets", due=day(-1), repeat="P1D")["id"]
    person.edit(chores, tablets, checked=True, today=day(-1))
    ((file, etag),) = app.etags().items()
    ctag = app.ctag()
    assert [app.ask("DELETE", file)[0], app.ask("DELETE", file)[0]] == [204, 204]
    assert person.item(chores, "tablets")["due"] == day(0)
    assert app.ctag() != ctag and app.etags()[file] != etag, "the client fetches it again"
    assert app.ask("DELETE", file, If_Match=app.etags()[file])[0] == 204
    assert person.names(chores) == []


def test_deleting_a_completed_grocery_that_was_added_again_leaves_it(person, market, dav):
    milk = todo("a", "SUMMARY:2 l milk", due(0), "RRULE:FREQ=WEEKLY")
    assert [dav.put("a", milk), dav.put("a", completed(milk))] == [201, 204]
    person.call("POST", f"/lists/{market}/items", {"text": "2 l milk", "today": day(0)})
    assert dav.ask("DELETE", "a")[0] == 204
    assert person.items(market)[0]["repeat"] == "P1W"


@pytest.mark.parametrize("headers", [{}, {"If_None_Match": "*"}])
def test_a_delete_that_is_taken_back_counts_the_amount_of_others_once(person, market, dav, headers):
    dav.put("a", todo("a", "SUMMARY:2 eggs"))
    person.add(market, "eggs", target=4)
    both = dav.tasks()["a"]
    assert [dav.ask("DELETE", "a")[0], dav.put("a", both, **headers)] == [204, 201]
    assert sorted(item["quantity"]["target"] for item in person.items(market)) == [2, 4]


def test_a_client_that_moves_a_late_chore_past_today_has_its_alarm_moved_too(person, chores, app):
    def chore(away):
        trigger = f"TRIGGER;VALUE=DATE-TIME:{day(-7).replace('-', '')}T120000Z"
        return todo(
            "a",
            "SUMMARY:bins",
            due(away),
            "RRULE:FREQ=WEEKLY",
            "BEGIN:VALARM",
            trigger,
            "END:VALARM",
        )

    assert [app.put("a", chore(-7)), app.put("a", chore(7))] == [201, 204]
    assert person.item(chores, "bins")["occurrence"] == day(7)
    assert f"DATE-TIME:{day(7).replace('-', '')}T" in app.tasks()["a"]


def test_a_stale_edit_of_a_task_that_was_unticked_does_not_tick_it_again(person, chores, app):
    done = completed(todo("a", "SUMMARY:tax"))
    app.put("a", done)
    person.edit(chores, person.item(chores, "tax")["id"], checked=False)
    assert app.put("a", done.replace("SUMMARY", due(3) + "\nSUMMARY")) == 204
    tax = person.item(chores, "tax")
    assert (tax["due"], tax["checked"]) == (day(3), False)


def test_deleting_a_packed_item_after_the_list_was_started_again_leaves_it(person):
    bag = person.create_list("Bag", kind="packing")
    dav = Collection.of(person, bag)
    dav.put("a", todo("a", "SUMMARY:tent", "STATUS:COMPLETED"))
    person.edit(bag, person.item(bag, "tent")["id"], checked=False)
    assert dav.ask("DELETE", "a")[0] == 204 and person.names(bag) == ["tent"]
    # An edit shows that the client has it as open.
    dav.put("a", dav.tasks()["a"].replace("SUMMARY:tent", "SUMMARY:old tent"))
    assert dav.ask("DELETE", "a")[0] == 204 and person.names(bag) == []


def test_a_tick_that_is_laid_over_a_newer_text_counts_for_what_was_open_at_its_time(
    person, chores, app, market, dav
):
    tablets = person.add(chores, "tablets", due=day(-1), repeat="P1D")["id"]
    eggs = person.add(market, "eggs", target=2)["id"]
    person.add(market, "limes", target=3)
    flour = person.add(market, "flour", target=1, unit="kg")["id"]
    tick = a_moment_ago()
    person.edit(market, flour, text="1.5 kg flour")
    person.edit(chores, tablets, checked=True, today=day(0))
    person.edit(market, eggs, target=12)
    person.call("POST", f"/lists/{market}/items", {"text": "4 limes"})
    for client in app, dav:
        for file, text in client.tasks().items():
            assert client.put(file, completed(text, tick)) == 204
    assert person.item(chores, "tablets")["due"] == day(0)
    open_titles = [
        re.search("SUMMARY:(.*)", text)[1] for text in dav.tasks().values() if "NEEDS" in text
    ]
    assert sorted(open_titles) == ["1.5 kg flour (✓ 1 kg)", "12 eggs (✓ 2)", "4 limes"]


def test_a_tick_does_not_settle_what_was_added_offline_and_has_arrived_later(
    person, market, dav, tmp_path
):
    person.add(market, "lemons", target=2)
    larder = CommandLine(person, tmp_path)
    larder.run("add", "<Market> & co", "3 lemons", "--offline")
    tick = a_moment_ago()
    larder.run("sync")
    ((file, text),) = dav.tasks().items()
    assert dav.put(file, completed(text, tick)) == 204
    assert [item["checked"] for item in person.items(market)] == [True, False]


def test_a_tick_of_something_that_is_gone_succeeds(person, market, dav):
    tea = person.add(market, "tea")["id"]
    ((file, etag),) = dav.etags().items()
    seen = dav.tasks()[file]
    person.remove(market, tea)
    assert [dav.put(file, completed(seen)), dav.put(file, completed(seen), If_Match=etag)] == [
        204
    ] * 2
    assert person.names(market) == []
