// Moves a row by dragging it or with the keyboard. While it moves, the other rows make room for it.
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { trackAnimation } from "../../../activity";
import { moved, nearestPlace } from "./drop";
import { reducesMotion } from "./motion";
import type { Row } from "../rows/rows";
import { scrollParent } from "../scrolling/scrollAnchor";
import type { ListWindow } from "../scrolling/useWindow";

interface Drag {
    key: string;
    place: number;
    byKeyboard: boolean;
}

/**
 * The position of the pointer. It changes with every movement, without rendering the list again.
 */
interface Grip {
    /** Distance from the top of the row to the pointer. */
    offset: number;
    y: number;
}

export interface Reorder {
    dragged: string | null;
    byKeyboard: boolean;
    /** The rows of the list, with the dragged one where it would be dropped. */
    rows: readonly Row[];
    attach(window: ListWindow): void;
    begin(key: string, y: number | null): boolean;
    point(y: number): void;
    /**
     * Moves the row one place up or down. Returns where it is now, and the rows in their new order,
     * or null if it cannot go further.
     */
    step(by: 1 | -1): { place: number; rows: readonly Row[] } | null;
    finish(cancelled: boolean): void;
}

const edge = 96;
const speedMax = 16;

/**
 * Rows can be moved from and to the places `first` to `last`. `onDrop` gets the rows in their new
 * order, and where the moved one is.
 */
export function useReorder(
    base: readonly Row[], [first, last]: readonly [first: number, last: number], onDrop: (rows: readonly Row[], place: number) => Promise<unknown>,
): Reorder {
    const [drag, setDrag] = useState<Drag | null>(null);
    const grip = useRef<Grip | null>(null);
    const list = useRef<ListWindow | null>(null);
    const from = drag ? base.findIndex((row) => row.key === drag.key) : -1;
    const rows = useMemo(() => (drag && from >= 0 ? moved(base, from, drag.place) : base), [base, from, drag]);
    const now = useRef({ base, drag, from, first, last });
    now.current = { base, drag, from, first, last };

    const show = useCallback(() => {
        const { drag } = now.current;
        const container = list.current?.container.current;
        const element = drag && container?.querySelector<HTMLElement>(`[data-key="${CSS.escape(drag.key)}"]`);
        if (!grip.current || !container || !element) return;
        const top = grip.current.y - grip.current.offset - container.getBoundingClientRect().top;
        element.style.transform = `translateY(${top - element.offsetTop}px)`;
    }, []);
    useLayoutEffect(show);

    const settle = useCallback(() => {
        const { base, drag, from, first, last } = now.current;
        const window = list.current;
        if (!grip.current || !drag || !window?.container.current || from < 0) return;
        const others = base.filter((row) => row.key !== drag.key);
        const top = grip.current.y - grip.current.offset - window.container.current.getBoundingClientRect().top;
        const place = nearestPlace(others.map(window.height), top, [first, last]);
        if (place === drag.place) show();
        else setDrag({ ...drag, place });
    }, [show]);

    const byPointer = drag !== null && !drag.byKeyboard;
    useEffect(() => {
        const container = list.current?.container.current;
        if (!byPointer || !container) return;
        const scroller = scrollParent(container);
        let frame = requestAnimationFrame(function scroll() {
            const y = grip.current?.y ?? innerHeight / 2;
            const away = Math.min(y, innerHeight - y);
            if (away < edge) {
                scroller.scrollBy(0, Math.sign(y - innerHeight / 2) * speedMax * Math.min(1, (edge - away) / edge));
                settle();
            }
            frame = requestAnimationFrame(scroll);
        });
        return () => cancelAnimationFrame(frame);
    }, [byPointer, settle]);

    const release = (key: string) => {
        const element = list.current?.container.current?.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`);
        const transform = element?.style.transform;
        grip.current = null;
        if (!element || !transform) return;
        element.style.transform = "";
        if (!reducesMotion()) trackAnimation(element.animate([{ transform }, { transform: "none" }], { duration: 150, easing: "ease-out" }));
    };
    return {
        dragged: drag?.key ?? null, byKeyboard: drag?.byKeyboard ?? false, rows,
        attach: (window) => { list.current = window; },
        begin(key, y) {
            const place = base.findIndex((row) => row.key === key);
            if (place < first || place > last) return false;
            const element = list.current?.container.current?.querySelector(`[data-key="${CSS.escape(key)}"]`);
            grip.current = y === null || !element ? null : { y, offset: y - element.getBoundingClientRect().top };
            setDrag({ key, place, byKeyboard: y === null });
            return true;
        },
        point(y) {
            if (!grip.current) return;
            grip.current.y = y;
            settle();
        },
        step(by) {
            if (!drag) return null;
            const place = drag.place + by;
            if (place < first || place > last) return null;
            setDrag({ ...drag, place });
            return { place, rows: moved(base, from, place) };
        },
        finish(cancelled) {
            if (!drag) return;
            release(drag.key);
            if (cancelled || from < 0 || drag.place === from) setDrag(null);
            else void onDrop(rows, drag.place).finally(() => setDrag(null));
        },
    };
}
