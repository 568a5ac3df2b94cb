"""Rows as tasks, access and bad input. Tests/Rows has the races."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import photos
import pytest
from dav import HOME, SPACES, Collection, make_token, ticked, todo

ALARM = ["BEGIN:VALARM", "ACTION:DISPLAY", "TRIGGER;RELATED=END:-PT5M", "END:VALARM"]


def test_a_new_task_is_typed_text_and_is_added_once(person, market, dav):
    body = todo("a", "SUMMARY:2 kg apples")
    status, headers, _ = dav.ask("PUT", "a.ics", body, If_None_Match="*")
    assert status == 201 and headers["etag"] == dav.etags()["a.ics"]
    assert [dav.put("a.ics", body), dav.put("a.ics", body, If_None_Match="*")] == [204, 412]
    assert [dav.put("b.ics", body), dav.put("a.ics", todo("b", "SUMMARY:x"))] == [409, 409]
    (item,) = person.items(market)
    assert (item["name"], item["unit"], item["category"]) == ("apples", "kg", "Fruits et légumes")

    assert dav.put("b.ics", todo("b", "SUMMARY:1 kilogramme d'apples")) == 201
    assert list(dav.tasks()) == ["a.ics"] and "SUMMARY:3 kg apples" in dav.tasks()["a.ics"]
    assert dav.ask("DELETE", "a.ics")[0] == 204
    assert (
        list(dav.tasks()) == ["b.ics"] and person.item(market, "apples")["quantity"]["target"] == 1
    )


def test_a_stale_tick_leaves_ten_eggs_and_all_that_it_does_not_know(person, market, dav):
    eggs = person.add(market, "eggs", target=2)["id"]
    ((file, seen),) = dav.tasks().items()
    etag = dav.ask("GET", file)[1]["etag"]
    shop = person.call("POST", f"/lists/{market}/shops", {"name": "Farm"})["id"]
    person.edit(market, eggs, target=12, note="brown", assignee=person.user, shops=[shop])
    photos.request(person, "PUT", market, eggs, photos.noise(1, (40, 40)))
    before = person.item(market, "eggs")
    assert dav.put(file, ticked(seen), If_Match=etag) == 412
    assert dav.put(file, ticked(seen)) == 204
    assert person.item(market, "eggs")["quantity"]["remaining"] == 10
    assert dav.put(file, dav.tasks()[file].replace("12 eggs (✓ 2)", "14 eggs (✓ 2)")) == 204
    after = person.item(market, "eggs")
    assert after["quantity"]["remaining"] == 12
    for field in "note", "assignee", "shops", "photo":
        assert after[field] and after[field] == before[field]


@pytest.mark.parametrize("zone", ["Pacific/Kiritimati", "Pacific/Pago_Pago"])
def test_a_chore_keeps_its_time_and_alarm_in_the_zone_of_the_token(person, zone):
    chores = person.create_list("Chores", kind="tasks")
    dav, today = Collection.of(person, chores, timeZone=zone), datetime.now(ZoneInfo(zone))
    due = today.replace(hour=19, minute=0, second=0)
    dav.put(
        "a",
        todo(
            "a",
            "SUMMARY:bins",
            f"DUE;TZID={zone}:{due:%Y%m%dT%H%M%S}",
            f"DTSTART;TZID={zone}:{due:%Y%m%dT%H%M%S}",
            "RRULE:FREQ=WEEKLY",
            "STATUS:NEEDS-ACTION",
            "PRIORITY:1",
            *ALARM,
        ),
    )
    seen = dav.tasks()["a"]
    assert "\n".join(["PRIORITY:1", *ALARM]) in seen
    assert [dav.put("a", ticked(seen)), dav.put("a", ticked(seen)), dav.ask("DELETE", "a")[0]] == [
        204
    ] * 3
    item = person.item(chores, "bins")
    assert (item["due"], item["time"], item["repeat"]) == (
        f"{due + timedelta(7):%F}",
        "19:00",
        "P1W",
    )
    assert "STATUS:COMPLETED" in dav.tasks()["a"]
    end, start = re.findall("(?:DUE|DTSTART);(.*)", dav.tasks()["a"])
    assert start == end
    garden = person.create_list("Garden", kind="tasks")
    there = Collection.of(person, garden, timeZone=zone)
    # With the DELETE above, this is a move.
    assert there.put("a", seen) == 201
    assert person.item(garden, "bins")["repeat"] == "P1W" and dav.tasks() == {}
    there.put("a", re.sub("RRULE:.*\n", "", there.tasks()["a"]))
    assert person.item(garden, "bins")["repeat"] is None


def test_a_chore_from_larder_is_served_without_its_rule_and_ends_with_its_date(person, chores, app):
    person.add(chores, "bins", due="2099-06-09", time="19:00", repeat="P1W")
    ((file, seen),) = app.tasks().items()
    assert "DUE:20990609T170000Z" in seen and "RRULE" not in seen
    garden = person.create_list("Garden", kind="tasks")
    assert Collection.of(person, garden).put(file, seen) == 201
    assert person.item(garden, "bins")["repeat"] == "P1W"
    app.put(file, re.sub("DUE:.*\n", "", seen))
    assert person.item(chores, "bins")["repeat"] is None


def test_a_rule_that_names_another_day_than_the_date_is_followed_or_noted(person, market, dav):
    saturday = "DUE;VALUE=DATE:20270102"
    dav.put("a", todo("a", "SUMMARY:bins", saturday, "RRULE:FREQ=WEEKLY;BYDAY=TU"))
    dav.put("b", todo("b", "SUMMARY:rent", saturday, "RRULE:FREQ=MONTHLY;BYMONTHDAY=15"))
    assert person.item(market, "bins")["weekdays"] == ["TU"]
    assert person.item(market, "rent")["rule"] == "FREQ=MONTHLY;BYMONTHDAY=15"
    dav.put("c", todo("c", "SUMMARY:drops", saturday, "RRULE:FREQ=HOURLY"))
    drops = person.item(market, "drops")
    assert (drops["repeat"], drops["note"]) == (
        None,
        "RRULE: FREQ=HOURLY (Larder does not repeat this)",
    )


def test_any_text_is_served_as_text_and_putting_it_back_writes_nothing(person, market, dav):
    for name in "a,b;c\\n", "]]><x>&amp;", "é🍎" * 90, "x\r\nEND:VTODO", "\x01\uffff", "½ l (✓ 1)":
        # The clocks skip this time.
        person.add(
            market, name, note=f" {name}\n", category=name[:50], due="2027-03-28", time="02:30"
        )
    before, tasks = person.read(market), dav.tasks()
    assert len(tasks) == 6
    for file in tasks:
        _, headers, text = dav.ask("GET", file)
        assert max(map(len, text.split(b"\r\n"))) <= 75
        assert [
            dav.put(file, text.decode()),
            dav.put(file, text.decode(), If_Match=headers["etag"]),
        ] == [204] * 2
    assert person.read(market) == before


def test_an_edit_at_a_stale_address_follows_a_moved_item_and_makes_no_copy(person, market, dav):
    dav.put("tea", todo("tea", "SUMMARY:tea", "STATUS:NEEDS-ACTION"))
    person.add(market, "jam")
    seen, party = dav.tasks(), person.create_list("Party")
    items = [item["id"] for item in person.items(market)]
    person.call("POST", f"/lists/{market}/transfer", {"to": party, "items": items})
    confined = Collection.of(person, market, lists=[market])
    for file, text in seen.items():
        assert confined.put(file, ticked(text)) == 204
        assert dav.put(file, text.replace("SUMMARY", "DESCRIPTION:two\nSUMMARY")) == 204
    assert person.names(market) == []
    assert [(item["note"], item["checked"]) for item in person.items(party)] == [("two", False)] * 2


def test_an_edit_of_a_cleared_item_adds_it_again(person, market, dav):
    dav.put("jam", todo("jam", "SUMMARY:jam", "STATUS:COMPLETED"))
    dav.ask("DELETE", "jam")
    again = todo("jam", "SUMMARY:2 jam")
    assert [dav.put("jam", again), dav.put("jam", again)] == [201, 204]
    assert [item["quantity"]["target"] for item in person.items(market)] == [2]


def test_a_task_that_its_client_moves_back_is_a_new_item(person, market, dav):
    dav.put("a", todo("a", "SUMMARY:3 limes"))
    party, first = person.create_list("Party"), person.item(market, "limes")["id"]
    person.call("POST", f"/lists/{market}/transfer", {"to": party, "items": [first]})
    moved = Collection.of(person, party).tasks()["a"]
    assert [dav.put("a", moved, If_None_Match="*"), dav.put("a", moved)] == [201, 204]
    assert "SUMMARY:3 limes" in dav.tasks()["a"]
    # Under its old id, devices would take it for a late edit, and send it after the move.
    assert person.item(market, "limes")["id"] != first


def test_a_task_that_its_client_moves_is_carried_to_the_other_kind(person):
    bag = person.create_list("Bag", kind="packing")
    shop = person.create_list("Shop", kind="shopping")
    cake = person.create_list("Cake", kind="recipe")
    for source, text in (bag, "Zoe:\nbananas\nsoap"), (shop, "milk"), (cake, "35 g parmesan"):
        person.call("POST", f"/lists/{source}/items", {"text": text})

    def move(name, source, target, edit=lambda text: text):
        tasks = Collection.of(person, source).tasks()
        file = next(file for file, text in tasks.items() if name in text)
        assert Collection.of(person, source).ask("DELETE", file)[0] == 204
        assert Collection.of(person, target).put(file, edit(tasks[file]), If_None_Match="*") == 201
        return person.item(target, name)

    assert move("bananas", bag, shop)["category"] == "Fruit & vegetables"
    assert move("milk", shop, bag).get("category") is None
    assert move("parmesan", cake, shop)["recipe"] == "Cake"
    chosen = move("soap", bag, shop, lambda text: text.replace(":Zoe", ":Market"))
    assert chosen["category"] == "Market"


def test_a_task_that_its_client_moves_keeps_its_name_and_amounts(person, market, dav):
    names = ["21 Seasoning Salute", "Read The Day After Tomorrow"]
    for name in names:
        person.add(market, name)
    person.add(market, "flour", target=1, unit="kg")
    person.add(market, "flour", target=2, unit="tbsp")
    for kind in "shopping", "tasks":
        target = person.create_list(kind, kind=kind)
        for file, text in dav.tasks().items():
            assert Collection.of(person, target).put(file, text, If_None_Match="*") == 201
        items = person.items(target)
        assert sorted(item["name"] for item in items) == [*names, "flour", "flour"]
        assert sorted(item["unit"] for item in items if item.get("unit")) == ["kg", "tbsp"]
        assert not any(item.get("due") for item in items)


def test_a_stale_edit_of_one_amount_leaves_the_other(person, market, dav):
    person.add(market, "flour", target=1, unit="kg")
    spoons = person.add(market, "flour", target=2, unit="tbsp")["id"]
    ((file, seen),) = dav.tasks().items()
    person.edit(market, spoons, target=5)
    assert dav.put(file, seen.replace("1 kg +", "2 kg +")) == 204
    assert "SUMMARY:2 kg + 5 tbsp flour" in dav.tasks()[file]
    assert dav.put(file, ticked(dav.tasks()[file]).replace("5 tbsp", "6 tbsp")) == 204
    assert [(item["name"], item["checked"]) for item in person.items(market)] == [
        ("flour", True)
    ] * 2


def test_only_an_editor_with_a_writing_token_for_the_list_writes(person, other, market, dav):
    dav.put("a", todo("a", "SUMMARY:tea"))
    party = person.create_list("Party")
    stranger, elsewhere = Collection.of(other, market), Collection.of(person, market, lists=[party])
    assert [stranger.ask("GET", "a")[0], elsewhere.ask("GET", "a")[0]] == [404, 403]
    other.join(person.invite(market, "viewer"))
    readers = [stranger, Collection.of(person, market, readOnly=True)]
    for reader in readers:
        assert list(reader.tasks()) == ["a"] and reader.xml("PROPFIND").find(".//{*}write") is None
    for reader in *readers, elsewhere:
        assert [reader.put("b", todo("b", "SUMMARY:x")), reader.ask("DELETE", "a")[0]] == [403] * 2
    assert [dav.ask(method)[0] for method in ("DELETE", "MKCALENDAR", "MKCOL")] == [403] * 3
    for password in person.password, person.token:
        status, headers, _ = Collection(person.url, HOME, password).ask("PROPFIND")
        assert status == 401 and headers["www-authenticate"].startswith("Basic")
    home = Collection(person.url, HOME, make_token(person, lists=[market])).xml("PROPFIND")
    assert [name.text for name in home.findall(".//{*}displayname")] == ["Larder", "<Market> & co"]
    assert person.names(market) == ["tea"]


def test_reports_and_properties(dav):
    def sync(token):
        return f"""<sync-collection {SPACES}>
            <sync-token>{token}</sync-token><prop><getetag/><x/></prop></sync-collection>"""

    dav.put("a", todo("a", "SUMMARY:tea", "DUE;VALUE=DATE:20270301"))
    first = dav.xml("REPORT", sync(""))
    assert [status.text[9:12] for status in first.findall(".//{*}status")] == ["200", "404"]
    token = first.findtext("{*}sync-token")
    assert dav.xml("REPORT", sync(token)).find("{*}response") is None
    dav.put("b", todo("b", "SUMMARY:jam", "DUE:20270401T100000Z"))
    assert list(dav.changes(token)[0]) == ["b"]
    assert list(dav.tasks('<c:time-range start="20270315T000000Z"/>')) == ["b"]
    assert list(
        dav.tasks('<c:prop-filter name="SUMMARY"><c:text-match>TE</c:text-match></c:prop-filter>')
    ) == ["a"]
    patch = f"""<propertyupdate {SPACES}>
        <set><prop><displayname>x</displayname></prop></set></propertyupdate>"""
    assert "403" in dav.xml("PROPPATCH", patch).findtext(".//{*}status")


def test_bad_bodies_are_refused_and_change_nothing(dav):
    before = dav.ctag()
    for body, reason in [
        ('<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', b"DTD"),
        ("<a>" * 10_000, b"levels"),
        ("<a>" + "<b/>" * 30_000 + "</a>", b"elements"),
        (f'<a xmlns:b="{"c" * 300}"/>', b"namespace"),
        (f"<a>{'b' * 9_000}</a>", b"from one tag"),
        ("<a>", b"not XML"),
    ]:
        for method in "PROPFIND", "PROPPATCH", "REPORT":
            status, _, answer = dav.ask(method, "", body)
            assert status == 400 and reason in answer
    for body, status in [
        ("tea", 400),
        (todo("", "SUMMARY:a"), 400),
        (todo("a", "END:VTODO", "BEGIN:VTODO", "UID:b"), 400),
        (todo("a", "SUMMARY:a", "DUE:20270230"), 400),
        (todo("a", "SUMMARY:a", *["BEGIN:A"] * 9_000), 400),
        (todo("a", "SUMMARY:a").replace("VTODO", "VEVENT"), 403),
        (todo("a", *(f"X-{number}:a" for number in range(200))), 413),
    ]:
        assert dav.put("a", body) == status, body[:99]
    for method, file in ("PUT", "a"), ("REPORT", ""):
        assert dav.ask(method, file, Content_Length=str(5 << 20))[0] == 413
    assert dav.ctag() == before
