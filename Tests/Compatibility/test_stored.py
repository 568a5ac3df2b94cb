"""Today's programs open what each release stored."""

import json
import re
from functools import partial

import checks
import pytest
import redis_dump
import story_caldav
import story_guests
import story_kinds
import story_kit
import story_pantry
import story_push
import story_races
import story_ring
import story_rows
import story_sentinel
import story_tokens
import story_week
from command_line import CommandLine
from deployment import deployed
from fixture import FIXTURES
from profile_copy import Profile
from programs import PATIENCE_SECONDS, TODAY, output
from story import log_in
from waiting import equals
from web_app import device_in, without_api

# Releases up to 0.6.0 have stored it in the queue `upkeep`.
RETIRED_SCHEDULE = "sessions"


def releases_with(has):
    return pytest.mark.parametrize(
        "fixture", [each for each in FIXTURES if has(each)], ids=lambda each: each.release
    )


def releases_that_stored(part):
    return releases_with(lambda fixture: fixture.tells_of(part))


def stored_command_line(fixture, servers, name, user):
    larder = CommandLine(TODAY, servers.folder / name)
    larder.load((fixture.folder / f"{name}.sql").read_text(), user, servers.url)
    return larder


def schedules(fixture):
    return [
        (queue[1], name)
        for found in fixture.read("redis")
        if (queue := re.fullmatch(r"bull:(\w+):repeat", found["key"]))
        for name in found["value"]
        if name != RETIRED_SCHEDULE
    ]


def count_next_jobs(servers, queue, schedule):
    with redis_dump.connect(servers.operator_variables()["LARDER_REDIS_URL"]) as redis:
        jobs = redis.zrange(f"bull:{queue}:delayed", 0, -1)
    return sum(job.startswith(f"repeat:{schedule}:") for job in jobs)


def delayed_jobs(fixture):
    keys = {found["key"]: found["value"] for found in fixture.read("redis")}
    return [
        (queue[1], job, keys[f"bull:{queue[1]}:{job}"])
        for key, jobs in keys.items()
        if (queue := re.fullmatch(r"bull:(\w+):delayed", key))
        for job in jobs
        if not job.startswith("repeat:")
    ]


def test_shards_keep_accounts_lists_members_and_history(fixture, servers):
    checks.lists_are_whole(servers.url, fixture.read("story"))
    servers.wait_replicated()


def test_open_sessions_go_on_and_ended_ones_stay_ended(fixture, servers):
    checks.sessions_go_on(servers.url, fixture.read("story"))


def test_an_invitation_is_still_known(fixture, servers):
    checks.invitation_is_known(servers.url, fixture.read("story"))


@releases_with(delayed_jobs)
def test_delayed_jobs_run_when_they_are_due(fixture, servers):
    def shown(queue, job):
        found = json.loads(output(servers.operate("jobs", "show", queue, job, "--json")))
        return found["state"], found["data"]

    for queue, job, stored in delayed_jobs(fixture):
        is_due = int(stored["delay"]) < PATIENCE_SECONDS * 1000
        wanted = ("completed" if is_due else "delayed", stored["data"])
        equals(partial(shown, queue, job), wanted, f"{job} of {queue}", PATIENCE_SECONDS)


@releases_with(schedules)
def test_each_schedule_has_one_next_job(fixture, servers):
    for queue, name in schedules(fixture):
        count = partial(count_next_jobs, servers, queue, name)
        equals(count, 1, f"{name} of {queue}", PATIENCE_SECONDS)


@releases_with(lambda fixture: fixture.release == "4c8ab949")
def test_the_retired_schedule_ends_with_its_next_job(fixture, servers):
    """In this fixture, that job is due 16 seconds after the start."""
    assert f"repeat:{RETIRED_SCHEDULE}:" in json.dumps(fixture.read("redis"))
    count = partial(count_next_jobs, servers, "upkeep", RETIRED_SCHEDULE)
    equals(count, 0, "no further job waits", PATIENCE_SECONDS)


@releases_that_stored("ring")
def test_a_grown_ring_keeps_its_servers_and_shards(fixture, servers):
    story_ring.is_as_grown(servers, fixture.read("story")["ring"])


@releases_that_stored("tokens")
def test_personal_tokens_keep_their_scopes_and_ended_ones_stay_ended(fixture, servers):
    story_tokens.keep_their_scopes(log_in(servers.url, "anna"), fixture.read("story")["tokens"])


@releases_that_stored("push")
def test_a_subscription_is_notified_in_its_language(fixture, servers):
    story_push.phone_is_notified(log_in(servers.url, "anna"), fixture.read("story")["push"])


@releases_that_stored("rows")
def test_a_command_line_with_a_token_shows_and_delivers_sums_shops_and_a_move(fixture, servers):
    anna = log_in(servers.url, "anna")
    larder = stored_command_line(fixture, servers, "script", anna.user)
    story_rows.command_line_delivers(larder, anna, fixture.read("story")["rows"]["script"])


def test_the_command_line_delivers_unsent_edits_once_and_stays_logged_in(fixture, servers):
    unsent = fixture.read("story")["commandLine"]
    larder = stored_command_line(fixture, servers, "command-line", unsent["user"])
    anna = log_in(servers.url, "anna")
    checks.command_line_delivers(larder, anna, unsent)
    checks.command_line_goes_on(larder, anna)


@releases_that_stored("pantry")
def test_adding_a_product_brings_back_its_details_and_photo(fixture, servers):
    pantry = fixture.read("story")["pantry"]
    story_pantry.adding_recalls_a_product(log_in(servers.url, "anna"), pantry)


