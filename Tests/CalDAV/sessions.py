"""Plays the same seeded sessions of four clients on a list of tasks against Larder and Radicale.

python sessions.py FIRST_SEED COUNT
"""

import random
import sys
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

from api import Person
from dav import HOME, Collection, make_token, todo
from icalendar import Alarm, Calendar
from peer import meaning, parts, radicale, task_of
from stack import Stack
from task_apps import Client, Davx5, PythonCaldav, TasksOrg, Vdirsyncer, changed, merged, put

STEPS = 24
# A person may have only so many lists.
SESSIONS_PER_PERSON = 20
TITLES = [
    "tax",
    "2 kg apples",
    "toothbrush",
    "Anruf; Oma, dringend",
    "é🍎",
    "long " * 120 + "title",
]
ACTIONS = ["sync"] * 5 + ["add"] * 3 + ["edit"] * 5 + ["tick"] * 3 + ["delete"]


class LateEdits:
    """Does for a plain server what Larder does: an edit of a deleted task is merged with it."""

    def __init__(self, server: Collection):
        self.server = server
        self.listed: set[str] = set()
        self.last_texts: dict[str, str] = {}
        self.bases: dict[Client, dict[str, str]] = {}

    def follow(self, client: Client) -> None:
        """Call it whenever a client has talked to the server."""
        texts = self.server.tasks()
        for file in sorted((texts.keys() - self.listed) & self.last_texts.keys()):
            base = self.bases[client][file.removesuffix(".ics")]
            text = merged(base, texts[file], self.last_texts[file])
            if meaning(text) != meaning(texts[file]):
                assert self.server.put(file, text) == 204
                texts[file] = text
        self.listed = set(texts)
        self.last_texts |= texts
        self.bases[client] = client.tasks()


class Session:
    def __init__(self, seed: int, servers: list[Collection], *, is_plain: bool):
        self.seed = seed
        self.random = random.Random(seed)
        self.step = 0
        self.told: list[str] = []
        self.late_edits = LateEdits(servers[0]) if is_plain else None
        has_etags = self.random.random() < 0.5
        self.clients: list[Client] = [
            TasksOrg(servers[0]),
            Davx5(servers[1]),
            Vdirsyncer(servers[2]),
            PythonCaldav(servers[3], has_etags=has_etags, merges=is_plain),
        ]

    @property
    def now(self) -> datetime:
        return datetime(2018, 5, 1, tzinfo=UTC) + timedelta(minutes=self.step)

    def play(self) -> list[dict]:
        """Returns the tasks that each client has in the end."""
        # Most sessions are about conflicts, so two clients are more active than the others.
        active = self.clients + 2 * self.random.sample(self.clients, 2)
        self.act(self.random.choice(self.clients), "add")
        self.sync_all()
        for self.step in range(1, STEPS):
            self.act(self.random.choice(active), self.random.choice(ACTIONS))
        self.sync_all()
        return [
            {uid: meaning(text) for uid, text in client.tasks().items()} for client in self.clients
        ]

    def sync_all(self) -> None:
        for client in self.clients + self.clients[:2]:
            self.sync(client)

    def sync(self, client: Client) -> None:
        client.sync()
        if self.late_edits:
            self.late_edits.follow(client)

    def act(self, client: Client, action: str) -> None:
        tasks = client.tasks()
        # Larder repeats a chore itself, so only the client that does the same edits one.
        is_repeater = isinstance(client, TasksOrg)
        uids = sorted(
            uid for uid in tasks if is_repeater or action == "delete" or "chore" not in uid
        )
        uid = self.random.choice(uids or [""])
        self.told.append(f"{self.step} {type(client).__name__} {action} {uid}")
        if action == "sync":
            self.sync(client)
        elif action == "add" or not uid:
            self.add(client, sorted(tasks))
        elif action == "delete":
            client.delete(uid)
        elif action == "edit":
            client.edit(uid, self.change(uids, is_chore="chore" in uid))
        elif "COMPLETED" in task_of(Calendar.from_ical(tasks[uid])):
            client.untick(uid, self.now)
        else:
            client.tick(uid, self.now)
        if self.late_edits and isinstance(client, PythonCaldav):
            self.late_edits.follow(client)

    def add(self, client: Client, uids: list[str]) -> None:
        is_chore = self.random.random() < 0.2
        # A UID that another session has just deleted from its list would be a move.
        uid = f"{'chore' if is_chore else 'task'}-{self.step}-{self.seed}"
        text = todo(uid, "DTSTAMP:20180101T000000Z", "CREATED:20180101T000000Z")
        if self.random.random() < 0.9:
            text = changed(text, lambda task: put(task, "SUMMARY", self.random.choice(TITLES)))
        for _ in range(self.random.randrange(4)):
            text = changed(text, self.change(uids, is_chore=False))
        if is_chore:
            due = self.due() or date(2099, 6, 9)
            text = changed(text, lambda task: put(task, "DUE", due))
            text = changed(text, lambda task: put(task, "RRULE", {"FREQ": "WEEKLY"}))
        client.add(uid, text)

    def due(self) -> date | datetime | None:
        day = date(2099, 6, 9) + timedelta(days=self.step)
        zones = [UTC, None, ZoneInfo("America/New_York")]
        times = [datetime(day.year, day.month, day.day, 22, 30, 1, tzinfo=zone) for zone in zones]
        return self.random.choice([None, day, *times])

    def change(self, uids: list[str], *, is_chore: bool):
        """Each edit changes more than a time stamp, which is no new version in Larder."""
        step, pick = self.step, self.random.choice
        values = {
            "SUMMARY": f"{pick(TITLES)} #{step}",
            "DESCRIPTION": pick([None, f"one\ntwo, {step}", f"{step} " + "word " * 2_200 + "end"]),
            "PRIORITY": pick([None, 1, 5, 9]),
            "CATEGORIES": pick([None, [f"home{step}"], ["home", "urgent", f"t{step}"]]),
            "RELATED-TO": pick([None, *uids]),
            "LOCATION": f"room {step}",
            "X-APPLE-SORT-ORDER": str(step),
            "ATTACH": "https://example.org/" + "a" * pick([10, 15_000]),
            "DUE": self.due(),
            "VALARM": pick([None, timedelta(minutes=-step - 1), self.now + timedelta(days=29_000)]),
        }
        name = pick([name for name in values if name != "DUE" or not is_chore])
        now = self.now
        self.told.append(f"   {name} = {str(values[name])[:40]}")

        def apply(task):
            before = parts(task)
            put(task, "DTSTAMP", now)
            if name == "VALARM":
                task.subcomponents = [alarm(values[name])] if values[name] else []
            else:
                put(task, name, values[name])
            if parts(task) == before:
                put(task, "COMMENT", str(step))

        return apply


