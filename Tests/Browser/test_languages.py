"""A household with several languages. Tests/WebApp checks each language without a browser."""

import re

from conftest import PHONE
from menus import texts
from playwright.sync_api import expect


def test_members_see_each_others_items_in_their_own_words_also_offline(open_device, person, other):
    family = person.create_list("Family", kind="shopping")
    other.join(person.invite(family))
    person.call("POST", f"/lists/{family}/items", {"text": "milk\nraisins for cake"})
    english, french = open_device(person), open_device(other)
    packs = []
    english.page.on("request", lambda sent: packs.extend(re.findall(r"(\w+)-pack-", sent.url)))
    english.open_list(family)
    page, words = french.open("/settings").page, texts("fr")
    chooser = page.get_by_label("Language", exact=True)
    expect(chooser.locator("optgroup:has([value=fr])")).to_have_attribute(
        "label", re.compile("model")
    )
    chooser.select_option("fr")
    expect(page.get_by_role("heading", level=1)).to_have_text(words["settings.title"])
    french.wait_settled()
    french.open(f"/list/{family}")

    box = page.get_by_role("combobox", name=words["list.addLabel"])
    box.fill("lait")
    expect(page.locator(".add-listed")).to_contain_text("milk")
    expect(page.locator(".combobox-option", has_text="🥛").first).to_contain_text("œufs")
    assert packs == []
    box.fill("2 poignées de raisins")
    box.press("Enter")
    expect(page.locator(".item", has_text="🍇")).to_contain_text("2 poignées")
    expect(english.page.locator(".item", has_text="🍇")).to_contain_text("2 handfuls")

    body = {"text": "3 ząbki czosnku", "language": "pl-PL"}
    rows = person.call("POST", f"/lists/{family}/items", body)["rows"]
    assert [row["text"] for row in rows] == ["3 cloves czosnku"]
    expect(page.locator(".item", has_text="🧄")).to_contain_text("3 gousses")
    expect(english.page.locator(".item", has_text="🧄")).to_contain_text("3 cloves")
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    expect(page.locator(".print-sheet section").first).to_contain_text(
        re.compile("légumes.*3 gousses")
    )

    english.wait_installed()
    english.go_offline()
    english.page.reload()
    for picture in "🍇🧄":
        expect(english.page.locator(".item", has_text=picture)).to_have_count(1)
    assert packs == ["fr", "pl"]


def test_the_progress_is_whole_on_a_phone_beside_others_who_have_the_list_open(
    open_device, register, person, groceries
):
    page = open_device(person, f"/list/{groceries}", viewport=PHONE, locale="de-DE").page
    header = page.locator(".list-progress")
    expect(header).to_contain_text("0 von 3 erledigt")
    height = header.bounding_box()["height"]
    for member in register("bert"), register("cara"):
        member.join(person.invite(groceries))
        open_device(member).open_list(groceries)
        expect(header.get_by_role("img", name=member.username)).to_be_visible()
        assert header.get_by_text("erledigt").evaluate(
            "text => text.scrollWidth <= text.clientWidth && text.scrollHeight <= text.clientHeight"
        )
        assert header.bounding_box()["height"] == height
