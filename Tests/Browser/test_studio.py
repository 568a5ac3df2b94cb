"""An operator finds causes with `larder studio`, and nobody else gets in."""

import json
import re
import signal
import time
from urllib.parse import urlsplit

import pytest
from api import ask
from axe_playwright_python.base import AXE_SCRIPT
from conftest import DESKTOP
from looks import AXE, AXE_RULES, LIGHTNESS, OVERFLOW
from playwright.sync_api import expect
from push_service import PushService
from stack import Stack
from studio import PATIENCE_SECONDS, Operator, Studio
from waiting import eventually

MARKUP = '<img src=x onerror="alert(1)"><b>milk</b>'
PATIENT = {"timeout": PATIENCE_SECONDS * 1000}
WORKERS = [f"storage-replica-{number}" for number in (1, 2, 3)]
UNAVAILABLE = "status of 503"


@pytest.fixture(scope="module")
def running():
    """These tests stop servers and damage rows, so no others use their stack."""
    stack = Stack.start(PushService())
    try:
        studio = Studio(stack)
        yield studio
        studio.stop()
    finally:
        stack.stop()


@pytest.fixture
def studio(running):
    running.stack.mend()
    running.wait_well()
    running.wait_editable()
    return running


@pytest.fixture
def stack(studio):
    return studio.stack


@pytest.fixture
def open_studio(browser, devices, studio):
    def open_one():
        context = browser.new_context(viewport=DESKTOP, reduced_motion="reduce")
        devices.append(Operator(context, studio))
        return devices[-1]

    yield open_one
    for device in devices:
        device.context.close()


def add_broken_job(studio, name):
    with studio.redis("bull") as bull:
        data = json.dumps({"by": MARKUP, "body": "c2VjcmV0"})
        bull.hset(f"bull:sync:{name}", mapping={"name": "announce", "data": data})
        bull.rpush(f"bull:sync:{name}:logs", "a line of its log")
        bull.lpush("bull:sync:wait", name)
        bull.zadd("bull:sync:marker", {"0": 0})


def test_only_its_own_address_is_answered_and_wrong_input_is_explained(studio):
    place = urlsplit(studio.url)
    assert place.hostname == "127.0.0.1" and re.fullmatch("/[0-9a-f]{48}/", studio.path)
    pause = f"{studio.path}api/jobs?queue=trash&action=pause"
    for method, path, headers in [
        ("GET", "/", {}),
        ("GET", "/api/ring", {}),
        ("GET", f"/{'0' * 48}/api/ring", {}),
        ("GET", studio.path, {"Host": f"larder.example:{place.port}"}),
        ("GET", studio.path, {"Host": "localhost.example"}),
        ("POST", pause, {"Origin": "http://larder.example"}),
        ("POST", pause, {"Origin": "http://127.0.0.1:1"}),
        ("POST", pause, {"Origin": "null"}),
    ]:
        assert ask(studio.url, method, path, headers=headers)[0] == 403, (path, headers)
    assert ask(studio.url, "GET", pause)[0] == 400
    assert not any(queue["isPaused"] for queue in studio.get("queues")["queues"])
    assert ask(studio.url, "GET", studio.path, headers={"Host": "localhost:9"})[0] == 200

    for question, words in {
        "rows?shard=s1&table=pg_authid": "no table pg_authid",
        "rows?shard=s1;drop&table=entry": "one of s1",
        "rows?shard=s1&table=entry&document=x'": "up to 32",
        "rows?shard=s1&table=operation&after=1.2.3": "another page",
        "copies?document=12": "an id",
        "trace?trace=%00": "16 of",
        "jobs?queue=sync&state=failed&offset=-1": "a number",
        "lists?search=nobody": "Nobody has the user name",
    }.items():
        status, _, body = ask(studio.url, "GET", f"{studio.path}api/{question}")
        assert status in (400, 409) and words in json.loads(body)["error"], body


def test_a_stopped_postgres_or_redis_is_named_and_the_rest_is_shown(studio, groceries, open_studio):
    studio.wait_alike(groceries)
    studio.stack.kill("gateway", signal.SIGTERM)
    studio.stack.kill("postgres", signal.SIGINT)
    operator = open_studio()
    operator.expects(UNAVAILABLE)
    expect(operator.says("Postgres does not answer: z1, z2, z3.")).to_be_visible()
    expect(operator.lines("Checks").filter(has_text="services")).to_contain_text("No gateway runs")
    operator.press("link", "Jobs")
    expect(operator.lines("Queues")).to_have_count(6)

    operator.view("ring")
    studio.stack.mend()
    studio.stack.kill("redis", signal.SIGTERM)
    expect(operator.says("Redis at redis://operator:***@")).to_be_visible(**PATIENT)
    expect(operator.page.get_by_role("img", name="256 partitions on 6 shards")).to_be_visible()
    operator.view(f"copies?document={groceries}")
    expect(operator.says("All 3 copies are the same")).to_be_visible()


