"""The one list of exceptions: corrected results, and where two releases contradict each other."""

import re
from collections.abc import Iterable

# The earlier release, a pattern for the whole finding, and why both cannot hold.
SUPERSEDED: list[tuple[str, str, str]] = [
    (
        "a726d48",
        r'http GET \S+/history\S*: answer.body.changes\[\].by was "<id>", is "dora"',
        "The history names a former member, where 0.1.0 gave their id.",
    ),
    (
        "a726d48",
        r'sync 014f038ac0264dfaeb\w+: answer.documents was "(\w+009b06)\w+02", is "\1\w+02"',
        "stale_replica (06) carries the unacknowledged operations and their context. A device of"
        " 0.1.0 reads only the status and the counter (02).",
    ),
    (
        "a726d48",
        r"larder ring status --redis-url redis://\$absent: answer.status was 1, is 75",
        "An unreachable Redis is a temporary failure.",
    ),
    (
        "d2f27eb",
        r"variable scripts LARDER_TEST_(BUDGET|PERCENT)",
        "They made scripts/test leave out cases. It now runs all of them.",
    ),
    *(
        (
            release,
            r'larder export Kitchen --format=csv: \S+category was "",'
            r' is "(Spices & sauces|Household)"',
            "Corrected: groceries get the same aisle from `larder add` as from the app.",
        )
        for release in ("a726d48", "4ff584e", "d2f27eb")
    ),
    (
        "d2f27eb",
        r"larder transfer Kitchen rice .* --copy .*: answer.body.items had 1 elements, has 2",
        "Corrected: only one of the two wishes has the note, and a single copy gave it to both.",
    ),
    *(
        (
            release,
            r"variable compose LARDER_OLD_PATH",
            "It served only a test of compose/test-setups, which upgraded from 0.3.0 and is gone.",
        )
        for release in ("d81dc795", "2d788332", "4c8ab949")
    ),
    *(
        (
            release,
            r"variable compose LARDER_SIGNING_KEY",
            "No setting of .env: compose.yaml sets it, and only the programs read it now.",
        )
        for release in ("4ff584e", "d2f27eb", "d81dc795", "2d788332", "4c8ab949")
    ),
]


def unexcused(release: str, findings: Iterable[str]) -> list[str]:
    patterns = [pattern for earlier, pattern, _ in SUPERSEDED if earlier == release]
    return [each for each in findings if not any(re.fullmatch(p, each) for p in patterns)]


def assert_kept(release: str, findings: Iterable[str]) -> None:
    broken = unexcused(release, findings)
    assert not broken, f"what {release} offered is broken:\n" + "\n".join(broken)
