"""Two people end at the same right list in the app, on the command line and through the API.
A story is played in the app only if it needs the screen, the server or a second person there.
The others are among the transcripts of Tests/ListCommands, or in Tests/WebApp/stories.test.mjs."""

from dataclasses import dataclass

import pytest
from clients import HTTP, App, Client, CommandLine, Row, SharedList
from playwright.sync_api import expect
from waiting import equals

GOODS = """
    apples avocados bagels bananas beans bread butter carrots cheese coffee cucumbers eggs flour
    garlic honey leeks lemons milk oats onions oranges pasta pears potatoes rice soap sugar tea
    tomatoes yoghurt
"""
STAPLES = [Row(name, str(2 + number % 5)) for number, name in enumerate(GOODS.split())]
WEEKS = 3

only_in_the_app = pytest.mark.parametrize("home", ["app"], indirect=True)
in_every_client = pytest.mark.parametrize("home", ["app", "command line", "API"], indirect=True)
without_the_app = pytest.mark.parametrize("home", ["command line", "API"], indirect=True)
in_either_order = pytest.mark.parametrize("first", ["A syncs first", "B syncs first"])


@dataclass
class Home:
    """Two people with one kind of client, who share two lists. `server` only reads."""

    a: Client
    b: Client
    server: HTTP
    groceries: SharedList
    spare: SharedList

    def open(self, shared: SharedList) -> None:
        for client in self.a, self.b, self.server:
            client.open(shared)

    def go_offline(self) -> None:
        for client in self.a, self.b:
            client.go_offline()

    def sync(self, first: str = "A syncs first") -> None:
        one, two = (self.a, self.b) if first == "A syncs first" else (self.b, self.a)
        for client in one, two, one:
            client.sync()

    def shows(self, *rows: Row) -> None:
        """Waits until the server and both people have exactly these rows."""
        for who, client in ("the server", self.server), ("A", self.a), ("B", self.b):
            equals(lambda client=client: sorted(client.rows()), sorted(rows), f"{who} has the rows")

    def wishes(self) -> int:
        return len(self.server.person.items(self.groceries.id))


@pytest.fixture
def home(request, person, other, open_device, tmp_path):
    people = person, other
    lists = [SharedList(name, person.create_list(name)) for name in ("Groceries", "Spare")]
    for shared in lists:
        other.join(person.invite(shared.id))
    if request.param == "app":
        clients = [App(open_device(each, f"/list/{lists[1].id}")) for each in people]
        for client in clients:
            client.open(lists[1])
            client.device.wait_live()
    elif request.param == "command line":
        clients = [CommandLine(each, tmp_path / each.username) for each in people]
    else:
        clients = [HTTP(each) for each in people]
    made = Home(*clients, HTTP(person), *lists)
    made.open(made.groceries)
    return made


def add_twelve_and_six_eggs(home: Home) -> None:
    home.a.add("12 eggs")
    home.shows(Row("eggs", "12"))
    home.b.add("6 eggs")
    home.shows(Row("eggs", "18"))


@in_either_order
@without_the_app
def test_a_note_that_races_a_raise_adds_nothing(home, first):
    add_twelve_and_six_eggs(home)
    home.go_offline()
    home.b.write_note("eggs", "large")
    home.a.raise_by_one("eggs")
    home.sync(first)
    home.shows(Row("eggs", "19", "large"))


@in_either_order
@without_the_app
def test_a_tick_that_races_a_raise_settles_only_what_it_saw(home, first):
    home.a.add("2 eggs")
    home.shows(Row("eggs", "2"))
    home.go_offline()
    home.b.tick("eggs")
    home.a.set_amount("eggs", 12)
    home.sync(first)
    home.shows(Row("eggs", "2 of 12"))


@only_in_the_app
def test_so_does_a_tick_that_arrives_while_the_raise_is_typed(home):
    home.a.add("2 eggs")
    home.shows(Row("eggs", "2"))
    with home.a.device.editor("eggs") as sheet:
        sheet.get_by_role("textbox", name="Amount").fill("12")
        wanted = home.a.page.get_by_role(
            "checkbox", name="eggs", checked=False, include_hidden=True
        )
        expect(wanted).to_have_count(1)
        home.b.tick("eggs")
        expect(wanted).to_have_count(0)
        sheet.get_by_role("button", name="Save").click()
    home.shows(Row("eggs", "2 of 12"))


@in_every_client
def test_late_edits_of_items_that_were_ticked_and_cleared_find_their_ticks(home, tmp_path):
    if isinstance(home.b, HTTP):
        # A late request is refused, so only a device can bring an item back.
        home.b = CommandLine(home.b.person, tmp_path / "late")
        home.b.open(home.groceries)
    for line in "2 eggs", "3 pears":
        home.a.add(line)
    home.shows(Row("eggs", "2"), Row("pears", "3"))
    home.b.go_offline()
    home.b.set_amount("eggs", 12)
    home.b.write_note("pears", "ripe")
    for name in "eggs", "pears":
        home.a.tick(name)
        home.a.clear(name)
    equals(home.server.rows, [], "the server has the removals")
    home.sync()
    home.shows(Row("eggs", "2 of 12"), Row("pears", "3", "ripe", done=True))
    told = home.server.person.history(home.groceries.id)
    tickers = {change["by"] for change in told if change["field"] in {"checked", "acquired"}}
    assert tickers <= {home.server.person.username}
    assert any(change["field"] == "note" for change in told)


