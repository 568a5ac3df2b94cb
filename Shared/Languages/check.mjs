// The checks of scripts/check-languages. README.md describes the files.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { builtInOf, codesIn, isTranslated, readFile } from "./folders.mjs";

/**
 * @typedef {Record<string, any>} Content
 * @typedef {object} Context
 * @property {string} code
 * @property {boolean} isBuiltIn
 * @property {(code: string, name: string) => Content} read
 * @property {(name: string) => Content[]} builtIn that file of each built-in language
 * @property {string[]} earlier the languages that go before this one
 * @property {(isRight: unknown, problem: string) => boolean} expect
 * @typedef {(file: Content, context: Context) => void} Check
 */

/** @type {(value: unknown) => string} */
const typeOf = (value) => Array.isArray(value) ? "array" : value === null ? "null" : typeof value;
/** @type {(text: string) => string} */
const fold = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
/** @type {(line: string) => string[]} Without pictures and signs, in lower case. */
const namesIn = (line) => line.split(",").map((name) => name.replace(/^[^\p{L}\d]+/u, "").trim().toLowerCase()).filter(Boolean);
/** @type {(text: string) => string[]} */
const placeholders = (text) => [...new Set(text.match(/\{[^{}]*\}|[{}]/g))].sort();
/** @type {(file: Content) => [key: string, line: string][]} */
const goodsIn = (file) => [...Object.entries(file.goods ?? {}), ...Object.values(file.localGoods ?? {}).flat().map((line) => [line, line])];

/** @type {(file: Content, model: Content, context: Context) => boolean} Whether it has only the model's keys and types. */
function hasShape(file, model, { expect }) {
    return Object.entries(file).map(([key, value]) => expect(Object.hasOwn(model, key), `“${key}” is not a known key`)
        && expect(typeOf(value) === typeOf(model[key]), `“${key}” must be of the type ${typeOf(model[key])}`)
        && expect(typeof value !== "object" || Object.values(value).flat().every((text) => typeof text === "string"), `“${key}” must hold strings`)).every(Boolean);
}

/** @type {Check} */
function language(file, context) {
    const { expect, code } = context;
    hasShape(file, { name: "", direction: "", status: "", markers: "", clock: 24, codePage: "" }, context);
    expect([undefined, 12, 24].includes(file.clock), "“clock” is 12 or 24");
    expect(file.name, "“name” is missing");
    expect(context.earlier.every((other) => context.read(other, "language").name !== file.name), `another language is called “${file.name}”`);
    expect(["ltr", "rtl"].includes(file.direction), "“direction” is ltr or rtl");
    expect(code === "en" || ["unreviewed", "model-made", "reviewed"].includes(file.status), "“status” is unreviewed, model-made or reviewed");
}

/** @type {(name: string) => Check} */
const messages = (name) => (file, { code, read, expect }) => {
    const [english, rules] = [read("en", name), new Intl.PluralRules(code)];
    const forms = Array.from({ length: 200 }, (_, index) => rules.select(index + 1));
    // Weblate tells forms by their position, and has none for fractions.
    const needed = rules.resolvedOptions().pluralCategories.filter((form) => form !== "other" || forms.includes(form));
    for (const [key, message] of Object.entries(file)) {
        if (!expect(Object.hasOwn(english, key), `“${key}” is not a key of English`) || message === "") continue;
        const isPlural = typeof english[key] !== "string";
        const texts = isPlural && typeOf(message) === "object" ? message : { other: message };
        if (!expect(Object.values(texts).every((text) => typeof text === "string"), `“${key}” must be a string`) || !isTranslated(message)) continue;
        const wanted = placeholders(english[key].other ?? english[key]);
        for (const [form, text] of Object.entries(texts).filter(([, text]) => text)) {
            expect(rules.resolvedOptions().pluralCategories.includes(form), `“${key}”: this language has no plural form “${form}”`);
            // A form for a single number may spell it out.
            const counts = (name) => name !== "{count}" || !isPlural || forms.filter((each) => each === form).length > 1;
            const allowed = [wanted, placeholders(english[key][form] ?? wanted.join())].map((names) => names.filter(counts).join());
            expect(allowed.includes(placeholders(text).filter(counts).join()), `“${key}” must have the placeholders of English: ${wanted.join(" ") || "none"}`);
        }
        for (const form of isPlural ? needed : []) expect(texts[form], `“${key}” lacks the plural form “${form}”`);
    }
};

/** @type {Check} */
function aisles(file, context) {
    if (!hasShape(file, context.read("en", "aisles"), context)) return;
    const known = new Map();
    for (const code of [...context.earlier, context.code]) {
        for (const [key, line] of Object.entries(context.read(code, "aisles"))) {
            for (const name of namesIn(String(line))) {
                const [other, where] = known.get(fold(name)) ?? [key, code];
                context.expect(code !== context.code || other === key, `“${name}” names the aisle ${other} in ${where}`);
                known.set(fold(name), [other, where]);
            }
        }
    }
}

/** @type {Check} */
function groceries(file, context) {
    const { read, expect } = context;
    const shared = read(".", "goods");
    const keys = Object.assign({}, ...Object.values(shared));
    if (!expect(!Object.keys(file).some((key) => key in keys), "the names go inside “goods”")) return;
    if (!hasShape(file, { ...read("en", "groceries"), localGoods: {} }, context)) return;
    hasShape(file.goods ?? {}, keys, context);
    hasShape(file.localGoods ?? {}, Object.fromEntries(Object.keys(shared).map((key) => [key, []])), context);
    for (const rule of file.suffixes?.match(/\S+/g) ?? []) expect(/^[^/]+\/[^/]*$/.test(rule), `“${rule}” is not of the form ending/replacement`);
    const seen = new Map();
    for (const [key, line] of goodsIn(file)) {
        expect(!/[;|]/.test(line), `“${key}”: commas separate the names`);
        for (const name of namesIn(String(line))) {
            expect(!seen.has(name), `“${name}” is a name of ${seen.get(name)} and of ${key}`);
            seen.set(name, key);
        }
    }
}

