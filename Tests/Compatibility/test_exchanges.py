"""Today's programs answer what was recorded of each release as that release did."""

import pytest
from fixture import TRANSCRIPTS
from superseded import assert_kept


@pytest.mark.parametrize("transcript", TRANSCRIPTS)
def test_recorded_requests_get_the_recorded_answers(fixture, replay, transcript):
    assert_kept(fixture.release, replay(fixture, transcript))
