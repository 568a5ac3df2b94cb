// Lets rows glide to a new place instead of jumping.
import { useLayoutEffect } from "react";
import { trackAnimation } from "../../../activity";
import { reducesMotion } from "./motion";
import type { Row } from "../rows/rows";
import type { ListWindow } from "../scrolling/useWindow";

/** Animates the rows that have moved on the screen, except for the one that is being dragged. */
export function useGlide({ container, anchor }: ListWindow, rows: readonly Row[], except: string | null): void {
    useLayoutEffect(() => {
        if (reducesMotion()) return;
        for (const [key, distance] of anchor.moves) {
            if (Math.abs(distance) <= 1 || Math.abs(distance) >= innerHeight || key === except) continue;
            trackAnimation(container.current?.querySelector(`[data-key="${CSS.escape(key)}"]`)?.animate(
                [{ transform: `translateY(${distance}px)` }, { transform: "none" }], { duration: 170, easing: "cubic-bezier(.2,.7,.3,1)" }));
        }
    }, [rows]);
}