/** @type {(name: string, more?: Content) => Check} */
const wordLists = (name, more) => (file, context) => {
    const model = Object.assign({}, ...context.builtIn(name), more);
    if (!hasShape(file, model, context)) return;
    for (const [key, value] of Object.entries(file)) {
        if (Array.isArray(value)) context.expect(value.length === model[key].length, `“${key}” must have ${model[key].length} strings`);
    }
    const { symbols, measures, packages } = context.read("en", "stored");
    const units = [...symbols, ...measures, ...packages].map((entry) => entry.split(/[|= ]/)[0]);
    for (const [key, spellings] of Object.entries(file.units ?? {})) {
        const isOwn = key.split("|").every((form) => String(spellings).split(" ").includes(form));
        context.expect(isOwn || units.includes(key.replace(/^[1-9]\d{0,5}\*/, "")), `the unit “${key}” is neither in en/stored.json nor among its own spellings`);
    }
};

/** @type {(lines: string[]) => string[]} All singulars and plurals. */
function expandPlurals(lines) {
    let endings = [];
    return lines.join(" ").toLowerCase().split(" ").flatMap((entry) => {
        if (entry.includes("/")) endings = entry.split("/");
        const stem = entry.replace(/^[=-]/, "").replaceAll("_", " ");
        return entry.includes("/") ? [] : stem.includes("|") ? stem.split("|") : endings.map((ending) => stem + ending);
    });
}

/** @type {Check} A language must not change which thing a name of another one is. */
function stored(file, context) {
    const { read, builtIn, earlier, code, expect } = context;
    if (context.isBuiltIn || !hasShape(file, { forms: [], preparations: "", preparationFillers: "", degreesAndTimes: "" }, context)) return;
    const reserved = [...builtIn("groceries").flatMap(goodsIn).flatMap(([, line]) => namesIn(line)), ...builtIn("stored").flatMap(({ plurals }) => expandPlurals(plurals))];
    const firstForms = new Map(reserved.map((name) => [name, name]));
    for (const each of [...earlier, code]) {
        for (const line of [read(each, "stored").forms ?? []].flat()) {
            const forms = String(line).toLowerCase().split("|");
            for (const form of forms) {
                const first = firstForms.get(form) ?? forms[0];
                expect(each !== code || first === forms[0], `“${line}”: “${form}” is in use already. Begin with “${first}”, or leave it out`);
                firstForms.set(form, first);
            }
        }
    }
}

const checks = {
    language, messages: messages("messages"), notifications: messages("notifications"), aisles, groceries,
    words: wordLists("words", { units: {} }), imports: wordLists("imports"), stored,
};

/** @type {(folder: string) => string[]} */
function guideProblems(folder) {
    if (!existsSync(join(folder, "guide.md"))) return [];
    const text = readFileSync(join(folder, "guide.md"), "utf8");
    const missing = [...text.matchAll(/^!\[.*\]\((.*)\)/gm)].filter(([, path]) => !path.endsWith(".png") || !existsSync(join(folder, path)));
    return [...text.startsWith("# ") ? [] : ["it must begin with “# ” and a title"], ...missing.map(([, path]) => `there is no PNG picture ${path}`)];
}

/** @type {(root: string) => string[]} What keeps the files from being read. */
function folderProblems(root) {
    return readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isDirectory() && entry.name !== "Plugin").flatMap(({ name: code }) => {
        const names = readdirSync(join(root, code)).filter((name) => name.endsWith(".json")).map((name) => name.slice(0, -5));
        if (!/^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2})?$/.test(code)) return [`${code}: a folder is named by a language tag, such as sv or pt-BR`];
        if (!names.includes("language")) return [`${code}: language.json is missing`];
        return names.flatMap((name) => {
            if (!Object.hasOwn(checks, name)) return [`${code}/${name}.json: the files are ${Object.keys(checks).join(", ")}`];
            try {
                return typeOf(readFile(root, code, name)) === "object" ? [] : [`${code}/${name}.json: it must be a JSON object`];
            } catch (error) {
                return [error.message];
            }
        });
    });
}

/** @type {(root: string) => { summary: string[], problems: string[] }} */
export function checkLanguages(root) {
    const problems = folderProblems(root);
    if (problems.length > 0) return { summary: [], problems };
    const [builtIn, read] = [builtInOf(root), (code, name) => readFile(root, code, name)];
    const codes = [...new Set([...builtIn, ...codesIn(root)])];
    const summary = codes.map((code, index) => {
        const context = { code, read, isBuiltIn: builtIn.includes(code), earlier: codes.slice(0, index), builtIn: (name) => builtIn.map((each) => read(each, name)) };
        for (const [name, check] of Object.entries(checks)) {
            const expect = (isRight, problem) => {
                if (!isRight) problems.push(`${code}/${name}.json: ${problem}`);
                return Boolean(isRight);
            };
            check(read(code, name), { ...context, expect });
        }
        problems.push(...guideProblems(join(root, code)).map((problem) => `${code}/guide.md: ${problem}`));
        const share = (pick) => [code, "en"].map((each) => Object.values(pick(each) ?? {}).filter(isTranslated).length).join(" of ");
        return `${code}: ${share((each) => read(each, "messages"))} messages, ${share((each) => read(each, "groceries").goods)} groceries`;
    });
    return { summary, problems: [...new Set(problems)] };
}
