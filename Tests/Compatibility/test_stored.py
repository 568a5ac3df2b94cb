"""Today's programs open what each release stored."""

import json
import re
from functools import partial

import checks
import pytest
from command_line import CommandLine
from deployment import deployed
from fixture import FIXTURES
from profile_copy import Profile
from programs import PATIENCE_SECONDS, TODAY, output
from story import log_in
from waiting import equals
from web_app import browser_of


def releases_with(has):
    return pytest.mark.parametrize(
        "fixture", [each for each in FIXTURES if has(each)], ids=lambda each: each.release
    )


def delayed_jobs(fixture):
    keys = {found["key"]: found["value"] for found in fixture.read("redis")}
    return [
        (queue[1], job, keys[f"bull:{queue[1]}:{job}"])
        for key, jobs in keys.items()
        if (queue := re.fullmatch(r"bull:(\w+):delayed", key))
        for job in jobs
    ]


def test_shards_keep_accounts_lists_members_and_history(fixture, servers):
    checks.lists_are_whole(fixture.release, servers.url, fixture.read("story"))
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


def test_the_command_line_delivers_unsent_edits_once_and_stays_logged_in(fixture, servers):
    unsent = fixture.read("story")["commandLine"]
    larder = CommandLine(TODAY, servers.folder / "laptop")
    larder.load((fixture.folder / "command-line.sql").read_text(), unsent["user"], servers.url)
    anna = log_in(servers.url, "anna")
    checks.command_line_delivers(larder, anna, unsent)
    checks.command_line_goes_on(larder, anna)


def test_the_web_app_delivers_unsent_edits_once_and_stays_logged_in(fixture, servers):
    unsent = fixture.read("story")["browser"]
    bert = log_in(servers.url, "bert")
    with browser_of(bert, Profile(fixture.read("browser"))) as device:
        checks.browser_delivers(device, bert, unsent)
        checks.browser_goes_on(device, bert, next(iter(unsent["lists"])), "later")


@releases_with(lambda fixture: "command larder backup" in fixture.surface("command"))
def test_a_backup_is_restored_to_empty_servers(fixture):
    with deployed(TODAY) as servers:
        servers.up(f"--restore={fixture.folder / 'backup'}")
        servers.wait_serving()
        checks.lists_are_whole(fixture.release, servers.url, fixture.read("story"))
        servers.wait_replicated()
