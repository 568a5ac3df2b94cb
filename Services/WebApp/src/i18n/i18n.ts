// The app's texts in the chosen language, and numbers and dates as that language writes them.
import { ModelError } from "../model/types";
import type { Store } from "../model/types";
import { remember, remembered } from "../remember";
import { createStore } from "../store";
import { versions } from "./index";
import { directionOf, markLanguage, preferredLanguage, requestFile } from "./languages";
import type { Lang } from "./languages";
import { hasStoredPack, languagesWithPack, storePack } from "./packFiles";
import { recordUsedLanguages } from "./usedLanguages";

export type { Lang };
export type Params = Record<string, string | number>;

export interface GuideBlock {
    kind: "title" | "heading" | "paragraph" | "list" | "picture";
    /** A list has a line for each entry. Between `**` it is bold. */
    text: string;
    /** The file of a picture, and its size in pixels. */
    picture?: { file: string; width: number; height: number };
}

/** The guide for the household. Empty if only the texts of a release up to 0.4.0 are at hand. */
export let guide: readonly GuideBlock[] = [];

const chosen = createStore<Lang>("en");
let messages: Record<string, string> = {};
/** Formatters that every row of a long list uses. They are made once for each language. */
let numbers: Intl.NumberFormat, plurals: Intl.PluralRules, names: Intl.Collator;

export const language: Store<Lang> = chosen;

/**
 * The text for `key`; the build has put English where a language has none. Numbers in `params` are
 * formatted for the language.
 */
export function t(key: string, params: Params = {}): string {
    return (messages[key] ?? key).replace(/\{(\w+)\}/g, (whole, name: string) => {
        const value = params[name];
        return value === undefined ? whole : typeof value === "number" ? formatNumber(value) : isolate(value);
    });
}

/**
 * Isolates text that runs in the other direction, so that it does not reorder the
 * sentence around it.
 */
function isolate(text: string): string {
    const foreign = direction() === "rtl" ? /\p{Script=Latin}/u : /[\u0590-\u08ff]/;
    return foreign.test(text) ? `\u2068${text}\u2069` : text;
}

/** The plural form of `key` that fits `count`. The text can use the number as `{count}`. */
export function plural(key: string, count: number, params: Params = {}): string {
    const form = `${key}.${plurals.select(count)}`;
    return t(form in messages ? form : `${key}.other`, { count, ...params });
}

export function has(key: string): boolean {
    return key in messages;
}

/** A stored unit in the reader's words, if it is an English one. `number` is as in `Said`: "2", "1½" or "2–3". */
export function unitWord(unit: string, number: string | number): string {
    const key = [unit, unit.replace(/s$/, ""), unit.replace(/es$/, "")].find((name) => has(`unit.${name}.other`));
    if (!key || chosen.get() === "en") return unit;
    const last = String(number).split("–").pop()!;
    const count = Number(last) || (parseInt(last) || 0) + 0.5;
    // Half a cup is singular, unless the language has more forms than those two.
    return plural(`unit.${key}`, count < 1 && plurals.select(3) !== "few" ? 1 : count);
}

export function direction(): "ltr" | "rtl" {
    return directionOf(chosen.get());
}

let lastRequested: Lang | undefined;

/**
 * Fetches the texts and the pack of a language, then switches to it. Throws and changes nothing if they cannot be fetched.
 * An upgraded server has only the files of its own version; then the choice takes effect with the app's update.
 */
export async function setLanguage(lang: Lang): Promise<"changed" | "needsUpdate" | "superseded"> {
    lastRequested = lang;
    const needsPack = languagesWithPack.includes(lang) && !hasStoredPack(lang);
    const [response, packResponse] = await Promise.all([requestFile(lang, "messages"), needsPack ? requestFile(lang, "pack") : null]);
    const texts = await readTexts(response);
    const hasPack = !needsPack || await storePack(lang, packResponse) !== null;
    if (lang !== lastRequested) return "superseded";
    const isOutdated = response?.status === 404 || packResponse?.status === 404;
    if (isOutdated) {
        remember("language", lang);
        await keepLanguages();
        return "needsUpdate";
    }
    if (!texts || !hasPack) throw new ModelError("offline", `The words of “${lang}” cannot be had.`);
    remember("language", lang);
    switchTo(lang, texts);
    return "changed";
}

export async function loadLanguage(): Promise<void> {
    const lang = preferredLanguage();
    const texts = await fetchTexts(lang);
    if (texts) switchTo(lang, texts);
    else await useStoredWords();
}

