// Small settings that are stored in this browser by name. If it keeps no data, reading gives null
// and writing does nothing.
import { ownName } from "./base";

/** For all tabs and for good, or for this tab while it is open. */
type Area = "localStorage" | "sessionStorage";

const key = (name: string) => ownName(`larder.${name}`);

export function remembered(name: string, area: Area = "localStorage"): string | null {
    try { return globalThis[area].getItem(key(name)); } catch { return null; }
}

export function remember(name: string, value: string, area: Area = "localStorage"): void {
    try { globalThis[area].setItem(key(name), value); } catch { /* not here */ }
}
