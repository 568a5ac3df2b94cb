// Decides what stays put when rows come, go or move: the view, the focus and a tap's target. Pure.
import type { Row } from "../rows/rows";

/** Where a row would be on the screen if nothing were scrolled. */
export interface Place {
    key: string;
    completed: boolean;
    checked: boolean;
    top: number;
    bottom: number;
}

export const isCompleted = (row: Row): boolean => row.kind === "item" && row.completed;

/**
 * How far to scroll so that the rows that were `seen` stay where they were. If they have moved by
 * different distances, the shortest counts. The view never follows a ticked or unticked row.
 */
export function shift(seen: readonly Place[], now: ReadonlyMap<string, Place>): number {
    const distances = seen.flatMap(({ key, completed, top }) => {
        const place = now.get(key);
        return place?.completed === completed ? [place.top - top] : [];
    });
    return distances.sort((a, b) => Math.abs(a) - Math.abs(b))[0] ?? 0;
}

/**
 * Whether a finger on its way to one of the rows that were `seen` would find something else there.
 * The tick of the row that it has `pressed` last is its own.
 */
export function misleads(seen: readonly Place[], now: ReadonlyMap<string, Place>, scrolledBy: number, pressed?: string): boolean {
    return seen.some(({ key, checked, top }) => {
        const place = now.get(key);
        return !place || Math.abs(place.top - scrolledBy - top) > 2 || place.checked !== checked && key !== pressed;
    });
}

/**
 * The row that has the focus after a change, if `key` had it before. A row that is gone, or has
 * moved to or from the completed ones, passes it to the next that has stayed, or else the previous.
 */
export function focusAfter(key: string, before: readonly Row[], now: readonly Row[]): string | undefined {
    const index = before.findIndex((row) => row.key === key);
    const same = now.find((row) => row.key === key);
    if (same && (index < 0 || isCompleted(same) === isCompleted(before[index]))) return key;
    const completed = new Map(now.map((row) => [row.key, isCompleted(row)]));
    const stayed = [...before.slice(index + 1), ...before.slice(0, index + 1).reverse()]
        .filter((row) => completed.get(row.key) === isCompleted(row));
    const beside = stayed.find((row) => row.kind === "item" && index >= 0 && row.completed === isCompleted(before[index]));
    return (beside ?? stayed[0] ?? same ?? now[0])?.key;
}
