"""Browser profiles that tests hand on to each other. The app is installed in them, as on a second
visit, which is cheaper than a first one. Nothing else of an earlier test stays."""

from collections import defaultdict

from playwright.sync_api import Browser, BrowserContext

# What cannot be taken back from a profile. Playwright's clock is one for all of its pages.
LASTING = ("close", "grant_permissions", "route")
CLOCK_SETTERS = ("install", "pause_at", "set_fixed_time", "set_system_time")


class WarmProfiles:
    def __init__(self, browser: Browser) -> None:
        self._browser = browser
        self._idle: dict[tuple[str, str], list[BrowserContext]] = defaultdict(list)
        self._reusable: dict[BrowserContext, tuple[str, str]] = {}

    def take(self, origin: str, options: dict) -> BrowserContext:
        """A profile without pages and without data."""
        kind = origin, repr(sorted(options.items()))
        if self._idle[kind]:
            return self._idle[kind].pop()
        context = self._browser.new_context(**options)
        self._reusable[context] = kind
        for owner, methods in (context, LASTING), (context.clock, CLOCK_SETTERS):
            for name in methods:
                self._retire_on_call(context, owner, name)
        return context

    def is_reusable(self, context: BrowserContext) -> bool:
        return context in self._reusable and bool(context.pages)

    def give_back(self, context: BrowserContext) -> None:
        """Empties a reusable profile for the next test."""
        origin, _ = kind = self._reusable[context]
        last, *others = context.pages
        for page in others:
            page.close()
        last.goto("about:blank")
        context.new_cdp_session(last).send(
            "Storage.clearDataForOrigin",
            {"origin": origin, "storageTypes": "cookies,indexeddb,local_storage"},
        )
        last.close()
        context.set_offline(False)
        self._idle[kind].append(context)

    def _retire_on_call(self, context: BrowserContext, owner: object, name: str) -> None:
        method = getattr(owner, name)

        def retiring(*arguments, **options):
            self._reusable.pop(context, None)
            return method(*arguments, **options)

        setattr(owner, name, retiring)
