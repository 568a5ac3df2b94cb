"""Weeks of a household, on two phones. Their clocks and those of all servers advance together.
scripts/test-weeks runs it."""

import json
import time
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from clients import App, Row
from device import words
from notifying import Jobs, subscribing_at
from playwright.sync_api import expect
from push_service import PushService
from shifted_clock import set_clock, stack_at
from test_kinds import press
from waiting import equals

ZONE = "Europe/Berlin"
PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
# Daylight saving time begins between the 25th and the 31st.
START = datetime(datetime.now().year + 1, 3, 12, 9, tzinfo=ZoneInfo(ZONE))


@pytest.fixture
def stack():
    with stack_at(START, PushService()) as running:
        yield running


class Home:
    def __init__(self, stack, people, open_device, browser):
        self.stack, self.people, self.phones = stack, people, []
        self.offline = None
        self.inboxes = [stack.push.inbox() for _ in people]
        for person, inbox in zip(people, self.inboxes, strict=True):
            phone = open_device(
                person,
                log_in=False,
                browser=browser,
                init=subscribing_at(inbox),
                timezone_id=ZONE,
                permissions=["notifications"],
                **PHONE,
            )
            phone.context.clock.set_system_time(START)
            # A jump of the clock ends tokens and the leases of shards.
            phone.expects("status of (401|503)", "WebSocket")
            self.phones.append(phone.open().log_in())

    def share(self, kind: str) -> list[App]:
        self.list = self.people[0].create_list("Ours", kind=kind)
        self.people[1].join(self.people[0].invite(self.list))
        return [App(phone.open(f"/list/{self.list}").open_list(self.list)) for phone in self.phones]

    def advance(self, **since_start: int) -> None:
        """The phones are put away meanwhile."""
        moment = START + timedelta(**since_start)
        online = [phone for phone in self.phones if phone is not self.offline]
        for phone in online:
            phone.wait_saved(within=60)
            phone.page.goto("about:blank")
        for phone in self.phones:
            phone.context.clock.set_system_time(moment)
        set_clock(self.stack.settings["SHIFTED_CLOCK"], moment)
        time.sleep(4)
        for phone in online:
            phone.open_list(self.list).wait_saved(within=60)

    def turn_on_reminders(self) -> None:
        for phone in self.phones:
            phone.choose("Notifications")
            for occasion in "Others add items", "An item is assigned to me":
                phone.page.get_by_label(occasion).uncheck()
            press(phone, "Turn on")
            expect(phone.page.get_by_role("dialog")).to_have_count(0)

    def shows(self, *rows: Row) -> None:
        for phone in self.phones:
            equals(
                lambda phone=phone: sorted(App(phone).rows()),
                sorted(rows),
                "a phone has the rows",
                60,
            )

    def told(self) -> list[list[str]]:
        return [
            [json.loads(inbox.decrypt(body))["notification"]["body"] for _, body in inbox.requests]
            for inbox in self.inboxes
        ]


@pytest.fixture
def home(stack, person, other, whole_browser, open_device):
    return Home(stack, [person, other], open_device, whole_browser)


def test_four_weeks_of_shopping_with_two_recipes_each_leave_the_staples_as_they_were(home):
    anna, bert = home.share("shopping")
    staples = [Row("milk", "2 l"), Row("eggs", "6"), Row("cream"), Row("flour", "1 kg")]
    for row in staples:
        anna.add(f"{row.amount} {row.name}")
    for week in range(4):
        home.shows(*staples)
        anna.write_note("cream", "for the party")
        bert.paste(f"Pancakes\nServes 4\n500 ml milk\n{week + 2} eggs\n250 g flour")
        home.advance(weeks=week, days=2)
        anna.paste("Custard\nServes 2\n80 ml cream\n1 egg\n2 tbsp water")
        home.shows(
            Row("milk", "2.5 l"),
            Row("eggs", f"{week + 9}"),
            Row("cream", note="for the party"),
            Row("cream", "80 ml"),
            Row("flour", "1.25 kg"),
        )
        bert.tick_all()
        press(bert.device, "Shop with this list")
        press(bert.device, "Done shopping")
        home.shows()
        home.advance(weeks=week + 1)
        for button in "Buy again", "Add all of these", "Close":
            press(anna.device, button)
    home.shows(*staples)


