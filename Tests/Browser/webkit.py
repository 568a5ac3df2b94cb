"""The app in WebKitGTK, which shares its engine with Safari. Selenium drives it, because Playwright
needs a build of its own."""

import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from api import Person
from device import IS_TAKEN_OVER
from selenium import webdriver
from selenium.common.exceptions import StaleElementReferenceException
from selenium.webdriver import Keys
from selenium.webdriver.common.by import By
from selenium.webdriver.remote.webelement import WebElement
from waiting import equals, eventually

DRIVER = "/usr/bin/WebKitWebDriver"

# The driver gives no access to the console.
NOTE_ERRORS = """
globalThis.errors = [];
addEventListener("error", ({ message }) => errors.push(message));
addEventListener("unhandledrejection", ({ reason }) => errors.push(String(reason)));
addEventListener("securitypolicyviolation", (event) => errors.push(event.violatedDirective));
console.error = console.warn = (...told) => errors.push(told.join(" "));
"""


@contextmanager
def _display() -> Iterator[str]:
    """Starts an X server without a screen, and gives the name that it has chosen."""
    command = ["Xvfb", "-displayfd", "1", "-screen", "0", "1280x900x24", "-nolisten", "tcp"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            number = server.stdout.readline().strip()
            assert number, "Xvfb has not started"
            yield f":{number}"
        finally:
            server.terminate()


@contextmanager
def launch(home: Path) -> Iterator["WebKit"]:
    """Starts a browser that keeps its files in `home`."""
    with _display() as display:
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "DISPLAY": display,
            "LANG": "C.UTF-8",
            "WEBKIT_DISABLE_COMPOSITING_MODE": "1",  # there is no graphics card
        }
        service = webdriver.WebKitGTKService(DRIVER, env=environment)
        options = webdriver.WebKitGTKOptions()
        options.binary_location = str(next(Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser")))
        options.add_argument("--automation")
        with webdriver.WebKitGTK(options=options, service=service) as driver:
            yield WebKit(driver)


class WebKit:
    def __init__(self, driver: webdriver.WebKitGTK) -> None:
        self.driver = driver

    def open(self, url: str, leads_to: str = "") -> None:
        """The driver loses the result of a script if the address changes while it runs."""
        self.driver.get(url)
        eventually(
            lambda: self.driver.current_url.endswith(leads_to), f"it leads to {leads_to}", 30
        )
        self.driver.execute_script(NOTE_ERRORS)

    def reload(self) -> None:
        self.driver.refresh()
        self.driver.execute_script(NOTE_ERRORS)

    @property
    def errors(self) -> list[str]:
        """What went wrong in the page since it was loaded."""
        return self.driver.execute_script("return errors")

    def wait_for(self, expression: str, what: str) -> None:
        eventually(lambda: self.driver.execute_script(f"return {expression}"), what, within=30)

    def texts(self, selector: str) -> list[str]:
        script = "return [...document.querySelectorAll(arguments[0])].map((one) => one.textContent)"
        return self.driver.execute_script(script, selector)

    def use(self, selector: str, name: str, action: Callable[[WebElement], None]) -> None:
        """Waits for the control whose accessible name begins with `name`, and acts on it."""

        def used() -> bool:
            try:
                for control in self.driver.find_elements(By.CSS_SELECTOR, selector):
                    if control.is_displayed() and control.accessible_name.startswith(name):
                        action(control)
                        return True
            except StaleElementReferenceException:
                return False  # it was drawn anew
            return False

        eventually(used, f"WebKit shows {name!r}")

    def click(self, name: str, among: str = "a, button") -> None:
        self.use(among, name, WebElement.click)

    def type(self, name: str, *keys: str) -> None:
        self.use("input", name, lambda field: field.send_keys(*keys))

    def enter(self, name: str, text: str) -> None:
        self.type(name, text, Keys.ENTER)

    def log_in(self, person: Person) -> None:
        self.wait_for(IS_TAKEN_OVER, "the app has started")
        self.click("Log in")  # a first visit offers to register
        self.type("User name", person.username)
        self.type("Password", person.password, Keys.ENTER)

    def add(self, name: str) -> None:
        self.enter("Add an item", name)
        eventually(lambda: name in self.texts("main .item-name"), f"WebKit shows {name}")

    def wait_names(self, *names: str) -> None:
        equals(lambda: sorted(self.texts("main .item-name")), sorted(names), "WebKit shows them")

    def wait_sync(self, words: str) -> None:
        # Without an event that says that the network is back, the app pauses for up to 15 s.
        equals(lambda: self.texts(".sync-badge")[:1], [words], "WebKit says so", within=30)
