// The folders of languages, their check, and the rules with packs loaded.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { wasm } from "../../Services/WebApp/src/core/listModule";
import { rules } from "../../Services/WebApp/src/core/rules";
import { Catalogue } from "../../Services/WebApp/src/groceries/catalogue";
import { packs } from "../../Services/WebApp/src/groceries/packs";
import { checkLanguages } from "../../Shared/Languages/check.mjs";
import { builtInOf, codesIn, messagesOf, readFile } from "../../Shared/Languages/folders.mjs";
import { useLanguages } from "./withPacks.mjs";
import "./withRules.mjs";

const root = join(process.env.LARDER_ROOT, "Shared/Languages");
const [codes, today] = [codesIn(root), "2027-01-02"];
const listed = (name, language, checked = false) => ({ name, checked, category: null, wishes: [{ wish: { language } }] });

/** A copy of the folders with one more language, which has the plural forms of Polish. */
function withLanguage(context, files) {
    const copy = mkdtempSync(join(tmpdir(), "larder-languages-"));
    context.after(() => rmSync(copy, { recursive: true }));
    cpSync(root, copy, { recursive: true });
    mkdirSync(join(copy, "pl-ZZ"));
    for (const [name, content] of Object.entries({ language: { name: "Test", direction: "ltr", status: "unreviewed" }, ...files })) {
        writeFileSync(join(copy, "pl-ZZ", `${name}.json`), typeof content === "string" ? content : JSON.stringify(content));
    }
    return copy;
}

test("all folders pass the check", () => assert.deepEqual(checkLanguages(root).problems, []));

test("a partial translation passes, and falls back to English", (context) => {
    const copy = withLanguage(context, { messages: { "common.save": "S", "common.close": "", items: { one: "a", few: "{count} b", many: "{count} c" } } });
    assert.deepEqual(checkLanguages(copy).problems, []);
    const messages = messagesOf(copy, "pl-ZZ");
    assert.deepEqual(["common.save", "common.close", "common.cancel", "items.other"].map((key) => messages[key]), ["S", "Close", "Cancel", "{count} c"]);
});

for (const [files, problem] of [
    [{ messages: "{" }, /pl-ZZ.messages.json/],
    [{ messages: '{"common.save": "a", "items": {}, "common.save" : "b"}' }, /“common.save” is there twice/],
    [{ groceries: '{"goods": {"apples": "}", "\\u0061pples": "b"}}' }, /“apples” is there twice/],
    [{ message: {} }, /the files are/],
    [{ messages: { "add.listedAs": "{nazwa}" } }, /placeholders of English: {name}/],
    [{ messages: { items: { one: "a", many: "{count}" } } }, /lacks the plural form “few”/],
    [{ messages: { nothing: "a" } }, /not a key of English/],
    [{ groceries: { goods: { apples: "a", pears: "a" } } }, /apples and of pears/],
    [{ groceries: { goods: { apples: 1 } } }, /must hold strings/],
    [{ aisles: { pets: "Fish" } }, /names the aisle fish in en/],
    [{ words: { units: { tablespoons: "a" } } }, /unit “tablespoons”/],
    [{ stored: { forms: ["pepper|peppers"] } }, /“peppers” is in use/],
    [{ stored: { symbols: ["x=g"] } }, /not a known key/],
]) {
    test(`the check refuses ${JSON.stringify(files)}`, (context) => assert.match(checkLanguages(withLanguage(context, files)).problems.join(), problem));
}

test("Polish has the plural form for each number", () => {
    const [messages, forms] = [messagesOf(root, "pl"), new Intl.PluralRules("pl")];
    const words = (key, counts) => counts.map((count) => messages[`${key}.${forms.select(count)}`].split(" ").pop()).join(" ");
    assert.equal(words("items", [1, 2, 5, 12, 21, 22, 0]), "element elementy elementów elementów elementów elementy elementów");
    assert.equal(words("unit.clove", [1, 2, 5, 1.5]), "ząbek ząbki ząbków ząbka");
});

for (const code of ["fr", "es", "it", "nl", "pl"]) {
    test(`${code}: the guide names the app's buttons, and each unit is read as it is shown`, () => {
        const [messages, guide] = [messagesOf(root, code), readFileSync(join(root, code, "guide.md"), "utf8")];
        for (const key of ["lists.share", "join.register", "guest.openLink", "list.shopShort", "sync.synced", "settings.title", "password.new"]) {
            assert.ok(guide.includes(`**${messages[key]}**`), key);
        }
        useLanguages(code);
        for (const key of Object.keys(messages).filter((key) => key.startsWith("unit."))) {
            assert.deepEqual(rules.line(`1 ${messages[key]} abc`, today), { name: "abc", target: 1, unit: key.split(".")[1] });
        }
    });
}

test("rows and things are the same whichever packs are loaded", () => {
    const wishes = codes.filter((code) => !builtInOf(root).includes(code)).flatMap((code) => [
        ...(readFile(root, code, "stored").forms ?? []).flatMap((line) => line.split("|")).map((name) => ({ name })),
        ...Object.values(readFile(root, code, "words").units ?? {}).flatMap((line) => line.split(" ")).map((unit) => unit.replaceAll("_", " "))
            .flatMap((unit) => [{ name: `½ ${unit} di abc` }, { name: "abc", target: 2, unit }]),
    ]).map((wish, index) => ({ ...wish, id: (index + 1).toString(16).padStart(32, "0") }));
    const meaning = () => [rules.rows(wishes, today), rules.things(wishes.map(({ name }) => name))];
    useLanguages("en");
    const alone = meaning();
    assert.ok(alone[0].length > 100 && alone[0].length < wishes.length);
    for (const code of codes) {
        useLanguages(code, ...codes);
        assert.deepEqual(meaning(), alone, code);
    }
});

test("a missing or damaged pack leaves a line as typed", () => {
    useLanguages("fr");
    const line = "une pincée de sel demain";
    assert.deepEqual(rules.line(line, today), { name: "sel", target: 1, unit: "pinch", due: "2027-01-03" });
    for (const pack of [{}, [], 7, { words: { units: { "": 1, "-9*": "x" }, "dates.synonyms": { "": "sel" } }, groceries: { goods: [1], suffixes: "/" } }]) {
        packs.loaded.set("fr", pack);
        packs.giveTo(wasm);
        assert.deepEqual([rules.line(line, today), new Catalogue("fr").find("lait")], [{ name: line }, null]);
    }
});

test("an item has the picture of its own language for every reader", () => {
    for (const reader of ["en", "de", "fr"]) {
        useLanguages(reader, "de", "fr");
        const goods = [listed("raisins", "fr"), listed("raisins"), listed("Milch"), listed("milk")].map((item) => new Catalogue(reader).findListed(item).key);
        assert.deepEqual(goods, ["grapes", "raisins", "milk", "milk"], reader);
    }
});

test("a good is listed if it is open in another language, and the names say no more", () => {
    useLanguages("de");
    const items = [listed("milk"), listed("eggs", undefined, true), listed("apples for the horse")];
    assert.deepEqual(["Milch", "milk", "Eier", "Äpfel"].map((name) => new Catalogue("de").listedAs(name, items)), ["milk", undefined, undefined, undefined]);
});

test("a common good's whole name suggests that name first", () => {
    for (const code of codes) {
        useLanguages(code);
        const catalogue = new Catalogue(code);
        assert.deepEqual(catalogue.common.map((name) => catalogue.suggest(name)[0]), catalogue.common, code);
    }
});
