"""Counts the tests in the JUnit reports of suites. Fails unless every one has run and passed.
Before the count, it prints where the time went.

tally.py FOLDER SUITE... [--listed FILE] [--phase NAME SECONDS]...
"""

import argparse
import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree


def outcome(case: ElementTree.Element) -> str:
    tags = {child.tag for child in case}
    if tags & {"failure", "error"}:
        return "failed"
    return "skipped" if "skipped" in tags else "passed"


def cases_in(report: Path) -> list[ElementTree.Element] | None:
    try:
        return list(ElementTree.parse(report).iter("testcase"))
    except (OSError, ElementTree.ParseError):
        return None


def name_of(case: ElementTree.Element) -> str:
    return f"{case.get('classname')}.{case.get('name')}"


def results(report: Path, has_failed: bool) -> list[tuple[str, str]]:
    """The name and outcome of each test. A suite that breaks outside them counts as one failure."""
    cases = cases_in(report)
    if cases is None:
        return [(f"{report.stem} has left no complete report", "failed")]
    found = [(name_of(case), outcome(case)) for case in cases]
    if not found:
        return [(f"{report.stem} has run no test", "failed")]
    if has_failed and all(result != "failed" for _, result in found):
        found.append((f"{report.stem} has ended with an error", "failed"))
    return found


def reasons(report: Path) -> dict[str, str]:
    """The first message of each test that has one, for a log of which only the end is kept."""
    return {
        name_of(case): " ".join(case[0].get("message", "").split())[:600]
        for case in cases_in(report) or []
        if len(case)
    }


def listed_names(listing: str) -> list[str]:
    """As in the reports. The list adds the source line to a name that two modules share."""
    return re.sub(r"/[^/\s]+\.swift:\d+:\d+", "", listing).replace("/", ".").split()


def print_times(title: str, times: list[tuple[float, str]]) -> None:
    if times:
        print(title, *(f"{seconds:8.1f} s  {name}" for seconds, name in times), sep="\n")


def print_longest(folder: Path, suites: list[str]) -> None:
    timed = [path for suite in suites if (path := folder / f"{suite}.time").exists()]
    of_suites = [(float(path.read_text()), path.stem) for path in timed]
    of_tests = [
        (float(case.get("time", 0)), f"{suite}: {name_of(case)}")
        for suite in suites
        for case in cases_in(folder / f"{suite}.xml") or []
    ]
    print_times("Longest suites", sorted(of_suites, reverse=True)[:10])
    print_times("Longest tests", sorted(of_tests, reverse=True)[:10])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="has SUITE.xml, and SUITE.failed if it has")
    parser.add_argument("suites", nargs="*")
    parser.add_argument("--listed", type=Path, help="Swift's list of the tests that there are")
    parser.add_argument("--phase", nargs=2, action="append", default=[], help="name and seconds")
    given = parser.parse_args()

    phases = [(float(seconds), name) for name, seconds in given.phase]
    print_times(f"Phases, {sum(seconds for seconds, _ in phases):.0f} s in all", phases)
    print_longest(given.folder, given.suites)

    failed = sorted(path.stem for path in given.folder.glob("*.failed"))
    found = [(step, "failed") for step in failed if step not in given.suites]
    why: dict[str, str] = {}
    for suite in given.suites:
        why |= reasons(given.folder / f"{suite}.xml")
        found += results(given.folder / f"{suite}.xml", suite in failed)
    listed = listed_names(given.listed.read_text()) if given.listed else []
    found += [(name, "skipped") for name in sorted(set(listed) - dict(found).keys())]

    for name, result in found:
        if result != "passed":
            print(": ".join(filter(None, (result, name, why.get(name)))))
    counts = Counter(result for _, result in found)
    print(", ".join(f"{counts[result]} {result}" for result in ("passed", "failed", "skipped")))
    return 0 if set(counts) == {"passed"} else 1


if __name__ == "__main__":
    sys.exit(main())
