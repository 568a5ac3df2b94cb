"""How long a guest waits who opens a link for anyone on a slow connection, in a new browser."""

import time

from api import Person
from delay import DelayingProxy
from deployment import deployed
from harness import RELEASE, ROUNDS, report
from links import Link
from playwright.sync_api import sync_playwright
from programs import TODAY

CHROMIUM = "/usr/bin/chromium-headless-shell"
ITEMS = 30
ROUND_TRIP_SECONDS = 0.3
BYTES_PER_SECOND = 400_000 // 8
PATIENCE_MILLISECONDS = 90_000


def seconds_of_a_visit(browser, url, link):
    """Until the items show, and until a tick is taken, which asks the guest for their name."""
    with (
        DelayingProxy(url, ROUND_TRIP_SECONDS / 2, BYTES_PER_SECOND) as proxy,
        browser.new_context(viewport={"width": 390, "height": 844}, locale="en-GB") as context,
    ):
        page = context.new_page()
        page.set_default_timeout(PATIENCE_MILLISECONDS)
        began = time.perf_counter()
        page.goto(proxy.url + link.path, wait_until="commit")
        page.wait_for_function("() => document.body?.innerText.includes('thing 0')")
        shown = time.perf_counter() - began
        page.wait_for_function(
            "() => document.querySelector('.list [role=checkbox], .list [type=checkbox]')"
        )
        page.get_by_role("checkbox").first.click()
        page.get_by_label("Your name").wait_for()
        return shown, time.perf_counter() - began


def visits(build, count):
    with deployed(build) as servers, sync_playwright() as playwright:
        servers.up()
        servers.wait_serving()
        owner = Person.register(servers.url, "bench")
        groceries = owner.create_list("Groceries")
        for number in range(ITEMS):
            owner.add(groceries, f"thing {number}")
        link = Link.make(owner, groceries)
        options = ["--no-sandbox", "--no-proxy-server"]
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=options)
        return [seconds_of_a_visit(browser, servers.url, link) for _ in range(count)]


def main():
    ours = list(zip(*visits(TODAY, len(ROUNDS)), strict=True))
    theirs = list(zip(*visits(RELEASE, len(ROUNDS)), strict=True)) if RELEASE else None
    for index, (until, goal) in enumerate([("the items show", 0.25), ("a tick works", 0.75)]):
        peer = ("the release", theirs[index], goal) if theirs else ()
        report(f"a guest's link at 300 ms and 400 kbit/s, until {until}", ours[index], "s", *peer)


if __name__ == "__main__":
    main()
