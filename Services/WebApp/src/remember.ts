// Small settings that are stored in this browser by name. If it keeps no data, reading gives null
// and writing does nothing.
import { ownName } from "./base";

const key = (name: string) => ownName(`larder.${name}`);

export function remembered(name: string): string | null {
    try { return localStorage.getItem(key(name)); } catch { return null; }
}

export function remember(name: string, value: string): void {
    try { localStorage.setItem(key(name), value); } catch { /* not here */ }
}
