"""A shopping trip on a phone, in the ordinary list and in shopping mode. Each tap takes effect, on
the row that was under the finger, and the view stays where it is."""

import time
from collections.abc import Callable

import pytest
from api import Person
from device import ALL_LISTS, Device
from playwright.sync_api import expect
from thumb import CHECKBOX_X, PHONE, PLUS_X, Seen, Thumb
from waiting import equals, eventually

# Moves the rows down as soon as the next finger touches the screen, as a notice above them does.
PUSH_ON_TOUCH = """list => addEventListener("touchstart", () => {
    list.style.marginTop = "80px";
}, { once: true })"""
RESTLESS = "setInterval(() => dispatchEvent(new Event('touchmove')), 100)"


class Trip:
    """A shared list with about ten aisles, and what should be ticked on it."""

    def __init__(self, device: Device, partner: Person, list_id: str, is_shopping: bool) -> None:
        self.device, self.partner, self.id, self.is_shopping = device, partner, list_id, is_shopping
        self.page, self.thumb = device.page, Thumb(device, is_shopping)
        self.ticked: set[str] = set()
        self.page.get_by_role("link", name="Weekly").first.tap()
        device.wait_live()
        if is_shopping:
            self.page.get_by_role("button", name="Shop with this list").tap()

    def tap(self, *rows: Seen) -> None:
        for row in rows:
            self.thumb.tap(row)
            self.ticked ^= {row.name}
        self.wait_counted()

    def partner_ticks(self, *names: str) -> None:
        for name in names:
            self.partner.edit(self.id, self.partner.item(self.id, name)["id"], checked=True)
        self.ticked |= set(names)

    def partner_adds(self, *names: str) -> None:
        for name in names:
            self.partner.add(self.id, name, category="Aisle 0")

    def wait_counted(self) -> None:
        progress = self.page.locator(".list-progress [role=progressbar]")
        expect(progress).to_have_attribute("aria-valuenow", str(len(self.ticked)))

    def wait_agreed(self) -> None:
        """The server has exactly the ticks that were meant, and the phone all of its items."""

        def ticked() -> set[str]:
            return {item["name"] for item in self.partner.items(self.id) if item["checked"]}

        equals(ticked, self.ticked, "the server has the ticks")
        progress = self.page.locator(".list-progress [role=progressbar]")
        expect(progress).to_have_attribute("aria-valuemax", str(len(self.partner.items(self.id))))
        self.wait_counted()


def thing(number: int) -> str:
    return f"thing no. {number:02}"


@pytest.fixture(params=["list", "shopping mode"])
def start(
    request: pytest.FixtureRequest,
    open_device: Callable[..., Device],
    person: Person,
    other: Person,
) -> Callable[[int], Trip]:
    def with_items(count: int) -> Trip:
        list_id = person.create_list("Weekly")
        for number in range(count):
            aisle = f"Aisle {number // round(count / 10)}"
            note = {"note": "the large one"} if number % 7 == 3 else {}
            person.add(list_id, thing(number), category=aisle, target=2, **note)
        other.join(person.invite(list_id))
        return Trip(open_device(person, **PHONE), other, list_id, request.param != "list")

    return with_items


def test_a_whole_trip_with_a_partner_a_stretch_offline_and_a_reload(
    start: Callable[[int], Trip],
) -> None:
    trip = start(60)
    thumb, page = trip.thumb, trip.page
    thumb.look()

    # The first tap after two screens. Above the view, the partner adds, removes and ends an aisle.
    rows = thumb.scroll(1600)
    assert rows[0].name > thing(12)
    with thumb.steady(rows[0]):
        trip.tap(rows[3])
        trip.partner_adds("candles", "matches")
        trip.partner.remove(trip.id, trip.partner.item(trip.id, thing(0))["id"])
        trip.partner_ticks(*map(thing, range(6, 12)), rows[4].name)
        thumb.wait_gone(rows[3], rows[4])
        trip.wait_agreed()

    # Offline. Afterwards more than a screen of new rows arrives at once.
    rows = thumb.scroll(900)
    with thumb.steady(rows[0]):
        trip.device.expects_no_server()
        trip.device.context.set_offline(True)
        expect(page.locator(".sync-offline").last).to_be_visible()
        trip.tap(rows[5], rows[3], rows[2])
        trip.partner_adds(*map(thing, range(70, 95)))
        trip.partner_ticks(thing(1))
        trip.device.go_online()
        trip.wait_agreed()
        thumb.wait_gone(rows[5], rows[3], rows[2])

    rows = thumb.look()
    page.reload()
    assert {row.name: row.y for row in thumb.look()}.get(rows[2].name) == pytest.approx(
        rows[2].y, abs=2
    )

    # Back for something forgotten, with a slip that is undone.
    rows = thumb.scroll(-900)
    with thumb.steady(rows[0]):
        if not trip.is_shopping:
            thumb.tap(rows[1], PLUS_X)
            thumb.tap(rows[1], PLUS_X)
            expect(trip.device.amount(rows[1].name)).to_have_text("3")
        trip.tap(rows[4])
        trip.tap(rows[2])
        page.get_by_role("button", name="Undo", exact=True).last.tap()
        trip.ticked.remove(rows[2].name)
        trip.wait_agreed()

    # Only adding moves the view: to the item, past rows that were not drawn since the reload.
    trip.device.add_box().last.fill(thing(2))
    page.get_by_role("button", name="Add", exact=True).last.tap()
    eventually(lambda: thing(2) in [row.name for row in thumb.look()], "the item is shown")

    if trip.is_shopping:
        page.evaluate("history.back()")
        expect(page.get_by_role("dialog")).to_have_count(0)
        expect(page).to_have_url(f"{trip.device.url}/list/{trip.id}")
    page.evaluate("history.back()")
    expect(page).to_have_url(trip.device.url + ALL_LISTS)


