"""Today's programs answer what was recorded of the last release as that release did."""

import json
from contextlib import closing

import pytest
from api import ask
from breaks import assert_kept
from fixture import LAST_RELEASE, TRANSCRIPTS
from live_client import PlainClient
from story import log_in

RELEASED_MEDIA_TYPE = "application/vnd.larder.sync"


@pytest.mark.parametrize("transcript", TRANSCRIPTS)
def test_recorded_requests_get_the_recorded_answers(replay, transcript):
    """Syncs and follows are sent with today's protocol number."""
    assert_kept(replay(transcript))


def test_syncs_as_the_release_sent_them_are_told_to_update(last_servers):
    emil = log_in(last_servers.url, "emil")
    headers = {"Content-Type": RELEASED_MEDIA_TYPE, "Authorization": f"Bearer {emil.token}"}
    requests = [bytes.fromhex(step["sync"]) for step in LAST_RELEASE.read("sync") if "sync" in step]
    assert requests
    for request in requests:
        status, _, answer = ask(emil.url, "POST", "/v1/sync", request, headers)
        assert (status, json.loads(answer)["error"]["code"]) == (426, "update_required")


def test_a_replica_that_follows_as_the_release_did_is_told_to_update(last_servers):
    emil = log_in(last_servers.url, "emil")
    cellar = emil.read(emil.lists()["Cellar"])
    with closing(PlainClient(last_servers.live_url(), emil.token)) as client:
        client.receive("ready")
        client.send("follow", [{"list": cellar["id"], "context": cellar["version"]}])
        assert client.receive("error")["code"] == "update_required"
