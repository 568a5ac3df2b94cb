// Moves the focus between rows. The Tab key reaches one row, arrow keys go from there to the
// others. When rows change, `focusAfter` says which has it. Only keys scroll to the focus.
import { useLayoutEffect, useRef, useState } from "react";
import type { FocusEvent, RefObject } from "react";
import { focusAfter } from "../scrolling/anchoring";
import type { Row } from "../rows/rows";

/** The controls of a row that can have the focus, named by their `data-col`. */
export type Column = "check" | "name" | "minus" | "amount" | "plus" | "handle";

export interface RowFocus {
    /** The key of the row that the Tab key reaches. */
    current: string | null;
    onFocus(event: FocusEvent): void;
    onBlur(event: FocusEvent): void;
    /** Moves the focus by this many rows, past headings that cannot have it. */
    step(by: number): void;
    focus(index: number, column?: string): void;
}

const hasControls = (row: Row): boolean => row.kind !== "group";

export function useRowFocus(container: RefObject<HTMLElement>, rows: readonly Row[], canFocus = hasControls): RowFocus {
    const [current, setCurrent] = useState<string | null>(null);
    const place = useRef<{ key: string; column: string } | null>(null);
    const wanted = useRef(false);
    /** How to focus the row that should get the focus, while it is not in the page yet. */
    const awaited = useRef<FocusOptions | null>(null);
    const drawn = useRef(rows);

    const shown = rows.some((row) => row.key === current && canFocus(row)) ? current : rows.find(canFocus)?.key ?? null;
    const give = (key: string, column: string, options: FocusOptions): void => {
        place.current = { key, column };
        wanted.current = true;
        setCurrent(key);
        awaited.current = focusIn(container.current, key, column, options) ? null : options;
    };
    const focus = (index: number, column = place.current?.column ?? "check"): void => {
        if (rows[index]) give(rows[index].key, column, {});
    };

    useLayoutEffect(() => {
        const [list, before] = [container.current, drawn.current];
        drawn.current = rows;
        if (!place.current || !wanted.current || !list) return;
        const { key, column } = place.current;
        if (awaited.current && focusIn(list, key, column, awaited.current)) awaited.current = null;
        const isInside = list.contains(document.activeElement);
        if (!isInside && document.activeElement !== document.body && document.activeElement !== null) {
            wanted.current = false;
            return;
        }
        const next = before === rows ? key : focusAfter(key, before.filter(canFocus), rows.filter(canFocus));
        if (next !== undefined && next !== key) give(next, column, { preventScroll: true });
        else if (!isInside) focusIn(list, key, column, { preventScroll: true });
    });

    return {
        current: shown, focus,
        onFocus(event) {
            const target = event.target as HTMLElement;
            const key = target.closest<HTMLElement>("[data-key]")?.dataset.key;
            if (!key) return;
            const column = target.closest<HTMLElement>("[data-col]")?.dataset.col ?? "name";
            place.current = { key, column };
            wanted.current = true;
            setCurrent(key);
        },
        onBlur(event) {
            if (event.target.isConnected && document.hasFocus()) wanted.current = event.relatedTarget === null && wanted.current;
        },
        step(by) {
            const wanted = Math.max(0, Math.min(rows.length - 1, rows.findIndex((row) => row.key === shown) + by));
            for (const direction of [Math.sign(by), -Math.sign(by)]) {
                let index = wanted;
                while (rows[index] && !canFocus(rows[index])) index += direction;
                if (rows[index]) return focus(index);
            }
        },
    };
}

function focusIn(list: HTMLElement | null, key: string, column: string, options: FocusOptions): boolean {
    const row = list?.querySelector(`[data-key="${CSS.escape(key)}"]`);
    const same = row?.querySelector<HTMLElement>(`[data-col="${column}"]:not(:disabled)`);
    // A phone hides handles, minus and plus.
    const control = same?.offsetParent ? same : row?.querySelector<HTMLElement>("[data-col]:not(:disabled), input");
    control?.focus(options);
    return control != null;
}
