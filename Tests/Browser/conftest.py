"""The fixtures of all tests. They share one stack of services and one browser; each test has people
and devices of its own. A test fails if a page reports an error."""
import os
import re
import signal
from contextlib import suppress
from pathlib import Path
from typing import Callable

import pytest
from playwright.sync_api import Browser, Error, Playwright, sync_playwright

from api import Person
from device import EXPECT_MILLISECONDS, Device, leaders
from profile_copy import Profile
from proxies import HOME_SERVER
from push_service import PushService
from stack import ROOT, Stack
from tuning import CPU_SAVING_OPTIONS, make_visibility_checks_cheap
from waiting import eventually
from warm_profiles import WarmProfiles

# Chromium without its own windows, which cost more than half of the time of opening the app in a
# new profile.
HEADLESS = os.environ.get("LARDER_TEST_CHROMIUM", "/usr/bin/chromium-headless-shell")
# For tests that need a profile on the disk.
CHROMIUM = "/usr/bin/chromium"
ARTEFACTS = ROOT / ".build" / "tests" / "browser"
# The proxies of the tests make their own certificates.
OPTIONS = ["--no-sandbox", "--no-proxy-server", f"--host-resolver-rules=MAP {HOME_SERVER} 127.0.0.1", "--ignore-certificate-errors"]
DESKTOP = {"width": 1280, "height": 800}
PHONE = {"width": 390, "height": 844}


# The services and the browser


def pytest_configure(config: pytest.Config) -> None:
    # SIGTERM ends the run like Ctrl-C, so that the services are stopped too.
    signal.signal(signal.SIGTERM, lambda *_: (_ for _ in ()).throw(KeyboardInterrupt()))
    make_visibility_checks_cheap(EXPECT_MILLISECONDS)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """The tours of all screens take longest. They come first, so that no core is idle at the end."""
    items.sort(key=lambda item: not item.name.startswith("test_every_state_"))


@pytest.fixture(scope="session")
def shared_stack():
    """The services that all tests share which do not stop any of them."""
    given = Stack.given()
    stack = given or Stack.start(PushService())
    yield stack
    if not given:
        stack.stop()


@pytest.fixture(scope="session")
def own_stack(shared_stack: Stack):
    """Services that a test may kill."""
    stack = shared_stack if shared_stack.is_own else Stack.start()
    yield stack
    if stack is not shared_stack:
        stack.stop()


@pytest.fixture
def stack(shared_stack: Stack) -> Stack:
    """The services that the test's people and devices use. Tests that kill services override this
    with `own_stack`."""
    return shared_stack


@pytest.fixture
def address(stack: Stack) -> str:
    """Where the test's devices open the app."""
    return stack.url


@pytest.fixture(scope="session")
def playwright():
    with sync_playwright() as running:
        yield running


@pytest.fixture(scope="session")
def browser(request: pytest.FixtureRequest, playwright: Playwright):
    """Benchmarks, whose files are not named as tests, get Chromium's usual settings."""
    are_tests = all(item.path.name.startswith("test_") for item in request.session.items)
    running = playwright.chromium.launch(executable_path=HEADLESS, args=OPTIONS + (CPU_SAVING_OPTIONS if are_tests else []))
    yield running
    running.close()


@pytest.fixture
def whole_browser(playwright: Playwright):
    """The headless shell shows no notifications."""
    running = playwright.chromium.launch(executable_path=CHROMIUM, args=OPTIONS + CPU_SAVING_OPTIONS)
    yield running
    running.close()


@pytest.fixture(scope="session")
def warm_profiles(browser: Browser) -> WarmProfiles:
    return WarmProfiles(browser)


# People and their devices

OpenDevice = Callable[..., Device]


@pytest.fixture
def devices() -> list[Device]:
    """All devices that the test has opened."""
    return []


@pytest.fixture
def register(stack: Stack) -> Callable[[str], Person]:
    """Registers a person. Their user name begins with the given name."""
    return lambda name="anna": Person.register(stack.url, name)


