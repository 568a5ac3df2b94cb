// Keeps the visible rows where they are on the screen when something above them changes. It replaces
// the browser's scroll anchoring, which Safari lacks, and which may follow a ticked row to the end.
import { isCompleted, shift } from "./anchoring";
import type { Place } from "./anchoring";
import { reducesMotion } from "../gestures/motion";
import type { Row } from "../rows/rows";

/** How far a list is scrolled, and the rows that it shows there. */
export interface Sight {
    scrolled: number;
    seen: readonly Place[];
}

const smoothDistanceMax = 3000;

export class ScrollAnchor {
    sight: Sight;
    /** By key, how far the last change has moved each row up on the screen. */
    moves: ReadonlyMap<string, number> = new Map();
    /** Called after each change of the layout. */
    onChange?: (before: Sight, now: ReadonlyMap<string, Place>, scrolledBy: number) => void;
    private places = new Map<string, Place>();
    private elements: { list: HTMLElement; scroller: HTMLElement } | null = null;
    /** Where a smooth scroll is heading. Any other scroll cancels it, so `hold` then jumps there. */
    private goal: number | null = null;

    /** The list starts at `resumed`, if that is given. */
    constructor(private resumed?: Sight) {
        this.sight = resumed ?? { scrolled: 0, seen: [] };
    }

    /** Returns a function that detaches it. */
    attach(list: HTMLElement): () => void {
        const scroller = scrollParent(list);
        const detached = new AbortController();
        const options = { signal: detached.signal, capture: true, passive: true };
        this.elements = { list, scroller };
        scroller.style.setProperty("overflow-anchor", "none");
        addEventListener("scroll", () => {
            this.sight = this.look(scroller);
            if (this.goal !== null && Math.abs(this.goal - scroller.scrollTop) <= 1) this.goal = null;
        }, options);
        for (const type of ["pointerdown", "wheel", "keydown"]) addEventListener(type, () => this.goal = null, options);
        return () => {
            detached.abort();
            scroller.style.removeProperty("overflow-anchor");
        };
    }

    /** To be called after each change of the layout, with the rows in the page. Returns whether it has scrolled. */
    hold(rows: readonly Row[]): boolean {
        if (!this.elements?.list.offsetParent) return false;
        const { list, scroller } = this.elements;
        const { scrolled, seen } = this.resumed ?? this.look(scroller);
        const before = this.places;
        this.places = measure(list, rows);
        // At the very top, what appears above the rows is meant to be seen.
        const by = scrolled > 0 ? shift(seen, this.places) : 0;
        const scrolls = by !== 0 || this.resumed !== undefined;
        this.resumed = undefined;
        if (scrolls) {
            scroller.scrollTop = (this.goal ?? scrolled) + by;
            this.goal = null;
        }
        const now = scroller.scrollTop;
        this.sight = this.sightAt(now, scroller);
        this.moves = new Map([...this.places].map(([key, { top }]) => {
            const old = before.get(key);
            return [key, old ? old.top - scrolled - (top - now) : 0];
        }));
        this.onChange?.({ scrolled, seen: between(before, scrolled, scrolled + innerHeight) }, this.places, now - scrolled);
        return scrolls;
    }

    /** Scrolls this point of the list to about the middle of the screen, unless it is visible already. */
    reveal(offset: number): void {
        if (!this.elements) return;
        const { list, scroller } = this.elements;
        const y = list.getBoundingClientRect().top + offset;
        const { top, bottom } = inSight();
        if (y <= top || y >= bottom) this.scrollTo(scroller.scrollTop + y - (top + bottom) / 2, scroller);
    }

    private scrollTo(wanted: number, scroller: HTMLElement): void {
        const top = Math.max(0, Math.min(wanted, scroller.scrollHeight - scroller.clientHeight));
        const distance = Math.abs(top - scroller.scrollTop);
        const isSmooth = distance > 1 && distance < smoothDistanceMax && !reducesMotion();
        this.goal = isSmooth ? top : null;
        scroller.scrollTo({ top, behavior: isSmooth ? "smooth" : "auto" });
    }

    /** What the person has scrolled to. If the list has just shrunk, the browser has cut that short. */
    private look(scroller: HTMLElement): Sight {
        const { scrollTop, scrollHeight, clientHeight } = scroller;
        const isAtEnd = scrollTop >= scrollHeight - clientHeight - 1;
        return this.sightAt(isAtEnd ? Math.max(scrollTop, this.sight.scrolled) : scrollTop, scroller);
    }

    private sightAt(scrolled: number, scroller: HTMLElement): Sight {
        const from = scrolled + Math.max(inSight().top, layoutTop(scroller));
        return { scrolled, seen: between(this.places, from, scrolled + innerHeight) };
    }
}

function between(places: ReadonlyMap<string, Place>, from: number, to: number): Place[] {
    return [...places.values()].filter(({ top, bottom }) => bottom > from && top < to);
}

function measure(list: HTMLElement, rows: readonly Row[]): Map<string, Place> {
    const completed = new Set(rows.filter(isCompleted).map(({ key }) => key));
    const start = layoutTop(list);
    return new Map([...list.querySelectorAll<HTMLElement>("[data-key]")].map((row) => {
        const [key, top] = [row.dataset.key!, start + row.offsetTop];
        return [key, { key, completed: completed.has(key), checked: row.hasAttribute("data-checked"), top, bottom: top + row.offsetHeight }];
    }));
}

/** Unlike a bounding rectangle, this depends on neither scrolling nor animations. */
function layoutTop(element: Element | null): number {
    return element instanceof HTMLElement ? element.offsetTop + layoutTop(element.offsetParent) : 0;
}

/** Where a row can be seen: beside the grid of things to buy again, if that is open. */
function inSight(): { top: number; bottom: number } {
    const grid = document.querySelector(".again")?.getBoundingClientRect();
    if (!grid) return { top: 140, bottom: innerHeight - 180 };
    return grid.top < innerHeight / 4 ? { top: grid.bottom, bottom: innerHeight - 60 } : { top: 120, bottom: grid.top - 56 };
}

export function scrollParent(element: HTMLElement): HTMLElement {
    for (let parent = element.parentElement; parent; parent = parent.parentElement) {
        if (/auto|scroll/.test(getComputedStyle(parent).overflowY) && parent !== document.body) return parent;
    }
    return document.documentElement;
}