@releases_that_stored("races")
def test_the_command_line_has_its_products_finishes_a_move_and_merges_late_edits(fixture, servers):
    household = fixture.read("story")
    mia = log_in(servers.url, household["races"]["username"])
    larder = stored_command_line(fixture, servers, "races", mia.user)
    story_pantry.command_line_shows(larder, household["pantry"])
    story_races.command_line_finishes(larder, mia, household["races"])


@releases_that_stored("kit")
def test_a_larderkit_program_opens_its_folder_and_delivers_unsent_edits_once(fixture, servers):
    stored = fixture.read("story")["kit"]
    kim = log_in(servers.url, stored["username"])
    larder = stored_command_line(fixture, servers, "kit", kim.user)
    story_kit.opens_and_delivers(larder, kim, stored)


@releases_that_stored("kinds")
def test_the_command_line_shows_and_delivers_edits_of_every_kind_of_list(fixture, servers):
    lists = fixture.read("story")["kinds"]["kinds"]
    nora = log_in(servers.url, lists["username"])
    larder = stored_command_line(fixture, servers, "kinds", nora.user)
    story_kinds.command_line_delivers(larder, nora, lists)


@releases_that_stored("kinds")
def test_the_web_app_shows_and_delivers_edits_of_every_kind_of_list(fixture, servers, browser):
    lists = fixture.read("story")["kinds"]["browser"]
    otto = log_in(servers.url, lists["username"])
    with device_in(browser, servers.url, otto, Profile(fixture.read("browser-kinds"))) as device:
        story_kinds.app_delivers(device, otto, lists)


@releases_that_stored("caldav")
def test_a_task_app_edits_the_copies_that_it_has_from_the_release(fixture, servers):
    stored = fixture.read("story")["caldav"]
    story_caldav.goes_on(log_in(servers.url, stored["username"]), stored)


@releases_that_stored("weeks")
def test_the_command_line_shows_and_delivers_skips_moves_and_recipes_shares(fixture, servers):
    week = fixture.read("story")["weeks"]["week"]
    pia = log_in(servers.url, week["username"])
    larder = stored_command_line(fixture, servers, "week", pia.user)
    story_week.command_line_delivers(larder, pia, week)


@releases_that_stored("weeks")
def test_the_web_app_shows_and_delivers_skips_moves_and_recipes_shares(fixture, servers, browser):
    week = fixture.read("story")["weeks"]["browser"]
    pia = log_in(servers.url, week["username"])
    with device_in(browser, servers.url, pia, Profile(fixture.read("browser-week"))) as device:
        with without_api(device):
            story_week.app_shows_offline(device, week)
        story_week.app_delivers(device, pia, week)


@releases_that_stored("sentinel")
def test_redis_and_sentinel_remember_a_failover(fixture):
    with deployed(TODAY) as servers:
        story_sentinel.remembers(servers, fixture.read("story")["sentinel"])


@releases_that_stored("links")
def test_links_and_guests_keep_their_rights_and_ended_ones_stay_ended(fixture, servers):
    story_guests.keep_their_rights(log_in(servers.url, "anna"), fixture.read("story")["links"])


@releases_that_stored("guest")
def test_a_guests_command_line_delivers_unsent_edits_once(fixture, servers):
    unsent = fixture.read("story")["guest"]
    larder = stored_command_line(fixture, servers, "guest", unsent["user"])
    checks.command_line_delivers(larder, log_in(servers.url, "anna"), unsent)


@releases_that_stored("browser-guest")
def test_a_guests_web_app_delivers_unsent_edits_once(fixture, servers, browser):
    unsent = fixture.read("story")["browser-guest"]
    with device_in(browser, servers.url, None, Profile(fixture.read("browser-guest"))) as device:
        checks.browser_delivers(device, log_in(servers.url, "anna"), unsent)


def test_the_web_app_delivers_unsent_edits_once_and_stays_logged_in(fixture, servers, browser):
    household = fixture.read("story")
    unsent = household["browser"]
    bert = log_in(servers.url, "bert")
    if "pantry" in household:
        story_races.servers_show(bert, household["browser-races"], "stored")
    with device_in(browser, servers.url, bert, Profile(fixture.read("browser"))) as device:
        checks.browser_delivers(device, bert, unsent)
        checks.browser_goes_on(device, bert, next(iter(unsent["lists"])), "later")
        checks.browser_merges(device, household)
        if "push" in household:
            anna = log_in(servers.url, "anna")
            story_push.browser_keeps_its_choices(device, anna, household["push"])
        if "pantry" in household:
            story_pantry.app_shows(device, household["pantry"])


@releases_with(lambda fixture: (fixture.folder / "backup").exists())
def test_a_backup_is_restored_to_empty_servers(fixture):
    household = fixture.read("story")
    with deployed(TODAY) as servers:
        if "ring" in household:
            servers.add_servers()
        servers.up(f"--restore={fixture.folder / 'backup'}")
        servers.wait_serving()
        checks.lists_are_whole(servers.url, household)
        if "ring" in household:
            story_ring.is_as_grown(servers, household["ring"])
            story_tokens.keep_their_scopes(log_in(servers.url, "anna"), household["tokens"])
        if "pantry" in household:
            story_guests.keep_their_rights(log_in(servers.url, "anna"), household["links"])
            mia = log_in(servers.url, household["races"]["username"])
            story_races.servers_show(mia, household["races"], "stored")
        servers.wait_replicated()
