"""Upgrades a release whose devices hold unsent edits. Run by scripts/test-upgrade."""

import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import checks
import outdated
import releases
import rolling
import story
from command_line import CommandLine
from deployment import Deployment, deployed
from fixture import FOLDER, LAST_RELEASE, RELEASES, Fixture
from profile_copy import Profile
from programs import TODAY, Build
from web_app import chromium, device_in


@contextmanager
def _deployed(build: Build, **settings: str) -> Iterator[Deployment]:
    """A failure also shows how the servers' logs end."""
    with deployed(build, **settings) as servers:
        try:
            yield servers
        except Exception as failure:
            failure.add_note(servers.log_tails())
            raise


def _restart(servers: Deployment) -> None:
    servers.down()
    servers.build = TODAY
    servers.up()
    servers.wait_serving()


def _test_upgrade(servers: Deployment, upgrade: Callable[[Deployment], None]) -> None:
    """The release's own servers and devices write all data."""
    url = servers.url
    servers.up()
    servers.wait_serving()
    household = story.fill_servers(servers)
    # They go on with the access tokens that the release has issued.
    anna, bert = (story.person_of(url, session) for session in household["sessions"])
    larder = CommandLine(servers.build, servers.folder / "laptop")
    unsent = story.fill_command_line(larder, url)
    with chromium() as browser, device_in(browser, url, bert) as device:
        device.wait_installed()
        unsent_in_browser = story.fill_browser(device, household)
        upgrade(servers)
        checks.lists_are_whole(url, household)
        checks.invitation_is_known(url, household)
        print("ok  accounts, lists, members, history and an invitation are kept")
        checks.sessions_go_on(url, household)
        print("ok  open sessions are refreshed, and an ended one is not")
        outdated.app_updates(device, bert, unsent_in_browser)
    outdated.command_line_updates(larder, anna, unsent)
    servers.wait_replicated()
    servers.wait_serving()
    print("ok  all copies are equal, and the ring reports no trouble")


def _test_devices(servers: Deployment, old: Build, fixture: Fixture) -> None:
    """The data of servers and devices comes from the release's fixture."""
    url, household = servers.url, fixture.read("story")
    fixture.load_servers(servers)
    servers.up()
    servers.wait_serving()
    anna, bert = story.log_in(url, "anna"), story.log_in(url, "bert")
    unsent = household["commandLine"]
    larder = CommandLine(old, servers.folder / "laptop")
    larder.load((fixture.folder / "command-line.sql").read_text(), unsent["user"], url)
    outdated.command_line_updates(larder, anna, unsent)

    # A fixture has the browser's data, but not the app's files.
    servers.serve(old.webapp)
    profile = Profile(fixture.read("browser"))
    with chromium() as browser, device_in(browser, url, bert, profile) as device:
        device.expects_no_server()
        device.expects("status of 426")
        device.open().wait_installed()
        # At the second visit, the service worker also stores what is loaded on demand.
        device.open().wait_sync("Cannot sync")
        servers.serve(TODAY.webapp)
        outdated.app_updates(device, bert, household["browser"])
        checks.browser_merges(device, household)


def main(commit: str, only_devices: bool) -> None:
    release = releases.short_name(commit)
    if release not in RELEASES:
        raise SystemExit(f"error: {commit} is none of the releases {', '.join(RELEASES)}")
    if only_devices:
        old = releases.built_devices(release)
        print(f"the devices of {release} meet today's servers")
        with _deployed(TODAY) as servers:
            _test_devices(servers, old, Fixture(FOLDER / release))
    else:
        old = releases.built(release)
        print(f"upgrading {release} with scripts/down and scripts/up")
        with _deployed(old) as servers:
            _test_upgrade(servers, _restart)
        if release == LAST_RELEASE.release:
            print(f"upgrading {release} one service at a time")
            with _deployed(old, LARDER_STORAGE_REPLICAS="3") as servers:
                _test_upgrade(servers, rolling.replace_services)
    print(f"{release}: its devices were told to update, and their unsent edits arrived once")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(sys.argv[1], only_devices="--devices" in sys.argv[2:])
