"""A release's command line and web app hold unsent edits, meet today's servers, and are updated."""

from typing import Any

import checks
import profile_copy
from api import Person
from command_line import CommandLine
from device import Device
from playwright.sync_api import expect
from programs import PATIENCE_SECONDS, TODAY, run

# What the web apps of all releases say. They do not show the server's own message.
ADVICE = "Reload the app"
OFFER = "A new version of Larder is ready"
RUNS = "() => document.querySelector('script[type=module]').src.split('/').pop()"


def _on_servers(person: Person, unsent: dict[str, Any]) -> dict[str, Any]:
    return {
        list_id: None if person.is_refused(list_id) else checks.contents(person, list_id)
        for list_id in unsent["lists"]
    }


def command_line_updates(old: CommandLine, person: Person, unsent: dict[str, Any]) -> None:
    waiting, stored = old("status")["waiting"], _on_servers(person, unsent)
    assert waiting and stored != unsent["lists"], "no edit is unsent"
    done = run(old.build.bin / "larder", "sync", "--data", old.folder)
    assert done.returncode == 1 and "update" in done.stdout.lower(), done
    status = old("status")
    assert (status["waiting"], status["refused"], status["loggedIn"]) == (waiting, [], True), status
    assert _on_servers(person, unsent) == stored, "the servers have taken an edit"
    print(f"ok  its command line keeps its edits, and says: {done.stdout.strip()}")

    updated = CommandLine(TODAY, old.folder)
    checks.command_line_delivers(updated, person, unsent)
    checks.command_line_goes_on(updated, person)
    print("ok  updated, it delivers each edit once, and syncs both ways without a new log-in")


def _app_is_told(device: Device) -> str:
    """Returns the app's words."""
    device.expects("status of 426")
    device.go_online()
    device.sync_button().click()
    dialog = device.page.get_by_role("dialog", name="Sync")
    with device.page.expect_response(lambda answer: answer.status == 426):
        dialog.get_by_role("button", name="Sync now").click()
    expect(dialog).to_contain_text("Cannot sync")
    return dialog.get_by_text(ADVICE).inner_text()


def _follow_advice(device: Device) -> None:
    """The reload still shows the stored app, and makes the browser fetch the new one."""
    page = device.page
    page.reload()
    with page.expect_event("load"):
        page.locator(".toast", has_text=OFFER).get_by_role("button", name="Reload").click()
    assert page.evaluate(RUNS) in (TODAY.webapp / "index.html").read_text(), "it is not updated"


def app_updates(device: Device, person: Person, unsent: dict[str, Any]) -> None:
    """The device shows the release's app, which has not been reloaded since the upgrade."""
    waiting, stored = profile_copy.operations(device.page, person.user), _on_servers(person, unsent)
    assert waiting and stored != unsent["lists"], "no edit is unsent"
    words = _app_is_told(device)
    kept = profile_copy.operations(device.page, person.user)
    assert not [each for each in waiting if each not in kept], "an edit has left the outbox"
    assert _on_servers(person, unsent) == stored, "the servers have taken an edit"
    print(f"ok  its web app keeps its edits, and says: {words}")

    _follow_advice(device)
    device.wait_saved(within=PATIENCE_SECONDS)
    checks.browser_delivers(device, person, unsent)
    checks.browser_goes_on(device, person, next(iter(unsent["lists"])), "afterwards")
    print("ok  updated, it delivers each edit once, and syncs both ways without a new log-in")
