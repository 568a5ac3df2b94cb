"""The guide for the household."""

import re

import pytest
from home import WORDS
from menus import texts
from playwright.sync_api import expect
from stack import ROOT
from waiting import equals

# The texts of the app that the guide names.
NAMED = [
    "lists.share",
    "join.register",
    "guest.openLink",
    "list.shopShort",
    "sync.synced",
    "sync.offlineWaiting",
    "settings.title",
    "share.members",
    "password.new",
]
WIDTHS = "pictures => pictures.map(({ naturalWidth }) => naturalWidth)"


@pytest.mark.parametrize("language", WORDS)
def test_it_opens_before_the_log_in_with_pictures_and_the_words_of_the_app(open_device, language):
    page, words = open_device(None, locale=language).page, texts(language)
    page.get_by_role("button", name=words["guide.help"]).click()
    guide = page.get_by_role("dialog")
    source = (ROOT / f"Shared/Languages/{language}/guide.md").read_text()
    expect(guide.get_by_role("heading")).to_have_text(re.findall(r"^#+ (.*)", source, re.MULTILINE))
    assert not re.search(r"[*#\[\]]", guide.inner_text()), "Markdown that the build does not know"
    named = {words[key].replace("{count}", "1") for key in NAMED}
    assert named <= set(guide.locator("strong").all_inner_texts())
    equals(lambda: guide.get_by_role("img").evaluate_all(WIDTHS), [360] * 3, "the pictures show")


def test_the_log_in_form_leads_to_the_section_on_a_forgotten_password(open_device):
    page = open_device(None).page
    page.get_by_role("button", name="Log in", exact=True).click()
    page.get_by_label("User name").fill("anna")
    page.get_by_role("button", name="Forgot your password?").click()
    expect(page.get_by_role("heading", name="If you forget your password")).to_be_focused()
    expect(page.get_by_text("Larder sends no email")).to_be_in_viewport()
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(page.get_by_label("User name")).to_have_value("anna")


@pytest.mark.first_visit
def test_its_words_are_there_offline_and_its_pictures_once_they_were_seen(device):
    page = device.page

    def read(pictures: int) -> None:
        page.reload()
        page.get_by_role("button", name="account and more").click()
        page.get_by_role("menuitem", name="Help").click()
        expect(page.get_by_role("heading", name="Shop without reception")).to_be_visible()
        shown = page.locator(".guide img")
        equals(lambda: shown.evaluate_all(WIDTHS), [360] * pictures, "the pictures that are kept")
        page.keyboard.press("Escape")

    device.wait_installed()
    device.go_offline()
    read(pictures=0)
    device.go_online()
    read(pictures=3)
    device.go_offline()
    read(pictures=3)
