"""What somebody sees who opens the app for the first time, and what it waits for."""
import gzip
import math
import re
import shutil
import statistics

import pytest
from device import Device
from playwright.sync_api import Page, Route, expect
from rounds import IS_FULL
from stack import WEB_ROOT
from waiting import eventually

pytestmark = pytest.mark.first_visit

LOG_IN_BYTES_MAX = 120 * 1024
PHONE = {"width": 360, "height": 640}
RUNS = 5 if IS_FULL else 1
# What TCP sends in its first round trip (RFC 6928). Each further one doubles it.
INITIAL_WINDOW_BYTES = 14_600

# Returns the milliseconds until something was painted, and until the button that shows the password
# does so.
FIRST_USE = """async () => {
    const form = () => document.querySelector("form");
    while (form()?.password.type === "password") {
        form().querySelector("button[type=button]").click();
        await new Promise(requestAnimationFrame);
    }
    const used = performance.now();
    const painted = () => performance.getEntriesByName("first-contentful-paint")[0];
    while (!painted()) await new Promise(requestAnimationFrame);
    return [painted().startTime, used];
}"""


class Held:
    """Requests that get no answer until `release` is called."""

    def __init__(self, page: Page, pattern: str | re.Pattern):
        self.routes: list[Route] | None = []
        page.route(pattern, self._hold)

    def _hold(self, route: Route) -> None:
        if self.routes is None:
            route.continue_()
        else:
            self.routes.append(route)

    def release(self) -> None:
        routes, self.routes = self.routes, None
        for route in routes:
            route.continue_()


@pytest.fixture
def visit(open_device):
    """Opens an empty page in a new browser profile."""
    return lambda **options: open_device(None, "/icon.svg", **options)


@pytest.mark.parametrize("locale, scheme, heading", [
    ("en-GB", "light", "Create your account"), ("ar", "dark", "أنشئ حسابك"),
])
def test_the_page_shows_the_log_in_form_by_itself_and_the_app_takes_it_over(visit, locale, scheme, heading):
    """No script has come yet. What was typed by then stays, the focus too, and nothing moves."""
    device: Device = visit(locale=locale, color_scheme=scheme, viewport=PHONE)
    page = device.page
    scripts = Held(page, "**/assets/*.js")
    page.goto(device.url, wait_until="commit")
    expect(page.get_by_role("heading", name=heading)).to_be_visible()
    form = page.locator("form")
    name, password = form.locator("[name=username]"), form.locator("[name=password]")
    name.fill("anna")
    name.press("Enter")
    assert "anna" not in page.url
    password.press_sequentially("correct")
    ground = page.evaluate("getComputedStyle(document.documentElement).backgroundColor")
    assert ground == ("rgb(250, 248, 245)" if scheme == "light" else "rgb(20, 23, 26)")
    places = "[...document.querySelectorAll('#app *')].map((element) => Object.values(element.getBoundingClientRect().toJSON()).join())"
    before = page.evaluate(places)

    scripts.release()
    expect(page.locator("link[rel=stylesheet][media=all]")).to_have_count(1)
    assert page.evaluate(places) == before
    password.press_sequentially(" horse")
    expect(password).to_have_value("correct horse")
    form.get_by_role("button").first.click()
    expect(password).to_have_attribute("type", "text")
    expect(name).to_have_value("anna")


def test_the_log_in_form_works_after_120_kilobytes_and_the_rest_comes_while_somebody_types(visit, person, stack, measured):
    """The page names what the form needs. Everything else is held up, and the form works
    nevertheless."""
    device: Device = visit()
    page, html = device.page, (WEB_ROOT / "index.html").read_text()
    texts = "/assets/" + next(WEB_ROOT.glob("assets/en-messages-*.json")).name
    # It also names the texts of every language, and the module that a link for anyone fetches early.
    needed = {path for path in re.findall(r"/assets/[\w.-]+", html) if not path.endswith((".json", ".wasm"))} | {texts}
    rest = Held(page, re.compile(rf"/assets/(?!{'|'.join(path.rpartition('/')[2] for path in needed)})"))
    page.goto(device.url, wait_until="commit")
    password = page.get_by_label("Password", exact=True)
    expect(password).to_be_visible()
    device.wait_started()
    page.get_by_role("button", name="Log in", exact=True).click()
    expect(page.get_by_role("heading", name="Welcome back")).to_be_visible()
    page.get_by_label("User name").fill(person.username)
    form = page.locator("form")
    form.get_by_role("button", name="Log in", exact=True).click()
    expect(form.get_by_text("Enter your password")).to_be_visible()
    assert rest.routes, "nothing else was asked for"
    total = sum(len(gzip.compress((WEB_ROOT / path.lstrip("/")).read_bytes(), 9)) for path in {"index.html", *needed})
    measured(f"first visit: the log-in form works after {total} bytes gzipped")
    assert total <= LOG_IN_BYTES_MAX

    password.fill(person.password)
    form.get_by_role("button", name="Log in", exact=True).click()
    rest.release()
    expect(page.get_by_role("button", name="Make your first list")).to_be_visible()


