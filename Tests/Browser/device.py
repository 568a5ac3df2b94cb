"""A person's browser with the app open in it. Tests use the app as a person does, finding controls
by their roles and accessible names."""
import re
from contextlib import contextmanager

import menus
from playwright.sync_api import BrowserContext, Error, Locator, Page, expect

import profile_copy
from api import Person
from settling import EVERYTHING, MOVING, SAVING, pause_timers, wait_in_page, wait_settled

EXPECT_MILLISECONDS = 15_000
expect.set_options(timeout=EXPECT_MILLISECONDS)

# Reports violations of the content security policy in the console, where every test would see them.
REPORT_VIOLATIONS = """
addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI, sourceFile }) =>
    console.error(`content security policy: ${violatedDirective} ${blockedURI} ${sourceFile}`));
"""


# The address of the overview, even on a desktop that had a list open.
ALL_LISTS = "/?show=lists"
# Goes to another address as a link within the app does. False if the app is not open.
GO = """path => {
    if (!document.querySelector(".shell")) return false;
    history.pushState(null, "", path);
    dispatchEvent(new PopStateEvent("popstate"));
    return true;
}"""

# False while the page shows a log-in form that React has not taken over yet.
IS_TAKEN_OVER = """[...document.querySelectorAll("#app .login")].every((screen) =>
    Object.keys(screen).some((key) => key.startsWith("__reactFiber")))"""

# Fills in and sends the form of a browser that has no account yet, without waiting for any frame.
LOG_IN = """async (fields) => {
    const form = () => document.querySelector(".login form");
    const until = (holds) => new Promise((resolve, reject) => {
        const end = (how) => { observer.disconnect(); how(); };
        const observer = new MutationObserver(() => holds() && end(resolve));
        observer.observe(document, { childList: true, subtree: true });
        AbortSignal.timeout(15_000).onabort = () => end(() => reject(new Error(`not logged in: ${document.body.innerText}`)));
        if (holds()) end(resolve);
    });
    await until(form);
    document.querySelector(".login-other button").click();
    await until(() => form().password.autocomplete === "current-password");
    for (const [name, value] of Object.entries(fields)) {
        Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(form()[name], value);
        await form()[name].dispatchEvent(new Event("input", { bubbles: true }));
    }
    form().requestSubmit();
    await until(() => document.querySelector(".shell"));
}"""

# Functions for `wait_in_page`.
SHOWS_LIST = """() => document.querySelector(".list-progress")?.checkVisibility()"""
IS_NOT_INSTALLING = "async () => !await navigator.serviceWorker?.getRegistration() || navigator.serviceWorker.controller !== null"
IS_LIVE = """() => document.querySelector(".sync-badge")?.dataset.live === 'true'"""
SAYS_OF_SYNC = r"""(words) => {
    const button = document.querySelector("button[aria-label^='Sync: ']");
    const said = button?.checkVisibility() ? button.innerText.replace(/[\u2066-\u2069]/g, "") : "no button";
    return new RegExp(`^(?:${words})$`).test(said) || said;
}"""
IS_SAVED = f"""async () => {{
    const said = ({SAYS_OF_SYNC})("Saved");
    if (said !== true) return said;
    const waiting = await (async () => {{ {profile_copy.WAITING} }})();
    return waiting === 0 || `${{waiting}} changes wait`;
}}"""
# Opens the section of completed items. True if there was nothing to open.
EXPAND = r"""() => [...document.querySelectorAll("button[aria-expanded=false]")]
    .filter((button) => /^\d[\d.,]* completed$/.test(button.textContent) && button.checkVisibility())
    .map((button) => button.click()).length === 0"""
HAS_NAMES = f"""(names) => {{
    const shown = [...document.querySelectorAll("main [data-item] .item-name")].map((name) => name.textContent).sort();
    return ({EXPAND})() && JSON.stringify(shown) === JSON.stringify(names.sort()) || shown;
}}"""
COUNT_OPEN = """(name) => [...document.querySelectorAll("main .item-name:not([data-checked] *)")]
    .filter((each) => each.textContent === name && each.checkVisibility()).length"""
CHECKED_STATES = f"""(name) => ({EXPAND})() && [...document.querySelectorAll("main [role=checkbox]")]
    .filter((box) => `${{box.ariaLabel}}, `.startsWith(`${{name}}, `) && box.checkVisibility()).map((box) => box.ariaChecked)"""

