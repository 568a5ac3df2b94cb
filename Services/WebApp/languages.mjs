// Makes the files that a browser downloads for a language. src/i18n/languages.ts has their addresses.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { builtInOf, codesIn, messagesOf, readFile } from "../../Shared/Languages/folders.mjs";

/** @type {(content: string | Uint8Array) => string} */
export const hash = (content) => createHash("sha256").update(content).digest("hex").slice(0, 10);

/** @type {(text: string, folder: string, assets: string) => import("./src/i18n/i18n").GuideBlock} */
function guideBlock(text, folder, assets) {
    const [, alt, path] = text.match(/^!\[(.*)\]\((.*)\)$/) ?? [];
    if (path) {
        const png = readFileSync(join(folder, path));
        const file = `${basename(path, ".png")}-${hash(png)}.png`;
        writeFileSync(join(assets, file), png);
        return { kind: "picture", text: alt, picture: { file, width: png.readUInt32BE(16), height: png.readUInt32BE(20) } };
    }
    const kind = { "#": "title", "##": "heading", "-": "list" }[text.split(" ")[0]] ?? "paragraph";
    return { kind, text: text.replace(/^(##?|-) /gm, "") };
}

/** @type {(root: string) => typeof import("./src/i18n/index").details} */
export const detailsOf = (root) => Object.fromEntries(codesIn(root).map((code) => {
    const { name, status } = readFile(root, code, "language");
    return [code, [name, status]];
}));

/**
 * Writes the messages, the log-in forms and the pack for the rules. Returns the hash in their names.
 * @type {(root: string, code: string, forms: string[], assets: string) => string}
 */
export function writeLanguage(root, code, forms, assets) {
    const messages = messagesOf(root, code);
    const keys = Object.keys(messages).sort();
    const folder = join(root, existsSync(join(root, code, "guide.md")) ? code : "en");
    const guide = readFileSync(join(folder, "guide.md"), "utf8").replaceAll("\r", "").trim().split(/\n\n+/).map((text) => guideBlock(text, folder, assets));
    // The modules embed all of English, and all but the groceries of the other built-in languages.
    const packed = builtInOf(root).includes(code) ? ["groceries"] : ["groceries", "aisles", "words", "imports"];
    const files = {
        // Keys and texts compress better apart.
        messages: [keys, keys.map((key) => messages[key]), guide],
        ...code !== "en" && { forms, pack: Object.fromEntries(packed.map((name) => [name, readFile(root, code, name)])) },
    };
    const version = hash(JSON.stringify(files));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(assets, `${code}-${name}-${version}.json`), JSON.stringify(content));
    return version;
}
