"""How the app looks, in all of its states, on paper, and while something moves."""
import re

import pytest
from conftest import HEADLESS
from home import WORDS, furnish
from looks import DESKTOP, LOOKS, PHONE, PICTURES, Examiner, write_sheet
from playwright.sync_api import expect
from rounds import IS_FULL
from screens import Tour
from settling import pause_timers
from tuning import CPU_SAVING_OPTIONS

SHIFTS = """
globalThis.shifts = [];
new PerformanceObserver((list) => {
    for (const { value, sources, hadRecentInput } of list.getEntries()) {
        globalThis.shifts.push({ value, hadRecentInput, what: sources.map(({ node }) => node?.outerHTML?.slice(0, 90) ?? String(node?.nodeName)) });
    }
}).observe({ type: "layout-shift", buffered: true });
"""

HELD_ESTIMATE = """
const estimate = navigator.storage.estimate.bind(navigator.storage);
const told = new Promise((resolve) => { globalThis.tellEstimate = resolve; });
navigator.storage.estimate = () => told.then(estimate);
"""

TWO_FRAMES = "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"


@pytest.fixture(scope="session")
def browser_with_large_text(playwright):
    """A browser whose settings ask for text of twice the usual size."""
    running = playwright.chromium.launch(executable_path=HEADLESS, args=["--no-sandbox", *CPU_SAVING_OPTIONS, "--blink-settings=defaultFontSize=32"])
    yield running
    running.close()


@pytest.mark.parametrize("name", LOOKS)
def test_every_state_fits_its_screen_and_is_accessible(open_device, person, other, request, name):
    """In every screen, dialog and menu: nothing is wider than the screen, no word is cut off, and each
    control is large enough for a finger and has a name that a screen reader can say. Direction and
    colours fit the language and the theme. axe finds nothing. The full round puts pictures of all into a sheet."""
    look = LOOKS[name]
    other_browser = {"browser": request.getfixturevalue("browser_with_large_text")} if look.has_large_text else {}
    device = open_device(None, locale=look.language, color_scheme=look.themes[0], **look.screen, **other_browser)
    examiner = Examiner(device.page, name)
    try:
        for state in Tour(device, person, other, look.language).everything():
            examiner.examine(state)
    finally:
        if IS_FULL:
            write_sheet()
        print(*examiner.problems, sep="\n")
    assert not examiner.problems, "see what was printed"


@pytest.mark.parametrize("options", [DESKTOP, PHONE], ids=["desktop", "phone"])
def test_nothing_jumps_while_items_are_added_and_checked(open_device, person, options):
    """Rows that are on the screen do not shift when items of the same aisle are added, or when
    suggestions are shown."""
    list_id = person.create_list("Garage")
    device = open_device(person, f"/list/{list_id}", init=SHIFTS, **options)
    page = device.page
    expect(page.locator(".empty")).to_be_visible()
    device.add("bolts")
    page.evaluate("globalThis.shifts.length = 0")
    device.add("screws", "wire", "old planks")
    device.add_box().type("mi", delay=30)
    device.add_box().fill("")
    pause_timers(page, "placement")
    device.checkbox("screws").click()
    device.wait_saved()
    shifts = [shift for shift in page.evaluate("globalThis.shifts") if any("data-key" in what for what in shift["what"])]
    assert sum(shift["value"] for shift in shifts) < 0.01, shifts


@pytest.mark.parametrize("options", [DESKTOP, PHONE], ids=["desktop", "phone"])
def test_nothing_jumps_while_a_page_loads(open_device, person, other, options):
    """The dashboard, a list and the settings load from the device's own data, and nothing shifts
    after it was drawn."""
    home = furnish(person, other)
    device = open_device(person, init=SHIFTS, **options)
    expect(device.page.locator(".list-card").first).to_be_visible()
    device.wait_saved()
    for path, sign in ("/", ".list-card"), (f"/list/{home.shopping}", ".item"), ("/settings", ".settings"):
        device.open(path)
        expect(device.page.locator(sign).first).to_be_visible()
        device.wait_saved()
        shifts = [shift for shift in device.page.evaluate("globalThis.shifts") if not shift["hadRecentInput"]]
        assert sum(shift["value"] for shift in shifts) < 0.01, (path, shifts)


@pytest.mark.parametrize("options", [DESKTOP, PHONE], ids=["desktop", "phone"])
def test_late_answers_move_nothing_in_the_settings(stack, open_device, person, options):
    """The server tells who is an administrator, and the browser how much it stores."""
    stack.promote(person.username)
    device = open_device(person, init=SHIFTS + HELD_ESTIMATE, **options)
    page = device.page
    held = []
    page.route("**/v1/admin", lambda route: held.append(route))
    with page.expect_request("**/v1/admin"):
        device.open("/settings")
    expect(page.locator(".settings")).to_be_visible()
    page.evaluate(TWO_FRAMES)
    page.evaluate("globalThis.tellEstimate()")
    for route in held:
        route.continue_()
    expect(page.get_by_role("link", name="People")).to_be_visible()
    expect(page.get_by_role("button", name="Keep my data")).to_be_visible()
    page.evaluate(TWO_FRAMES)
    shifts = page.evaluate("globalThis.shifts")
    assert sum(shift["value"] for shift in shifts) < 0.01, shifts


def test_on_paper_there_is_the_list_alone(device, person, other):
    """The printed page has the list's name and all items with boxes to tick, in black on white. It
    is saved as a PDF beside the pictures."""
    home = furnish(person, other)
    device.open_list(home.shopping)
    expect(device.rows().first).to_be_visible()
    page = device.page
    page.emulate_media(media="print", color_scheme="dark")
    page.evaluate("dispatchEvent(new Event('beforeprint'))")
    sheet = page.locator(".print-sheet")
    expect(sheet.get_by_role("heading", level=1)).to_have_text("Weekly shopping")
    expect(sheet.get_by_role("listitem")).to_have_count(len(WORDS["en"].items))
    expect(sheet.get_by_text("<b>Toilet paper</b>")).to_be_visible()
    for gone in page.locator(".sidebar, .list-head, .add, .toasts").all():
        expect(gone).to_be_hidden()
    assert page.evaluate("getComputedStyle(document.documentElement).backgroundColor") == "rgb(255, 255, 255)"
    page.pdf(path=PICTURES / "paper.pdf")


def test_empty_states_teach_and_their_examples_can_be_tried(device, person):
    """An empty list offers examples. Pressing one adds it with its amount, and the box for new
    items gets the focus."""
    list_id = person.create_list("Groceries")
    device.open_list(list_id)
    page = device.page
    expect(page.get_by_role("heading", name="Nothing here yet")).to_be_visible()
    page.get_by_role("button", name="2 kg apples").click()
    device.wait_names("apples")
    expect(page.get_by_role("group", name="Amount of apples")).to_contain_text(re.compile("2.*kg"))
    expect(device.add_box()).to_be_focused()
