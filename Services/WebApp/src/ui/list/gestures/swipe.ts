// Decides what a swipe over a row does. Distances are positive in the direction of reading. Pure.

export type Swipe = "check" | "remove";

const distanceMax = 140;
const distanceShare = 0.36;
const flingDistanceMin = 40;
const flingVelocity = 0.55;

/** Whether a movement is a swipe, and not a tap or scrolling. */
export const isSideways = (x: number, y: number) => Math.abs(x) > 10 && Math.abs(x) > Math.abs(y) * 1.5;

/** What happens if the row is let go now. `velocity` is in pixels per millisecond. */
export function swipeOutcome(distance: number, velocity: number, width: number): Swipe | null {
    const far = Math.abs(distance) >= Math.min(distanceMax, width * distanceShare);
    const flung = Math.abs(distance) >= flingDistanceMin && Math.abs(velocity) >= flingVelocity && Math.sign(velocity) === Math.sign(distance);
    const turnedBack = Math.abs(velocity) >= flingVelocity && Math.sign(velocity) !== Math.sign(distance);
    if (turnedBack || !(far || flung)) return null;
    return distance > 0 ? "check" : "remove";
}