def test_a_copy_that_is_behind_is_found_and_repaired(studio, person, groceries, open_studio):
    shard = studio.wait_alike(groceries)[1]
    rows = {"document": "id", "entry": "document", "operation": "document"}
    mine = {t: f"shard_{shard}.{t} where {key} = '\\x{groceries}'" for t, key in rows.items()}
    with studio.sql() as run:
        for table, these in mine.items():
            run(f"create temp table old_{table} as select * from {these}")
        person.edit(groceries, person.item(groceries, "bread")["id"], note="the dark one")
        studio.wait_alike(groceries)
        for service in "ring-router", *WORKERS:
            studio.stack.kill(service, signal.SIGTERM)
        for table, these in mine.items():
            run(f"delete from {these}; insert into shard_{shard}.{table} table old_{table}")

    operator = open_studio()
    operator.expects(UNAVAILABLE)
    operator.press("link", "Data")
    operator.press("button", "Compare all")
    operator.press("link", groceries, operator.page.get_by_role("region", name="Copies"))
    expect(operator.says(f"The copy on {shard} is behind: it lacks 1 operation")).to_be_visible()
    assert operator.clicks == 3
    differing = operator.lines("Copies").filter(has_text="differs")
    expect(differing).to_have_count(1)
    expect(differing.locator("mark", has_text="the dark one")).to_have_count(2)
    expect(operator.lines("Log").first).to_contain_text(
        f"{person.username}bread: note the dark one not on {shard}"
    )

    operator.press("button", "Repair")
    expect(operator.says("Repairs need a ring-router")).to_be_visible()
    studio.stack.mend()
    studio.wait_well()
    operator.press("button", "Repair")
    expect(operator.says("All 3 copies are the same")).to_be_visible(**PATIENT)


def test_a_failed_job_is_found_and_jobs_are_changed(studio, open_studio):
    add_broken_job(studio, "broken")
    operator = open_studio()
    operator.expects("status of 409")
    page = operator.page
    operator.press("link", re.compile("failed jobs? in the queue sync"))
    operator.press("link", "broken")
    dialog = page.get_by_role("dialog", name="Job broken")
    expect(dialog.get_by_role("alert")).to_contain_text("the job cannot be decoded")
    assert operator.clicks == 2
    expect(dialog).to_contain_text("a line of its log")
    expect(dialog).to_contain_text("<b>milk</b>")
    expect(dialog).not_to_contain_text("c2VjcmV0")

    operator.press("button", "Close")
    operator.press("button", "Pause sync")
    operator.press("button", "Pause", page.get_by_role("dialog"))
    expect(page.get_by_role("button", name="Resume sync")).to_be_visible()
    operator.press("link", "broken")
    operator.press("button", "Retry")
    operator.press("link", re.compile("Paused in sync: [1-9]"))
    operator.press("link", "broken")
    operator.press("button", "Remove")
    operator.press("button", "Remove", page.get_by_role("dialog", name="Remove job"))
    expect(operator.says("Job broken was removed")).to_be_visible()
    operator.press("button", "Resume sync")
    expect(page.get_by_role("button", name="Pause sync")).to_be_visible()

    with studio.redis("bull") as bull:
        assert not bull.exists("bull:sync:broken")
        bull.hset("bull:sync:later", mapping={"name": "push", "data": "{}"})
        bull.zadd("bull:sync:delayed", {"later": int(time.time() + 3600) * 1000 * 4096})
        operator.press("link", "Delayed in sync: 1")
        operator.press("link", "later")
        operator.press("button", "Promote")
        expect(operator.says("Job later waits now")).to_be_visible()
        assert bull.zscore("bull:sync:delayed", "later") is None
    expect(operator.lines("Schedules")).to_have_count(7, **PATIENT)


def test_a_trace_shows_the_slow_shard_and_ends_at_the_bridge(
    studio, person, groceries, device, open_studio
):
    device.open_list(groceries)
    device.wait_live()
    person.add(groceries, "butter")
    device.wait_names("milk", "bread", "apples", "butter")
    shard = studio.wait_alike(groceries)[0]
    with studio.sql() as run:
        run(f"begin; lock shard_{shard}.entry in exclusive mode")
        began = time.monotonic()
        person.add(groceries, "saffron")
        run(f"select pg_sleep({0.3 + 3 * (time.monotonic() - began)}); commit")
    studio.wait_alike(groceries)
    trace = eventually(
        lambda: studio.get("tail?stream=larder:changes&text=saffron")["lines"], "news"
    )
    delivered = f"tail?stream=larder:deliveries&trace={trace[0]['traces'][0]}"
    eventually(lambda: studio.get(delivered)["lines"], "the bridge has noted it")

    operator = open_studio()
    operator.press("link", "Streams")
    line = operator.lines("Entries").filter(has_text="saffron")
    operator.press("link", re.compile("^[0-9a-f]{16}$"), line)
    steps = operator.lines("Waterfall")
    applying = steps.filter(has_text="apply: 1 operation")
    expect(applying).to_have_count(3)
    expect(applying.filter(has_text=f"shard {shard}")).to_contain_text("slow")
    assert operator.clicks == 2
    for who in "gateway-", "ring-router-", "queue sync", "bridge-":
        expect(steps.filter(has_text=who).first).to_be_visible()


