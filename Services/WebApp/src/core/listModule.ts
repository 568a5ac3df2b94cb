// Calls the WebAssembly module (Services/WebApp/Module). Documents are handles, bytes are
// Uint8Arrays, ids and replicas are hexadecimal text, and the times of stamps are bigints. A call
// that the module refuses throws a ListError with the module's code.
import { Reader, Writer } from "./bytes";
import {
    readDot, readEntries, readFields, readKey, readOperation, writeKey, writeOperation, type Dot, type EntryState, type Fields, type Key,
    type Kind, type Operation, type Outcome, type RequestPart, type ReturnPart, type SentPart, type ShownEntry,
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
        const input = new Writer().byte(kind).counted(context).varint(entries.length);
        for (const entry of entries) input.byte(entry.collection).hex(entry.id).counted(entry.state);
        return this.number("larder_document_open", [], input.done());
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

    /**
     * The next part of what to return to a server that has only `held` of the document. A device
     * that may have a clone passes what waits for the server.
     */
    returnPart(handle: Handle, held: Uint8Array, durable: Uint8Array, waiting: readonly Uint8Array[] | null): ReturnPart {
        const input = new Writer().counted(held).counted(durable).byte(waiting ? 1 : 0);
        if (waiting) input.varint(waiting.length);
        for (const delta of waiting ?? []) input.counted(delta);
        const reader = new Reader(this.bytes("larder_document_return", [handle], input.done()));
        return { isLast: reader.byte() === 1, changes: reader.number(), since: reader.number(), delta: reader.rest() };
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

    holds(context: Uint8Array, dots: readonly Dot[]): boolean[] {
        const input = new Writer().varint(dots.length);
        for (const dot of dots) input.hex(dot.replica).varint(dot.counter);
        return Array.from(this.bytes("larder_context_holds", [], context, input.done()), (byte) => byte === 1);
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

    // Sync

    request(replica: string, parts: readonly RequestPart[]): Uint8Array {
        const input = new Writer().hex(replica).varint(parts.length);
        for (const part of parts) {
            input.hex(part.id).byte(part.kind).counted(part.context).varint(part.deltas.length);
            for (const delta of part.deltas) input.counted(delta);
            input.byte(part.isReturn ? 1 : 0).varint(part.acknowledgedCounter);
        }
        return this.bytes("larder_sync_request", [], input.done());
    }

    /** Opens the server's answer to a sync. `answer` reads from the one that was opened last. */
    response(bytes: Uint8Array): { serverMilliseconds: number; documents: { id: string; status: number }[] } {
        const reader = new Reader(this.bytes("larder_sync_response", [], bytes));
        return {
            serverMilliseconds: reader.number(), documents: reader.list(() => ({ id: reader.hex(16), status: reader.byte() })),
        };
    }

    /**
     * What the answer about one document means (see `consequences`), what is known to be durable
     * from now on, what the server has if it takes back what it has lost, and the delta. Empty bytes
     * stand for nothing.
     */
    answer(index: number, sent: SentPart): { meanings: number[]; acknowledged: Uint8Array; held: Uint8Array; delta: Uint8Array } {
        const { acknowledged, acknowledgedCounter, replay, pushedThrough, trouble, wasRefused, returned, held } = sent;
        const numbers = [index, BigInt(acknowledgedCounter), replay, BigInt(pushedThrough), trouble ?? -1, wasRefused ? 1 : 0, returned];
        const reader = new Reader(this.bytes("larder_sync_answer", numbers, acknowledged, held));
        return { meanings: reader.list(() => reader.byte()), acknowledged: reader.counted(), held: reader.counted(), delta: reader.rest() };
    }

    replay(input: {
        reason: number; kind: Kind; acknowledged: Uint8Array; counter: number; whole: Uint8Array; replica: string; spare: string;
        latest: bigint; now: number; pending: readonly Operation[];
    }): Outcome | null {
        const writer = new Writer().byte(input.reason).byte(input.kind).counted(input.acknowledged).varint(input.counter)
            .counted(input.whole).hex(input.replica).hex(input.spare).varint(input.latest).varint(input.now)
            .varint(input.pending.length);
        for (const operation of input.pending) writeOperation(writer, operation);
        const bytes = this.bytes("larder_replay", [], writer.done());
        const reader = new Reader(bytes);
        return bytes.length === 0 ? null : {
            takesSpare: reader.byte() === 1, time: reader.big(), delivered: reader.list(() => reader.number()),
            redone: reader.byte() === 0 ? null : {
                counter: reader.number(), context: reader.counted(), entries: readEntries(reader),
                operations: reader.list(() => readOperation(reader)),
            },
        };
    }

    // Calls

    private number(name: string, numbers: (number | bigint)[], ...inputs: (Uint8Array | bigint)[]): number {
        return this.call(name, numbers, inputs, (answer) => this.checked(answer));
    }

    private bytes(name: string, numbers: (number | bigint)[], ...inputs: (Uint8Array | bigint)[]): Uint8Array {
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
