"""Updates of the app during which the network is cut."""

import hashlib
import json
import re
import shutil
import threading
from contextlib import contextmanager
from pathlib import Path

import profile_copy
from conftest import DESKTOP, HEADLESS, OPTIONS
from device import Device
from playwright.sync_api import expect
from relay import Relay
from settling import wait_in_page
from stack import WEB_ROOT
from tuning import CPU_SAVING_OPTIONS

HASH = re.compile(r"-(\w+)\.(?:js|css|wasm|json)$")
# Resolves to whether a new version is installed.
UPDATE = """async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update().catch(() => "the network is cut");
    while (registration.installing) await new Promise((resolve) => setTimeout(resolve, 20));
    return registration.waiting !== null;
}"""
TEXTS = """() => [document.body.innerText, ...[...document.querySelectorAll("*")]
    .flatMap((each) => [each.ariaLabel, each.title, each.placeholder])].join(" ")"""


def _checksum(path: Path) -> int:
    return int.from_bytes(hashlib.sha256(path.read_bytes()).digest()[:4])


def later_version(folder: Path) -> Path:
    """Copies the app, with other hashes for all files and other keys for a list's texts.
    Its script marks the page."""
    hashes = {found[1] for path in WEB_ROOT.glob("assets/*") if (found := HASH.search(path.name))}
    hashes |= set(re.findall(r'"([0-9a-f]{10})"', (WEB_ROOT / "sw.js").read_text()))

    def changed(text: str) -> str:
        text = re.sub("|".join(hashes), lambda found: found[0][::-1], text)
        return re.sub(r'(["`])list\.', r"\1laterList.", text)

    shutil.copytree(WEB_ROOT, folder, ignore=shutil.ignore_patterns("*.gz", "*.br"))
    for path in list(folder.rglob("*.*")):
        if path.suffix in (".js", ".json", ".html"):
            path.write_text(changed(path.read_text()))
        path.rename(path.with_name(changed(path.name)))
    [script] = folder.glob("assets/main-*.js")
    script.write_text(f"document.documentElement.dataset.version='new';{script.read_text()}")

    def with_checksum(found: re.Match) -> str:
        return f'"/{found[1]}":{_checksum(folder / found[1])}'

    worker = folder / "sw.js"
    worker.write_text(re.sub(r'"/(assets/[^"]+)":\w+', with_checksum, worker.read_text()))
    return folder


def language_file(app: Path, code: str, kind: str) -> Path:
    [path] = app.glob(f"assets/{code}-{kind}-*.json")
    return path


def messages(app: Path, code: str) -> dict[str, str]:
    keys, texts, _ = json.loads(language_file(app, code, "messages").read_text())
    return dict(zip(keys, texts, strict=True))


def shown_keys(page, app: Path) -> set[str]:
    return set(re.findall(r"\w+(?:\.\w+)+", page.evaluate(TEXTS))) & messages(app, "en").keys()


def runs(page, app: Path) -> bool:
    script = page.locator("script[type=module]").get_attribute("src")
    return Path(script).name in (app / "index.html").read_text()


def remembered(page, name: str):
    return json.loads(page.evaluate("(name) => localStorage[`larder.${name}`]", name))


def clear_http_cache(device: Device) -> None:
    device.context.new_cdp_session(device.page).send("Network.clearBrowserCache")


def force_reload(device: Device) -> None:
    """As Ctrl+Shift+R does. The page then loads without the service worker."""
    with device.page.expect_event("load"):
        device.context.new_cdp_session(device.page).send("Page.reload", {"ignoreCache": True})


def reload_into_update(device: Device) -> None:
    clear_http_cache(device)
    notice = device.page.locator(".toast")
    with device.page.expect_event("load"):
        notice.get_by_role("button", name=re.compile("Reload|Neu laden")).click()


class CountingRelay(Relay):
    """Once it has a limit, it passes on so many requests for files, and none to the API."""

    def __init__(self, target: str) -> None:
        self.passed: list[str] = []
        self._limit: int | None = None
        self._counting = threading.Lock()
        super().__init__(target)

    def limit(self, requests: int | None) -> None:
        self.cut()
        with self._counting:
            self._limit = requests
            self.passed = []
        self.mend()

    def passes(self, sent: bytes) -> bool:
        with self._counting:
            if self._limit is None:
                return True
            request = re.match(rb"GET (/(?!v1/)\S*)", sent)
            if not request or len(self.passed) >= self._limit:
                return False
            self.passed.append(request[1].decode())
            return True


