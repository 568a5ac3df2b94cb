"""Updates each released app to today's, and cuts the network after each request in turn.
Run by scripts/test-app-update."""

import os

import pytest
import releases
from fixture import RELEASES
from stack import WEB_ROOT
from test_update import stack as stack
from test_update_whole import relay as relay
from updates import Phone

COMMITS = os.environ.get("LARDER_TEST_COMMITS", "").split() or RELEASES


@pytest.mark.parametrize("commit", COMMITS)
def test_the_app_opens_whole_after_every_cut(commit, playwright, stack, relay, person, tmp_path):
    stack.serve(releases.built_app(releases.short_name(commit)))
    phone = Phone(playwright, relay, person, tmp_path)
    stack.serve(WEB_ROOT)
    is_updated, requests = phone.update(WEB_ROOT, 1000)
    assert is_updated
    count = len(set(requests))
    for cut in range(count):
        assert not phone.update(WEB_ROOT, cut)[0], cut
    phone.finish(WEB_ROOT)
    print(f"\n{commit}: whole after each of {count} requests, and the unsent edit arrived once")
