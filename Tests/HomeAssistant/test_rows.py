"""The server reads what is typed and makes the rows. Home Assistant shows and changes those."""

from datetime import timedelta
from typing import Any

import pytest
from conftest import Home, Outside
from homeassistant.exceptions import HomeAssistantError
from homeassistant.util import dt as dt_util
from pytest_homeassistant_custom_component.common import async_fire_time_changed

GROCERIES = "todo.groceries"
OPEN, DONE = "needs_action", "completed"


async def shown(home: Home) -> list[tuple[str, str]]:
    """The rows behind the milk and the apples."""
    return [(item["summary"], item["status"]) for item in (await home.items(GROCERIES))[2:]]


async def add(home: Home, *lines: str) -> None:
    for line in lines:
        await home.act("add_item", GROCERIES, item=line)


async def test_typed_words_are_kept(home: Home, person: Outside, groceries: str) -> None:
    await home.log_in(person)
    lines = ["1 l avocado oil", "read chapter 7", "read chapter 8", "½ cucumber"]
    await add(home, *lines)
    assert await shown(home) == [(line, OPEN) for line in lines]
    assert (await person.facts(groceries))[2] == ("avocado oil", False, 1, 0, "l", None, None)


async def test_two_peoples_eggs_are_one_row_that_is_moved_ticked_and_removed_whole(
    home: Home, person: Outside, other: Outside, groceries: str, hass_ws_client: Any
) -> None:
    await other.join(await person.invite(groceries))
    theirs = await other.add(groceries, "eggs", target=12)
    await home.log_in(person)
    await add(home, "tea", "2 eggs", "milk")
    assert await shown(home) == [("14 eggs", OPEN), ("tea", OPEN)]
    milk, apples, eggs, tea = [item["uid"] for item in await home.items(GROCERIES)]
    assert eggs == theirs["id"]

    socket = await hass_ws_client(home.hass)
    for moved, behind, wanted in (
        (milk, eggs, ["2 kg apples", "14 eggs", "milk", "tea"]),
        (eggs, tea, ["2 kg apples", "milk", "tea", "14 eggs"]),
    ):
        move = {"entity_id": GROCERIES, "uid": moved, "previous_uid": behind}
        await socket.send_json_auto_id({"type": "todo/item/move", **move})
        assert (await socket.receive_json())["success"]
        assert await home.summaries(GROCERIES) == wanted

    await home.act("update_item", GROCERIES, item=eggs, status=DONE)
    ticked = [fact[:3] for fact in await person.facts(groceries) if fact[1]]
    assert ticked == [("eggs", True, 12), ("eggs", True, 2)]
    await home.act("remove_completed_items", GROCERIES)
    assert [item["id"] for item in await person.items(groceries)] == [apples, milk, tea]


async def test_a_stored_uid_outlasts_a_wish_that_is_put_before_it(
    home: Home, person: Outside, groceries: str
) -> None:
    await home.live(await home.log_in(person))
    apples = (await home.items(GROCERIES))[1]["uid"]
    await person.add(groceries, "apples", target=1, unit="kg", after=None)
    await home.eventually(lambda: home.summaries(GROCERIES), ["3 kg apples", "milk"])
    await home.act("update_item", GROCERIES, item=apples, status=DONE)
    assert [item["checked"] for item in await person.items(groceries)] == [True, False, True]


