"""Every test that takes `fixture` runs once for each release. All tests of a release share one
deployment of today's programs on that release's data."""

import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import cache
from traceback import format_exception_only

import pytest
from deployment import deployed
from fixture import FIXTURES, LAST_RELEASE
from player import Player
from programs import TODAY
from story import log_in
from web_app import chromium


def pytest_configure():
    # SIGTERM ends the run like Ctrl-C, so that the services are stopped too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)


def started(future):
    if failure := future.exception():
        pytest.fail("".join(format_exception_only(failure)), pytrace=False)
    return future.result()


@pytest.fixture(params=FIXTURES, ids=lambda fixture: fixture.release)
def fixture(request):
    return request.param


@pytest.fixture(scope="session")
def deployments():
    """A future for each release, so that a start that failed is not tried again by every test."""
    assert TODAY.is_built(), "the programs and the web app are not built: scripts/test does that"
    with ExitStack() as cleanup, ThreadPoolExecutor(2) as pool:

        def start(fixture):
            # The first log-in verifies the release's hash, and later ones are cheap.
            servers = cleanup.enter_context(deployed(TODAY, LARDER_PASSWORD_COST="10"))
            fixture.load_servers(servers)
            servers.up()
            servers.wait_serving()
            if fixture.tells_of("push"):
                # Subscriptions end with their sessions. Listing these renews them from Redis.
                log_in(servers.url, "bert").call("GET", "/sessions")
            return servers

        # The first tests need the last release.
        yield {fixture: pool.submit(start, fixture) for fixture in (LAST_RELEASE, *FIXTURES[:-1])}


@pytest.fixture(scope="module")
def browser():
    with chromium() as launched:
        yield launched


@pytest.fixture
def servers(deployments, fixture):
    return started(deployments[fixture])


@pytest.fixture(scope="session")
def last_servers(deployments):
    """Today's programs on the data of the last release."""
    return started(deployments[LAST_RELEASE])


@pytest.fixture(scope="session")
def replay(last_servers):
    """Replays a transcript at most once, and returns how today's answers fall short."""
    with closing(Player(last_servers)) as player:

        @cache
        def findings(transcript):
            return player.replay(LAST_RELEASE.read(transcript))

        yield findings
