"""Stops a tab as browsers do with those in the background, and lets it go on."""

from playwright.sync_api import Page
from waiting import eventually

# Defines `stopWhenIdle`, which stops the tab once it has no transaction open, and calls `goOn`
# when it wakes. Otherwise it would be left to chance whether the tab blocks the database.
STOP_WHEN_IDLE = """{
    const { transaction } = IDBDatabase.prototype;
    let open = 0;
    IDBDatabase.prototype.transaction = function (...given) {
        const begun = transaction.apply(this, given);
        open += 1;
        for (const end of ["complete", "abort"]) begun.addEventListener(end, () => (open -= 1));
        return begun;
    };
    globalThis.stopWhenIdle = (goOn) => {
        if (open > 0) return setTimeout(stopWhenIdle, 5, goOn);
        debugger;
        goOn?.();
    };
}"""


class Freezer:
    """The page needs `STOP_WHEN_IDLE` as an init script."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self._session = page.context.new_cdp_session(page)
        self._is_paused = False
        self._session.on("Debugger.paused", self._note_pause)
        self._session.send("Debugger.enable")

    def freeze(self) -> None:
        """Hides the tab and freezes it, as Chromium does. The tab gets an event for each."""
        self.page.evaluate("document.onfreeze = () => console.log('frozen'); null")
        with self.page.expect_console_message(lambda message: message.text == "frozen"):
            self._session.send("Page.setWebLifecycleState", {"state": "frozen"})

    def suspend(self) -> None:
        """Stops the tab without any event, as iOS does, between two transactions."""
        self.page.evaluate("setTimeout(stopWhenIdle)")
        self.wait_suspended()

    def suspend_at_once(self) -> None:
        self.page.evaluate("setTimeout(() => { debugger; })")
        self.wait_suspended()

    def wait_suspended(self) -> None:
        """Waits until the tab has come to a `debugger` statement."""
        eventually(lambda: self._is_paused, "the tab stops", while_waiting=self._take_events)

    def wake(self) -> None:
        """Lets the tab go on, and shows it."""
        if self._is_paused:
            self._is_paused = False
            self._session.send("Debugger.resume")
        else:
            self._session.send("Page.setWebLifecycleState", {"state": "active"})
            self._session.send("Emulation.setFocusEmulationEnabled", {"enabled": True})

    def _note_pause(self, _: object) -> None:
        self._is_paused = True

    def _take_events(self) -> None:
        self.page.context.cookies()
