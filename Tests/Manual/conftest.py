"""Tests that need the services share one stack. The others start none."""

import signal

import pytest
from stack import Stack


def pytest_configure():
    # SIGTERM ends the run like Ctrl-C, so that the services are stopped too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture(scope="session")
def stack():
    running = Stack.start()
    yield running
    running.stop()
