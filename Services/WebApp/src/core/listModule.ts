// The module that merges, syncs and has the rules. Module/Exports.swift describes its calls. Ids and
// replicas are hexadecimal text, and the times of stamps are bigints.
import { Writer } from "./bytes";
import { readKey, readViews, writeEntries, type DocumentPart, type EntryState, type Key, type Kind } from "./forms";
import { moduleCalls as calls } from "./generated";
import { WasmModule } from "./wasmModule";

export { calls };

/** There once `loadModule` has ended. */
export let wasm: WasmModule;

export async function loadModule(source: BufferSource | Response): Promise<void> {
    wasm = await WasmModule.load(source, "app");
}

const counted = (parts: readonly Uint8Array[]): Writer => parts.reduce((writer, part) => writer.counted(part), new Writer());

/** Merges a delta into the part of a document that these entries make up. */
export const mergeDelta = (kind: Kind, context: Uint8Array, entries: readonly EntryState[], delta: Uint8Array): DocumentPart =>
    readViews(wasm.call(calls.merge, writeEntries(new Writer().byte(kind).counted(context), entries).raw(delta)));

/**
 * Which entries a delta is about, whether it has loose dots, which end versions without naming their
 * entry, and how many operations are the replica's `own`. `acknowledged` grows by the others.
 */
export function subjectsOf(delta: Uint8Array, replica: string, acknowledged = new Uint8Array()):
    { loose: boolean; time: bigint; own: number; keys: Key[]; acknowledged: Uint8Array } {
    const reader = wasm.call(calls.subjects, counted([delta, acknowledged]).hex(replica));
    return { loose: reader.flag(), time: reader.big(), own: reader.number(), keys: reader.list(() => readKey(reader)), acknowledged: reader.rest() };
}

export const joinDeltas = (deltas: readonly Uint8Array[]): Uint8Array => deltas.length === 1 ? deltas[0] : wasm.call(calls.join, counted(deltas)).rest();

/** Whether `context` contains everything that `other` contains. */
export const covers = (context: Uint8Array, other: Uint8Array): boolean => wasm.call(calls.covers, counted([context, other])).flag();

/** As `PendingMove.hides`. */
export const isHiddenByMove = (state: Uint8Array, snapshot: Uint8Array): boolean => wasm.call(calls.hides, counted([state, snapshot])).flag();

/** As `PendingMove.isReplayed`. */
export const isReplayed = (snapshot: Uint8Array, state: Uint8Array, replica: string): boolean =>
    wasm.call(calls.isReplayed, counted([snapshot, state]).hex(replica)).flag();

export const highestCounter = (context: Uint8Array, replica: string): number => wasm.call(calls.highest, counted([context]).hex(replica)).number();
