"""Takes the pictures of the guide for the household, in each of its languages.

`scripts/pictures --guide` runs this file. It is no test: pytest reads it only where it is named.
"""

import json
import subprocess

import pytest
from api import Person
from menus import texts
from playwright.sync_api import Page, expect
from stack import ROOT

FOLDER = ROOT / "Shared/Languages"
WIDTH = 360
PHONE = {"viewport": {"width": WIDTH, "height": 640}, "has_touch": True, "is_mobile": True}


@pytest.fixture(scope="module")
def people(shared_stack) -> list[Person]:
    return [Person.register(shared_stack.url, name, is_unique=True) for name in ("anna", "ben")]


@pytest.mark.parametrize("language", [path.parent.name for path in FOLDER.glob("*/guide.md")])
def test_guide(people, open_device, language):
    (anna, ben), words = people, texts(language)
    groceries = anna.create_list(words["kind.shopping"])
    goods = json.loads((FOLDER / language / "groceries.json").read_text())["goods"]
    for key, target in ("milk", 2), ("bread", None), ("apples", 6):
        name = goods[key].split(",")[0].lstrip("-=").capitalize()
        anna.add(groceries, name, category=None, target=target, language=language)

    phone = open_device(None, f"/join/{anna.invite(groceries)}", locale=language, **PHONE)
    page = phone.page
    expect(page.get_by_role("heading", level=1)).to_contain_text("anna")
    page.locator("[name=username]").fill(ben.username)
    page.locator("[name=password]").fill(ben.password)
    take(
        page, f"{language}/pictures/joining", ".login-pitch", ".login-card [type=submit]", margin=12
    )

    page.locator(".login-other button").click()
    page.locator("[name=username]").fill(ben.username)
    page.locator("[name=password]").fill(ben.password)
    page.keyboard.press("Enter")
    expect(page.locator(".item")).to_have_count(3)
    expect(page.locator(".sync-badge")).to_have_text(words["sync.synced"])
    take(page, f"{language}/pictures/saved", ".top-bar", ".list-progress", margin=8)

    phone.expects_no_server()
    phone.context.set_offline(True)
    page.get_by_role("button", name=words["list.shop"]).tap()
    page.get_by_role("dialog").get_by_role("checkbox").last.tap()
    expect(page.locator("dialog .sync-offline")).to_contain_text("1")
    expect(page.locator("dialog [data-key=completed]")).to_be_visible()
    take(page, f"{language}/pictures/shopping", ".dialog-head", ".shop-item", margin=0)


def take(page: Page, name: str, first: str, last: str, margin: int) -> None:
    """Takes the screen from the top of one element to the bottom of another."""
    page.evaluate("document.activeElement.blur()")
    top = max(0, page.locator(first).bounding_box()["y"] - margin)
    end = page.locator(last).last.bounding_box()
    clip = {"x": 0, "y": top, "width": WIDTH, "height": end["y"] + end["height"] + margin - top}
    path = FOLDER / f"{name}.png"
    page.screenshot(path=path, clip=clip, full_page=True)
    subprocess.run(["zopflipng", "-y", path, path], check=True, stdout=subprocess.DEVNULL)
