// Shows the list of a link for anyone, read-only, while the app is still being downloaded. It is a part
// of first.ts, so it has neither React nor the words of a language.
import { addressOf } from "./base";
import { handOverLink, type EarlyLink } from "./earlyLink";
import type { SessionAnswer } from "./model/account/gateway";
import { remember, remembered } from "./remember";

/** The path of larder.wasm, which the build fills in. */
declare const MODULE: string;

interface Row {
    text: string;
    category: string | null;
    note: string | null;
    checked: boolean;
    resting: boolean;
}

interface List {
    name: string;
    trashed: boolean;
    rows: Row[];
}

/** About 200 items. A longer list would hold up the app by more than two seconds on a slow connection. */
const bytesMax = 128_000;
const timeoutMilliseconds = 20_000;
const retryMilliseconds = 2_000;
const loadsMax = 5;

/** How often this tab has loaded a link without getting to its list. */
const loads = (): number => Number(remembered("linkLoads", "sessionStorage"));

/** Whether the tab is reloaded in the middle of a first visit. */
export const isPreviewUnfinished = (): boolean => loads() > 0;

export function previewLink(token: string): void {
    remember("linkLoads", String(loads() + 1), "sessionStorage");
    const app = document.getElementById("app")!;
    const address = location.href;
    const preview = element("main", "link-preview");
    const session = ask<SessionAnswer>("/v1/guests", {
        method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ token }),
    });
    // Every screen of the app has a heading, except while it waits. One that says why the app cannot
    // go on keeps the link's address, and the preview stays below it.
    const hasScreen = (): boolean => app.querySelector("h1") !== null;
    const isOver = (): boolean => hasScreen() && location.href !== address;
    const taken = new Promise<void>((resolve) => {
        const observer = new MutationObserver(() => {
            if (hasScreen()) resolve();
            if (!isOver()) return;
            remember("linkLoads", "0", "sessionStorage");
            preview.remove();
            observer.disconnect();
        });
        observer.observe(app, { childList: true, subtree: true });
    });
    let isReloading = false;
    const onScriptFailure = (): void => {
        const mayReload = loads() > 0 && loads() < loadsMax;
        if (isReloading || !mayReload) return;
        isReloading = true;
        void reloadWhenReachable(isOver);
    };
    const link: EarlyLink = { token, session, taken, onScriptFailure };
    handOverLink(link);
    document.querySelector("script[type=module]")!.addEventListener("error", onScriptFailure);

    void session.then(async (guest) => {
        const headers = { Authorization: `Bearer ${guest?.accessToken}` };
        const list = guest?.guest && await ask<List>(`/v1/lists/${guest.guest.list}`, { headers });
        // From here on it fills the pauses between the app's scripts. If it fails, the app asks again.
        if (guest && link.module === undefined) link.module = fetch(addressOf(MODULE)).catch(() => null);
        if (!list || list.trashed || hasScreen()) return;
        preview.append(element("span", "spinner"), element("h1", "", list.name), ...groups(list.rows));
        app.after(preview);
    });
}

/** Browsers do not fetch a module again that has failed, so only a new page can go on. */
async function reloadWhenReachable(isOver: () => boolean): Promise<void> {
    do await new Promise((resolve) => setTimeout(resolve, retryMilliseconds));
    while (!await isReachable());
    if (!isOver()) location.reload();
}

function isReachable(): Promise<boolean> {
    return fetch(addressOf("/"), { method: "HEAD", cache: "no-store" }).then(({ ok }) => ok, () => false);
}

/** Null after any failure. The app meets the same one, and has the words for it. */
async function ask<Answer>(path: string, init: RequestInit): Promise<Answer | null> {
    const controller = new AbortController();
    setTimeout(() => controller.abort(), timeoutMilliseconds);
    try {
        const response = await fetch(addressOf(path), { ...init, signal: controller.signal, cache: "no-store", redirect: "error" });
        const reader = response.body!.getReader();
        const parts: Uint8Array[] = [];
        let bytes = 0;
        // A proxy that compresses sends no length.
        for (let part = await reader.read(); part.value; part = await reader.read()) {
            parts.push(part.value);
            bytes += part.value.length;
            if (Math.max(bytes, Number(response.headers.get("Content-Length"))) > bytesMax) await reader.cancel();
        }
        return response.ok ? await new Response(new Blob(parts)).json() as Answer : null;
    } catch (error) {
        console.debug("No preview of the list:", error);
        return null;
    }
}

/** The open rows by their categories, and then the others. */
function groups(rows: Row[]): HTMLElement[] {
    const isOpen = (row: Row): boolean => !row.checked && !row.resting;
    const open = rows.filter(isOpen);
    const categories = [...new Set(open.map((row) => row.category))];
    return [
        ...categories.flatMap((category) => [
            ...category ? [element("h2", "", category)] : [],
            listOf(open.filter((row) => row.category === category), "span"),
        ]),
        listOf(rows.filter((row) => !isOpen(row)), "s"),
    ];
}

function listOf(rows: Row[], textElement: "span" | "s"): HTMLElement {
    const list = element("ul");
    for (const row of rows) {
        const line = element("li");
        line.dir = "auto";
        line.append(element(textElement, "", row.text));
        if (row.note) line.append(element("small", "", row.note));
        list.append(line);
    }
    return list;
}

function element(name: string, className = "", textContent = ""): HTMLElement {
    return Object.assign(document.createElement(name), { className, textContent });
}
