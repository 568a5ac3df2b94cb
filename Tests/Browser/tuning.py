"""Settings of Chromium and Playwright that save CPU time and change no result."""

from playwright.sync_api import Expect, Locator
from playwright.sync_api import TimeoutError as WaitTimeout

# A page lives for seconds, so optimising pays only for its hottest code. The next page in the
# process runs the same scripts, so their bytecode is worth keeping.
V8_FLAGS = (
    "--invocation-count-for-maglev=10000",
    "--invocation-count-for-turbofan=100000",
    "--wasm-tiering-budget=500000000",
    "--wasm-lazy-validation",
    "--no-flush-bytecode",
    "--min-semi-space-size=16",
    "--no-memory-reducer",
    "--single-threaded-gc",
)
CPU_SAVING_OPTIONS = [f"--js-flags={' '.join(V8_FLAGS)}"]


def make_visibility_checks_cheap(default_timeout: float) -> None:
    """Each time `to_be_visible` polls in vain, it describes the whole page for an error message
    that is rarely needed. `wait_for` checks the same without that, so it takes its place."""
    make_assertions = Expect.__call__

    def call(self: Expect, actual: object, message: str | None = None) -> object:
        def to_be_visible(*, timeout: float = default_timeout) -> None:
            try:
                actual.wait_for(state="visible", timeout=timeout)
            except WaitTimeout as error:
                page = actual.page.locator(":root").aria_snapshot()
                raise AssertionError(f"{message or ''}{error.message}\n{page}") from None

        assertions = make_assertions(self, actual, message)
        if isinstance(actual, Locator):
            assertions.to_be_visible = to_be_visible
        return assertions

    Expect.__call__ = call
