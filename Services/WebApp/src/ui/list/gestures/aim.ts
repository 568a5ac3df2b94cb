// Finds the control that a finger was aiming at. People need a moment to notice that rows have
// changed, so until then a touch means the row that was there before.
import { startTimer } from "../../../activity";
import { misleads } from "../scrolling/anchoring";
import type { Place } from "../scrolling/anchoring";
import type { Sight } from "../scrolling/scrollAnchor";

const reactionMilliseconds = 350;
/** Who presses plus or minus again this soon, on the same spot, has not looked in between. */
const repeatMilliseconds = 700;
/** A pointer that has moved further was moved on purpose. */
const slipMax = 24;
/** While the list has this attribute, touches reach the list itself instead of its rows. */
const shield = "data-changing";

const targets = new WeakMap<Event, Element | null>();

/** What a press in a list has meant. Null if that row is gone, or somebody else has just ticked it. */
export const aimedAt = (press: PointerEvent): Element | null => targets.has(press) ? targets.get(press)! : press.target as Element;

export const isSameSpot = (a: MouseEvent, b: MouseEvent): boolean => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) <= slipMax;

export class Aim {
    /** The screen before each change that cannot have been noticed yet, the oldest first. */
    private readonly unnoticed: Sight[] = [];
    private pressed?: string;

    constructor(private readonly list: HTMLElement) {}

    noteChange(before: Sight, now: ReadonlyMap<string, Place>, scrolledBy: number): void {
        if (!misleads(before.seen, now, scrolledBy, this.pressed)) return;
        this.unnoticed.push(before);
        this.list.toggleAttribute(shield, true);
        startTimer("reaction", reactionMilliseconds, () => {
            this.unnoticed.shift();
            this.list.toggleAttribute(shield, this.unnoticed.length > 0);
        });
    }

    /** Decides `aimedAt`. `last` is the press before, if that ended as a tap. */
    press(event: PointerEvent, last?: PointerEvent): void {
        const repeats = last && event.timeStamp - last.timeStamp < repeatMilliseconds && isSameSpot(event, last);
        const stepper = repeats && aimedAt(last)?.closest("[data-col=plus], [data-col=minus]");
        const isShielded = event.target === this.list && this.unnoticed.length > 0;
        const meant = stepper || (isShielded ? this.earlier(event.clientX, event.clientY) : event.target as Element);
        this.pressed = meant?.closest<HTMLElement>("[data-key]")?.dataset.key;
        targets.set(event, meant?.closest("button") ?? meant);
    }

    private earlier(x: number, y: number): Element | null {
        const [{ scrolled, seen }] = this.unnoticed;
        const place = seen.find(({ top, bottom }) => top <= y + scrolled && y + scrolled < bottom);
        const row = place && this.list.querySelector(`[data-key="${CSS.escape(place.key)}"]`);
        if (!place || !row || row.hasAttribute("data-checked") !== place.checked && place.key !== this.pressed) return null;
        const yNow = row.getBoundingClientRect().top + y + scrolled - place.top;
        this.list.toggleAttribute(shield, false);
        const hit = document.elementsFromPoint(x, yNow).find((element) => row.contains(element));
        this.list.toggleAttribute(shield, true);
        // That finds nothing in a row that was pushed off the screen.
        return hit ?? [...row.querySelectorAll("button")].find((button) => {
            const { left, right, top, bottom } = button.getBoundingClientRect();
            return left <= x && x <= right && top <= yNow && yNow <= bottom;
        }) ?? null;
    }
}
