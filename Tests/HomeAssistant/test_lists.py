"""Lists of Larder as to-do lists of Home Assistant."""
from datetime import UTC, datetime, timedelta

import pytest
from homeassistant.exceptions import HomeAssistantError
from homeassistant.util import dt as dt_util

from custom_components.larder.api import LarderError

GROCERIES = "todo.groceries"


async def test_lists_appear_and_what_happens_in_larder_shows_live(home, person, groceries):
    await person.create_list("Chores")
    entry = await home.log_in(person)
    assert home.state(GROCERIES) == "2" and home.state("todo.chores") == "0"
    assert await home.summaries(GROCERIES) == ["milk", "2 kg apples"]

    await home.live(entry)
    bread = await person.add(groceries, "bread", note="the dark one")
    await home.eventually(lambda: home.state(GROCERIES), "3", within=5)
    assert (await home.items(GROCERIES))[2]["description"] == "the dark one"
    await person.edit(groceries, bread["id"], checked=True, after=None)
    await home.eventually(lambda: home.state(GROCERIES), "2", within=5)
    assert await home.summaries(GROCERIES) == ["bread", "milk", "2 kg apples"]

    packing = await person.create_list("Packing")
    await home.eventually(lambda: home.state("todo.packing"), "0", within=5)
    await person.add(packing, "socks")
    await home.eventually(lambda: home.state("todo.packing"), "1", within=5)
    await person.call("PATCH", f"/lists/{packing}", {"name": "Holidays"})
    await home.eventually(lambda: home.hass.states.get("todo.packing").name, "Holidays", within=5)
    await person.call("DELETE", f"/lists/{packing}")
    await home.eventually(lambda: home.state("todo.packing"), None, within=5)
    await person.call("PATCH", f"/lists/{packing}", {"trashed": False})
    await home.eventually(lambda: home.state("todo.holidays") or home.state("todo.packing"), "1", within=5)


async def test_an_edit_whose_answer_is_lost_is_repeated_and_happens_once(home, person, groceries, monkeypatch):
    client = (await home.log_in(person)).runtime_data.client
    send, posts = client._send, []

    async def lose_first_answer(method, path, *rest):
        answer = await send(method, path, *rest)
        if path.endswith("/items"):
            posts.append(path)
            if len(posts) == 1:
                raise LarderError("offline", "The answer was lost")
        return answer

    monkeypatch.setattr(client, "_send", lose_first_answer)
    # Without an amount, adding twice would be adding once anyway.
    await home.act("add_item", GROCERIES, item="6 eggs")
    assert len(posts) == 2
    assert await home.summaries(GROCERIES) == ["milk", "2 kg apples", "6 eggs"]


async def test_what_is_done_in_home_assistant_is_in_larder(home, person, groceries, hass_ws_client):
    await home.log_in(person)
    await home.act("add_item", GROCERIES, item="1.5 l juice", description="without sugar")
    assert (await person.facts(groceries))[2] == ("juice", False, 1500, 0, "ml", "Drinks", "without sugar")
    assert await home.summaries(GROCERIES) == ["milk", "2 kg apples", "1.5 l juice"]

    await home.act("update_item", GROCERIES, item="2 kg apples", rename="2 kg red apples", description="for the cake")
    await home.act("update_item", GROCERIES, item="1.5 l juice", rename="2 l juice", status="completed", description=None)
    await home.act("update_item", GROCERIES, item="milk", rename="oat milk")
    assert await person.facts(groceries) == [
        ("oat milk", False, None, None, None, None, None),
        ("red apples", False, 2, 0, "kg", None, "for the cake"),
        ("juice", True, 2, 0, "l", "Drinks", None),
    ]

    milk, apples, juice = [item["uid"] for item in await home.items(GROCERIES)]
    socket = await hass_ws_client(home.hass)
    for moved, behind in (juice, {}), (milk, {"previous_uid": apples}):
        await socket.send_json_auto_id({"type": "todo/item/move", "entity_id": GROCERIES, "uid": moved, **behind})
        assert (await socket.receive_json())["success"]
    assert await person.names(groceries) == ["juice", "red apples", "oat milk"]
    assert await home.summaries(GROCERIES) == ["2 l juice", "2 kg red apples", "oat milk"]

    await person.remove(groceries, apples)
    await home.act("remove_item", GROCERIES, item=[milk])
    await home.act("remove_completed_items", GROCERIES)
    assert await person.names(groceries) == [] and home.state(GROCERIES) == "0"


async def test_due_dates_go_both_ways(home, person, groceries):
    await home.log_in(person)
    await home.act("add_item", GROCERIES, item="cake", due_date="2027-03-01")
    assert (await person.item(groceries, "cake"))["due"] == "2027-03-01"
    assert [item.get("due") for item in await home.items(GROCERIES)] == [None, None, "2027-03-01"]
    await home.act("update_item", GROCERIES, item="cake", due_date=None)
    assert (await person.item(groceries, "cake"))["due"] is None


async def test_a_chore_is_put_off_by_the_calendar_of_the_home(home, person, groceries):
    # Somewhere it is always another day than in Greenwich.
    await home.hass.config.async_update(time_zone="Etc/GMT+12" if datetime.now(UTC).hour < 12 else "Etc/GMT-14")
    today = dt_util.now().date()
    assert today != datetime.now(UTC).date()
    await person.add(groceries, "bins", due=today.isoformat(), repeat="P1D")
    await home.log_in(person)
    await home.act("update_item", GROCERIES, item="bins", status="completed")
    bins = await person.item(groceries, "bins")
    assert (bins["checked"], bins["due"]) == (False, (today + timedelta(days=1)).isoformat())


async def test_who_may_only_look_changes_nothing(home, person, other, groceries):
    await other.join(await person.invite(groceries, "viewer"))
    await home.log_in(other)
    assert await home.summaries(GROCERIES) == ["milk", "2 kg apples"]
    with pytest.raises(HomeAssistantError):
        await home.act("add_item", GROCERIES, item="bread")
    await person.call("PUT", f"/lists/{groceries}/members/{other.user}", {"role": "editor"})
    await home.eventually(lambda: home.hass.states.get(GROCERIES).attributes["supported_features"] > 0, True)
    await home.act("add_item", GROCERIES, item="bread")
    assert await person.names(groceries) == ["milk", "apples", "bread"]
