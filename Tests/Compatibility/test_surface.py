"""Nothing that a release offered has disappeared."""

from functools import cache

import pytest
import surface_built
import surface_served
from fixture import TRANSCRIPTS
from programs import TODAY
from superseded import assert_kept


@pytest.fixture(scope="module")
def built():
    return surface_built.of(TODAY)


@pytest.fixture(scope="module")
def served():
    return cache(surface_served.of)


def assert_offered(fixture, kind, today):
    released = fixture.surface(kind)
    assert released, f"the fixture names no {kind}"
    assert_kept(fixture.release, sorted(released - today))


@pytest.mark.parametrize("kind", surface_built.KINDS)
def test_the_build_has_every_released(kind, fixture, built):
    assert_offered(fixture, kind, built)


@pytest.mark.parametrize("kind", surface_served.KINDS)
def test_the_services_show_every_released(kind, fixture, servers, replay, served):
    # Some metrics and streams appear with their first use.
    for transcript in TRANSCRIPTS:
        replay(fixture, transcript)
    assert_offered(fixture, kind, served(servers, fixture.read("story")["savedAt"]))


def test_a_live_connection_still_gets_digests(fixture, replay):
    replay(fixture, "live")
    assert_kept(fixture.release, replay(fixture, "digest"))
