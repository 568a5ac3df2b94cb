"""A run says how far it is, and tells of a failure while its suite still runs."""

import subprocess
import sys
from contextlib import contextmanager

import pytest
from programs import PATIENCE_SECONDS, TODAY, environment
from waiting import eventually

REPORTING = TODAY.root / "Tests/Reporting"
SUITE = """
import pathlib, time
def test_good(): pass
def test_bad(): assert 2 == 3
def test_long():
    while pathlib.Path("running").exists(): time.sleep(0.05)
"""


@pytest.fixture
def expect_told(tmp_path):
    told = tmp_path / "told"
    command = [sys.executable, REPORTING / "progress.py", tmp_path, "--every", "0.1"]
    with told.open("w") as out, subprocess.Popen(command, stdout=out) as progress:
        yield lambda text: eventually(lambda: text in told.read_text(), text, PATIENCE_SECONDS)
        progress.terminate()


@contextmanager
def running_suite(folder, *options):
    (folder / "test_it.py").write_text(SUITE)
    (folder / "running").touch()
    command = [sys.executable, "-m", "pytest", "-q", "-p", "pytest_lines", *options]
    variables = environment({"PYTHONPATH": str(REPORTING)})
    with (
        (folder / "Suite.log").open("w") as log,
        subprocess.Popen(command, cwd=folder, env=variables, stdout=log),
    ):
        try:
            yield
        finally:
            (folder / "running").unlink()


@pytest.mark.parametrize("workers", ["0", "1"])
def test_a_failure_in_pytest_is_told_before_the_suite_ends(tmp_path, expect_told, workers):
    with running_suite(tmp_path, "-n", workers):
        expect_told("Suite: ✖ test_it.py::test_bad: assert 2 == 3")
        expect_told("Suite (passed: 1, failures: 1)")


def test_swifts_lines_are_counted_and_a_finished_suite_is_not_named(tmp_path, expect_told):
    expect_told("building or linting")
    (tmp_path / "Bus.time").write_text("3")
    (tmp_path / "Bus.log").touch()
    (tmp_path / "Ring.log").write_text(
        '✔ Test "a" passed after 0.1 seconds.\n✔ Suite "A" passed after 0.1 seconds.\n'
        '✘ Test "b" recorded an issue at B.swift:1:1\n✘ Test "b" failed after 0.1 seconds.\n'
    )
    expect_told('Ring: ✘ Test "b" recorded an issue at B.swift:1:1')
    expect_told("] Ring (passed: 1, failures: 1)")