def test_the_tail_follows_filters_and_pauses_and_the_plots_count(
    studio, person, groceries, open_studio
):
    operator = open_studio()
    expect(operator.lines("Checks").filter(has_text="An edit was saved")).to_be_visible(**PATIENT)
    expect(operator.page.get_by_role("img", name=re.compile("last minutes"))).to_have_count(3)
    since = time.time() * 1000

    def is_counted():
        person.add(groceries, f"plum {time.time()}")
        points = [point for point in studio.get("pulse") if point["at"] > since]
        return any(point["editsPerSecond"] and "medianMilliseconds" in point for point in points)

    eventually(is_counted, "edits are plotted", while_waiting=lambda: time.sleep(0.5))

    operator.press("link", "Streams")
    expect(operator.lines("Consumer groups")).to_have_count(7)
    operator.type("Contains", "cherr")
    person.add(groceries, "cherries")
    expect(operator.lines("Entries")).to_have_text([re.compile("cherries")])
    operator.press("button", "Pause")
    person.add(groceries, "cherry jam")
    eventually(lambda: studio.get("tail?stream=larder:changes&text=jam")["lines"], "it is told")
    with studio.redis("gateway") as gateway:
        gateway.xadd("larder:ring", {"kind": "nonsense"})
    expect(operator.says("1 dead entry")).to_be_visible()
    expect(operator.lines("Entries")).to_have_count(1)
    operator.press("button", "Go on")
    expect(operator.lines("Entries")).to_have_count(2)
    operator.press("link", "1 dead entry")
    expect(operator.lines("Entries")).to_contain_text(["stream larder:ring"])


def test_rows_are_paged_markup_stays_text_and_no_secret_is_sent(studio, person, open_studio):
    made = person.create_list(MARKUP)
    names = [MARKUP] + [f"thing {number}" for number in range(55)]
    for name in names:
        person.add(made, name)
    invitation = person.invite(made)
    inbox = studio.stack.push.inbox()
    person.call("PUT", "/notifications/subscription", {**inbox.subscription, "lists": []})
    shard = studio.wait_alike(made)[0]

    operator = open_studio()
    operator.press("link", "Data")
    operator.type("user name", person.username.upper())
    operator.press("link", MARKUP, operator.table("Lists found"))
    expect(operator.page.get_by_role("heading", level=1)).to_have_text(MARKUP)
    expect(operator.lines("Copies")).to_have_count(50)
    expect(operator.page.locator("main :is(img, b)")).to_have_count(0)
    operator.press("link", "Next page")
    expect(operator.lines("Copies")).to_have_count(len(names) + 3 - 50)

    operator.view(f"data?shard={shard}&table=entry&document={made[:12]}")
    expect(operator.lines("Rows of entry")).to_have_count(50)
    operator.press("link", "Next page")
    expect(operator.lines("Rows of entry")).to_have_count(len(names) + 3 - 50)
    operator.type("Contains", "ONERROR")
    expect(operator.lines("Rows of entry")).to_contain_text([MARKUP, MARKUP])
    operator.view(f"streams?document={made}&text=onerror")
    expect(operator.lines("Entries").first).to_contain_text(MARKUP)
    expect(operator.page.locator("main :is(img, b)")).to_have_count(0)
    operator.view("data?table=migration")
    expect(operator.lines("Rows of migration").first).to_contain_text("0001-documents")

    def every_row(table):
        for number in range(1, 7):
            page = {"next": ""}
            while "next" in page:
                page = studio.get(f"rows?shard=s{number}&table={table}&after={page['next']}")
                yield from (" ".join(row) for row in page["rows"])

    tables = [table["name"] for table in studio.get("schema?shard=s1")]
    sent = "\n".join(row for table in tables for row in every_row(table))
    assert sent.count(f"username: {person.username} · password: (hidden)") == 3
    assert set(re.findall(r"(?:password|tokens?): (\S+)", sent)) == {"(hidden)"}
    assert set(re.findall(r"subscription: (\S+)", sent)) == {"(hidden)"} and inbox.path not in sent
    assert invitation not in sent and person.password not in sent
    assert sent.count("thing 54: ") == 3


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_every_view_fits_and_is_accessible(studio, groceries, open_studio, theme):
    add_broken_job(studio, theme)
    operator = open_studio()
    page = operator.page
    page.emulate_media(color_scheme=theme)
    assert page.evaluate(LIGHTNESS, theme) == theme
    page.evaluate(AXE_SCRIPT)
    told = eventually(
        lambda: studio.get(f"tail?stream=larder:changes&document={groceries}")["lines"], "a change"
    )
    for view, table in {
        "overview": "Checks",
        "ring": "Services",
        "data?table=operation": "Rows of operation",
        f"copies?document={groceries}": "Copies",
        "streams?stream=all": "Entries",
        f"trace?trace={told[0]['traces'][0]}": "Waterfall",
        f"jobs?job={theme}": "Queues",
    }.items():
        operator.view(view)
        expect(page.locator(f"table[aria-label='{table}']")).to_be_attached()
        assert not page.evaluate(AXE, AXE_RULES), view
        assert not page.evaluate(OVERFLOW), view