@only_in_the_app
def test_two_who_add_a_ticked_thing_again_share_what_is_taken_and_are_told_so(home):
    home.a.add("4 pears")
    home.a.tick("pears")
    home.shows(Row("pears", "4", done=True))
    home.go_offline()
    for client in home.a, home.b:
        client.add("pears")
    home.a.take_singly("pears", 3)
    home.sync()
    home.shows(Row("pears", "3 of 4"))
    with home.b.device.editor("pears") as sheet:
        expect(sheet.get_by_text("counted once")).to_have_count(1)
        sheet.get_by_role("button", name="Save").click()


@only_in_the_app
def test_an_undo_leaves_the_same_plain_wish_of_the_other(home):
    home.a.add("milk")
    home.shows(Row("milk"))
    home.b.add("milk")
    home.sync()
    equals(home.wishes, 2, "both wishes are recorded")
    home.a.undo_add("milk")
    home.sync()
    equals(home.wishes, 1, "one wish is taken back")
    home.shows(Row("milk"))


@without_the_app
def test_a_spoonful_does_not_hide_a_plain_wish(home):
    home.a.add("milk")
    home.shows(Row("milk"))
    home.b.paste("Ingredients:\n- 2 tbsp milk")
    home.shows(Row("milk"), Row("milk", "2 tbsp"))


@without_the_app
def test_a_note_stays_with_the_wish_that_it_was_given_to(home):
    home.a.add("1 milk")
    home.a.write_note("milk", "lactose-free")
    home.shows(Row("milk", "1", "lactose-free"))
    home.b.add("3 milk")
    home.shows(Row("milk", "1", "lactose-free"), Row("milk", "3"))


@without_the_app
def test_a_weekly_recipe_does_not_raise_what_a_bare_name_recalls(home):
    home.a.add("6 eggs")
    home.shows(Row("eggs", "6"))
    for _ in range(WEEKS):
        home.b.paste("Ingredients:\n- 3 eggs")
        home.shows(Row("eggs", "9"))
        home.a.tick("eggs")
        home.shows(Row("eggs", "9", done=True))
        home.a.add("eggs")
        home.shows(Row("eggs", "6"))


@without_the_app
def test_two_moves_of_the_same_item_count_once(home):
    home.a.add("12 eggs")
    home.shows(Row("eggs", "12"))
    home.go_offline()
    for client in home.a, home.b:
        client.move("eggs", home.spare)
    home.sync()
    home.shows()
    home.open(home.spare)
    home.shows(Row("eggs", "12"))


@in_either_order
@without_the_app
def test_an_edit_that_races_a_move_follows_the_item_or_is_refused(home, first):
    home.a.add("12 eggs")
    home.shows(Row("eggs", "12"))
    home.go_offline()
    home.a.move("eggs", home.spare)
    home.b.write_note("eggs", "large")
    home.sync(first)
    # A request names the old list, so its sender is told that the item has left.
    is_refused = isinstance(home.b, HTTP) and first == "A syncs first"
    if is_refused:
        assert home.b.refusals == [404]
    home.shows()
    home.open(home.spare)
    home.shows(Row("eggs", "12", "" if is_refused else "large"))


@without_the_app
def test_names_that_differ_by_an_s_are_two_things(home):
    for line in "peppers", "gift for Luca":
        home.a.add(line)
    home.shows(Row("peppers"), Row("gift for Luca"))
    for line in "pepper", "gift for Lucas":
        home.b.add(line)
    home.shows(Row("peppers"), Row("pepper"), Row("gift for Luca"), Row("gift for Lucas"))


@without_the_app
def test_sizes_do_not_add_up(home):
    home.a.add("bin bags 30 l")
    home.shows(Row("bin bags 30 l"))
    home.b.add("bin bags 60 l")
    home.shows(Row("bin bags 30 l"), Row("bin bags 60 l"))


@without_the_app
def test_forty_concurrent_takes_from_a_row_of_two_wishes_all_count(home):
    for client, amount in (home.a, "25"), (home.b, "50"):
        client.add("25 eggs")
        home.shows(Row("eggs", amount))
    home.go_offline()
    for client in home.a, home.b:
        client.take_singly("eggs", 20)
    home.sync()
    home.shows(Row("eggs", "40 of 50"))


def write_staples(home: Home) -> None:
    home.open(home.spare)
    home.a.paste("\n".join(f"{row.amount} {row.name}" for row in STAPLES))
    home.shows(*STAPLES)
    home.open(home.groceries)


def buy_staples(home: Home) -> None:
    home.a.open(home.spare)
    home.a.copy_all(home.groceries)
    home.a.open(home.groceries)
    home.shows(*STAPLES)
    home.b.tick_all()
    home.shows(*(row._replace(done=True) for row in STAPLES))


@without_the_app
def test_staples_that_are_copied_and_ticked_weekly_do_not_pile_up(home):
    write_staples(home)
    for _ in range(WEEKS):
        buy_staples(home)
        assert home.wishes() == len(STAPLES)
    home.a.untick("eggs")
    home.shows(*(row._replace(done=row.name != "eggs") for row in STAPLES))
