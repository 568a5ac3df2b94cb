// Gives a tap or click to the control on which it began. The browser gives it to whatever is there
// when it ends, which is another row if the list has changed in between.
import { useEffect } from "react";
import type { RefObject } from "react";

interface Press {
    control: Element;
    top: number;
    checked: string | null;
    x: number;
    y: number;
}

/** A mouse that has moved further was taken off the control on purpose. */
const slipMax = 24;

export function useTapTarget(container: RefObject<HTMLElement>): void {
    useEffect(() => {
        let press: Press | null = null;
        const begin = ({ target, clientX: x, clientY: y }: PointerEvent): void => {
            press = null;
            if (!(target instanceof Element) || !container.current?.contains(target)) return;
            const control = target.closest("button") ?? target;
            press = { control, top: control.getBoundingClientRect().top, checked: control.getAttribute("aria-checked"), x, y };
        };
        const click = (event: MouseEvent): void => {
            if (!press || event.detail === 0) return;
            const { control, top, checked, x, y } = press;
            press = null;
            if (Math.hypot(event.clientX - x, event.clientY - y) > slipMax) return;
            // If somebody else has just ticked the item, this tap must not untick it.
            const isObsolete = !control.isConnected || control.getAttribute("aria-checked") !== checked;
            const misses = !control.contains(event.target as Node) && control.getBoundingClientRect().top !== top;
            if (!isObsolete && !misses) return;
            event.preventDefault();
            event.stopPropagation();
            if (!isObsolete) control.dispatchEvent(new PointerEvent("click", event));
        };
        const stopped = new AbortController();
        const options = { signal: stopped.signal, capture: true };
        addEventListener("pointerdown", begin, options);
        addEventListener("click", click, options);
        return () => stopped.abort();
    }, [container]);
}