/** Has updates bring the texts that are shown or preferred, and every language whose pack this device has fetched. */
export function keepLanguages(): Promise<void> {
    const isUsed = (code: Lang): boolean => code === chosen.get() || code === preferredLanguage() || hasStoredPack(code);
    return recordUsedLanguages(Object.keys(versions).filter(isUsed));
}

interface Texts { words: Record<string, string>; blocks: GuideBlock[] }

/**
 * Uses the texts of the last visit. They are needed when the network is gone and the service worker
 * lacks the preferred language. They may be of an older version, so English fills their gaps.
 */
async function useStoredWords(): Promise<void> {
    const { lang = "en", ...stored } = JSON.parse(remembered("words") ?? "{}") as Partial<Texts> & { lang?: Lang };
    const [current, english] = await Promise.all([lang, "en"].map(fetchTexts));
    const { words, blocks } = current ?? stored;
    guide = blocks ?? english?.blocks ?? [];
    useWords(lang, { ...english?.words, ...words });
}

const fetchTexts = (lang: Lang): Promise<Texts | null> => requestFile(lang, "messages").then(readTexts);

async function readTexts(response: Response | null): Promise<Texts | null> {
    const file: unknown = response?.ok && await response.json().catch(() => null);
    if (!Array.isArray(file)) return null;
    const [keys, texts, blocks] = file as [string[], string[], GuideBlock[]];
    return { words: Object.fromEntries(keys.map((key, index) => [key, texts[index]])), blocks };
}

function switchTo(lang: Lang, texts: Texts): void {
    guide = texts.blocks;
    useWords(lang, texts.words);
    remember("words", JSON.stringify({ lang, ...texts }));
    void keepLanguages();
}

export function useWords(lang: Lang, words: Record<string, string>): void {
    messages = words;
    markLanguage(lang);
    numbers = new Intl.NumberFormat(locale(lang), { maximumFractionDigits: 3 });
    plurals = new Intl.PluralRules(lang);
    names = new Intl.Collator(lang, { numeric: true });
    chosen.set(lang);
}

/** The language with the person's region, so that German in Switzerland has Swiss numbers. */
function locale(lang = chosen.get()): string {
    return navigator.languages.find((tag) => tag.split("-")[0] === lang) ?? lang;
}

export function formatNumber(value: number): string {
    return numbers.format(value);
}

/** Compares names by the rules of the language. "item 10" comes after "item 9". */
export function compareNames(a: string, b: string): number {
    return names.compare(a, b);
}

/** Formats a duration, such as "5 minutes". */
export function formatDuration(value: number, unit: "minute" | "day" | "week" | "month" | "year"): string {
    return new Intl.NumberFormat(locale(), { style: "unit", unit, unitDisplay: "long" }).format(value);
}

/** Says how many days away something is: "today", "tomorrow", "3 days ago". */
export function formatDays(away: number): string {
    return new Intl.RelativeTimeFormat(locale(), { numeric: "auto" }).format(away, "day");
}

/** "Monday and Thursday" */
export function formatList(parts: readonly string[]): string {
    return new Intl.ListFormat(locale()).format(parts);
}

export function formatBytes(bytes: number): string {
    const units = ["kilobyte", "megabyte", "gigabyte"];
    const power = Math.min(units.length, Math.max(1, Math.floor(Math.log10(Math.max(bytes, 1)) / 3)));
    const format = new Intl.NumberFormat(locale(), { style: "unit", unit: units[power - 1], maximumFractionDigits: 1 });
    return format.format(bytes / 1000 ** power);
}

export function formatDate(milliseconds: number, options: Intl.DateTimeFormatOptions = { dateStyle: "medium", timeStyle: "short" }): string {
    return new Intl.DateTimeFormat(locale(), options).format(milliseconds);
}

const steps: readonly [Intl.RelativeTimeFormatUnit, number][] = [["day", 86_400_000], ["hour", 3_600_000], ["minute", 60_000]];

/**
 * Formats a time relative to now, such as "5 minutes ago" or "yesterday"; as a date if it is more
 * than a week away.
 */
export function formatRelative(milliseconds: number, now = Date.now()): string {
    const away = milliseconds - now;
    if (Math.abs(away) > 7 * 86_400_000) return formatDate(milliseconds, { dateStyle: "medium" });
    const format = new Intl.RelativeTimeFormat(locale(), { numeric: "auto", style: "short" });
    const [unit, length] = steps.find(([, length]) => Math.abs(away) >= length) ?? ["second", Infinity];
    return format.format(Math.trunc(away / length) || 0, unit);
}
