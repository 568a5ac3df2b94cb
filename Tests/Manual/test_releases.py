"""The manual describes today's Larder. Only the page on upgrading names releases."""

import re

import pytest
from pages import MANUAL, ROOT

UPGRADING = ROOT / MANUAL / "host/upgrading.md"


def releases() -> list[str]:
    """The versions in the changelog, and the one in development."""
    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    source = (ROOT / "Shared/Cluster/Observability/Release.swift").read_text(encoding="utf-8")
    released = re.findall(r"(?m)^## \[(\d+\.\d+\.\d+)\]", changelog)
    return released + re.findall(r'version = "(\d+\.\d+\.\d+)', source)


def named_releases(text: str) -> list[str]:
    versions = re.findall(r"\d+(?:\.\d+)+", text)
    known = releases()
    return [version for version in versions if version in known]


def test_only_the_page_on_upgrading_names_a_release() -> None:
    named = {
        page: found
        for page in sorted((ROOT / MANUAL).rglob("*.md"))
        if (found := named_releases(page.read_text(encoding="utf-8")))
    }
    assert list(named) == [UPGRADING], named


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Devices up to 0.4.0.", ["0.4.0"]),
        ("`v0.6.0`, or 0.7.0-dev", ["0.6.0", "0.7.0"]),
        ("Swift 6.3.1 on 10.0.1.0 takes 0.4 s", []),
    ],
)
def test_a_release_is_told_from_other_numbers(text: str, expected: list[str]) -> None:
    assert named_releases(text) == expected
