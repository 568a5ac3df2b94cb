"""Text that another app shares arrives in the preview for pasted lines."""

import pytest
from device import Device
from links import Link
from playwright.sync_api import Locator, expect
from proxies import FRONTS
from waiting import equals

RECIPE = "- 2 kg flour\n- <b>salt</b> & 100% #rye\n- 6 eggs"
NAMES = ["flour", "<b>salt</b> & 100% #rye", "eggs"]

# Does what a browser does for a share target: it sends a form as the manifest describes it.
SHARE = """async (data) => {
    const address = document.querySelector("link[rel=manifest]").href;
    const { action, method, enctype, params } = (await (await fetch(address)).json()).share_target;
    const make = (tag, properties) => Object.assign(document.createElement(tag), properties);
    const form = make("form", { action: new URL(action, address), method, enctype });
    for (const [member, value] of Object.entries(data)) {
        form.append(make("textarea", { name: params[member], value }));
    }
    document.body.appendChild(form).submit();
}"""


def share(device: Device, **data: str) -> Locator:
    device.wait_installed()
    with device.page.expect_event("load"):
        device.page.evaluate(SHARE, data)
    return device.page.get_by_role("dialog")


def add(preview: Locator) -> None:
    preview.get_by_role("button", name="Add", exact=True).click()


def test_a_page_that_loaded_past_the_service_worker_receives_text_offline(device, groceries):
    device.open_list(groceries).wait_saved()
    device.wait_installed()
    with device.page.expect_event("load"):
        device.context.new_cdp_session(device.page).send("Page.reload", {"ignoreCache": True})
    device.wait_saved()
    device.wait_installed()
    device.go_offline()
    expect(share(device, text=RECIPE)).to_contain_text("flour")


def test_the_person_picks_a_list_and_the_lines_also_offline(device, person, other, groceries):
    party = person.create_list("Party")
    person.join(other.invite(other.create_list("Theirs"), "viewer"))
    device.open()
    expect(device.page.locator(".list-card")).to_have_count(3)
    device.open_list(groceries).wait_saved()
    device.wait_installed()
    device.go_offline()
    preview = share(device, title="Bread", text=RECIPE)
    choice = preview.get_by_label("Add to")
    expect(choice.locator("option")).to_have_text(["Groceries", "Party", "New list"])
    expect(choice).to_have_value(groceries)
    assert "flour" not in device.page.url
    choice.select_option(label="Party")
    preview.get_by_role("checkbox", name="eggs").uncheck()
    add(preview)
    device.wait_names(*NAMES[:2])
    device.go_online()
    equals(lambda: person.names(party), NAMES[:2], "the server has them")
    device.page.reload()
    device.wait_names(*NAMES[:2])
    expect(preview).to_have_count(0)


def test_it_waits_for_the_log_in_and_makes_a_first_list(open_device, person):
    device = open_device(person, log_in=False)
    preview = share(device, text=RECIPE)
    expect(device.page).to_have_url(f"{device.url}/")
    device.page.reload()
    device.log_in()
    preview.get_by_label("Name of the list").fill("Baking")
    add(preview)
    device.wait_names(*NAMES)
    device.wait_saved()
    assert person.names(person.lists()["Baking"]) == NAMES


def test_a_title_counts_without_a_text_and_nothing_or_cancel_adds_nothing(device, groceries):
    preview = share(device, title="oat milk")
    expect(preview.get_by_role("checkbox", name="oat milk")).to_be_checked()
    preview.get_by_role("button", name="Cancel").click()
    share(device, text=" \n")
    device.open_list(groceries).wait_names("milk", "bread", "apples")
    expect(preview).to_have_count(0)


def test_a_very_long_text_is_cut_after_a_whole_line(device):
    preview = share(device, text=("茶" * 399 + "\n") * 600)
    expect(preview.get_by_role("heading")).to_have_text("Add 500 items?")


def test_a_guest_who_may_only_look_is_told(open_device, person, groceries):
    guest = open_device(None, Link.make(person, groceries, "viewer").path)
    guest.wait_names("milk", "bread", "apples")
    expect(share(guest, text="tea")).to_contain_text("You have no list")


class TestUnderAPath:
    @pytest.fixture
    def address(self, stack, tmp_path):
        with FRONTS["nginx-subpath"](stack.url, tmp_path) as front:
            yield front.url

    def test_it_arrives_and_no_request_has_it(self, device, groceries):
        device.open_list(groceries).wait_names("milk", "bread", "apples")
        device.wait_installed()
        answers = []
        device.context.on("response", lambda answer: answers.append(answer))
        preview = share(device, text="saffron")
        expect(preview.get_by_role("checkbox", name="saffron")).to_be_visible()
        sent = [answer.request for answer in answers if not answer.from_service_worker]
        assert not any(b"saffron" in (each.post_data_buffer or b"") for each in sent)
        assert not any("saffron" in each.url for each in sent)
        add(preview)
        device.wait_names("milk", "bread", "apples", "saffron")
        assert device.page.url == f"{device.url}/list/{groceries}"
