"""A run is green only if every test has run and passed."""

import sys

import pytest
from programs import TODAY, run

GOOD = '<testcase classname="RingTests.Quorum" name="reads()"/>'


@pytest.mark.parametrize(
    ("cases", "failed", "listed", "counts"),
    [
        (GOOD, "", "RingTests.Quorum/reads()", (1, 0, 0)),
        (GOOD, "", "RingTests.Quorum/reads() RingTests.Quorum/writes()", (1, 0, 1)),
        (GOOD, "", "RingTests.Quorum/reads()/Quorum.swift:135:6", (1, 0, 0)),
        (GOOD + "<testcase><skipped/></testcase>", "", "", (1, 0, 1)),
        (GOOD + "<testcase><failure message='2 is not 3'/></testcase>", "Ring", "", (1, 1, 0)),
        (GOOD + "<testcase><error/></testcase>", "", "", (1, 1, 0)),
        (GOOD, "Ring", "", (1, 1, 0)),
        (GOOD, "compiler", "", (1, 1, 0)),
        ("", "", "", (0, 1, 0)),
        ("<testcase", "", "", (0, 1, 0)),
        (None, "", "", (0, 1, 0)),
    ],
)
def test_the_last_line_and_the_status_tell_what_ran(tmp_path, cases, failed, listed, counts):
    if cases is not None:
        (tmp_path / "Ring.xml").write_text(f"<testsuite>{cases}</testsuite>")
    if failed:
        (tmp_path / f"{failed}.failed").touch()
    (tmp_path / "listed").write_text(listed)
    tally = TODAY.root / "Tests" / "tally.py"
    done = run(sys.executable, tally, tmp_path, "Ring", "--listed", tmp_path / "listed")
    assert done.stdout.splitlines()[-1] == "{} passed, {} failed, {} skipped".format(*counts)
    assert ("2 is not 3" in done.stdout) == ("<failure" in (cases or ""))
    assert (done.returncode == 0) == (counts == (1, 0, 0))


def test_the_phases_and_the_ten_longest_tests_come_before_the_count(tmp_path):
    cases = "".join(f'<testcase classname="A" name="t{n}" time="{n}.5"/>' for n in range(12))
    (tmp_path / "Ring.xml").write_text(f"<testsuite>{cases}</testsuite>")
    (tmp_path / "Ring.time").write_text("70\n")
    phases = ["--phase", "build", "3", "--phase", "run", "71"]
    done = run(sys.executable, TODAY.root / "Tests" / "tally.py", tmp_path, "Ring", *phases)
    assert [line.strip() for line in done.stdout.splitlines()] == [
        *["Phases, 74 s in all", "3.0 s  build", "71.0 s  run"],
        *["Longest suites", "70.0 s  Ring", "Longest tests"],
        *[f"{n}.5 s  Ring: A.t{n}" for n in range(11, 1, -1)],
        "12 passed, 0 failed, 0 skipped",
    ]