class Phone:
    """Its browser is English, its app German, and its list partly French. An edit is unsent.
    Each update begins with a copy of that profile."""

    NAMES = ("milk", "pommes", "Kerzen")

    def __init__(self, playwright, relay: CountingRelay, person, folder: Path) -> None:
        self.playwright = playwright
        self.relay = relay
        self.person = person
        self.original = folder / "original"
        self.copy = folder / "copy"
        self.list = person.create_list("Week")
        person.add(self.list, "milk")
        person.call("POST", f"/lists/{self.list}/items", {"text": "pommes", "language": "fr"})
        with self._started(self.original) as device:
            self._use(device)
            self.words = remembered(device.page, "words")

    @contextmanager
    def _started(self, profile: Path):
        with self.playwright.chromium.launch_persistent_context(
            profile,
            executable_path=HEADLESS,
            args=[*OPTIONS, *CPU_SAVING_OPTIONS],
            locale="en-GB",
            viewport=DESKTOP,
        ) as context:
            device = Device(context, self.relay.url, self.person, "phone", context.pages[0])
            device.expects_no_server()
            yield device

    def _use(self, device: Device) -> None:
        device.open().wait_installed()
        device.log_in().open_list(self.list).wait_names(*self.NAMES[:2])
        device.page.evaluate("localStorage['larder.language'] = 'de'")
        device.page.reload()
        device.wait_names(*self.NAMES[:2])
        device.wait_settled()
        self.relay.limit(0)
        box = device.page.locator("main input[role=combobox]")
        box.fill("Kerzen")
        box.press("Enter")
        device.wait_names(*self.NAMES)

    def update(self, app: Path, requests: int, before: str = "") -> tuple[bool, list[str]]:
        """Cuts the network after so many requests, and checks that the app then opens whole.
        Returns whether it was updated, and the requests. `before` is a script."""
        if self.copy.exists():
            shutil.rmtree(self.copy)
        shutil.copytree(self.original, self.copy, symlinks=True)
        return self._update(app, requests, before)

    def _update(self, app: Path, requests: int, before: str = "") -> tuple[bool, list[str]]:
        with self._started(self.copy) as device:
            device.open_list(self.list).page.evaluate(before)
            # The browser's own check for updates may be under way, and has to fail first.
            assert not device.page.evaluate(UPDATE)
            self.relay.limit(requests)
            is_updated = device.page.evaluate(UPDATE)
            passed = self.relay.passed
            self.relay.limit(0)
            clear_http_cache(device)
        with self._started(self.copy) as device:
            self._is_whole(device.open_list(self.list), app, is_updated)
        return is_updated, passed

    def _is_whole(self, device: Device, app: Path, is_updated: bool) -> None:
        device.wait_names(*self.NAMES)
        page = device.page
        assert runs(page, app) == is_updated
        assert profile_copy.waiting(page) > 0
        assert shown_keys(page, app) == set()
        expect(page.locator("html")).to_have_attribute("lang", "de")
        if is_updated:
            self._has_everything(page, app)
        else:
            assert remembered(page, "words") == self.words

    def _has_everything(self, page, app: Path) -> None:
        assert remembered(page, "words")["words"] == messages(app, "de")
        for code in "de", "fr":
            version = HASH.search(language_file(app, code, "pack").name)[1]
            has_it = f"() => localStorage['larder.pack.{code}']?.includes('{version}')"
            wait_in_page(page, has_it, f"the catalogue of {code} is the new one")
        for path in [*app.glob("assets/*.js"), *app.glob("assets/*.wasm")]:
            size = "async (name) => (await (await fetch(`assets/${name}`)).blob()).size"
            assert page.evaluate(size, path.name) == path.stat().st_size

    def finish(self, app: Path) -> list[str]:
        """After an update that was cut, the network returns. Returns the requests for the rest."""
        is_updated, passed = self._update(app, 1000)
        assert is_updated
        self.relay.limit(None)
        with self._started(self.copy) as device:
            device.open_list(self.list)
            is_sent = f"async () => await (async () => {{ {profile_copy.WAITING} }})() === 0"
            wait_in_page(device.page, is_sent, "the edit is sent", within=40)
        assert sorted(self.person.names(self.list)) == sorted(self.NAMES)
        return passed
