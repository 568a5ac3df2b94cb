// Makes larder.wasm and files.wasm of one module, so that browsers do not store the code twice that both need.
// larder.wasm is the module with a trap in place of each function that only files need. files.wasm has one custom
// section, with the bytes that src/io/patch.ts puts back: for each part, how many bytes to keep before it, how many to
// replace, and its length, as varints, followed by the parts.
//
// Usage: node split.mjs module.wasm module.wat folder
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { neededByApp, readModule } from "./module-text.mjs";

const [binaryPath, textPath, folder] = process.argv.slice(2);
const module = readFileSync(binaryPath);
const text = readModule(readFileSync(textPath, "utf8"));
const codeSection = 10;
/** A function's length, no locals, `unreachable` and `end`. */
const trap = Buffer.from([3, 0, 0x00, 0x0b]);

function varint(number) {
    const bytes = [];
    for (let rest = number; bytes.length === 0 || rest > 0; rest >>= 7) bytes.push(rest > 127 ? rest & 127 | 128 : rest);
    return Buffer.from(bytes);
}

function readVarint(start) {
    let value = 0;
    let end = start;
    do value += (module[end] & 127) * 128 ** (end - start); while (module[end++] > 127);
    return { value, end };
}

let section = 8;
while (module[section] !== codeSection) {
    const { value, end } = readVarint(section + 1);
    section = end + value;
}
const size = readVarint(section + 1);
const count = readVarint(size.end);
const needed = neededByApp(text);
const isNeeded = text.functions.map(({ name }) => needed.has(name));
if (isNeeded.length !== count.value) throw new Error(`the text has ${isNeeded.length} functions, and the module ${count.value}`);

/** The pieces of the module, each with what stands in its place in larder.wasm. */
const pieces = [{ whole: module.subarray(size.end, count.end) }];
let start = count.end;
for (const isKept of isNeeded) {
    const { value, end } = readVarint(start);
    pieces.push({ whole: module.subarray(start, end + value), short: isKept ? undefined : trap });
    start = end + value;
}
const shortSize = pieces.reduce((sum, { whole, short = whole }) => sum + short.length, 0);
pieces.unshift({ whole: module.subarray(0, section + 1) }, { whole: module.subarray(section + 1, size.end), short: varint(shortSize) });
pieces.push({ whole: module.subarray(start) });

const places = [];
let kept = 0;
for (const { whole, short } of pieces) {
    if (short) places.push(...[kept, short.length, whole.length].map(varint));
    kept = short ? 0 : kept + whole.length;
}
const parts = pieces.filter(({ short }) => short).map(({ whole }) => whole);
const patch = Buffer.concat([varint(0), varint(parts.length), ...places, ...parts]);
writeFileSync(join(folder, "larder.wasm"), Buffer.concat(pieces.map(({ whole, short = whole }) => short)));
writeFileSync(join(folder, "files.wasm"), Buffer.concat([module.subarray(0, 8), varint(0), varint(patch.length), patch]));
