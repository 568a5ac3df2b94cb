// Downloads the packs of the person's language and of those that their lists have. They are kept in local
// storage, which also works without a service worker.
import { track } from "../activity";
import { wasm } from "../core/listModule";
import { keepLanguages, language } from "../i18n/i18n";
import { versions } from "../i18n/index";
import { fileAddress } from "../i18n/languages";
import { remember, remembered } from "../remember";
import { Catalogue, groceries } from "./catalogue";
import { packs } from "./packs";

const retryMilliseconds = 30_000;
const codes = Object.keys(versions).filter((code) => code !== "en");
const requests = new Map<string, Promise<void>>();
const failed = new Set<string>();

function apply(): void {
    packs.typist = language.get();
    if (wasm) packs.giveTo(wasm);
    groceries.set(new Catalogue(packs.typist));
}

/** A pack of another version serves until the current one has come. */
function restore(code: string): void {
    try {
        const { version, pack } = JSON.parse(remembered(`pack.${code}`) ?? "{}") as { version?: string; pack?: object };
        if (pack) packs.loaded.set(code, pack);
        if (pack && version === versions[code]) requests.set(code, Promise.resolve());
    } catch (error) {
        console.warn(`The stored words of “${code}” are damaged:`, error);
    }
}

async function download(code: string): Promise<void> {
    const pack: object | null = await fetch(fileAddress(code, "pack")).then((response) => response.ok ? response.json() : null).catch(() => null);
    if (!pack) return void failed.add(code);
    packs.loaded.set(code, pack);
    remember(`pack.${code}`, JSON.stringify({ version: versions[code], pack }));
    keepLanguages();
    apply();
}

function retry(): void {
    if (!navigator.onLine) return;
    for (const code of failed) requests.set(code, download(code));
    failed.clear();
}

export function followLanguage(): void {
    packs.request = (code) => {
        if (!requests.has(code) && codes.includes(code)) requests.set(code, track("writing", download(code)));
        return requests.get(code) ?? Promise.resolve();
    };
    const follow = (): void => {
        apply();
        void packs.request(packs.typist);
    };
    codes.forEach(restore);
    for (const code of packs.loaded.keys()) void packs.request(code);
    language.subscribe(follow);
    follow();
    addEventListener("online", retry);
    setInterval(retry, retryMilliseconds);
}
