"""Uses a list as a thumb does: it scrolls by touch, and taps a point of the screen, once. A locator
would scroll to its row, wait and try again, and so hide a view that jumps or a tap that is lost."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from device import Device
from settling import fire_timers, timers_paused
from waiting import equals, eventually

PHONE = {
    "viewport": {"width": 390, "height": 780},
    "has_touch": True,
    "is_mobile": True,
    "reduced_motion": "no-preference",
}
CHECKBOX_X = 28
# Where an amount is, and its plus button after a tap on it.
PLUS_X = 356

# The rows that nothing covers, once they have stood still for some frames.
LOOK = """async (list) => {
    const look = () => [...document.querySelectorAll(`${list} [data-item]`)].flatMap((row) => {
        const { top, bottom } = row.getBoundingClientRect();
        const isAt = (y) => row.contains(document.elementFromPoint(innerWidth / 2, y));
        if (!isAt(top + 2) || !isAt(bottom - 2)) return [];
        const name = row.querySelector(".item-name").textContent;
        return [[name, (top + bottom) / 2, row.hasAttribute("data-checked")]];
    });
    const moves = ({ effect }) => effect.target.matches("dialog, [data-key]")
        && effect.getKeyframes().some(({ transform }) => transform);
    let seen;
    for (let still = 0; still < 2;) {
        await new Promise(requestAnimationFrame);
        const now = look();
        still = `${now}` === `${seen}` && !document.getAnimations().some(moves) ? still + 1 : 0;
        seen = now;
    }
    return seen;
}"""

# Gives a function that tells how far the row has strayed in any frame that was painted since. A
# new ResizeObserver reports after those of the app, as the last thing before painting.
WATCH = """([list, name]) => {
    const top = () => [...document.querySelectorAll(`${list} .item-name`)]
        .find(({ textContent }) => textContent === name)
        ?.closest("[data-item]").getBoundingClientRect().top ?? Infinity;
    const start = top();
    let strayed = 0;
    let frame = requestAnimationFrame(function watch() {
        new ResizeObserver((_, observer) => {
            observer.disconnect();
            strayed = Math.max(strayed, Math.abs(top() - start));
        }).observe(document.documentElement);
        frame = requestAnimationFrame(watch);
    });
    return { end: () => (cancelAnimationFrame(frame), strayed) };
}"""


class Seen(NamedTuple):
    name: str
    y: float
    is_ticked: bool


class Thumb:
    def __init__(self, device: Device, is_shopping: bool) -> None:
        self.page = device.page
        self.list = ".rows.shopping" if is_shopping else ".list > .rows"
        self._session = device.context.new_cdp_session(device.page)

    def look(self) -> list[Seen]:
        rows = eventually(lambda: self.page.evaluate(LOOK, self.list), "rows are in sight")
        return [Seen(*row) for row in rows]

    def scroll(self, distance: int) -> list[Seen]:
        """Scrolls down, or up if negative, in strokes. Returns what is then in sight."""
        while distance:
            stroke = max(-450, min(450, distance))
            distance -= stroke
            rows = [row for row in self.look() if not row.is_ticked]
            self._stroke(rows[-1 if stroke > 0 else 0].y, stroke)
        return self.look()

    def _stroke(self, y: float, distance: int) -> None:
        """By its timestamps the finger rests before it lifts, so the list does not fling. However
        slow the machine is, the stroke does not become a long press."""
        began = time.time() - 1
        moves = [("touchMove", part) for part in (0.1, 0.5, 1)]
        with timers_paused(self.page, "longPress"):
            for step, (kind, part) in enumerate([("touchStart", 0), *moves, ("touchEnd", 1)]):
                point = {"x": PLUS_X, "y": y - distance * part}
                touch = {"type": kind, "touchPoints": [point], "timestamp": began + step / 4}
                self._session.send("Input.dispatchTouchEvent", touch)

    def tap(self, row: Seen, x: float = CHECKBOX_X) -> None:
        self.page.touchscreen.tap(x, row.y)

    def tap_at(self, row: Seen, x: float, seconds: float) -> None:
        """A tap whose events carry this time."""
        for step, kind in enumerate(["touchStart", "touchEnd"]):
            touch = {"type": kind, "touchPoints": [{"x": x, "y": row.y}]}
            self._session.send(
                "Input.dispatchTouchEvent", {**touch, "timestamp": seconds + step / 20}
            )

    def swipe(self, row: Seen) -> None:
        """From the amount to the left, which removes the row."""
        for kind, part in (
            ("touchStart", 1),
            ("touchMove", 0.8),
            ("touchMove", 0.2),
            ("touchEnd", 0.2),
        ):
            touch = {"type": kind, "touchPoints": [{"x": PLUS_X * part, "y": row.y}]}
            self._session.send("Input.dispatchTouchEvent", touch)

    def wait_gone(self, *rows: Seen) -> None:
        names = {row.name for row in rows}
        equals(lambda: names & {row.name for row in self.look()}, set(), "rows have left")

    @contextmanager
    def on_its_way(self, row: Seen, swipes: bool = False) -> Iterator[None]:
        """Touches where the row was, too soon after this block for a person to have reacted."""
        fire_timers(self.page, "reaction")
        with timers_paused(self.page, "reaction"), timers_paused(self.page, "longPress"):
            yield
            self.page.evaluate("document.getAnimations().forEach((each) => each.cancel())")
            (self.swipe if swipes else self.tap)(row)
        fire_timers(self.page, "reaction")

    @contextmanager
    def steady(self, row: Seen) -> Iterator[None]:
        """Fails if the row moves on the screen during this block, even for one frame."""
        watch = self.page.evaluate_handle(WATCH, [self.list, row.name])
        yield
        self.look()
        strayed = watch.evaluate("watch => watch.end()")
        assert strayed <= 2, f"{row.name} has moved by {strayed} px"
