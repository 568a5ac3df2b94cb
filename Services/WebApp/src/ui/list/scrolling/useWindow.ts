// Keeps only the rows near the visible area in the page, so that long lists stay fast. It works
// with any element that scrolls around the list.
import { createElement, useCallback, useLayoutEffect, useMemo, useReducer, useRef, useState } from "react";
import type { ReactNode, RefObject } from "react";
import { flushSync } from "react-dom";
import type { Row } from "../rows/rows";
import { ScrollAnchor } from "./scrollAnchor";
import type { Sight } from "./scrollAnchor";
import { useResumed } from "../adding/useResumed";
import { Heights, rowAt, segments, tops } from "./windowing";

const beyond = 900;
const slack = 350;

export interface ListWindow {
    container: RefObject<HTMLDivElement>;
    anchor: ScrollAnchor;
    /** The children of the list. They are one flat array, so a row keeps its element while it is in the page. */
    draw(drawRow: (row: Row, index: number) => ReactNode): ReactNode[];
    height(row: Row): number;
    /** Scrolls the row to about the middle of the screen, unless it is visible already. */
    reveal(index: number): void;
}

interface WindowOptions {
    /** The keys of rows that stay in the page wherever it is scrolled. */
    kept?: readonly (string | null)[];
    /** The name under which the scroll position survives a reload. */
    name?: string;
    /** The usual height of an item without a note. */
    itemHeight?: number;
}

/** The height that the styles give a row, until its real height has been measured. */
function estimate(row: Row, itemHeight: number): number {
    if (row.kind !== "item") return row.kind === "group" ? 44 : 60;
    return row.item.note === null ? itemHeight : 74;
}

export function useWindow(container: RefObject<HTMLDivElement>, rows: readonly Row[], { kept = [], name, itemHeight = 56 }: WindowOptions = {}): ListWindow {
    const resumed: Sight | undefined = useResumed(name, (): Sight => anchor.sight);
    const [anchor] = useState(() => new ScrollAnchor(resumed));
    useLayoutEffect(() => anchor.attach(container.current!), [anchor, container]);
    const [heights] = useState(() => new Heights());
    const [measured, remeasure] = useReducer((count: number) => count + 1, 0);
    const [band, setBand] = useState({ top: 0, bottom: 1200 });
    const latestBand = useRef(band);

    const height = useCallback((row: Row) => heights.get(row.key) ?? estimate(row, itemHeight), [heights, itemHeight]);
    const rowTops = useMemo(() => tops(rows.map(height)), [rows, height, measured]);

    const follow = useCallback((synchronously: boolean) => {
        const list = container.current;
        if (!list) return;
        const top = -list.getBoundingClientRect().top;
        const bottom = top + innerHeight;
        const known = latestBand.current;
        const covers = top - slack >= Math.max(known.top, -slack) && bottom + slack <= known.bottom;
        if (covers && known.bottom - known.top < 3 * (innerHeight + beyond)) return;
        latestBand.current = { top: Math.max(-slack, top - beyond), bottom: bottom + beyond };
        const update = () => setBand(latestBand.current);
        if (synchronously) flushSync(update);
        else update();
    }, [container]);

    useLayoutEffect(() => {
        follow(false);
        const onScroll = () => follow(true);
        addEventListener("scroll", onScroll, { capture: true, passive: true });
        addEventListener("resize", onScroll);
        return () => {
            removeEventListener("scroll", onScroll, { capture: true });
            removeEventListener("resize", onScroll);
        };
    }, [follow]);

    // The rows in sight stay too, however far a change pushes them, because the view follows them.
    const keptKeys = new Set([...kept, ...anchor.sight.seen.map(({ key }) => key)]);
    const keptIndexes = [...rows.keys()].filter((index) => keptKeys.has(rows[index].key));
    const inPage = segments(rowTops, rowAt(rowTops, band.top), rowAt(rowTops, band.bottom), keptIndexes);

    const drawn = useRef<readonly Row[]>([]);
    useLayoutEffect(() => {
        drawn.current = inPage.flatMap((segment) => segment.kind === "rows" ? rows.slice(segment.first, segment.last + 1) : []);
        if (anchor.hold(drawn.current)) follow(false);
    });
    useMeasuring(container, heights, remeasure, useCallback(() => {
        anchor.hold(drawn.current);
        follow(false);
    }, [anchor, follow]));

    return {
        container, anchor, height,
        reveal: (index) => anchor.reveal(rowTops[index]),
        draw: (drawRow) => inPage.flatMap((segment) => segment.kind === "spacer"
            ? [createElement("div", { key: `spacer ${segment.first}`, style: { blockSize: segment.height }, "aria-hidden": true })]
            : rows.slice(segment.first, segment.last + 1).map((row, index) => drawRow(row, segment.first + index))),
    };
}

/**
 * Measures the rows that are in the page. If the width of the list changes, all known
 * heights are discarded.
 */
function useMeasuring(container: RefObject<HTMLDivElement>, heights: Heights, remeasure: () => void, onResize: () => void) {
    const observer = useRef<ResizeObserver>();
    const observed = useRef(new WeakSet<Element>());
    const width = useRef(0);
    useLayoutEffect(() => {
        const list = container.current;
        if (!list) return;
        const watching = new ResizeObserver((entries) => {
            let isNews = false;
            for (const { target, borderBoxSize: [box] } of entries) {
                if (target === document.body) continue;
                if (target === list) {
                    if (width.current !== 0 && Math.abs(width.current - box.inlineSize) > 1) heights.clear();
                    width.current = box.inlineSize;
                } else if (target.isConnected) {
                    isNews = heights.set((target as HTMLElement).dataset.key ?? "", box.blockSize) || isNews;
                } else {
                    watching.unobserve(target);
                    observed.current.delete(target);
                }
            }
            if (isNews) remeasure();
            onResize();
        });
        observer.current = watching;
        observed.current = new WeakSet();
        watching.observe(list);
        watching.observe(document.body); // it grows with a notice above the list
        return () => watching.disconnect();
    }, [container, heights, remeasure, onResize]);
    useLayoutEffect(() => {
        for (const child of container.current?.children ?? []) {
            if (!(child as HTMLElement).dataset.key || observed.current.has(child)) continue;
            observed.current.add(child);
            observer.current?.observe(child);
        }
    });
}
