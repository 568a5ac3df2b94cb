// Whole documents for the golden vectors. The app's module merges them; checks.wasm does what the app never asks for.
import { webcrypto } from "node:crypto";
import { readFileSync } from "node:fs";
import process from "node:process";
import { Writer } from "../../Services/WebApp/src/core/bytes";
import { readViews, writeEntries, writeKey } from "../../Services/WebApp/src/core/forms";
import { loadModule, mergeDelta } from "../../Services/WebApp/src/core/listModule";
import { WasmModule } from "../../Services/WebApp/src/core/wasmModule";

globalThis.crypto ??= webcrypto; // Node 18

export const built = `${process.env.LARDER_ROOT}/.build/wasm`;
await loadModule(readFileSync(`${built}/larder.wasm`));
const checks = await WasmModule.load(readFileSync(`${built}/checks.wasm`), "checks");
const packed = ({ kind, context, entries }) => writeEntries(new Writer().byte(kind).counted(context), entries);

export const merge = (document, delta) => Object.assign(document, mergeDelta(document.kind, document.context, document.entries, delta));
export const open = (kind, context = new Uint8Array(), entries = []) => merge({ kind, context, entries }, new Uint8Array());
export const decode = (bytes) => ({ kind: bytes[1], ...readViews(checks.call(0, new Writer().raw(bytes))) });
export const encode = (document) => checks.call(1, packed(document)).rest();
export const deltaSince = (document, context) => checks.call(2, packed(document).counted(context)).rest();
export const positionBetween = (left, right, { replica, counter }) => checks.call(4, new Writer().counted(left).counted(right).hex(replica).varint(counter)).rest();

export function operate(document, key, { replica, counter }, intent, time) {
    const delta = checks.call(3, writeKey(packed(document), key).hex(replica).varint(counter).varint(time).raw(intent)).rest();
    merge(document, delta);
    return { time, delta };
}

/** Null removes the entry. */
export function encodeIntent(changes) {
    if (!changes) return new Uint8Array();
    const writer = new Writer().varint(changes.length);
    for (const { field, set, target, amount } of changes) {
        writer.byte([set, target, amount].findIndex((given) => given !== undefined)).varint(field);
        if (set === undefined) writer.signed(target ?? amount);
        else if (typeof set === "bigint") writer.byte(3).signed(set);
        else if (typeof set === "string") writer.byte(4).string(set);
        else if (set instanceof Uint8Array) writer.byte(5).counted(set);
        else writer.byte([null, false, true].indexOf(set));
    }
    return writer.done();
}
