"""Waits for the app's signal that it has settled, and drives its timers. The app's side is
Services/WebApp/src/activity.ts. Releases up to 0.4.0 lack the signal, and count as settled."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from playwright.sync_api import Error, Page
from waiting import equals

MOVING = ("moving",)
SAVING = ("sending", "writing")
EVERYTHING = (*MOVING, *SAVING)

# Polling within the page costs far less than polling from Python. React may draw in a later task,
# so the answer has to be right twice in a row. After a second this returns what it has found.
POLL = """async ({ argument, wanted, kinds }) => {
    const read = READ;
    const look = async () => {
        const { pending, timers = [], paused } = globalThis.larderActivity ?? {};
        for (const { name, fire } of kinds.includes("moving") ? timers : []) {
            if (["placement", "reaction"].includes(name) && !paused.has(name)) fire();
        }
        const busy = pending?.().filter((kind) => kinds.includes(kind)) ?? [];
        return busy.length > 0 ? `the app is still ${busy.join(" and ")}` : await read(argument);
    };
    for (let misses = 0, hits = 0; ;) {
        const found = await look();
        hits = JSON.stringify(found) === JSON.stringify(wanted) ? hits + 1 : 0;
        if (hits === 2 || hits === 0 && ++misses > 40) return found;
        await new Promise((resolve) => setTimeout(resolve, hits ? 0 : 25));
    }
}"""

FIRE = "name => [...larderActivity.timers].forEach((timer) => timer.name === name && timer.fire())"


def wait_in_page(
    page: Page,
    read: str,
    what: str,
    *,
    argument: object = None,
    wanted: object = True,
    settled: Sequence[str] = (),
    within: float = 15,
) -> None:
    """Waits until the function `read` returns `wanted` while the activities in `settled` have
    ended. If moving is among them, rows that wait for a timer move at once."""
    given = {"argument": argument, "wanted": wanted, "kinds": list(settled)}

    def poll() -> object:
        try:
            return page.evaluate(POLL.replace("READ", read), given)
        except Error as error:
            if "Execution context was destroyed" not in error.message:
                raise
            return "another page is loading"

    equals(poll, wanted, what, within)


def wait_settled(page: Page, kinds: Sequence[str] = EVERYTHING, within: float = 30) -> None:
    wait_in_page(page, "() => true", "the app has settled", settled=kinds, within=within)


def fire_timers(page: Page, name: str) -> None:
    page.evaluate(FIRE, name)


def pause_timers(page: Page, name: str) -> None:
    """Until the page is loaded again, only `fire_timers` ends the timers of this name."""
    page.evaluate("name => void larderActivity.paused.add(name)", name)


@contextmanager
def timers_paused(page: Page, name: str) -> Iterator[None]:
    pause_timers(page, name)
    yield
    page.evaluate("name => larderActivity.paused.delete(name)", name)
