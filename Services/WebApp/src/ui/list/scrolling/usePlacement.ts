// Keeps an item that was just ticked or unticked in its place for a moment, so that the rows do not
// move under the finger.
import { useCallback, useEffect, useMemo, useReducer, useRef } from "react";
import { flushSync } from "react-dom";
import { startTimer } from "../../../activity";
import type { ID, Item } from "../../../model/types";
import { follow } from "../gestures/follow";

const quietMilliseconds = 1000;
const heldMillisecondsMax = 3000;
/** If more items change at once, nobody tapped them one by one, so they move at once. */
const heldMax = 30;
/** For how many milliseconds after each of these events the person is probably aiming at a row. */
const aiming = { touchstart: 2000, touchmove: 2000, pointerdown: quietMilliseconds, scroll: quietMilliseconds };

export interface Placement {
    /** Also those that were just ticked and have thereby joined a completed row. */
    items: readonly Item[];
    /**
     * Whether an item is shown among the completed ones. This is a new function whenever
     * items have moved.
     */
    isCompleted(item: Item): boolean;
    /** When an item came among the completed ones. Unticking it does not change its place there. */
    completedAt(item: Item): number | undefined;
    /** Moves these items to where they belong at once. */
    release(items: readonly ID[]): void;
}

export function usePlacement(current: readonly Item[]): Placement {
    /** Each item as it was when it got its place. */
    const placed = useRef(new Map<ID, Item>());
    const finger = useFinger();
    const heldSince = useRef<number | null>(null);
    const [moves, move] = useReducer((count: number) => count + 1, 0);
    const last = useRef(current);
    const items = useMemo(() => last.current = withJoined(current, last.current, finger.pressed), [current, moves]);

    useEffect(() => {
        // What an undo or somebody else has made wanted again must not stay out of sight.
        const back = items.filter(({ id, checked }) => !checked && placed.current.get(id)?.checked && !finger.pressed.has(id));
        if (back.length > 0) release(back.map(({ id }) => id));
        let held = 0;
        for (const item of items) {
            const known = placed.current.get(item.id);
            if (known === undefined) placed.current.set(item.id, item);
            else if (known.checked !== item.checked) held++;
        }
        if (held === 0) {
            heldSince.current = null;
            return;
        }
        const now = performance.now();
        heldSince.current ??= now;
        const settle = (due: number) => {
            const rest = finger.aimsUntil - Math.max(due, performance.now());
            if (rest > 0 && held <= heldMax) {
                const { aimsUntil } = finger;
                cancel = startTimer("placement", rest, () => settle(aimsUntil));
                return;
            }
            heldSince.current = null;
            finger.pressed.clear();
            for (const item of items) placed.current.set(item.id, item);
            flushSync(move);
        };
        const wait = held > heldMax ? 0 : Math.max(0, Math.min(quietMilliseconds, heldSince.current + heldMillisecondsMax - now));
        let cancel = startTimer("placement", wait, () => settle(now + wait));
        return () => cancel();
    }, [items]);

    const release = (ids: readonly ID[]) => {
        for (const id of ids) placed.current.delete(id);
        move();
    };
    return {
        items,
        isCompleted: useCallback((item: Item) => (placed.current.get(item.id) ?? item).checked, [moves]),
        completedAt: (item) => placed.current.get(item.id)?.updatedMilliseconds,
        release,
    };
}

function withJoined(now: readonly Item[], before: readonly Item[], pressed: Finger["pressed"]): readonly Item[] {
    let items = now;
    before.forEach((item, place) => {
        const joined = pressed.has(item.id) && follow(now, item);
        if (!joined || !joined.checked || joined.id === item.id || !before.some(({ id }) => id === joined.id)) return;
        items = [...items.slice(0, place), item.checked ? item : { ...item, checked: true }, ...items.slice(place)];
    });
    return items;
}

interface Finger {
    aimsUntil: number;
    /** The rows that it has pressed since they last moved. */
    pressed: Set<string | undefined>;
}

function useFinger(): Finger {
    const finger = useRef<Finger>({ aimsUntil: 0, pressed: new Set() }).current;
    useEffect(() => {
        const stopped = new AbortController();
        const options = { signal: stopped.signal, capture: true, passive: true };
        for (const [type, milliseconds] of Object.entries(aiming)) {
            addEventListener(type, () => finger.aimsUntil = Math.max(finger.aimsUntil, performance.now() + milliseconds), options);
        }
        for (const type of ["pointerdown", "click", "keydown"]) {
            addEventListener(type, ({ target }) => {
                if (target instanceof Element) finger.pressed.add(target.closest<HTMLElement>("[data-key]")?.dataset.key);
            }, options);
        }
        return () => stopped.abort();
    }, [finger]);
    return finger;
}
