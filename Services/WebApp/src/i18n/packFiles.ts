// The packs of languages are kept in local storage, which also works without a service worker.
import { remember, remembered } from "../remember";
import { versions } from "./index";
import type { Lang } from "./languages";

/** The WebAssembly modules embed the pack of English. */
export const languagesWithPack = Object.keys(versions).filter((code) => code !== "en");

export const hasStoredPack = (code: Lang): boolean => remembered(`pack.${code}`) !== null;

export function storedPack(code: Lang): { version?: string; pack?: object } {
    try {
        return JSON.parse(remembered(`pack.${code}`) ?? "{}") ?? {};
    } catch (error) {
        console.warn(`The stored words of “${code}” are damaged:`, error);
        return {};
    }
}

/** Returns the pack, or null if the response holds none. */
export async function storePack(code: Lang, response: Response | null): Promise<object | null> {
    const pack: object | null = response?.ok ? await response.json().catch(() => null) : null;
    if (pack) remember(`pack.${code}`, JSON.stringify({ version: versions[code], pack }));
    return pack;
}
