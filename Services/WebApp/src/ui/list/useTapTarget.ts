// Gives a tap or click to the control at which it was aimed. The browser gives it to whatever is there
// when it ends, which is another row if the list has changed in between.
import { useEffect } from "react";
import { Aim } from "./aim";
import type { ListWindow } from "./useWindow";

interface Press {
    control: Element | null;
    /** Where the control was, if the press began on it. */
    top?: number;
    checked?: string | null;
    x: number;
    y: number;
}

/** A mouse that has moved further was taken off the control on purpose. */
const slipMax = 24;

export function useTapTarget({ container, anchor }: ListWindow): void {
    useEffect(() => {
        const list = container.current!;
        const aim = new Aim(list);
        anchor.onChange = aim.noteChange.bind(aim);
        let press: Press | null = null;
        const begin = ({ target, clientX: x, clientY: y }: PointerEvent): void => {
            press = null;
            if (!(target instanceof Element) || !list.contains(target)) return;
            const control = aim.press(target, x, y);
            const top = control?.contains(target) ? control.getBoundingClientRect().top : undefined;
            press = { control, top, checked: control?.getAttribute("aria-checked"), x, y };
        };
        const click = (event: MouseEvent): void => {
            if (!press || event.detail === 0) return;
            const { control, top, checked, x, y } = press;
            press = null;
            if (Math.hypot(event.clientX - x, event.clientY - y) > slipMax) return;
            // If somebody else has just ticked the item, this tap must not untick it.
            const stands = control?.isConnected && control.getAttribute("aria-checked") === checked;
            const isUnmoved = event.target !== list && control?.getBoundingClientRect().top === top;
            if (stands && (isUnmoved || control.contains(event.target as Node))) return;
            event.preventDefault();
            event.stopPropagation();
            if (stands) control.dispatchEvent(new PointerEvent("click", event));
        };
        const stopped = new AbortController();
        const options = { signal: stopped.signal, capture: true };
        addEventListener("pointerdown", begin, options);
        addEventListener("click", click, options);
        return () => stopped.abort();
    }, [container, anchor]);
}
