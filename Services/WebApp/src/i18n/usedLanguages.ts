// The languages that this device uses. The page records them for the service worker, which cannot read local storage.
import { addressOf, ownName } from "../base";

const open = (): Promise<Cache> => caches.open(ownName("larder.languages"));

export async function recordUsedLanguages(codes: string[]): Promise<void> {
    if (!navigator.serviceWorker) return;
    try {
        const cache = await open();
        await cache.put(addressOf("/languages"), new Response(JSON.stringify(codes)));
    } catch (error) {
        console.warn("The next update may lack a language:", error);
    }
}

/** Undefined if no page has recorded them, as in releases up to 0.5.0. */
export async function usedLanguages(): Promise<string[] | undefined> {
    const cache = await open();
    const record = await cache.match(addressOf("/languages"));
    return record?.json();
}
