"""The comparison on which the other tests rest can fail."""

import pytest
from breaks import BREAKS, assert_kept
from comparison import differences, masked
from fixture import FOLDER, LAST_RELEASE, RELEASES
from programs import TODAY


@pytest.mark.parametrize(
    ("released", "today", "finding"),
    [
        ({"a": {"b": None}}, {"a": {}}, ".a.b is gone"),
        ({"a": 1}, {"a": True}, ".a was 1, is true"),
        ([{"a": 1}], [{"b": 1}], "[].a is gone"),
        ([1], [], " had 1 elements, has 0"),
        ({"items": [1]}, {"items": [1, 1]}, ".items had 1 elements, has 2"),
        ({"items": [1, 2]}, {"items": [2, 1]}, ".items[] was 1, is 2"),
        ({"token": "a"}, {"token": 1}, '.token was "<string>", is "<number>"'),
        ("2026-01-06T10:00:00Z", 1767693600000, ' was "<time>", is "<milliseconds>"'),
    ],
)
def test_a_removal_or_a_change_is_found(released, today, finding):
    assert finding in differences(masked(released), masked(today), "")


def test_additions_and_other_ids_are_allowed():
    released = {"id": "a" * 32, "what": [{"field": "remaining"}]}
    today = {"id": "b" * 32, "what": [{"field": "target"}, {"field": "remaining"}], "new": 1}
    assert differences(masked(released), masked(today), "") == []


def test_a_finding_without_an_upgrade_step_fails():
    with pytest.raises(AssertionError, match="flag larder add --unit"):
        assert_kept(["flag larder add --unit"])


@pytest.mark.parametrize("words", BREAKS)
def test_each_break_has_its_upgrade_step_in_the_changelog(words):
    changelog = (TODAY.root / "CHANGELOG.md").read_text()
    unreleased = changelog.split("\n## ")[1]
    assert words in " ".join(unreleased.split())


def test_every_release_has_a_fixture_and_only_the_last_has_recordings():
    assert {folder.name for folder in FOLDER.iterdir()} == set(RELEASES)
    assert [file.parent for file in FOLDER.glob("*/surface.txt")] == [LAST_RELEASE.folder]
