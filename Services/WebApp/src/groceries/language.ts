// Downloads the packs of the person's language and of those that their lists have.
import { track } from "../activity";
import { wasm } from "../core/listModule";
import { keepLanguages, language } from "../i18n/i18n";
import { versions } from "../i18n/index";
import { requestFile } from "../i18n/languages";
import { languagesWithPack, storedPack, storePack } from "../i18n/packFiles";
import { Catalogue, groceries } from "./catalogue";
import { packs } from "./packs";

const retryMilliseconds = 30_000;
const requests = new Map<string, Promise<void>>();
const failed = new Set<string>();

function apply(): void {
    packs.typist = language.get();
    if (wasm) packs.giveTo(wasm);
    groceries.set(new Catalogue(packs.typist));
}

/** A pack of another version serves until the current one has come. */
function restore(code: string): void {
    const { version, pack } = storedPack(code);
    if (pack) packs.loaded.set(code, pack);
    if (pack && version === versions[code]) requests.set(code, Promise.resolve());
}

async function download(code: string): Promise<void> {
    const pack = await storePack(code, await requestFile(code, "pack"));
    if (!pack) return void failed.add(code);
    packs.loaded.set(code, pack);
    void keepLanguages();
    apply();
}

function retry(): void {
    if (!navigator.onLine) return;
    for (const code of failed) requests.set(code, download(code));
    failed.clear();
}

export function followLanguage(): void {
    packs.request = (code) => {
        if (!requests.has(code) && languagesWithPack.includes(code)) requests.set(code, track("writing", download(code)));
        return requests.get(code) ?? Promise.resolve();
    };
    const follow = (): void => {
        if (!packs.loaded.has(language.get())) restore(language.get());
        apply();
        void packs.request(packs.typist);
    };
    languagesWithPack.forEach(restore);
    for (const code of packs.loaded.keys()) void packs.request(code);
    language.subscribe(follow);
    follow();
    addEventListener("online", retry);
    setInterval(retry, retryMilliseconds);
}
