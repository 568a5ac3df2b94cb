"""Browser profiles that tests hand on to each other. The app is installed in them, as on a second
visit, and one tab stays open, so that its process keeps its fonts and compiled code. The app is
loaded anew for each test, and finds no data of an earlier one."""

from collections import defaultdict
from collections.abc import Callable

from playwright.sync_api import Browser, BrowserContext, Page

# What cannot be taken back from a profile. Playwright's clock is one for all of its pages.
CHANGES_PROFILE = ("close", "grant_permissions", "route")
CHANGES_CLOCK = ("install", "pause_at", "set_fixed_time", "set_system_time")
# After these the profile is handed on with a new tab.
CHANGES_TAB = (
    "add_init_script",
    "emulate_media",
    "on",
    "route",
    "route_web_socket",
    "set_viewport_size",
)
# A document without scripts. Unlike about:blank it has the app's opener policy, so the browser
# stays in the same process.
IDLE_PATH = "/icon.svg"
CLEAR_STORAGE = "localStorage.clear(); sessionStorage.clear()"


class WarmProfile:
    def __init__(self, context: BrowserContext, origin: str) -> None:
        self.context, self._origin = context, origin
        self.is_reusable = True
        self._new_session = context.new_cdp_session
        _call_before(context, CHANGES_PROFILE, self._retire)
        _call_before(context.clock, CHANGES_CLOCK, self._retire)
        _call_before(context, ("new_cdp_session",), self._retire_tab)
        self._open_tab()

    def empty(self) -> None:
        if not self._is_tab_reusable or self.page.is_closed():
            self._open_tab()
        for page in self.context.pages:
            if page is not self.page:
                page.close()
        self.context.set_offline(False)
        self.page.goto(self._origin + IDLE_PATH)
        self.page.mouse.move(0, 0)
        self._session.send("Runtime.evaluate", {"expression": CLEAR_STORAGE})
        self._session.send("Page.resetNavigationHistory")
        self._session.send(
            "Storage.clearDataForOrigin",
            {"origin": self._origin, "storageTypes": "cookies,indexeddb"},
        )

    def _open_tab(self) -> None:
        self.page: Page = self.context.new_page()
        self._session = self._new_session(self.page)
        self._is_tab_reusable = True
        _call_before(self.page, CHANGES_TAB, self._retire_tab)

    def _retire(self) -> None:
        self.is_reusable = False

    def _retire_tab(self) -> None:
        self._is_tab_reusable = False


class WarmProfiles:
    def __init__(self, browser: Browser) -> None:
        self._browser = browser
        self._idle: dict[str, list[WarmProfile]] = defaultdict(list)
        self._taken: dict[BrowserContext, tuple[str, WarmProfile]] = {}

    def take(self, origin: str, options: dict) -> Page:
        """The only tab of a profile without data."""
        kind = repr((origin, sorted(options.items())))
        idle = self._idle[kind]
        profile = idle.pop() if idle else WarmProfile(self._browser.new_context(**options), origin)
        self._taken[profile.context] = kind, profile
        return profile.page

    def is_reusable(self, context: BrowserContext) -> bool:
        return context in self._taken and self._taken[context][1].is_reusable

    def give_back(self, context: BrowserContext) -> None:
        """Empties a reusable profile for the next test."""
        kind, profile = self._taken.pop(context)
        profile.empty()
        self._idle[kind].append(profile)


def _call_before(owner: object, methods: tuple[str, ...], note: Callable[[], None]) -> None:
    def wrap(method: Callable[..., object]) -> Callable[..., object]:
        def wrapped(*arguments: object, **options: object) -> object:
            note()
            return method(*arguments, **options)

        return wrapped

    for name in methods:
        setattr(owner, name, wrap(getattr(owner, name)))
