"""A program that was written against the last release's LarderKit works with today's."""

import pytest
import story_kit
from command_line import CommandLine
from programs import TODAY
from story import log_in


@pytest.fixture
def larder(tmp_path):
    return CommandLine(TODAY, tmp_path)


def test_it_logs_in_edits_syncs_and_follows(larder, last_servers):
    story_kit.works(larder, log_in(last_servers.url, "anna"))


def test_it_uses_kinds_products_and_undo(larder, last_servers):
    story_kit.edits_lists(larder, last_servers.url)


def test_it_puts_off_skips_and_starts_again(larder, last_servers):
    story_kit.edits_chores(larder, last_servers.url)
