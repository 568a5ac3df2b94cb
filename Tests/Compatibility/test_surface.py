"""Nothing that the last release offered has disappeared."""

import pytest
import surface_built
import surface_served
from breaks import assert_kept
from fixture import LAST_RELEASE, TRANSCRIPTS
from programs import TODAY

# These were read from the release's source, and were no settings for its users.
INTERNAL = {"variable compose LARDER_OLD_PATH", "variable compose LARDER_SIGNING_KEY"}


@pytest.fixture(scope="module")
def built():
    return surface_built.of(TODAY)


@pytest.fixture(scope="module")
def served(last_servers, replay):
    # Some metrics and streams appear with their first use.
    for transcript in TRANSCRIPTS:
        replay(transcript)
    return surface_served.of(last_servers, LAST_RELEASE.read("story")["savedAt"])


def assert_offered(kind, today):
    released = LAST_RELEASE.surface(kind) - INTERNAL
    assert released, f"the fixture names no {kind}"
    assert_kept(sorted(released - today))


@pytest.mark.parametrize("kind", surface_built.KINDS)
def test_the_build_has_every_released(kind, built):
    assert_offered(kind, built)


@pytest.mark.parametrize("kind", surface_served.KINDS)
def test_the_services_show_every_released(kind, served):
    assert_offered(kind, served)


def test_a_live_connection_still_gets_digests(replay):
    replay("live")
    assert_kept(replay("digest"))
