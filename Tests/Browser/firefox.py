"""Debian's Firefox. Marionette drives it, because Playwright needs a build of its own, and Debian
has no geckodriver."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from marionette_driver.by import By
from marionette_driver.keys import Keys
from marionette_driver.marionette import Marionette
from stack import free_port
from waiting import eventually
from webkit import NOTE_ERRORS


@contextmanager
def launch(profile: Path) -> Iterator["Firefox"]:
    port, closed = free_port(), free_port()
    # All but loopback goes to a proxy that is not there, so Firefox asks nothing of its makers.
    settings = {
        "marionette.port": port,
        "network.proxy.type": 1,
        "network.proxy.failover_direct": False,
    }
    for scheme in "http", "ssl":
        settings |= {f"network.proxy.{scheme}": "127.0.0.1", f"network.proxy.{scheme}_port": closed}
    lines = [f"user_pref({json.dumps(name)}, {json.dumps(to)});" for name, to in settings.items()]
    (profile / "user.js").write_text("\n".join(lines))
    command = ["firefox-esr", "--headless", "--marionette", "--profile", str(profile)]
    environment = {"PATH": "/usr/bin:/bin", "HOME": str(profile), "LANG": "C.UTF-8"}
    with subprocess.Popen(command, env=environment) as process:
        try:
            driver = Marionette("127.0.0.1", port=port)
            driver.start_session(timeout=120)
            yield Firefox(driver)
        finally:
            process.terminate()


class Firefox:
    """The part of `WebKit`'s verbs that a guest's story needs."""

    def __init__(self, driver: Marionette) -> None:
        self.driver = driver

    def _run(self, script: str, *arguments: str) -> object:
        return self.driver.execute_script(script, arguments, sandbox=None)

    def open(self, url: str, leads_to: str) -> None:
        self.driver.navigate(url)
        eventually(lambda: self.driver.get_url().endswith(leads_to), f"it leads to {leads_to}", 30)
        self._run(NOTE_ERRORS.replace("globalThis.errors", "window.errors"))

    @property
    def errors(self) -> object:
        return self._run("return window.errors")

    def wait_for(self, expression: str, what: str) -> None:
        eventually(lambda: self._run(f"return {expression}"), what, within=30)

    def texts(self, selector: str) -> object:
        script = "return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent)"
        return self._run(script, selector)

    def enter(self, name: str, text: str) -> None:
        def fields() -> list:
            found = self.driver.find_elements(By.CSS_SELECTOR, "input")
            return [field for field in found if field.computed_label.startswith(name)]

        eventually(fields, f"Firefox shows {name!r}")[0].send_keys(text + Keys.ENTER)
