"""The one list of exceptions: where two releases contradict each other, the later one stands."""

import re
from collections.abc import Iterable

# The earlier release, a pattern for the whole finding, and why both cannot hold.
SUPERSEDED: list[tuple[str, str, str]] = []


def assert_kept(release: str, findings: Iterable[str]) -> None:
    patterns = [pattern for earlier, pattern, _ in SUPERSEDED if earlier == release]
    broken = [each for each in findings if not any(re.fullmatch(p, each) for p in patterns)]
    assert not broken, f"what {release} offered is broken:\n" + "\n".join(broken)
