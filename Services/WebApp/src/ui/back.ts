// Makes Back close the topmost dialog, sheet or menu. Each open one has an entry in the browser's
// history, with the address of the screen below it.
//
// Closing one in another way leaves its entry there, spent: going back takes time, and would undo or
// cancel a navigation that begins meanwhile. The next layer or screen takes a spent entry over, and
// Back passes it.
import { closeLayers, layers } from "./kit/layers";

/** The state of an entry. That of a screen has none until something has been opened over it. */
interface Entry {
    /** The same for a screen's entry and those of its layers. */
    visit: number;
    depth: number;
}

let shown: Entry | null = history.state;
/** By visit, how far the screen was scrolled when it was left. */
const scrolled = new Map<number, number>();

layers.subscribe(() => {
    while ((shown?.depth ?? 0) < layers.get().length) {
        if (!shown) history.replaceState(shown = { visit: Math.random(), depth: 0 }, "");
        // Otherwise closing a layer would scroll to where the screen was when the entry was made.
        history.scrollRestoration = "manual";
        history.pushState(shown = { ...shown, depth: shown.depth + 1 }, "");
    }
});

addEventListener("popstate", () => {
    const [left, now] = [shown, history.state as Entry | null];
    shown = now;
    if (left && now?.visit === left.visit) {
        if (now.depth >= left.depth) return;
        if (layers.get().length > 0) closeLayers(left.depth - now.depth);
        else history.go(-now.depth - 1);
        return;
    }
    if (left) scrolled.set(left.visit, scrollY);
    closeLayers(Infinity);
    if (now) requestAnimationFrame(() => scrollTo(0, scrolled.get(now.visit) ?? 0));
});

/** Gives another screen its entry. */
export function enter(address: string, replaces: boolean): void {
    if (shown) scrolled.set(shown.visit, scrollY);
    history[replaces || shown?.depth ? "replaceState" : "pushState"](null, "", address);
    history.scrollRestoration = "auto";
    shown = null;
    closeLayers(Infinity);
}
