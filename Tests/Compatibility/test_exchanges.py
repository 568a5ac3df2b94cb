"""Today's programs answer what was recorded of the last release as that release did."""

import json

import pytest
from api import ask
from breaks import assert_kept
from fixture import LAST_RELEASE, TRANSCRIPTS
from story import log_in
from sync_wire import MEDIA_TYPE


@pytest.mark.parametrize("transcript", TRANSCRIPTS)
def test_recorded_requests_get_the_recorded_answers(replay, transcript):
    """Syncs are sent with today's protocol number."""
    assert_kept(replay(transcript))


def test_syncs_as_the_release_sent_them_are_told_to_update(last_servers):
    emil = log_in(last_servers.url, "emil")
    headers = {"Content-Type": MEDIA_TYPE, "Authorization": f"Bearer {emil.token}"}
    requests = [bytes.fromhex(step["sync"]) for step in LAST_RELEASE.read("sync") if "sync" in step]
    assert requests
    for request in requests:
        status, _, answer = ask(emil.url, "POST", "/v1/sync", request, headers)
        assert (status, json.loads(answer)["error"]["code"]) == (426, "update_required")