def alarm(trigger: datetime | timedelta) -> Alarm:
    made = Alarm()
    made.add("ACTION", "DISPLAY")
    made.add("DESCRIPTION", "soon")
    made.add("TRIGGER", trigger, {"VALUE": "DATE-TIME"} if isinstance(trigger, datetime) else {})
    return made


def differences(first_seed: int, count: int, url: str, peer_url: str):
    """Yields a report for each session after which a client has other tasks than with Radicale."""
    for number, seed in enumerate(range(first_seed, first_seed + count)):
        if number % SESSIONS_PER_PERSON == 0:
            person = Person.register(url, "anna")
            tokens = [make_token(person, timeZone="Europe/Berlin") for _ in range(4)]
        path = f"{HOME}{person.create_list(str(seed), kind='tasks')}/"
        ours = Session(seed, [Collection(url, path, token) for token in tokens], is_plain=False)
        peer = Collection(peer_url, f"/anna/{seed}/", "any")
        assert peer.ask("MKCALENDAR")[0] == 201
        wanted = Session(seed, [peer] * 4, is_plain=True).play()
        assert peer.ask("DELETE")[0] == 200
        try:
            found = list(describe(ours.clients, ours.play(), wanted))
        except Exception as error:
            found = [f"{type(error).__name__}: {error}"]
        if found:
            yield "\n".join([f"seed {seed}", *ours.told, *found])


def describe(clients: list[Client], found: list[dict], wanted: list[dict]):
    for client, ours, theirs in zip(clients, found, wanted, strict=True):
        for uid in sorted(ours.keys() | theirs.keys()):
            one, other = (tasks.get(uid, [{}])[0] for tasks in (ours, theirs))
            for name in sorted(one.keys() | other.keys()):
                if one.get(name) != other.get(name):
                    values = f"{one.get(name)!s:.150}, with Radicale {other.get(name)!s:.150}"
                    yield f"{type(client).__name__} has {uid} with {name} {values}"


def main(first_seed: int, count: int) -> int:
    given = Stack.given()
    stack = given or Stack.start()
    failed = 0
    try:
        with radicale() as (peer_url, _):
            for report in differences(first_seed, count, stack.url, peer_url):
                print(report, end="\n\n")
                failed += 1
    finally:
        if not given:
            stack.stop()
    print(f"{failed} of {count} sessions from seed {first_seed} differ")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), int(sys.argv[2])))
