// Calls the WebAssembly module (Services/WebApp/Module). Documents are handles, bytes are
// Uint8Arrays, ids and replicas are hexadecimal text, and the times of stamps are bigints. A call
// that the module refuses throws a ListError with the module's code.
import { Reader, Writer } from "./bytes";
import {
    readDot, readEntries, readFields, readKey, writeEntries, writeKey, type Dot, type EntryState, type Fields, type Key, type Kind, type ShownEntry,
} from "./forms";
import { instantiate } from "./instantiate";

export type Handle = number;

/** The codes are explained at `CallFailure` in Module/Memory.swift. */
export class ListError extends Error {
    constructor(readonly code: number) {
        super(`the list module answered ${code}`);
    }
}

type Exported = (...numbers: (number | bigint)[]) => number;
const nothing = new Uint8Array();

export class ListModule {
    private constructor(private readonly memory: WebAssembly.Memory, private readonly exports: Record<string, Exported>) {}

    static async load(source: BufferSource | Response): Promise<ListModule> {
        const exports = await instantiate(source);
        return new ListModule(exports["memory"] as WebAssembly.Memory, exports as Record<string, Exported>);
    }

    // Documents

    /**
     * Opens a document, or only the part of it that the given entries make up. Free the
     * handle after use.
     */
    open(kind: Kind, context: Uint8Array = nothing, entries: readonly EntryState[] = []): Handle {
        return this.number("larder_document_open", [], writeEntries(new Writer().byte(kind).counted(context), entries).done());
    }

    free(handle: Handle): void {
        this.exports["larder_document_free"]!(handle);
    }

    context(handle: Handle): Uint8Array {
        return this.bytes("larder_document_context", [handle]);
    }

    entries(handle: Handle): EntryState[] {
        return readEntries(new Reader(this.bytes("larder_document_entries", [handle])));
    }

    shown(handle: Handle): ShownEntry[] {
        const reader = new Reader(this.bytes("larder_document_shown", [handle]));
        return reader.list(() => ({ ...readKey(reader), versions: reader.number(), by: reader.hex(8), fields: readFields(reader) }));
    }

    versions(handle: Handle, key: Key): { dot: Dot; fields: Fields }[] {
        const reader = new Reader(this.bytes("larder_document_versions", [handle], writeKey(new Writer(), key).done()));
        return reader.list(() => ({ dot: readDot(reader), fields: readFields(reader) }));
    }

    /**
     * Merges a delta. Returns how often equal stamps had different values, which is a sign of
     * cloned replicas, and normally 0.
     */
    merge(handle: Handle, delta: Uint8Array): number {
        return this.number("larder_document_merge", [handle], delta);
    }

    /**
     * Performs an operation on the document. `clock` holds either the time of the stamp to use,
     * when an operation is done again, or the latest time the clock has seen and the time now.
     */
    perform(
        handle: Handle, key: Key, dot: Dot, intent: Uint8Array, clock: { stamp: bigint } | { latest: bigint; now: number },
    ): { time: bigint; delta: Uint8Array } {
        const input = writeKey(new Writer(), key).hex(dot.replica).varint(dot.counter);
        if ("stamp" in clock) input.byte(1).varint(clock.stamp);
        else input.byte(0).varint(clock.latest).varint(clock.now);
        const reader = new Reader(this.bytes("larder_document_perform", [handle], input.raw(intent).done()));
        return { time: reader.big(), delta: reader.rest() };
    }

    // Deltas, contexts, positions

    /**
     * Which entries a delta is about, and whether it has loose dots, which end versions without
     * naming their entry. With `acknowledged`, also returns what is known to be durable once the
     * delta's news of other replicas is added.
     */
    subjects(delta: Uint8Array, acknowledged = nothing, replica = "0"): { loose: boolean; time: bigint; keys: Key[]; acknowledged: Uint8Array } {
        const reader = new Reader(this.bytes("larder_delta_subjects", [], delta, acknowledged, asInt64(replica)));
        return { loose: reader.byte() === 1, time: reader.big(), keys: reader.list(() => readKey(reader)), acknowledged: reader.rest() };
    }

    join(deltas: readonly Uint8Array[]): Uint8Array {
        const input = new Writer().varint(deltas.length);
        for (const delta of deltas) input.counted(delta);
        return this.bytes("larder_delta_join", [], input.done());
    }

    /**
     * How many of the replica's operations the delta covers, including those that
     * later ones replaced.
     */
    weight(delta: Uint8Array, replica: string): number {
        return this.number("larder_delta_weight", [], delta, asInt64(replica));
    }

    highest(context: Uint8Array, replica: string): number {
        return this.with([context], (places) => Number(this.exports["larder_context_highest"]!(...places, asInt64(replica))));
    }

    /** Whether `context` contains everything that `other` contains. */
    covers(context: Uint8Array, other: Uint8Array): boolean {
        return this.number("larder_context_covers", [], context, other) === 1;
    }

    /**
     * A position between two others. No bytes on the left mean the beginning, on the right the end.
     */
    positionBetween(left: Uint8Array, right: Uint8Array, dot: Dot): Uint8Array {
        const replica = asInt64(dot.replica);
        return this.with([left, right], (places) =>
            this.result(this.exports["larder_position_between"]!(...places, replica, BigInt(dot.counter))));
    }

    // Calls

    number(name: string, numbers: (number | bigint)[], ...inputs: (Uint8Array | bigint)[]): number {
        return this.call(name, numbers, inputs, (answer) => this.checked(answer));
    }

    bytes(name: string, numbers: (number | bigint)[], ...inputs: (Uint8Array | bigint)[]): Uint8Array {
        return this.call(name, numbers, inputs, (answer) => this.result(answer));
    }

    private call<Result>(
        name: string, numbers: (number | bigint)[], inputs: (Uint8Array | bigint)[], read: (answer: number) => Result,
    ): Result {
        const blocks = inputs.filter((input): input is Uint8Array => input instanceof Uint8Array);
        const last = inputs.filter((input): input is bigint => typeof input === "bigint");
        return this.with(blocks, (places) => read(this.exports[name]!(...numbers, ...places, ...last)));
    }

    /** Copies byte arrays into the module's memory for the duration of a call. */
    private with<Result>(inputs: readonly Uint8Array[], body: (places: number[]) => Result): Result {
        const places: number[] = [];
        for (const input of inputs) {
            const start = this.exports["larder_alloc"]!(input.length);
            new Uint8Array(this.memory.buffer, start, input.length).set(input);
            places.push(start, input.length);
        }
        try {
            return body(places);
        } finally {
            for (let index = 0; index < places.length; index += 2) this.exports["larder_free"]!(places[index]!);
        }
    }

    private checked(answer: number): number {
        if (answer < 0) throw new ListError(answer);
        return answer;
    }

    private result(count: number): Uint8Array {
        this.checked(count);
        return new Uint8Array(this.memory.buffer, this.exports["larder_result"]!(), count).slice();
    }
}

const asInt64 = (hex: string): bigint => BigInt.asIntN(64, BigInt(`0x${hex}`));