def test_who_is_logged_in_never_sees_the_log_in_form(device, groceries):
    """The page is loaded anew, also from the service worker and without a network."""
    device.open_list(groceries)
    device.page.evaluate("navigator.serviceWorker.ready.then(() => 0)")
    device.page.add_init_script("""
        globalThis.hasAsked = false;
        new MutationObserver(() => { hasAsked ||= document.querySelector("#app .login") !== null; }).observe(document, { childList: true, subtree: true });
    """)
    for _ in range(2):
        device.page.reload()
        device.wait_names("milk", "bread", "apples")
        assert device.page.evaluate("hasAsked") is False
        device.go_offline()


def test_a_browser_that_kept_only_its_databases_starts_without_errors(open_device, person, groceries):
    """A browser that was killed may have lost its local storage. The page then takes the visit for
    a first one, and the account is open before the texts have come."""
    device = open_device(person, service_workers="block")
    device.expects("Service Worker registration blocked")
    page = device.open_list(groceries).page
    device.wait_saved()
    page.evaluate("localStorage.clear()")
    texts = Held(page, "**/assets/en-*.json")
    with page.expect_request("**/v1/sync"):
        page.reload(wait_until="commit")
    expect(page.get_by_label("User name")).to_be_visible()
    texts.release()
    device.wait_names("milk", "bread", "apples")


@pytest.fixture
def small_page(own_stack, tmp_path):
    """The app with a small static page beside it, at the same gateway."""
    folder = tmp_path / "webapp"
    shutil.copytree(WEB_ROOT, folder)
    (folder / "small.html").write_text("<!doctype html><html lang=en><title>Larder</title><h1>Larder</h1><p>Lists that work everywhere</p>")
    own_stack.serve(folder)
    yield f"{own_stack.url}/small.html"
    own_stack.serve(WEB_ROOT)


def test_the_first_content_comes_about_as_soon_as_that_of_a_small_static_page(browser, small_page, own_stack, measured):
    """Both are painted after the same number of round trips. The ratio of their times, with slow 4G
    and a processor four times slower, is only printed, because the machine may be busy."""
    def round_trips(url: str) -> int:
        with browser.new_context(viewport=PHONE, service_workers="block") as context:
            page = context.new_page()
            others = Held(page, re.compile(rf"^(?!{re.escape(url)}/?$)"))
            page.goto(url, wait_until="commit")
            read = """performance.getEntriesByName("first-contentful-paint").length
                && performance.getEntriesByType("navigation")[0].transferSize"""
            size = eventually(lambda: page.evaluate(read), f"{url} is painted without a second request")
            others.release()
            return math.ceil(math.log2(size / INITIAL_WINDOW_BYTES + 1))

    assert round_trips(own_stack.url) == round_trips(small_page)

    def opened(url: str, read: str) -> list[float]:
        with browser.new_context(viewport=PHONE, service_workers="block") as context:
            page = context.new_page()
            tools = context.new_cdp_session(page)
            tools.send("Network.enable")
            tools.send("Network.setCacheDisabled", {"cacheDisabled": True})
            tools.send("Network.emulateNetworkConditions", {
                "offline": False, "latency": 150, "downloadThroughput": 1_600_000 / 8, "uploadThroughput": 750_000 / 8})
            tools.send("Emulation.setCPUThrottlingRate", {"rate": 4})
            page.goto(url)
            return page.evaluate(read)

    small, first, usable = [], [], []
    for _ in range(RUNS):
        small.append(opened(small_page, FIRST_USE)[0])
        content, use = opened(own_stack.url, FIRST_USE)
        first.append(content)
        usable.append(use)
    small, first, usable = map(statistics.median, (small, first, usable))
    measured(f"first visit with slow 4G: content after {first / small:.2f} × the time of a small static page, "
             f"the log-in form works after {usable / small:.1f} ×")
    assert first < usable
