"""Where today's programs differ on purpose from what was recorded of the last release."""

import re
from collections.abc import Iterable

FORMER_METRICS = (
    "http_server_request_duration_seconds",
    "larder_batch_documents",
    "larder_changes_untold_total",
    "larder_gateway_pushes_refused_total",
    "larder_gateway_pushes_turned_away_total",
    "larder_gateway_sync_documents_total",
    "larder_gateway_wave_pushes",
    "larder_hints_total",
    "larder_instance",
    "larder_live_dropped_total",
    "larder_live_passed_total",
    "larder_requests_under_way",
    "larder_shard_batch_parts",
)
# Words from an upgrade step in the changelog, and patterns for the whole findings that it explains.
BREAKS: dict[str, list[str]] = {
    "A list without a kind no longer remembers the note of a bought item": [
        r"http (GET /v1/lists/\$deli/products|POST /v1/lists/\$deli/items|POST /v1/links/join)"
        r': answer\.body\S*\.note was "black", is null'
    ],
    "A new `target` keeps what is taken": [
        r'larder (show|export|join) .*items\[\]\.(quantity\.)?acquired was "?0"?, is "?1"?',
        r"larder (show|export|join) .*items\[\]\.quantity\.remaining was 5, is 4",
        r'larder why Kitchen rice --json: .*\.value was "0 of 5", is "1 of 5"',
    ],
    "A change names each field once": [
        r"receive change: answer\.body\.what had (8 elements, has 7|9 elements, has 8)",
        r"receive change: answer\.body\.what had 6 elements, has 3",
        r"stream larder:changes says (called|field)",
    ],
    "Binary syncs have the type `application/vnd.larder.sync.v2`": [
        r"route POST /v1/sync (request|200) application/vnd\.larder\.sync"
    ],
    "Metrics have one name": [rf"(metric|constant) ({'|'.join(FORMER_METRICS)})( .*)?"],
    "Remove `--shard`, `--replicas` and `--jobs-in-hand`": [
        r"flag (larderd )?(storage-replica --shard|ring-router --replicas)",
        r"flag (larderd )?sync-batcher --jobs-in-hand",
        r"(constant|variable \S+) LARDER_(SHARD|REPLICAS|JOBS_IN_HAND)",
    ],
    "Rename `LARDER_WAIT_SECONDS`": [r"(constant|variable \S+) LARDER_WAIT_SECONDS"],
    "`LARDER_REDIS_PASSWORD` no longer opens Redis": [r"variable compose LARDER_REDIS_PASSWORD"],
    "no longer take `--password`": [r"flag larder (login|register) --password"],
    "subscribes to notifications without `mutable`": [
        r"field PUT /v1/notifications/subscription request\.mutable"
    ],
}


def unannounced(findings: Iterable[str]) -> list[str]:
    patterns = [pattern for listed in BREAKS.values() for pattern in listed]
    return [each for each in findings if not any(re.fullmatch(p, each) for p in patterns)]


def assert_kept(findings: Iterable[str]) -> None:
    broken = unannounced(findings)
    assert not broken, "what the last release offered is broken:\n" + "\n".join(broken)
