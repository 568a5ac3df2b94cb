"""Waits for conditions, with a deadline. The tests never sleep for a fixed time."""
import time
from typing import Callable, TypeVar

Value = TypeVar("Value")
PAUSE_SECONDS = 0.05


def eventually(condition: Callable[[], Value], what: str, within: float = 15, while_waiting: Callable[[], None] | None = None) -> Value:
    """Calls `condition` until it returns something true, and returns that. An AssertionError that
    it raises means that the condition does not hold yet."""
    deadline = time.monotonic() + within
    last: object = None
    while True:
        try:
            last = condition()
            if last:
                return last
        except AssertionError as error:
            last = error
        if time.monotonic() > deadline:
            raise AssertionError(f"not within {within} s: {what} (last: {last!r})")
        (while_waiting or (lambda: time.sleep(PAUSE_SECONDS)))()


def equals(read: Callable[[], Value], wanted: Value, what: str, within: float = 15) -> None:
    """Waits until `read` returns `wanted`. If it does not, the error shows what it returned last.
    """
    def matches() -> bool:
        found = read()
        assert found == wanted, f"{found!r} is not {wanted!r}"
        return True
    eventually(matches, what, within)


def come_back(*devices):
    """Brings devices back online one after another, so that the order in which their edits
    arrive is known."""
    for one in devices:
        one.go_online()
        one.wait_saved()
