"""Counts the tests in the JUnit reports of suites. Fails unless every one has run and passed.

tally.py FOLDER SUITE... [--listed FILE]
"""

import argparse
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree


def outcome(case: ElementTree.Element) -> str:
    tags = {child.tag for child in case}
    if tags & {"failure", "error"}:
        return "failed"
    return "skipped" if "skipped" in tags else "passed"


def results(report: Path, has_failed: bool) -> list[tuple[str, str]]:
    """The name and outcome of each test. A suite that breaks outside them counts as one failure."""
    try:
        cases = ElementTree.parse(report).iter("testcase")
    except (OSError, ElementTree.ParseError):
        return [(f"{report.stem} has left no complete report", "failed")]
    found = [(f"{case.get('classname')}.{case.get('name')}", outcome(case)) for case in cases]
    if not found:
        return [(f"{report.stem} has run no test", "failed")]
    if has_failed and all(result != "failed" for _, result in found):
        found.append((f"{report.stem} has ended with an error", "failed"))
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="has SUITE.xml, and SUITE.failed if it has")
    parser.add_argument("suites", nargs="*")
    parser.add_argument("--listed", type=Path, help="Swift's list of the tests that there are")
    given = parser.parse_args()

    failed = sorted(path.stem for path in given.folder.glob("*.failed"))
    found = [(step, "failed") for step in failed if step not in given.suites]
    for suite in given.suites:
        found += results(given.folder / f"{suite}.xml", suite in failed)
    listed = given.listed.read_text().replace("/", ".").split() if given.listed else []
    found += [(name, "skipped") for name in sorted(set(listed) - dict(found).keys())]

    for name, result in found:
        if result != "passed":
            print(f"{result}: {name}")
    counts = Counter(result for _, result in found)
    print(", ".join(f"{counts[result]} {result}" for result in ("passed", "failed", "skipped")))
    return 0 if set(counts) == {"passed"} else 1


if __name__ == "__main__":
    sys.exit(main())
