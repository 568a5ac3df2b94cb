// The service worker's copy of the app. Each version has a cache of its own, and is installed only
// once that has everything which this device needs without a network.
import { addressOf, ownName, pathOf } from "./base";
import { versions } from "./i18n/index";
import { usedLanguages } from "./i18n/usedLanguages";

/** The paths that every device stores, each with the first four bytes of its SHA-256. */
declare const ASSETS: Record<string, number>;
declare const VERSION: string;

const prefix = ownName("larder-");
const name = prefix + VERSION;
const checksums = ASSETS;
const assets = Object.keys(checksums);

export const modulePath = assets.find((path) => /\/larder-.+\.wasm$/.test(path))!;

/** Such a file never changes, so any version's copy of it will do. */
const hasHash = (path: string): boolean => path.startsWith("/assets/");

export const isAppFile = (path: string): boolean => assets.includes(path) || hasHash(path) || /^\/icon-.+\.png$/.test(path);

/** The modules embed the pack of English. */
function languageFiles(code: string): string[] {
    const kinds = code === "en" ? ["messages"] : ["messages", "pack"];
    return kinds.map((kind) => `/assets/${code}-${kind}-${versions[code]}.json`);
}

/** A proxy may cut a file short, or answer with its log-in or maintenance page, and still with status 200. */
async function isWhole(path: string, response: Response): Promise<boolean> {
    if (response.status !== 200 || response.redirected) return false;
    if (path.endsWith(".json")) return response.clone().json().then(() => true, () => false);
    // An operator may have replaced the icon or the manifest.
    const hasChecksum = hasHash(path) && path in checksums;
    if (!hasChecksum) return !response.headers.get("content-type")?.includes("html");
    const digest = await crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer());
    return new DataView(digest).getUint32(0) === checksums[path];
}

function stored(path: string): Promise<Response | undefined> {
    return caches.match(addressOf(path), hasHash(path) ? {} : { cacheName: name });
}

/** Throws unless all files are stored. The next attempt fetches only those that are missing. */
export async function storeVersion(isUpdate: boolean): Promise<void> {
    const page = await fetchPage();
    const used = await usedLanguages() ?? Object.keys(versions);
    // English stands in for a language that is first chosen while the update waits.
    if (isUpdate) used.push("en");
    const languages = Object.keys(versions).filter((code) => used.includes(code));
    const cache = await caches.open(name);
    const paths = [...assets, ...languages.flatMap(languageFiles)];
    const downloads = paths.map(async (path) => cache.put(addressOf(path), await fetchFile(path)));
    await Promise.allSettled(downloads);
    await Promise.all(downloads);
    await cache.put(addressOf("/"), page);
}

/** Caches can be cleared while the worker stays. The page is stored last, so it stands for all files. */
export async function restoreVersion(): Promise<void> {
    if (!await stored("/")) await storeVersion(false);
}

async function fetchPage(): Promise<Response> {
    const page = await fetch(addressOf("/"), { cache: "reload", redirect: "error" });
    const html = await page.clone().text();
    const isOurs = html.match(/\/assets\/[\w.-]+/g)?.every((path) => assets.includes(path));
    if (!isOurs || !html.includes("</html>")) throw new Error("The page is not of this version.");
    return page;
}

async function fetchFile(path: string): Promise<Response> {
    if (hasHash(path)) {
        const cached = await stored(path) ?? await fetch(addressOf(path));
        if (await isWhole(path, cached)) return cached;
    }
    const response = await fetch(addressOf(path), { cache: "reload" });
    if (!await isWhole(path, response)) throw new Error(`${path} is not available.`);
    return response;
}

/** Other languages and pictures are stored when they are first asked for. */
export async function answer(path: string, request: Request): Promise<Response> {
    const cache = await caches.open(name);
    const known = await cache.match(addressOf(path)) ?? await stored(path);
    if (known) return known;
    const response = await fetch(request);
    if (isAppFile(path) && await isWhole(path, response)) await cache.put(addressOf(path), response.clone()).catch(console.warn);
    return response;
}

/** Keeps their pictures, and the files of languages that have not changed. Caches are listed in the order of their creation. */
export async function removeOlderVersions(): Promise<void> {
    const cache = await caches.open(name);
    const names = (await caches.keys()).filter((key) => key.startsWith(prefix));
    const current = Object.keys(versions).flatMap(languageFiles);
    for (const older of names.slice(0, names.indexOf(name))) {
        const before = await caches.open(older);
        for (const request of await before.keys()) {
            const path = pathOf(new URL(request.url));
            const isStillUsed = path.endsWith(".png") || current.includes(path);
            const response = isStillUsed && await before.match(request);
            if (response) await cache.put(request, response);
        }
        await caches.delete(older);
    }
}
