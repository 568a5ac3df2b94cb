// Calls `SyncMachine` of Shared/Devices/ReplicaCore. The other side is in Module/SyncSession.swift, and
// Module/SyncPacking.swift describes the bytes.
import { Reader, Writer } from "./bytes";
import { readOperation, readViews, writeEntries, writeIds, writeOperation, type DocumentPart, type EntryState, type Kind, type Operation } from "./forms";
import { syncCalls as calls } from "./generated";
import { calls as moduleCalls, wasm } from "./listModule";

/** As in Shared/Devices/ReplicaCore. Empty contexts have no bytes. */
export interface Standing {
    id: string;
    kind: Kind;
    context: Uint8Array;
    acknowledged: Uint8Array;
    held?: Uint8Array | null;
    counter: number;
    /** A `Replay.Reason`, or 0. */
    replay: number;
    /** A `SyncStatus`. */
    trouble: number | null;
    wasRefused?: boolean;
}

export interface StoredDevice {
    replica: string;
    /** The time of the latest stamp that was seen or given. */
    stamp: bigint;
    /** Milliseconds to add to this device's clock to get the server's time. */
    clockOffset: number;
}

export interface StoredDocument {
    standing: Standing;
    isEditor?: boolean;
    isTrashed?: boolean;
    isGuest?: boolean;
    waiting: number;
    operations?: readonly Operation[];
    entries?: readonly EntryState[] | false;
}

/** Without an id, every document with operations in the outbox. 0 operations are all. */
export interface Need {
    id: string;
    operations: number;
    withEntries?: boolean;
}

/** Operations are named by their place in the outbox. */
export interface DocumentWrites {
    standing: Standing;
    endsMoves: boolean;
    refusal: number;
    setAside: number[];
    waitingForRoom: number[];
    joined: Uint8Array;
    removed: number[];
    redone: DocumentPart & { operations: Operation[] } | null;
}

export interface SyncWrites {
    device: StoredDevice;
    returned: number;
    returnedSince: number;
    documents: DocumentWrites[];
}

export { occasions, policies, syncSteps as steps } from "./generated";

let lastHandle = 0;

/** Times are those of `performance.now`. */
export class SyncMachine {
    private readonly handle = ++lastHandle;

    /** Close it after use. */
    constructor(patienceMilliseconds = 0) {
        this.call(calls.open, new Writer().varint(patienceMilliseconds));
    }

    close(): void {
        this.call(calls.close);
    }

    want(ids: readonly string[]): void {
        this.call(calls.want, writeIds(ids));
    }

    hurry(): void {
        this.call(calls.hurry);
    }

    pause(): number {
        return this.call(calls.pause).number();
    }

    /** One of `steps`, and how long to wait before the next, or before the next sync. */
    next(): [step: number, milliseconds: number] {
        const reader = this.call(calls.next);
        return [reader.byte(), reader.number() - performance.now()];
    }

    begin(replica: string): Need | undefined {
        return readNeeds(this.call(calls.begin, new Writer().hex(replica).varint(Date.now())))[0];
    }

    pack(rows: readonly StoredDocument[]): Need | undefined {
        return readNeeds(this.call(calls.pack, writeStored(new Writer(), rows)))[0];
    }

    /** The request; no bytes if there is none. */
    packed(): Uint8Array {
        return this.call(calls.packed).rest();
    }

    hear(answer: Uint8Array): [serverMilliseconds: number, needs: Need[]] {
        const reader = this.call(calls.hear, new Writer().raw(answer));
        return [reader.number(), readNeeds(reader)];
    }

    writes({ replica, stamp, clockOffset }: StoredDevice, spare: string, rows: readonly StoredDocument[]): SyncWrites {
        const input = new Writer().hex(replica).varint(stamp).signed(clockOffset).varint(Date.now()).hex(spare);
        const reader = this.call(calls.writes, writeStored(input, rows));
        const sequences = (): number[] => reader.list(() => reader.number());
        return {
            device: { replica: reader.hex(8), stamp: reader.big(), clockOffset: reader.signed() },
            returned: reader.number(), returnedSince: reader.number(),
            documents: reader.list(() => ({
                standing: readStanding(reader), endsMoves: reader.byte() === 1, refusal: reader.byte(), setAside: sequences(),
                waitingForRoom: sequences(), joined: reader.counted(), removed: sequences(),
                redone: reader.byte() ? { ...readViews(reader), operations: reader.list(() => readOperation(reader)) } : null,
            })),
        };
    }

    stored(edited: readonly string[], missing: readonly string[]): void {
        this.call(calls.stored, writeIds(missing, writeIds(edited)));
    }

    /** With the HTTP status, or 0 if there is none. Without it, the answer is outdated or not needed. */
    failed(status = 200, retryAfterSeconds = 0): void {
        this.call(calls.failed, new Writer().varint(status).varint(Math.ceil(retryAfterSeconds)));
    }

    private call(call: number, input = new Writer()): Reader {
        return wasm.call(moduleCalls.sync, new Writer().varint(this.handle).byte(call).varint(Math.ceil(performance.now())).raw(input.done()));
    }
}

const ask = (call: number, ...bytes: (number | boolean | null)[]): boolean => wasm.call(call, new Writer().raw(Uint8Array.from(bytes, Number))).flag();

/** Whether a sync has something to do about a document, other than asking for news. */
export const isDue = ({ replay, trouble }: Standing, hasUnsent: boolean): boolean => ask(moduleCalls.isDue, replay, trouble, hasUnsent);

export const beginsSync = (occasion: number, policy: number, isConnected: boolean, isSetBack: boolean): boolean =>
    ask(moduleCalls.beginsSync, occasion, policy, isConnected, isSetBack);

const flagsOf = ({ standing, isEditor, isTrashed, isGuest, entries }: StoredDocument): number =>
    (standing.wasRefused ? 1 : 0) + (isEditor ? 2 : 0) + (isTrashed ? 4 : 0) + (entries ? 8 : 0) + (isGuest ? 16 : 0);

export function writeStored(writer: Writer, rows: readonly StoredDocument[]): Writer {
    writer.varint(rows.length);
    for (const stored of rows) {
        const { standing: { id, kind, context, acknowledged, held, counter, replay, trouble }, waiting, operations = [], entries } = stored;
        writer.hex(id).byte(kind).counted(context).counted(acknowledged).counted(held ?? new Uint8Array()).varint(counter)
            .byte(replay).byte(trouble ?? 0).byte(flagsOf(stored)).varint(waiting).varint(operations.length);
        for (const operation of operations) writeOperation(writer, operation);
        writeEntries(writer, entries || []);
    }
    return writer;
}

function readStanding(reader: Reader): Standing {
    const [id, kind, context, acknowledged, held] = [reader.hex(16), reader.byte() as Kind, reader.counted(), reader.counted(), reader.counted()];
    return {
        id, kind, context, acknowledged, held: held.length > 0 ? held : null, counter: reader.number(), replay: reader.byte(),
        trouble: reader.byte() || null, wasRefused: reader.byte() === 1,
    };
}

const readNeeds = (reader: Reader): Need[] =>
    reader.list(() => ({ id: reader.hex(reader.byte()), operations: reader.number(), withEntries: reader.byte() === 1 }));
