// The languages of the app, and which one it begins with. The page needs this before React comes.
import { assetAddress } from "../base";
import { remembered } from "../remember";
import { rightToLeft, versions } from "./index";

/** The name of a folder in Shared/Languages, such as "de" or "pt-BR". */
export type Lang = string;

export const fileAddress = (lang: Lang, name: "messages" | "forms" | "pack"): string => assetAddress(`${lang}-${name}-${versions[lang]}.json`);

/** Null without a network. */
export function requestFile(lang: Lang, name: "messages" | "pack"): Promise<Response | null> {
    return fetch(fileAddress(lang, name)).catch(() => null);
}

/** The language chosen before, else the browser's, else English. Another region's will do. */
export function preferredLanguage(): Lang {
    const [codes, base] = [Object.keys(versions), (tag: string): string => tag.split("-")[0]];
    return [remembered("language") ?? "", ...navigator.languages]
        .map((tag) => codes.find((code) => code.toLowerCase() === tag.toLowerCase()) ?? codes.find((code) => base(code) === base(tag)))
        .find(Boolean) ?? "en";
}

export const directionOf = (lang: Lang): "ltr" | "rtl" => rightToLeft.includes(lang) ? "rtl" : "ltr";

/** Says in which language the page is, and in which direction it runs. */
export function markLanguage(lang: Lang): void {
    document.documentElement.lang = lang;
    document.documentElement.dir = directionOf(lang);
}
