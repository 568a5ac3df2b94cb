"""Where today's programs differ on purpose from what was recorded of the last release."""

import re
from collections.abc import Iterable

# Words from an upgrade step in the changelog, and patterns for the whole findings that it explains.
BREAKS: dict[str, list[str]] = {
    "A list without a kind no longer remembers the note of a bought item": [
        r"http (GET /v1/lists/\$deli/products|POST /v1/lists/\$deli/items|POST /v1/links/join)"
        r': answer\.body\S*\.note was "black", is null'
    ],
}


def unannounced(findings: Iterable[str]) -> list[str]:
    patterns = [pattern for listed in BREAKS.values() for pattern in listed]
    return [each for each in findings if not any(re.fullmatch(p, each) for p in patterns)]


def assert_kept(findings: Iterable[str]) -> None:
    broken = unannounced(findings)
    assert not broken, "what the last release offered is broken:\n" + "\n".join(broken)
