// The view and its choices stand in the address, after the #, so that Back and reloading work.
import { createStore } from "../src/store";

export type Params = Record<string, string | undefined>;

export function query(params: Params): string {
    const pairs = Object.entries(params).flatMap(([name, value]) => value ? [`${name}=${encodeURIComponent(value)}`] : []);
    return pairs.length > 0 ? `?${pairs.join("&")}` : "";
}

export const link = (view: string, params: Params = {}): string => `#${view}${query(params)}`;

export function go(view: string, params: Params): void {
    location.hash = link(view, params);
}

function read(): { view: string; params: Params } {
    const [view, search] = location.hash.slice(1).split("?");
    return { view: view || "overview", params: Object.fromEntries(new URLSearchParams(search)) };
}

export const route = createStore(read());
addEventListener("hashchange", () => route.set(read()));
