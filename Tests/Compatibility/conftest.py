"""Every test that takes `fixture` runs once for each release. All tests of a release share one
deployment of today's programs on that release's data."""

import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import cache
from traceback import format_exception_only

import pytest
from deployment import deployed
from fixture import FIXTURES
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
def players():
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
            return cleanup.enter_context(closing(Player(servers, fixture.release)))

        yield {fixture: pool.submit(start, fixture) for fixture in FIXTURES}


@pytest.fixture(scope="module")
def browser():
    with chromium() as launched:
        yield launched


@pytest.fixture
def servers(players, fixture):
    return started(players[fixture]).servers


@pytest.fixture(scope="session")
def replay(players):
    """Replays a transcript at most once, and returns how today's answers fall short."""

    @cache
    def findings(fixture, transcript):
        return started(players[fixture]).replay(fixture.read(transcript))

    return findings
