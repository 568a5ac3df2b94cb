// Hooks for what the browser reports: media queries, keys, and the passing of time.
import { useEffect, useMemo, useRef } from "react";
import { createStore, useStore } from "./store";

export function useMedia(query: string): boolean {
    const store = useMemo(() => {
        const media = matchMedia(query);
        return {
            get: () => media.matches,
            subscribe(onChange: () => void) {
                media.addEventListener("change", onChange);
                return () => media.removeEventListener("change", onChange);
            },
        };
    }, [query]);
    return useStore(store);
}

/**
 * Calls `handler` when a key is pressed, such as "?", "n", "Delete", "mod+z" or "mod+shift+z".
 * "mod" is Control, or Command on a Mac. Keys are ignored while somebody types in a field, or while
 * a dialog or a menu is open.
 */
export function useHotkey(combo: string, handler: (event: KeyboardEvent) => void): void {
    const latest = useRef(handler);
    latest.current = handler;
    useEffect(() => {
        const onKey = (event: KeyboardEvent) => {
            if (event.defaultPrevented || !isCombo(event, combo)) return;
            if (isTyping(event.target) && !isEmptyFor(combo, event.target)) return;
            if (document.querySelector("dialog[open], .menu")) return;
            event.preventDefault();
            latest.current(event);
        };
        addEventListener("keydown", onKey);
        return () => removeEventListener("keydown", onKey);
    }, [combo]);
}

function isCombo(event: KeyboardEvent, combo: string): boolean {
    const parts = combo.split("+");
    const key = parts.pop()!;
    if (event.key.toLowerCase() !== key.toLowerCase()) return false;
    if (parts.includes("mod") !== (event.ctrlKey || event.metaKey) || event.altKey !== parts.includes("alt")) return false;
    return key === "?" || event.shiftKey === parts.includes("shift");
}

/**
 * Whether undo and redo work although a field has the focus. They do in the box that adds items
 * while it is empty, because there is no typing to undo.
 */
function isEmptyFor(combo: string, target: EventTarget | null): boolean {
    return combo.endsWith("+z") && target instanceof HTMLInputElement && target.value === "" && "add" in target.dataset;
}

export function isTyping(target: EventTarget | null): boolean {
    if (!(target instanceof HTMLElement)) return false;
    if (target instanceof HTMLInputElement) return !["checkbox", "radio", "button", "submit", "range", "file"].includes(target.type);
    return target.isContentEditable || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement;
}

/** Whether any field on the page holds text. */
export function hasTypedText(): boolean {
    const fields = [...document.querySelectorAll<HTMLInputElement>("input:read-write, textarea:read-write")];
    return fields.some((field) => isTyping(field) && field.value !== "");
}

const minute = createStore(0);
setInterval(() => minute.set(minute.get() + 1), 30_000);

/** Renders the component again every half a minute, so that "2 minutes ago" stays true. */
export function useMinute(): void {
    useStore(minute);
}
