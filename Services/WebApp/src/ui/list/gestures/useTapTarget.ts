// Gives a tap or click to the control at which it was aimed. The browser gives it to whatever is there
// when it ends, which is another row if the list has changed in between.
import { useEffect } from "react";
import { Aim, aimedAt, isSameSpot } from "./aim";
import type { ListWindow } from "../scrolling/useWindow";

interface Press {
    down: PointerEvent;
    /** Where the control was, if the press began on it. */
    top?: number;
    checked?: string | null;
}

export function useTapTarget({ container, anchor }: Pick<ListWindow, "container" | "anchor">): void {
    useEffect(() => {
        const list = container.current!;
        const aim = new Aim(list);
        anchor.onChange = aim.noteChange.bind(aim);
        let press: Press | null = null;
        let tapped: PointerEvent | undefined;
        const begin = (down: PointerEvent): void => {
            const [target, last] = [down.target, tapped];
            [press, tapped] = [null, undefined];
            if (!(target instanceof Element) || !list.contains(target)) return;
            aim.press(down, last);
            const control = aimedAt(down);
            const top = control?.contains(target) ? control.getBoundingClientRect().top : undefined;
            press = { down, top, checked: control?.getAttribute("aria-checked") };
        };
        const click = (event: MouseEvent): void => {
            if (!press || event.detail === 0) return;
            const { down, top, checked } = press;
            press = null;
            if (!isSameSpot(event, down)) return;
            tapped = down;
            const control = aimedAt(down);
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
        // Not the window: automation cancels a click there if its row has moved, and then repeats it.
        document.addEventListener("pointerdown", begin, options);
        document.addEventListener("click", click, options);
        return () => stopped.abort();
    }, [container, anchor]);
}
