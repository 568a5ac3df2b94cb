// Gestures on rows for fingers and pens: a swipe ticks or removes an item, a long press selects it,
// and moving after a long press drags it. The handle can be dragged with a mouse too.
import { useEffect, useRef } from "react";
import type { RefObject } from "react";
import { RowGestures } from "./gestures";
import type { GestureHandlers } from "./gestures";

export function useGestures(container: RefObject<HTMLElement>, handlers: GestureHandlers): void {
    const latest = useRef(handlers);
    latest.current = handlers;
    useEffect(() => {
        if (!container.current) return;
        const gestures = new RowGestures(container.current, () => latest.current);
        return () => gestures.stop();
    }, [container]);
}
