"""Logging in, staying logged in, and a server that is away for a while."""
import asyncio
from contextlib import suppress

import pytest
from homeassistant.exceptions import HomeAssistantError

from api import PASSWORD
from custom_components.larder import live

GROCERIES = "todo.groceries"


@pytest.mark.parametrize(("changed", "told"), [
    ({"password": "not the password"}, "invalid_auth"),
    ({"url": "lists.example.org"}, "invalid_address"),
    ({"url": "http://lists.example.org:80a"}, "invalid_address"),
    ({"url": "http://127.0.0.1:1"}, "cannot_connect"),
])
async def test_the_dialog_says_what_is_wrong_and_can_be_corrected(home, person, changed, told):
    fields = {"url": f"{person.url}/lists", "username": person.username, "password": PASSWORD, "verify_ssl": True}
    flow = await home.open_dialog()
    assert (await home.fill_in(flow, **fields | changed))["errors"] == {"base": told}
    entry = (await home.fill_in(flow, **fields))["result"]
    assert entry.title == person.username and entry.data["url"] == person.url
    assert PASSWORD not in entry.data.values()
    again = await home.fill_in(await home.open_dialog(), **fields)
    assert again["reason"] == "already_configured"


# Connections with TLS take a moment to close.
@pytest.mark.parametrize("expected_lingering_timers", [True])
async def test_a_certificate_of_ones_own_is_accepted_if_one_says_so_and_the_address_can_change(behind_proxy, home, person, groceries):
    fields = {"url": behind_proxy, "username": person.username, "password": PASSWORD}
    flow = await home.open_dialog()
    assert (await home.fill_in(flow, **fields, verify_ssl=True))["errors"] == {"base": "certificate"}
    entry = (await home.fill_in(flow, **fields, verify_ssl=False))["result"]
    await home.hass.async_block_till_done()
    assert home.state(GROCERIES) == "2"

    moved = await home.open_dialog(source="reconfigure", entry_id=entry.entry_id)
    told = await home.fill_in(moved, **fields | {"url": person.url}, verify_ssl=True)
    assert told["reason"] == "reconfigure_successful" and entry.data["url"] == person.url
    await home.hass.async_block_till_done()
    assert home.state(GROCERIES) == "2"


async def test_restarts_do_not_end_the_session_but_when_it_ends_one_can_log_in_again(home, person, other, groceries):
    entry = await home.log_in(person)
    for _ in range(3):
        assert await home.hass.config_entries.async_reload(entry.entry_id)
    await home.live(entry)
    session, = [found for found in (await person.call("GET", "/sessions"))["sessions"] if not found["current"]]
    assert session["device"] == "HomeAssistant"

    await person.call("DELETE", f"/sessions/{session['id']}")
    flows = home.hass.config_entries.flow
    await home.eventually(lambda: len(flows.async_progress()), 1)
    assert home.state(GROCERIES) == "unavailable"
    dialog, = flows.async_progress()
    assert dialog["step_id"] == "reauth_confirm"
    told = await home.fill_in(dialog["flow_id"], username=other.username, password=PASSWORD)
    assert told["errors"] == {"base": "wrong_account"}
    told = await home.fill_in(dialog["flow_id"], username=person.username, password=PASSWORD)
    assert told["reason"] == "reauth_successful"
    await home.eventually(lambda: home.state(GROCERIES), "2")
    await home.live(entry)

    await home.hass.config_entries.async_remove(entry.entry_id)
    assert len((await person.call("GET", "/sessions"))["sessions"]) == 1


async def test_a_session_that_ends_while_the_lists_are_read_makes_them_unavailable(home, person, groceries, monkeypatch):
    entry = await home.log_in(person)
    await home.live(entry)
    client = entry.runtime_data.client
    request, access_token = client.request, client.access_token
    reading, closed = asyncio.Event(), asyncio.Event()

    async def slow_request(*arguments):
        reading.set()
        await closed.wait()
        return await request(*arguments)

    async def noticing_refusal(refused=None):
        if refused:
            closed.set()
        return await access_token(refused)

    monkeypatch.setattr(client, "request", slow_request)
    monkeypatch.setattr(client, "access_token", noticing_refusal)
    await person.create_list("Party")
    await home.eventually(reading.is_set, True, within=60)
    session, = [found for found in (await person.call("GET", "/sessions"))["sessions"] if not found["current"]]
    await person.call("DELETE", f"/sessions/{session['id']}")
    await home.eventually(lambda: home.state(GROCERIES), "unavailable")


# Newer versions of aiohttp set their heartbeat's timer again when the answer to a close arrives.
@pytest.mark.parametrize("expected_lingering_timers", [True])
async def test_while_the_server_is_away_the_lists_are_too_and_then_they_are_up_to_date(home, stack, person, groceries, monkeypatch):
    monkeypatch.setattr(live, "PAUSE_SECONDS_MAX", 1)
    entry = await home.log_in(person)
    await home.live(entry)
    await asyncio.to_thread(stack.kill, "bridge")
    await home.eventually(lambda: entry.runtime_data.update_interval is None, False)
    await person.add(groceries, "bread")
    await asyncio.to_thread(stack.kill, "gateway")
    with suppress(HomeAssistantError):  # unless it is known already that the server is away
        await home.act("add_item", GROCERIES, item="butter")
    assert home.state(GROCERIES) == "unavailable"
    await asyncio.to_thread(stack.mend)
    await home.eventually(lambda: home.state(GROCERIES), "3", within=60)
    await home.live(entry)


async def test_a_token_for_one_list_takes_the_place_of_the_password_until_it_is_revoked(home, person, groceries):
    await person.create_list("Party")
    made = await person.call("POST", "/tokens", {"name": "Home Assistant", "lists": [groceries]})
    server = {"url": person.url, "verify_ssl": True}
    flow = await home.open_dialog()
    assert (await home.fill_in(flow, **server))["errors"] == {"base": "no_login"}
    for wrong in made["token"][:-1], "larder_é\nx":
        assert (await home.fill_in(flow, **server, token=wrong))["errors"] == {"base": "invalid_token"}
    entry = (await home.fill_in(flow, **server, token=f" {made['token']}\n"))["result"]
    await home.hass.async_block_till_done()
    await home.live(entry)
    assert entry.title == person.username and home.state("todo.party") is None
    await home.act("add_item", GROCERIES, item="tea")
    await person.add(groceries, "bread")
    await home.eventually(lambda: home.state(GROCERIES), "4")

    await person.call("DELETE", f"/tokens/{made['id']}")
    flows = home.hass.config_entries.flow
    await home.eventually(lambda: len(flows.async_progress()), 1)
    assert home.state(GROCERIES) == "unavailable"
    told = await home.fill_in(flows.async_progress()[0]["flow_id"], username=person.username, password=PASSWORD)
    assert told["reason"] == "reauth_successful" and "token" not in entry.data
    await home.eventually(lambda: home.state("todo.party"), "0")
    await home.hass.async_block_till_done()
    await home.live(entry)
