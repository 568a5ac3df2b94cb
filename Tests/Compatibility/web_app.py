"""Opens the web app that a deployment serves."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

import inboxes
from api import Person
from device import Device
from notifying import subscribing_at
from playwright.sync_api import expect, sync_playwright
from profile_copy import Profile
from programs import PATIENCE_SECONDS

CHROMIUM = os.environ.get("LARDER_TEST_CHROMIUM", "/usr/bin/chromium-headless-shell")
# The headless shell denies notifications.
ALLOW_NOTIFICATIONS = """
Object.defineProperty(Notification, "permission", { value: "granted" });
Notification.requestPermission = async () => "granted";
"""


def show_list(device: Device, list_id: str, name: str) -> Device:
    """Waits for the heading, because the list before it stays on the screen for a moment."""
    expect(
        device.open_list(list_id).page.get_by_role("heading", level=1, name=name)
    ).to_be_visible()
    return device


@contextmanager
def browser_of(person: Person, profile: Profile | None = None) -> Iterator[Device]:
    """A browser with the data of `profile`, or a new one in which the person logs in."""
    expect.set_options(timeout=PATIENCE_SECONDS * 1000)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        context = browser.new_context(locale="en-GB", reduced_motion="reduce")
        context.set_default_timeout(PATIENCE_SECONDS * 1000)
        if profile:
            profile.restore_into(context, person.url)
        allow = ALLOW_NOTIFICATIONS + subscribing_at(inboxes.named("browser"))
        context.add_init_script(f'if ("PushManager" in window) {{ {allow} }}')
        device = Device(context, person.url, person, f"{person.username}'s browser")
        device.expects("status of 401")  # an access token is refused before it is refreshed
        if not profile:
            device.open().log_in()
        yield device
        assert not device.unexpected, device.unexpected
        browser.close()
