// Reads the folders of the languages, for the web app's build and for the checks.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** @typedef {Record<string, string | Record<string, string>>} Messages */

/** @type {(root: string) => string[]} English is first. */
export const codesIn = (root) => ["en", ...readdirSync(root).filter((code) => code !== "en" && existsSync(join(root, code, "language.json"))).sort()];

/** @type {(root: string) => string[]} */
export const builtInOf = (root) => readFileSync(join(root, "embed"), "utf8").match(/^built_in="(.*)"$/m)[1].split(" ");

/** @type {(json: string) => void} `JSON.parse` silently keeps the last of them. */
function refuseDuplicateKeys(json) {
    const open = [];
    for (const { 0: token, 1: string, 2: colon, index } of json.matchAll(/("(?:[^"\\]|\\.)*")(\s*:)?|[{}]/g)) {
        if (token === "{") open.push(new Set());
        if (token === "}") open.pop();
        if (!colon) continue;
        const key = JSON.parse(string);
        if (open.at(-1).has(key)) throw new Error(`“${key}” is there twice, again at position ${index}`);
        open.at(-1).add(key);
    }
}

/** @type {(root: string, code: string, name: string) => Record<string, any>} Empty if there is no such file. */
export function readFile(root, code, name) {
    const path = join(root, code, `${name}.json`);
    let text = "{}";
    try {
        if (existsSync(path)) text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(readFileSync(path));
        const content = JSON.parse(text);
        refuseDuplicateKeys(text);
        return content;
    } catch (error) {
        const reason = error.message.replace(/position (\d+).*/, (_, at) => `line ${text.slice(0, at).split("\n").length}`);
        throw new Error(`${code}/${name}.json: ${text.startsWith("\uFEFF") ? "save it without a byte order mark" : reason}`);
    }
}

/** @type {(message: Messages[string] | undefined) => boolean} Weblate writes empty strings for what is not. */
export const isTranslated = (message) => Object.values(message ?? "").some(Boolean);

/**
 * A language's messages, with English for the missing ones. Each plural form that differs from `other` has a key, such as `items.one`.
 * @type {(root: string, code: string) => Record<string, string>}
 */
export function messagesOf(root, code) {
    const own = readFile(root, code, "messages");
    return Object.fromEntries(Object.entries(readFile(root, "en", "messages")).flatMap(([key, english]) => {
        const message = isTranslated(own[key]) ? own[key] : english;
        if (typeof english === "string") return [[key, message]];
        const forms = Object.entries(typeof message === "string" ? { other: message } : message).filter(([, text]) => text);
        // Weblate has no form for the fractions of Polish.
        const other = message.other || forms.at(-1)[1];
        return [["other", other], ...forms.filter(([, text]) => text !== other)].map(([form, text]) => [`${key}.${form}`, text]);
    }));
}
