// Import and export as the app calls them: the samples of Tests/Imports through files.wasm. The
// details of the formats are tested in Swift.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { WasmModule } from "../../Services/WebApp/src/core/wasmModule";
import { packs } from "../../Services/WebApp/src/groceries/packs";
import { Files, formats } from "../../Services/WebApp/src/io/files";
import { fileList, fileName, listDrafts } from "../../Services/WebApp/src/io/lists";
import { wholeModule } from "../../Services/WebApp/src/io/patch";
import "./withPacks.mjs";

// Node 20 decodes Windows-1252 as Latin-1, and so loses “€”, unless it is a stream.
globalThis.TextDecoder = class extends TextDecoder {
    decode(bytes) {
        return super.decode(bytes, { stream: true }) + super.decode();
    }
};

const file = (...path) => readFileSync(join(process.env.LARDER_ROOT, ...path));
const files = new Files(await WasmModule.load(await wholeModule(file(".build/wasm/larder.wasm"), file(".build/wasm/files.wasm")), "files"));
const words = JSON.parse(file("Shared/Languages/en/messages.json"));
const today = "2026-12-01";
const pasted = (text) => files.read(new TextEncoder().encode(text), "", today);

/** Amounts count by their meaning. */
function measured(amount, unit) {
    const smaller = { kg: "g", l: "ml" }[unit];
    return smaller ? { amount: amount * 1000, unit: smaller } : { amount, unit };
}

/** An item with the keys that the samples judge. */
function judged({ name, target, unit, checked, due, note, category }, wanted) {
    const all = { name, ...measured(target ?? null, unit ?? null), checked: checked ?? false, due: due ?? null, note: note ?? null, category: category ?? null };
    return Object.fromEntries(Object.keys(wanted).map((key) => [key, all[key]]));
}

const samples = ["Tests/Imports", "Tests/Imports/handmade", "Tests/Imports/outlines"]
    .flatMap((folder) => Object.entries(JSON.parse(file(folder, "expected.json"))).map((sample) => [folder, ...sample]));

for (const [folder, name, { lists, refusal }] of samples) {
    test(`${name} is ${lists ? "read" : "refused"}`, async () => {
        const reading = await files.read(file(folder, name), name, today);
        if (!lists) {
            assert.deepEqual(reading.lists, []);
            const message = words[`import.problem.${reading.problem.code}`];
            return assert.ok(refusal.some((word) => message.includes(word)), message);
        }
        if (reading.problem?.code === "open_quote" && refusal) return assert.deepEqual(reading.lists, []);
        assert.equal(reading.problem, undefined);
        assert.equal(reading.lists.length, lists.length);
        for (const [index, list] of lists.entries()) {
            const found = reading.lists[index];
            if (list.name) assert.equal(found.name, list.name);
            assert.deepEqual(found.items.map(({ name }) => name).sort(), list.items.map(({ name }) => name).sort());
            for (const item of list.items) {
                const wanted = { ...item, ..."amount" in item && measured(item.amount, item.unit) };
                assert.deepEqual(judged(found.items.find(({ name }) => name === item.name), wanted), wanted);
            }
        }
    });
}

const wishes = [
    { id: "1".repeat(32), name: "apples", target: 2, acquired: 1, unit: "kg", category: "Fruit", note: "the red ones", due: "2027-03-02", repeat: "P2W" },
    { id: "2".repeat(32), name: "milk", checked: true, target: null, acquired: 0, unit: null, category: null, note: null },
];
const shops = [{ id: "0".repeat(32), name: null, aisles: ["Fruit", "Dairy"] }, { id: "ab".repeat(16), name: "Corner shop", aisles: ["Dairy"] }];
const market = fileList({ name: "Market", wishes, shops, members: [{ user: "2", name: "ana", role: "owner", isMe: true }] }, { archived: true, pinned: false });

test("the lists of the app come back from every format", async () => {
    for (const format of formats) {
        const { lists } = await pasted(files.write([market, { ...market, name: "Trip" }], format, today));
        const found = lists.map(({ name, items }) => [name, items.map(({ name, target, checked }) => [name, target, checked]).sort()]);
        assert.deepEqual(found, ["Market", "Trip"].map((name) => [name, [["apples", 2, undefined], ["milk", undefined, true]]]), format);
    }
});

test("JSON keeps the shops of a list and where it is, and tells who shares it", async () => {
    const text = files.write([market], "json", today);
    assert.deepEqual(JSON.parse(text).members, [{ name: "ana", role: "owner" }]);
    const [draft] = listDrafts((await pasted(text)).lists, "", "Imported");
    assert.deepEqual([draft.name, draft.archived, draft.pinned, draft.shops], ["Market", true, undefined, shops]);
});

test("a file that is not UTF-8 is converted from the chosen character set, or else from that of the language", async () => {
    const read = async (bytes, options) => {
        const { lists, notices, problem } = await files.read(Uint8Array.from(bytes), "a.txt", today, options);
        return problem?.code ?? [lists[0].items[0].name, ...notices.map(({ value }) => value)];
    };
    assert.deepEqual(await read([0x74, 0xe8]), ["tè", "windows-1252"]);
    assert.deepEqual(await read([0xce, 0xc8, 0xd2], { encoding: "windows-1256" }), ["خبز"]);
    assert.deepEqual(await read([0xff, 0xfe, 0x4b, 0, 0xe4, 0], { encoding: "windows-1250" }), ["Kä"]);
    assert.equal(await read([0x74, 0xe8], { encoding: "utf-8" }), "bad_encoding");
    packs.typist = "pl";
    assert.deepEqual(await read([0x6d, 0xb9, 0x6b, 0x61]), ["mąka", "windows-1250"]);
    packs.typist = "en";
});

test("a workbook whose packed bytes are damaged makes nothing", async () => {
    const bytes = file("Tests/Imports/week.xlsx");
    const sheet = bytes.indexOf("xl/worksheets/sheet1.xml") + 40;
    const { lists, problem } = await files.read(bytes.fill(0xff, sheet, sheet + 40), "week.xlsx", today);
    assert.deepEqual([lists, problem.code], [[], "damaged"]);
});

test("every problem and notice of the module has words", () => {
    const codes = [...String(file("Shared/Reading/ListFiles/Remark.swift")).matchAll(/^\s*case (\w+)(?: = "(\w+)")?$/gm)].map(([, name, raw]) => raw ?? name);
    const said = Object.keys(words).flatMap((key) => /^import\.(?:problem|notice)\.(\w+)$/.exec(key)?.[1] ?? []);
    assert.deepEqual(said.sort(), codes.sort());
});

test("a list that a file does not name is called after the file", () => {
    const names = (file) => listDrafts([{ name: "Trip", items: [] }, { items: [] }, { line: 3, items: [] }], file, "Imported").map(({ name }) => name);
    assert.deepEqual(names("week 2.1.csv"), ["Trip", "week 2.1", "week 2.1 3"]);
    assert.deepEqual(names(".shopping_list.json"), ["Trip", "shopping_list", "shopping_list 3"]);
    assert.deepEqual(names(""), ["Trip", "Imported", "Imported 3"]);
});

test("names of files have nothing that a file system refuses", () => {
    assert.equal(fileName("a/b\\c:*?\"<>|\u0000d", "csv"), "a b c d.csv");
    assert.equal(fileName("...", "json"), "list.json");
    assert.equal(fileName("", "markdown"), "list.md");
});
