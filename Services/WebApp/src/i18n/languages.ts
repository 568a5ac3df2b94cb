// The languages of the app, and which one it begins with. The page needs this before React comes.
import { remembered } from "../remember";
import ar from "./words/ar.json";
import de from "./words/de.json";
import en from "./words/en.json";
import pt from "./words/pt.json";

/** The files with the texts. */
export const files = { en, pt, de, ar };

export type Lang = keyof typeof files;

/** The language chosen before, else the browser's, else English. */
export function preferredLanguage(): Lang {
    const candidates = [remembered("language") ?? "", ...navigator.languages].map((tag) => tag.slice(0, 2));
    return candidates.find((tag): tag is Lang => tag in files) ?? "en";
}

/** Says in which language the page is, and in which direction it runs. */
export function markLanguage(lang: Lang): void {
    document.documentElement.lang = lang;
    document.documentElement.dir = lang === "ar" ? "rtl" : "ltr";
}