def test_in_a_short_list_a_press_stays_with_its_row_and_no_tick_moves_the_view(
    start: Callable[[int], Trip],
) -> None:
    trip = start(18)
    thumb, page = trip.thumb, trip.page
    rows = thumb.look()
    with thumb.steady(rows[0]):
        trip.tap(rows[2])
        thumb.wait_gone(rows[2])

    # The keyboard goes on with the next row.
    with thumb.steady(rows[0]):
        page.keyboard.press("Space")
        trip.ticked.add(rows[3].name)
        thumb.wait_gone(rows[3])
    assert page.locator(":focus").get_attribute("aria-label").startswith(rows[4].name)

    # The partner is quicker than a press. It is a mouse's, which may last as long as that takes.
    row = thumb.look()[3]
    page.mouse.move(CHECKBOX_X, row.y)
    page.mouse.down()
    trip.partner_adds("candles")
    trip.wait_agreed()
    assert row not in thumb.look()
    page.mouse.up()
    trip.ticked.add(row.name)
    trip.wait_agreed()

    thumb.look()
    page.mouse.move(CHECKBOX_X, rows[1].y)
    page.mouse.down()
    trip.partner_ticks(rows[1].name)
    trip.wait_agreed()
    page.mouse.up()

    thumb.look()
    page.locator(thumb.list).evaluate(PUSH_ON_TOUCH)
    trip.tap(rows[0])
    trip.wait_agreed()


def test_a_tap_just_after_a_change_goes_to_the_row_that_was_there(
    start: Callable[[int], Trip],
) -> None:
    trip = start(40)
    thumb, partner = trip.thumb, trip.partner
    thumb.scroll(700)

    def removes(row: Seen) -> None:
        partner.remove(trip.id, partner.item(trip.id, row.name)["id"])

    def adds_after(row: Seen) -> None:
        partner.add(trip.id, "candles", category=partner.item(trip.id, row.name)["category"])

    def ticks(row: Seen) -> None:
        trip.partner_ticks(row.name)

    for change, changed, meant in (
        (removes, 1, 3),
        (adds_after, 0, 4),
        (removes, 2, 2),
        (ticks, 2, 2),
    ):
        rows = thumb.look()
        with thumb.on_its_way(rows[meant]):
            change(rows[changed])
            trip.wait_agreed()
        if meant != changed:
            trip.ticked.add(rows[meant].name)
        trip.wait_agreed()
        thumb.wait_gone(rows[meant])

    # An undone tick is back although the finger never rests.
    row = thumb.look()[2]
    trip.tap(row)
    thumb.wait_gone(row)
    trip.page.evaluate(RESTLESS)
    trip.page.get_by_role("button", name="Undo", exact=True).last.tap()
    trip.ticked.remove(row.name)
    eventually(lambda: row.name in [seen.name for seen in thumb.look()], "the row is back")
    trip.wait_agreed()


@pytest.mark.parametrize("start", ["list"], indirect=True)
def test_counting_swiping_and_ticking_amounts_stay_with_their_rows(
    start: Callable[[int], Trip],
) -> None:
    trip = start(20)
    thumb, partner = trip.thumb, trip.partner
    thumb.tap(thumb.look()[2], PLUS_X)
    row, began = thumb.look()[2], time.time()
    thumb.tap_at(row, PLUS_X, began - 0.5)
    trip.partner_adds("candles")
    trip.wait_agreed()
    assert row not in thumb.look()
    thumb.tap_at(row, PLUS_X, began)
    expect(trip.device.amount(row.name)).to_have_text("4")

    row = thumb.look()[3]
    with thumb.on_its_way(row, swipes=True):
        trip.partner_adds("matches")
        trip.wait_agreed()
    eventually(lambda: row.name not in partner.names(trip.id), "the row is removed")
    assert len(partner.names(trip.id)) == 21

    # A long amount has a line of its own. The finger never rests, so the row keeps its place.
    partner.edit(
        trip.id, partner.item(trip.id, thing(0))["id"], unit="large bottles with a screw cap"
    )
    expect(trip.device.amount(thing(0))).to_contain_text("bottles")
    trip.page.evaluate(RESTLESS)
    rows = thumb.look()
    with thumb.steady(rows[1]):
        trip.tap(rows[0])


def test_under_today_a_tap_just_after_a_change_goes_to_the_row_that_was_there(
    open_device: Callable[..., Device], person: Person
) -> None:
    chores = person.create_list("Chores")
    for number in range(5):
        person.add(chores, thing(number), due="2020-01-01")
    device = open_device(person, **PHONE)
    device.open("/?show=today")
    lines = device.page.locator(".lines [data-item]")
    expect(lines).to_have_count(5)
    device.wait_live()
    thumb = Thumb(device, is_shopping=False)
    thumb.list = ".lines"
    rows = thumb.look()
    with thumb.on_its_way(rows[2]):
        person.remove(chores, person.item(chores, rows[0].name)["id"])
        expect(lines).to_have_count(4)
    equals(
        lambda: [item["name"] for item in person.items(chores) if item["checked"]],
        [rows[2].name],
        "it is ticked",
    )