@pytest.fixture
def open_device(request: pytest.FixtureRequest, address: str, shared_stack: Stack, browser: Browser, warm_profiles: WarmProfiles,
                devices: list[Device]) -> OpenDevice:
    """Opens the app in a browser profile without data, and logs the person in. Nothing moves by itself,
    which costs a tenth less time; tests about motion ask for it. The app may be installed there already,
    unless the test is marked `first_visit`.

    `init` is a script that runs in every page before the app. `profile` is data that the browser
    already has; nobody is logged in then. Other options are passed to the browser context.
    """
    is_first_visit = address != shared_stack.url or request.node.get_closest_marker("first_visit") is not None
    usual_browser = browser
    if "groceries" in request.fixturenames:  # so that a device gets all of it with its first sync
        request.getfixturevalue("groceries")

    def open_one(person: Person | None, path: str = "/", *, init: str | None = None, profile: Profile | None = None,
                 log_in: bool = True, name: str | None = None, browser: Browser = browser, **options) -> Device:
        options = {"viewport": DESKTOP, "locale": "en-GB", "reduced_motion": "reduce", **options}
        logs_in = person and log_in and not profile
        is_warm = browser is usual_browser and not is_first_visit and "service_workers" not in options
        page = warm_profiles.take(address, options) if is_warm else None
        context = page.context if page else browser.new_context(**options)
        if profile:
            profile.restore_into(context, address, page)
        device = Device(context, address, person, name or f"device {len(devices) + 1}", page, init)
        devices.append(device)
        if address.startswith(f"http://{HOME_SERVER}"):
            device.expects("Cross-Origin-Opener-Policy header has been ignored")
        device.open(path)
        if logs_in:
            device.log_in_by_script()
        return device
    failures = request.session.testsfailed
    yield open_one
    for device in devices:
        if warm_profiles.is_reusable(device.context) and request.session.testsfailed == failures:
            device.detach()
            warm_profiles.give_back(device.context)
        else:
            with suppress(Error):  # the test has killed this browser
                device.context.close()


@pytest.fixture
def person(register) -> Person:
    return register("anna")


@pytest.fixture
def device(open_device: OpenDevice, person: Person) -> Device:
    """The person's laptop, logged in."""
    return open_device(person, name="laptop")


@pytest.fixture
def second_device(open_device: OpenDevice, person: Person) -> Device:
    """The same person's phone, logged in."""
    return open_device(person, name="phone")


@pytest.fixture
def other(register) -> Person:
    return register("bert")


@pytest.fixture
def other_device(open_device: OpenDevice, other: Person) -> Device:
    """Another person's laptop, logged in."""
    return open_device(other, name="other's laptop")


@pytest.fixture
def groceries(person: Person) -> str:
    """A list of the person that the server already has: milk, bread, and three apples of
    which none is taken."""
    list_id = person.create_list("Groceries")
    for name, target in ("milk", None), ("bread", None), ("apples", 3):
        person.add(list_id, name, **({"target": target} if target else {}))
    return list_id


@pytest.fixture
def shared(device, other_device, person, other, groceries) -> tuple[Device, Device]:
    """The laptops of two people who both have the list open and may edit it."""
    other.join(person.invite(groceries))
    for one in device, other_device:
        one.open_list(groceries)
        one.wait_names("milk", "bread", "apples")
        one.wait_live()
    return device, other_device


@pytest.fixture
def tabs(device, person, groceries):
    """Two tabs with the list open. The first one syncs for both."""
    device.open_list(groceries)
    device.wait_names("milk", "bread", "apples")
    device.wait_saved()
    second = device.new_tab(f"/list/{groceries}")
    device.wait_names("milk", "bread", "apples", page=second)
    eventually(lambda: len(leaders(device, person)["waiting"]) == 1, "the second tab waits for its turn")
    return device.page, second


# Measurements and failures

@pytest.fixture
def measured(request: pytest.FixtureRequest) -> Callable[[str], None]:
    """Notes a measurement, to be printed at the end of the run. Times are not checked, because the
    machine may be busy."""
    return lambda line: request.node.user_properties.append(("measured", line))


def pytest_terminal_summary(terminalreporter) -> None:
    for report in terminalreporter.stats.get("passed", []):
        for name, line in report.user_properties:
            if name == "measured":
                terminalreporter.write_line(f"measured: {line}")


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function):
    """Fails a test that passed if one of its pages has reported an error."""
    result = yield
    problems = [problem for device in pyfuncitem.funcargs.get("devices", []) for problem in device.unexpected]
    assert not problems, "pages complained:\n" + "\n".join(problems)
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo):
    """Saves screenshots of all pages when a test fails."""
    report = yield
    if report.failed and call.when != "teardown":
        folder = ARTEFACTS / re.sub(r"\W+", "-", item.nodeid.split("::", 1)[-1])
        for device in item.funcargs.get("devices", []):
            _keep(device, folder)
            report.sections.append((f"console of {device.name}", "\n".join(device.problems)))
        report.sections.append(("screens", str(folder)))
    return report


def _keep(device: Device, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    name = re.sub(r"\W+", "-", device.name)
    for index, page in enumerate(device.context.pages):
        try:
            page.screenshot(path=folder / f"{name}-{index}.png", timeout=5_000)
        except Error as error:  # there is no screenshot of a page that has crashed
            device.problems.append(f"no screenshot of page {index}: {error}")
    (folder / f"{name}.log").write_text("\n".join(device.problems) + "\n")


@pytest.fixture
def both(device, second_device, groceries):
    """Two devices with the list open, both offline."""
    for one in device, second_device:
        one.open_list(groceries)
        one.wait_names("milk", "bread", "apples")
        one.wait_live()
    # Only now, because Chromium keeps a core busy while it holds back a live message.
    for one in device, second_device:
        one.wait_saved()
        one.go_offline()
    return device, second_device