ISOLATES = "[\u2066-\u2069]"


def words(text: str) -> re.Pattern:
    """A pattern for text in which the app may have put invisible characters around
    names and numbers."""
    return re.compile(f"{ISOLATES}*".join(re.escape(character) for character in text))


class Device:
    """One browser profile. `page` is the tab that is used if no other is given."""

    def __init__(self, context: BrowserContext, url: str, person: Person | None, name: str, page: Page | None = None, init: str | None = None):
        self.context, self.url, self.person, self.name = context, url, person, name
        self.problems: list[str] = []
        self._expected: list[re.Pattern] = []
        self._scripts = [context.add_init_script(script) for script in (init, REPORT_VIOLATIONS) if script]
        self._listeners = {
            "console": lambda message: self._note(message.type, message.text) if message.type in ("error", "warning") else None,
            "weberror": lambda error: self._note("uncaught", str(error.error)),
        }
        for event, listener in self._listeners.items():
            context.on(event, listener)
        self.page = page or context.new_page()

    def detach(self) -> None:
        """Stops watching the profile, so that another device can have it."""
        for script in self._scripts:
            script.close()
        for event, listener in self._listeners.items():
            self.context.remove_listener(event, listener)

    # Errors in the console

    def _note(self, kind: str, text: str) -> None:
        self.problems.append(f"{self.name}: {kind}: {text}")

    def expects(self, *patterns: str) -> None:
        """Allows messages in the console that the test causes on purpose."""
        self._expected += [re.compile(pattern) for pattern in patterns]

    def expects_no_server(self) -> None:
        self.expects(r"net::ERR_", r"WebSocket connection to .* failed", r"WebSocket is closed before the connection")

    @property
    def unexpected(self) -> list[str]:
        return [problem for problem in self.problems if not any(pattern.search(problem) for pattern in self._expected)]

    # Opening the app

    def open(self, path: str = "/") -> "Device":
        """Opens an address. `/` stands for all lists, where a desktop would begin with the last one."""
        self.page.goto(self.url + (ALL_LISTS if path == "/" else path))
        self.wait_started()
        return self

    def wait_started(self) -> None:
        """A first visit shows the log-in form before its buttons work. Waits until they do."""
        wait_in_page(self.page, f"() => {IS_TAKEN_OVER}", f"the app on {self.name} has started")

    def wait_installed(self) -> None:
        """Waits until the app's service worker controls the page."""
        controls = "() => navigator.serviceWorker.controller?.scriptURL === new URL('sw.js', document.baseURI).href"
        wait_in_page(self.page, controls, f"the app on {self.name} is installed")

    def wait_settled(self, page: Page | None = None) -> None:
        """Waits until nothing is being written, moved or sent."""
        wait_settled(page or self.page)

    def log_in(self, password: str | None = None) -> "Device":
        """Logs in. The page may show the form to register instead, which is then switched."""
        page, person = self.page, self.person
        expect(page.get_by_label("User name")).to_be_visible()
        self.wait_started()
        if page.get_by_role("heading", name="Create your account").is_visible():
            page.get_by_role("button", name="Log in", exact=True).click()
        expect(page.get_by_role("heading", name="Welcome back")).to_be_visible()
        page.get_by_label("User name").fill(person.username)
        page.get_by_label("Password", exact=True).fill(password or person.password)
        page.locator("form").get_by_role("button", name=re.compile("^Log in")).click()
        expect(page.locator(".shell")).to_be_visible()
        return self

    def log_in_by_script(self) -> None:
        """For tests that are not about the log-in. It fails if the profile has an account already."""
        self.page.evaluate(LOG_IN, {"username": self.person.username, "password": self.person.password})

    def open_list(self, list_id: str, page: Page | None = None) -> "Device":
        """Opens a list, and waits until it is shown and the app has settled. An app that is open is not loaded again."""
        page = page or self.page
        if not page.evaluate(GO, f"{self.url}/list/{list_id}"):
            page.goto(f"{self.url}/list/{list_id}")
        wait_in_page(page, SHOWS_LIST, f"{self.name} shows the list", settled=EVERYTHING, within=60)
        return self

    def create_list(self, name: str) -> str:
        """Creates a list in the app. Returns its id, taken from the address."""
        page = self.page
        page.get_by_role("button", name=re.compile("^(New list|Make your first list)$")).first.click()
        dialog = page.get_by_role("dialog")
        dialog.get_by_label("Name of the list").fill(name)
        dialog.get_by_role("button", name="Create", exact=True).click()
        expect(page.get_by_role("heading", level=1, name=name)).to_be_visible()
        return page.url.removeprefix(f"{self.url}/list/")

    def new_tab(self, path: str = "/") -> Page:
        page = self.context.new_page()
        page.goto(self.url + path)
        return page

    # The network

    def go_offline(self) -> None:
        self.expects_no_server()
        wait_in_page(self.page, IS_NOT_INSTALLING, f"{self.name} has finished installing the app")
        self.context.set_offline(True)
        self.wait_sync("Offline.*|Not syncing")

    def go_online(self) -> None:
        self.context.set_offline(False)

    def sync_button(self, page: Page | None = None) -> Locator:
        return (page or self.page).get_by_role("button", name=re.compile("^Sync: "))

    def wait_sync(self, words: str, page: Page | None = None, within: float = 15) -> None:
        """Waits until the app describes the state of syncing in words that match `words`."""
        wait_in_page(page or self.page, SAYS_OF_SYNC, f"{self.name} says {words!r}", argument=words, within=within)

    def hold_highlights(self) -> None:
        """A highlight lasts two seconds. From now on it lasts until the test fires its timer."""
        pause_timers(self.page, "highlight")

    def wait_saved(self, page: Page | None = None, within: float = 20) -> None:
        """Waits until nothing is being written or sent, the outbox is empty, and the app says "Saved"."""
        wait_in_page(page or self.page, IS_SAVED, f"{self.name} has saved everything", settled=SAVING, within=within)

    def wait_live(self) -> None:
        """Waits until other people's changes arrive at once."""
        if self.page.evaluate("'larderActivity' in globalThis"):
            return wait_in_page(self.page, IS_LIVE, f"{self.name} is live", settled=SAVING)
        # Releases up to 0.4.0 tell it only in their dialog.
        self.sync_button().click()
        dialog = self.page.get_by_role("dialog", name="Sync")
        expect(dialog.get_by_text("Changes by others appear at once")).to_be_visible()
        dialog.get_by_role("button", name="Close").click()
        expect(dialog).to_be_hidden()

    # Items

    def add_box(self, page: Page | None = None) -> Locator:
        return (page or self.page).get_by_role("combobox", name="Add an item")

    def add(self, *names: str, page: Page | None = None) -> None:
        """Types the names one after another, and waits for each to appear. A ticked row of that
        name does not count: it shows until the new one is on disk."""
        box = self.add_box(page)
        for name in names:
            box.fill(name)
            box.press("Enter")
            wait_in_page(page or self.page, COUNT_OPEN, f"{self.name} shows {name} once", argument=name, wanted=1)

    def rows(self, page: Page | None = None) -> Locator:
        return (page or self.page).locator("main").locator("[data-item]")

    def name_button(self, name: str, page: Page | None = None) -> Locator:
        return (page or self.page).locator("main").locator(".item-name").filter(has_text=re.compile(rf"^{re.escape(name)}$"))

    def row(self, name: str, page: Page | None = None) -> Locator:
        inside = (page or self.page).locator(".item-name").filter(has_text=re.compile(rf"^{re.escape(name)}$"))
        return self.rows(page).filter(has=inside)

    def checkbox(self, name: str, page: Page | None = None) -> Locator:
        return (page or self.page).locator("main").get_by_role("checkbox", name=re.compile(rf"^{re.escape(name)}(, .*)?$", re.S))

    def names(self, page: Page | None = None) -> list[str]:
        """The names of the items that are shown, in their order."""
        return self.rows(page).locator(".item-name").all_text_contents()

    def order_by(self, order: str) -> None:
        """Shows the open list "By category" or in "My order"."""
        self.page.get_by_role("radiogroup", name="Order").get_by_text(order, exact=True).click()

    def wait_names(self, *names: str, page: Page | None = None, within: float = 15) -> None:
        """Waits until the list has exactly these items, in any order, including the completed ones.
        """
        wait_in_page(page or self.page, HAS_NAMES, f"{self.name} shows {sorted(names)}", argument=list(names), settled=MOVING, within=within)

    def check(self, name: str, page: Page | None = None) -> None:
        wait_settled(page or self.page, MOVING)
        self.checkbox(name, page).click()
        self.wait_checked(name, page)

    def wait_checked(self, name: str, page: Page | None = None) -> None:
        """Waits until the item is ticked off, and shown among the completed ones."""
        wait_in_page(page or self.page, CHECKED_STATES, f"{self.name} shows {name} ticked off", argument=name, wanted=["true"], settled=MOVING)

    def is_checked(self, name: str, page: Page | None = None) -> bool:
        return self.checkbox(name, page).get_attribute("aria-checked") == "true"

    def expand_completed(self, page: Page | None = None) -> None:
        """Lets ticked rows move to the completed ones, and shows those."""
        wait_in_page(page or self.page, EXPAND, f"{self.name} shows the completed items", settled=MOVING)

    @contextmanager
    def editor(self, name: str, page: Page | None = None):
        """Opens the sheet that edits an item. Enter saves it."""
        wait_settled(page or self.page, MOVING)
        self.name_button(name, page).click()
        sheet = (page or self.page).get_by_role("dialog", name=f"Edit {name}", exact=True)
        expect(sheet).to_be_visible()
        yield sheet

    def rename(self, name: str, new: str, page: Page | None = None) -> None:
        with self.editor(name, page) as form:
            field = form.get_by_label("Name", exact=True)
            field.fill(new)
            field.press("Enter")
        expect(self.name_button(new, page)).to_be_visible()

    def remove(self, name: str, page: Page | None = None) -> None:
        with self.editor(name, page) as form:
            form.get_by_role("button", name="Remove", exact=True).click()
        expect(self.name_button(name, page)).to_have_count(0)

    def amount(self, name: str, page: Page | None = None) -> Locator:
        """The amount to buy, between minus and plus."""
        return (page or self.page).get_by_role("group", name=f"Amount of {name}")

    def taken(self, name: str, page: Page | None = None) -> Locator:
        """Opens the sheet that counts how much of an item was taken so far."""
        wait_settled(page or self.page, MOVING)
        self.amount(name, page).locator("[data-col=amount]").click()
        return (page or self.page).get_by_role("dialog", name=words(f"Taken so far: {name}"))

    def take(self, name: str, page: Page | None = None) -> None:
        """Takes one, but not the last."""
        sheet = self.taken(name, page)
        sheet.get_by_role("button", name="More", exact=True).click()
        sheet.get_by_role("button", name="Close").click()
        expect(sheet).to_have_count(0)

    def told(self, text: str, page: Page | None = None) -> Locator:
        """The short text beside the Undo button."""
        return (page or self.page).locator(".told").get_by_text(words(text))

    def undo(self, told: str) -> None:
        """Presses the Undo button after checking that it names the expected step."""
        button = self.page.get_by_role("button", name="Undo", exact=True)
        expect(button).to_have_attribute("title", words(f"Undo: {told}"))
        button.click()
        expect(self.told(f"Undone: {told}")).to_be_visible()

    def choose(self, command: str) -> None:
        """Chooses a command from the menu of the open list."""
        self.page.get_by_role("button", name="More for this list").click()
        menus.entry(self.page, command).click()

    # Crashes

    def crash(self) -> None:
        """Kills the process of the tab, so that none of its code runs any more."""
        with self.page.expect_event("crash"):
            try:
                self.page.goto("chrome://crash")
            except Error:  # the page never loads
                pass
        self.page.close()

    def reopen(self, path: str) -> None:
        self.page = self.context.new_page()
        self.open(path)


def leaders(device, person, page=None) -> dict:
    """Which tabs hold the lock for syncing, and which wait for it."""
    page, name = page or device.page, f"larder-sync-{person.user}"
    if not page.evaluate("isSecureContext"):
        queue = [row["tab"] for row in profile_copy.rows(page, "larder.locks", "claim") if row["name"] == name]
        return {"leading": queue[:1], "waiting": queue[1:]}
    return page.evaluate("""async (name) => {
        const { held, pending } = await navigator.locks.query();
        const of = (locks) => locks.filter((lock) => lock.name === name).map(({ clientId }) => clientId);
        return { leading: of(held), waiting: of(pending) };
    }""", name)
