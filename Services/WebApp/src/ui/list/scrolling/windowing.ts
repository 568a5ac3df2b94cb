// Calculates which rows of a long list are in the page: those near the visible area and some that
// must stay. Spacers take the place of the others. Pure.

/** The measured heights of rows, by their keys. */
export class Heights {
    private readonly measured = new Map<string, number>();

    /** Returns whether the height has changed. */
    set(key: string, height: number): boolean {
        const known = this.measured.get(key);
        if (known !== undefined && Math.abs(known - height) < 0.5) return false;
        this.measured.set(key, height);
        return true;
    }

    get(key: string): number | undefined {
        return this.measured.get(key);
    }

    clear(): void {
        this.measured.clear();
    }
}

/** The top of each row, and at the end the bottom of the last one. */
export function tops(heights: readonly number[]): Float64Array {
    const result = new Float64Array(heights.length + 1);
    for (let index = 0; index < heights.length; index++) result[index + 1] = result[index] + heights[index];
    return result;
}

/** The index of the row at `y`, or of the nearest one. */
export function rowAt(tops: Float64Array, y: number): number {
    let low = 0;
    let high = Math.max(0, tops.length - 2);
    while (low < high) {
        const middle = (low + high + 1) >> 1;
        if (tops[middle] <= y) low = middle;
        else high = middle - 1;
    }
    return low;
}

export type Segment = { kind: "rows"; first: number; last: number } | { kind: "spacer"; first: number; height: number };

/** The rows from `first` to `last` and the `kept` ones, with spacers in place of the others. */
export function segments(tops: Float64Array, first: number, last: number, kept: readonly number[]): Segment[] {
    const count = tops.length - 1;
    const ranges: [number, number][] = [[first, Math.min(last, count - 1)]];
    for (const index of kept) if (index >= 0 && index < count && (index < first || index > last)) ranges.push([index, index]);
    ranges.sort(([a], [b]) => a - b);
    const result: Segment[] = [];
    let next = 0;
    for (const [from, to] of ranges) {
        if (to < from) continue;
        if (from > next) result.push({ kind: "spacer", first: next, height: tops[from] - tops[next] });
        if (to >= next) result.push({ kind: "rows", first: Math.max(from, next), last: to });
        next = Math.max(next, to + 1);
    }
    if (next < count) result.push({ kind: "spacer", first: next, height: tops[count] - tops[next] });
    return result;
}
