"""Real CalDAV clients, beside a browser and behind the documented proxies."""

import socket

import caldav
import pytest
from dav import Vdir, make_token
from playwright.sync_api import expect
from proxies import FRONTS, HOME_SERVER, SUBPATH


def edit_in_the_browser(device):
    device.add("tea")
    device.rename("pears", "plums")
    device.remove("apples")
    device.check("tea")
    device.wait_saved()


def test_the_python_client_follows_the_settings_and_shares_a_list_with_the_browser(
    device, person, groceries
):
    page = device.open("/settings").page
    page.get_by_role("button", name="Task apps").click()
    page.get_by_label("What it is for").fill("Phone")
    page.get_by_role("button", name="Make a token").click()
    address, token = (
        page.get_by_label(name).input_value() for name in ("CalDAV address", "Your new token")
    )
    (made,) = person.call("GET", "/tokens")["tokens"]
    assert made["language"] == "en" and made["timeZone"]
    device.open_list(groceries).wait_live()

    with caldav.DAVClient(address, username=person.username, password=token) as client:
        (calendar,) = client.principal().calendars()

        def tasks(**options):
            return {str(task.component["summary"]): task for task in calendar.todos(**options)}

        calendar.save_todo(summary="2 kg peas")
        expect(device.amount("peas")).to_contain_text("2 kg")
        listed = tasks()
        listed["2 kg peas"].component["summary"] = "3 kg pears"
        listed["2 kg peas"].save()
        listed["bread"].delete()
        listed["milk"].complete()
        device.wait_checked("milk")
        expect(device.amount("pears")).to_contain_text("3 kg")
        expect(device.name_button("bread")).to_have_count(0)

        edit_in_the_browser(device)
        assert set(tasks()) == {"3 kg plums"}
        assert set(tasks(include_completed=True)) == {"3 kg plums", "milk", "tea"}
        person.call("DELETE", f"/tokens/{made['id']}")
        with pytest.raises(caldav.error.AuthorizationError):
            tasks()


def test_vdirsyncer_and_todoman_share_a_list_with_the_browser(device, person, groceries, tmp_path):
    device.open_list(groceries).wait_live()
    computer = Vdir(tmp_path, person.url, make_token(person, timeZone="Europe/Berlin"))
    ids = {summary: str(task["id"]) for summary, task in computer.sync().items()}
    (apples,) = (number for summary, number in ids.items() if "apples" in summary)
    computer.run("todoman", "new", "--list", "Groceries", "2 kg pears")
    computer.run("todoman", "done", ids["milk"])
    computer.run("todoman", "edit", apples, "--due", "2099-07-01 16:00")
    computer.run("todoman", "delete", "--yes", ids["bread"])
    computer.run("vdirsyncer", "sync")
    device.wait_checked("milk")
    expect(device.amount("pears")).to_contain_text("2 kg")
    expect(device.row("apples")).to_contain_text("2099")
    expect(device.name_button("bread")).to_have_count(0)

    edit_in_the_browser(device)
    done = {summary: task["completed"] for summary, task in computer.sync().items()}
    assert done == {"2 kg plums": False, "milk": True, "tea": True}


@pytest.mark.parametrize("name", FRONTS)
def test_lists_are_found_through_the_well_known_address(
    name, person, groceries, tmp_path, monkeypatch
):
    resolve = socket.getaddrinfo
    monkeypatch.setattr(
        socket,
        "getaddrinfo",
        lambda host, *rest, **more: resolve(host.replace(HOME_SERVER, "127.0.0.1"), *rest, **more),
    )
    monkeypatch.setenv("no_proxy", "*")
    with FRONTS[name](person.url, tmp_path) as front:
        address = front.url.removesuffix(SUBPATH) + "/.well-known/caldav"
        options = {
            "username": "anna",
            "password": make_token(person),
            "ssl_verify_cert": str(front.authority or ""),
        }
        with caldav.DAVClient(address, **options) as client:
            (calendar,) = client.principal().calendars()
            assert str(calendar.url) == f"{front.url}/v1/caldav/lists/{groceries}/"
            calendar.save_todo(summary="tea", uid="a b@ü").load().complete()
    assert person.item(groceries, "tea")["checked"]