def test_a_month_of_chores_reminds_the_right_person_once(home):
    apps = home.share("tasks")
    home.turn_on_reminders()
    anna, bert = (person.username for person in home.people)
    apps[0].add(f"bins every 3 days at 7pm @{anna} @{bert}")
    apps[1].add(f"plants every 6 days starting 15 March @{anna}")
    wanted, jobs = [[], []], Jobs(home.stack)
    for turn in range(11):
        home.advance(days=3 * turn, hours=9, minutes=50)
        wanted[0] += ["Due today: plants"] * (turn % 2)
        equals(lambda: len(jobs.reminders(home.list)), 2, "19:00 is scheduled", 90)
        equals(home.told, wanted, "nothing comes early", 90)
        home.advance(days=3 * turn, hours=10, seconds=-5)
        wanted[turn % 2].append("19:00 · bins")
        equals(home.told, wanted, "one is reminded", 90)
        expect(apps[turn % 2].device.row("bins")).to_contain_text(
            words(f"{(anna, bert)[turn % 2]}’s turn")
        )
        apps[turn % 2].tick("bins")
        if turn % 2:
            apps[0].tick("plants")
    home.advance(days=31)
    assert home.told() == wanted


class Bins:
    """A chore every three days at 19:00, for two people in turns. Days count from its start."""

    def __init__(self, home: Home):
        self.home = home
        self.apps = home.share("tasks")
        self.wanted = [[], []]
        self.jobs = Jobs(home.stack)
        home.turn_on_reminders()
        self.apps[0].add(
            "bins every 3 days at 7pm " + " ".join(f"@{person.username}" for person in home.people)
        )

    def evening(self, day: int, reminds: int | None) -> None:
        self.home.advance(days=day, hours=9, minutes=50)
        if reminds is not None:
            equals(
                lambda: len(self.jobs.reminders(self.home.list)), 2, f"day {day} is scheduled", 90
            )
            self.wanted[reminds].append("19:00 · bins")
        self.home.advance(days=day, hours=10, seconds=-5 if reminds is not None else 60)
        equals(self.home.told, self.wanted, f"the reminders up to day {day}", 90)

    def tap(self, who: int, then_due: int) -> None:
        self.apps[who].device.checkbox("bins").click()
        self.wait_due(then_due)

    def choose(self, who: int, entry: str, then_due: int) -> None:
        page = self.apps[who].device.open("/?show=today").page
        page.get_by_role("button", name="Put off bins").click()
        page.get_by_role("menuitem", name=entry).click()
        self.wait_due(then_due)

    def wait_due(self, day: int) -> None:
        due = (START + timedelta(days=day)).date().isoformat()
        reader = self.home.people[0]
        # The last token has run out since.
        login = {"username": reader.username, "password": reader.password}
        reader.token = reader.call("POST", "/sessions", login)["accessToken"]
        equals(lambda: reader.item(self.home.list, "bins")["due"], due, "the date", 60)


def test_a_month_in_which_people_are_late_early_away_and_offline(home):
    bins = Bins(home)
    anna, bert = 0, 1
    bins.evening(0, anna)
    bins.tap(anna, then_due=3)

    home.advance(days=3, hours=9, minutes=30)  # put off, after its reminder was scheduled
    bins.choose(bert, "tomorrow", then_due=4)
    bins.evening(3, None)
    bins.evening(4, bert)
    bins.tap(bert, then_due=6)

    home.advance(days=5)  # early
    bins.tap(anna, then_due=9)
    bins.evening(6, None)

    bins.evening(9, bert)
    home.advance(days=10)  # late
    bins.tap(bert, then_due=12)

    bins.evening(12, anna)  # away
    bins.evening(15, bert)
    bins.tap(bert, then_due=15)
    expect(home.phones[bert].row("bins").locator(".plan-due").first).to_have_text("today")
    bins.tap(bert, then_due=18)

    bins.evening(18, anna)
    home.offline = home.phones[anna]
    home.offline.go_offline()
    bins.tap(bert, then_due=21)
    home.advance(days=20)
    bins.tap(bert, then_due=24)
    home.offline.checkbox("bins").click()  # her phone still shows day 18
    home.offline.wait_checked("bins")
    home.offline.go_online()
    home.offline = None
    bins.evening(21, None)
    bins.wait_due(24)

    home.advance(days=24)
    bins.choose(anna, "Skip this time", then_due=27)
    bins.evening(24, None)
    bins.evening(27, bert)
    bins.tap(bert, then_due=30)
    bins.evening(30, anna)
    home.advance(days=31)
    assert home.told() == bins.wanted


def test_a_suitcase_for_two_is_packed_over_three_days_and_used_again(home):
    apps = home.share("packing")
    apps[0].paste("Anna:\n3 shirts\ntoothpaste\nBert:\n6 shirts")
    rows = Row("shirts", "3"), Row("toothpaste"), Row("shirts", "6")
    home.shows(*rows)
    for day in range(3):
        apps[day % 2].page.get_by_role("checkbox").nth(day).tap()
        home.shows(*(row._replace(done=index <= day) for index, row in enumerate(rows)))
        home.advance(days=day + 1)
        for app in apps:
            expect(app.page.locator(".list-progress")).to_contain_text(
                words(f"{day + 1} of 3 packed" if day < 2 else "All done")
            )
    home.advance(weeks=3)
    press(apps[1].device, "Start again")
    home.shows(*rows)
