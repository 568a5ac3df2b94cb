"""Plays seeds, and prints what they have found. For scripts/test-access."""

import argparse
import signal
import sys
import time
from collections import Counter, defaultdict
from itertools import groupby

import releases
from programs import TODAY
from rounds import SEEDS_IN_ROUND, STEP, Outage, draw_events, play
from world import Finding, World


def summary(worlds: list[World]) -> str:
    """Each kind of finding once, with its first case."""
    kinds: dict[str, list[Finding]] = defaultdict(list)
    for world in worlds:
        for finding in world.findings:
            kinds[finding.kind].append(finding)
    lines = []
    for kind, findings in sorted(kinds.items()):
        first = findings[0]
        lines.append(f"{kind}, in {len({each.seed for each in findings})} seeds")
        lines.append(
            f"    seed {first.seed}, step {first.step} ({first.circumstances}): {first.detail}"
        )
    return "\n".join(lines)


def sightings(worlds: list[World]) -> Counter[str]:
    return sum((world.sightings for world in worlds), Counter())


def main() -> None:
    parser = argparse.ArgumentParser(prog="scripts/test-access")
    parser.add_argument("seed", type=int, help="the first seed")
    parser.add_argument("count", type=int, nargs="?", default=1, help="how many seeds")
    parser.add_argument("--release", metavar="COMMIT", help="tests its programs instead")
    parser.add_argument("--no-restores", action="store_true", help="for releases up to 0.6.0")
    options = parser.parse_args()
    if options.seed < 0 or options.count < 1:
        parser.error("the seed must not be negative, and the count must be at least 1")
    # SIGTERM ends the run like Ctrl-C, so that the services are stopped too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    build = releases.built(releases.short_name(options.release)) if options.release else TODAY
    worlds: list[World] = []
    seeds = range(options.seed, options.seed + options.count)
    for number, group in groupby(seeds, lambda seed: seed // SEEDS_IN_ROUND):
        events = draw_events(number)
        if options.no_restores:
            events = [event for event in events if event == STEP or isinstance(event, Outage)]
        print(f"round {number}:", "; ".join(str(event) for event in events if event != STEP))
        began = time.monotonic()
        played = play(build, group, events)
        failed = [world.seed for world in played if world.findings]
        print(f"    {len(played)} seeds in {time.monotonic() - began:.0f} s, failed: {failed}")
        if failed and options.count > SEEDS_IN_ROUND:
            print(summary(played))
        worlds += played
    if options.count == 1:
        print("\n".join(worlds[0].story))
    print("words found by those who should get them:", dict(sorted(sightings(worlds).items())))
    if found := summary(worlds):
        sys.exit(f"{found}\nTo replay a seed and see its steps: scripts/test-access SEED")
    print(f"{len(worlds)} seeds passed")


if __name__ == "__main__":
    main()