async def test_a_tick_leaves_a_wish_that_it_had_not_seen(
    home: Home, person: Outside, groceries: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    client = (await home.log_in(person)).runtime_data.client
    await add(home, "12 eggs")
    edit = client.edit

    async def edit_after_somebody_else(*request: Any) -> Any:
        await person.add(groceries, "eggs", target=3)
        return await edit(*request)

    monkeypatch.setattr(client, "edit", edit_after_somebody_else)
    await home.act("update_item", GROCERIES, item="12 eggs", status=DONE)
    assert [text for text, status in await shown(home) if status == OPEN] == ["3 eggs"]


async def test_a_tick_leaves_a_raise_that_it_had_not_seen(
    home: Home, person: Outside, groceries: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    client = (await home.log_in(person)).runtime_data.client
    await add(home, "2 eggs")
    edit = client.edit

    async def edit_after_somebody_else(method: str, path: str, body: Any) -> Any:
        await person.call(method, path.removeprefix("/v1"), {"target": 12})
        return await edit(method, path, body)

    monkeypatch.setattr(client, "edit", edit_after_somebody_else)
    await home.act("update_item", GROCERIES, item="2 eggs", status=DONE)
    assert await shown(home) == [("12 eggs", OPEN)]
    assert (await person.read(groceries))["rows"][2]["remaining"]["number"] == "10"


async def test_another_text_keeps_the_amount_unless_another_one_is_written(
    home: Home, person: Outside, groceries: str
) -> None:
    await person.add(groceries, "beans", target=3, unit="small tins")
    await home.log_in(person)
    await add(home, "1 kg sugar", "2 tbsp sugar")
    for before, typed, after in (
        ("2 kg apples", "500 g apples", "500 g apples"),
        ("500 g apples", "3 kg", "3 kg apples"),
        ("3 kg apples", "pears", "3 kg pears"),
        ("3 kg pears", "pears", "pears"),
        ("3 small tins beans", "4 small tins beans", "4 small tins beans"),
        ("1 kg + 2 tbsp sugar", "1 kg + 2 tbsp cane sugar", "1 kg + 2 tbsp cane sugar"),
    ):
        await home.act("update_item", GROCERIES, item=before, rename=typed)
        assert after in await home.summaries(GROCERIES), typed
    assert await person.names(groceries) == ["milk", "pears", "beans", "cane sugar", "cane sugar"]


async def test_amounts_have_the_decimal_comma_of_the_language_and_names_stay(
    home: Home, person: Outside, groceries: str
) -> None:
    home.hass.config.language = "pt-BR"
    await person.add(groceries, "leite 1.5%", target=1500, unit="ml")
    await home.log_in(person)
    assert await shown(home) == [("1,5 l leite 1.5%", OPEN)]
    await home.act("update_item", GROCERIES, item="1,5 l leite 1.5%", rename="2,5 l leite 1.5%")
    assert (await person.facts(groceries))[2][:5] == ("leite 1.5%", False, 2500, 0, "ml")


async def test_a_ticked_chore_is_completed_and_is_removed_only_when_it_is_open(
    home: Home, person: Outside, groceries: str
) -> None:
    due = dt_util.now().date().isoformat()
    await person.add(groceries, "bins", due=due, repeat="P1W")
    await home.log_in(person)
    for item in "bins", "milk":
        await home.act("update_item", GROCERIES, item=item, status=DONE)
    assert await shown(home) == [("bins", DONE)]
    await home.act("remove_completed_items", GROCERIES)
    assert await person.names(groceries) == ["apples", "bins"]

    await home.act("update_item", GROCERIES, item="bins", status=OPEN)
    bins = (await home.items(GROCERIES))[1]
    assert (bins["status"], bins["due"]) == (OPEN, due)
    await home.act("remove_item", GROCERIES, item=["bins"])
    assert await person.names(groceries) == ["apples"]


async def test_a_chore_that_is_put_off_keeps_its_day(
    home: Home, person: Outside, groceries: str
) -> None:
    today = dt_util.now().date()
    await person.add(groceries, "bins", due=today.isoformat(), repeat="P1W")
    await home.log_in(person)
    await home.act("update_item", GROCERIES, item="bins", due_date=today + timedelta(days=1))
    await home.act("update_item", GROCERIES, item="bins", status=DONE)
    assert (await person.item(groceries, "bins"))["due"] == (today + timedelta(days=7)).isoformat()


async def test_a_chore_is_open_again_when_its_day_comes(
    home: Home, person: Outside, groceries: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    now = dt_util.now()
    monkeypatch.setattr(dt_util, "now", lambda: now)
    bins = await person.add(groceries, "bins", due=now.date().isoformat(), repeat="P1D")
    await person.edit(groceries, bins["id"], checked=True, today=now.date().isoformat())
    await home.log_in(person)
    assert await shown(home) == [("bins", DONE)]

    now += timedelta(days=1)
    async_fire_time_changed(home.hass, dt_util.utcnow() + timedelta(hours=1))
    await home.eventually(lambda: shown(home), [("bins", OPEN)], within=5)


async def test_removing_completed_items_leaves_what_was_ticked_or_unticked_meanwhile(
    home: Home, person: Outside, groceries: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    tea = await person.add(groceries, "tea", checked=True)
    await person.add(groceries, "jam", checked=True)
    milk = await person.item(groceries, "milk")
    client = (await home.log_in(person)).runtime_data.client
    edit = client.edit

    async def edit_after_somebody_else(*request: Any) -> Any:
        await person.edit(groceries, tea["id"], checked=False)
        await person.edit(groceries, milk["id"], checked=True)
        return await edit(*request)

    monkeypatch.setattr(client, "edit", edit_after_somebody_else)
    await home.act("remove_completed_items", GROCERIES)
    assert await person.names(groceries) == ["milk", "apples", "tea"]


async def test_tasks_have_times_and_a_suitcase_keeps_what_is_packed(
    home: Home, person: Outside
) -> None:
    chores = await person.create_list("Chores", kind="tasks")
    await person.add(await person.create_list("Suitcase", kind="packing"), "hat", checked=True)
    await home.log_in(person)
    assert home.hass.states.get("todo.chores").attributes["kind"] == "tasks"
    await home.act("add_item", "todo.chores", item="vet on 9 June 2099 at 4pm")
    assert (await home.items("todo.chores"))[0]["due"].startswith("2099-06-09T16:00")
    await home.act("update_item", "todo.chores", item="vet", due_datetime="2099-06-10 09:30")
    vet = await person.item(chores, "vet")
    assert (vet["due"], vet["time"]) == ("2099-06-10", "09:30")
    with pytest.raises(HomeAssistantError):
        await home.act("remove_completed_items", "todo.suitcase")
    assert await home.summaries("todo.suitcase") == ["hat"]
