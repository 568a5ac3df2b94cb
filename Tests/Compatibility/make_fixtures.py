"""Lets the programs of a commit write its fixture. Run by scripts/make-fixtures."""

import json
import shutil
import signal
import sys
from collections.abc import Callable
from contextlib import closing
from typing import Any

import redis_dump
import releases
import story
import story_sentinel
import surface_built
import surface_served
import tour_commands
import tour_network
from command_line import CommandLine
from deployment import Deployment, deployed
from fixture import FOLDER, Fixture
from player import Player
from profile_copy import Profile
from programs import output
from recorder import Recorder
from web_app import chromium, device_in


def _fill(servers: Deployment, fixture: Fixture) -> dict[str, Any]:
    household = story.fill_servers(servers)
    laptop = CommandLine(servers.build, servers.folder / "laptop")
    household["commandLine"] = story.fill_command_line(laptop, servers.url)
    with (
        chromium() as browser,
        device_in(browser, servers.url, story.log_in(servers.url, "bert")) as device,
        device_in(browser, servers.url, None) as guests,
        device_in(browser, servers.url, None) as cooks,
        device_in(browser, servers.url, None) as pias,
    ):
        script = CommandLine(servers.build, servers.folder / "script")
        household |= story.fill_since_030(servers, household, device, script)
        household |= story.fill_since_040(servers, household, device, guests)
        fixture.write("browser-guest", Profile.of(guests.page).content)
        household |= story.fill_since_050(servers, household, cooks)
        fixture.write("browser-kinds", Profile.of(cooks.page).content)
        household |= story.fill_since_060(servers, pias)
        fixture.write("browser-week", Profile.of(pias.page).content)
        household["browser"] = story.fill_browser(device, household)
        fixture.write("browser", Profile.of(device.page).content)
    (fixture.folder / "command-line.sql").write_text(laptop.dump())
    for name in "script", "races", "guest", "kit", "kinds", "week":
        larder = CommandLine(servers.build, servers.folder / name)
        (fixture.folder / f"{name}.sql").write_text(larder.dump())
    return household


def _back_up(servers: Deployment, fixture: Fixture) -> None:
    made = json.loads(output(servers.operate("backup", servers.folder, "--json")))["made"]
    shutil.copytree(servers.folder / made, fixture.folder / "backup")


def _make(servers: Deployment, fixture: Fixture, redis_url: str) -> None:
    servers.up()
    servers.wait_serving()
    household = _fill(servers, fixture)
    household["sentinel"] = story_sentinel.fill(servers)
    syncing = CommandLine(servers.build, servers.folder / "syncing")
    cellar = tour_network.prepare_sync(servers.url, syncing)
    servers.wait_replicated()
    _back_up(servers, fixture)
    servers.stop(*servers.services())
    fixture.save_servers(servers, redis_url)
    household["savedAt"] = redis_dump.now_milliseconds()
    fixture.write("story", household)

    # Recording begins where a replay will: with services that have just started on this data.
    servers.up()
    servers.wait_serving()
    tours: dict[str, Callable[[Recorder], None]] = {
        "live": tour_network.live,
        "api": tour_network.api,
        "sync": lambda recorder: tour_network.sync(recorder, syncing, cellar),
        "commands": tour_commands.commands,
        "digest": tour_network.digest,
    }
    with closing(Player(servers)) as player:
        for name, tour in tours.items():
            recorder = Recorder(player)
            tour(recorder)
            fixture.write(name, recorder.steps)
    offered = surface_built.of(servers.build) | surface_served.of(servers, household["savedAt"])
    (fixture.folder / "surface.txt").write_text("".join(f"{line}\n" for line in sorted(offered)))


def main(commit: str) -> None:
    release = releases.short_name(commit)
    if (FOLDER / release).exists():
        raise SystemExit(f"error: {release} has a fixture, and fixtures are never written again")
    build = releases.built_with_kit_program(release)
    with deployed(build) as servers, redis_dump.plain_redis(servers) as url:
        servers.settings["LARDER_REDIS_URL"] = url
        made = Fixture(servers.folder / release)
        made.folder.mkdir()
        try:
            _make(servers, made, url)
        finally:
            # Without Redis they take long to stop.
            servers.stop(*servers.services())
        shutil.copytree(made.folder, FOLDER / release)
    print(f"wrote {FOLDER / release}")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(sys.argv[1])
