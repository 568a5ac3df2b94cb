"""Steps of two people who come to a new server, each with a browser."""

import uuid

from api import PASSWORD
from device import Device
from playwright.sync_api import Route, expect


def create_account(device: Device, name: str, button: str) -> None:
    page = device.page
    page.get_by_label("User name").fill(f"{name}-{uuid.uuid4().hex[:10]}")
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    page.locator("form").get_by_role("button", name=button).click()
    expect(page.locator(".shell").or_(page.locator("form").get_by_role("alert"))).to_be_visible()
    assert page.locator("form").get_by_role("alert").all_inner_texts() == []


def expect_live(writer: Device, reader: Device, item: str) -> None:
    """An item arrives while the reader's syncs are held back, which leaves the live connection."""
    reader.wait_live()
    reader.wait_saved()
    held: list[Route] = []
    reader.page.route("**/v1/sync", lambda route: held.append(route) if holds else route.fallback())
    holds = True
    writer.add(item)
    expect(reader.name_button(item)).to_be_visible()
    holds = False
    for route in held:
        route.fallback()
