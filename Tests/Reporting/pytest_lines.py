"""A pytest plugin that writes a line for each test as soon as it has ended, for progress.py."""

import pytest


@pytest.hookimpl(wrapper=True)
def pytest_report_teststatus(report):
    category, letter, word = yield
    if report.failed:
        crash = getattr(report.longrepr, "reprcrash", None)
        reason = crash.message if crash else report.longreprtext
        letter = f"\n✖ {report.nodeid}: {' '.join(reason.split())[:300]}\n"
    elif category == "passed":
        letter = f"✔ {report.nodeid}\n"
    return category, letter, word
