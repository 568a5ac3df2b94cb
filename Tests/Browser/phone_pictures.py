"""Takes pictures of a list of 40 things on phones, and measures the room that names get.

`scripts/pictures --phones` runs this file. It is no test: pytest reads it only where it is named.
"""

import base64
import os
from pathlib import Path
from statistics import mean

import pytest
from playwright.sync_api import expect
from week import shop_for_a_week

FOLDER = Path(os.environ["LARDER_PICTURES"])
LOOKS = [("en-GB", "light"), ("en-GB", "dark"), ("ar", "light")]
# For each row with an amount, the share of its width that the name may take.
SHARES = """() => [...document.querySelectorAll(".item:has(.item-stepper, .item-quantity)")]
    .map((row) => row.querySelector(".item-words").offsetWidth / row.offsetWidth)"""


@pytest.mark.parametrize("width", [320, 390])
def test_phones(register, open_device, browser, measured, width):
    pictures = []
    for locale, theme in LOOKS:
        person = register()
        week = shop_for_a_week(person, open_device(person), is_arabic=locale == "ar")
        screen = {"viewport": {"width": width, "height": 760}, "has_touch": True, "is_mobile": True}
        phone = open_device(person, locale=locale, color_scheme=theme, **screen)
        page = phone.open_list(week).page
        expect(page.locator(".completed-head, .item").nth(8)).to_be_attached()
        expect(page.locator(".item-live, .item-pending")).to_have_count(0)
        shares = page.evaluate(SHARES)
        measured(f"{width} px, {locale}: names get {mean(shares):.0%}, at least {min(shares):.0%}")
        pictures.append(page.screenshot(path=FOLDER / f"{width}-{locale}-{theme}-list.png"))
        page.locator(".list-head [aria-haspopup=menu]").tap()
        expect(page.get_by_role("menu")).to_be_visible()
        pictures.append(page.screenshot(path=FOLDER / f"{width}-{locale}-{theme}-menu.png"))
        page.keyboard.press("Escape")
        page.locator(".list-progress > button").last.tap()
        expect(page.locator(".shop-item").first).to_be_visible()
        path = FOLDER / f"{width}-{locale}-{theme}-shopping.png"
        pictures.append(page.screenshot(path=path, animations="disabled"))
    sheet = browser.new_page(viewport={"width": 5 * (width + 8) + 16, "height": 760})
    sources = (base64.b64encode(picture).decode() for picture in pictures)
    sheet.set_content(" ".join(f'<img src="data:image/png;base64,{data}">' for data in sources))
    sheet.screenshot(path=FOLDER / f"{width}.png", full_page=True)
    sheet.close()
