// The values that the app and the WebAssembly module exchange, and how they are encoded. The other
// side of the encoding is in Module/Packing.swift.
import { Reader, Writer } from "./bytes";
import { collections, fieldNumbers } from "./generated";

export type Kind = 0 | 1 | 2;
export { collections, documentKinds as kinds } from "./generated";

/** The app calls a repetition `repeat`, as the API does. */
export const fields = { ...fieldNumbers, repeat: fieldNumbers.repetition } as const;
/** Whether a collection holds what releases up to 0.6.0 have recorded of items that left; see `StoredRecord`. */
export const holdsRecords = (collection: number): boolean => collection === collections.retired || collection === collections.moved;

export interface Key {
    collection: number;
    id: string;
}

export interface Dot {
    replica: string;
    counter: number;
}

/**
 * The value of a register. Numbers are integers, beyond 2^53 as bigint; bytes are a
 * position or an id.
 */
export type Value = null | boolean | number | bigint | string | Uint8Array;
export type Setting = { field: number; set: Value };
/** As `FieldChange`. An entry is adopted as it is stored, but for the values `translated`. */
export type Change = Setting | { field: number; target: number; keepsCount?: boolean } | { field: number; amount: number }
    | { field: number; adopt: Uint8Array; translated: readonly Setting[] } | { field: number; countsNoEdit: true };
/** The fields of an entry by number, each with the time of the stamp that it was set with. */
export interface Fields {
    registers: Map<number, { value: Value; time: bigint }>;
    counters: Map<number, { target: number; acquired: number; time: bigint }>;
}

export interface ShownEntry extends EntryState {
    /** These two are as in `Entry`. */
    hasMoved: boolean;
    needsCarrying: boolean;
    /** Missing unless it is listed. `by` is the replica that changed it last. `versions` are given if there are several. */
    shown?: { by: string; fields: Fields; versions: { dot: Dot; fields: Fields }[] };
}

export interface DocumentPart {
    context: Uint8Array;
    entries: ShownEntry[];
}

export interface EntryState extends Key {
    state: Uint8Array;
}

export interface Operation extends Key, Dot {
    sequence: number;
    intent: Uint8Array;
    delta: Uint8Array;
    time: bigint;
    at: number;
}

export const writeKey = (writer: Writer, key: Key): Writer => writer.byte(key.collection).hex(key.id);
export const readKey = (reader: Reader): Key => ({ collection: reader.byte(), id: reader.hex(16) });
export const readDot = (reader: Reader): Dot => ({ replica: reader.hex(8), counter: reader.number() });
export const writeIds = (ids: readonly string[], writer = new Writer()): Writer => ids.reduce((each, id) => each.hex(id), writer.varint(ids.length));
export const writeEntries = (writer: Writer, entries: readonly EntryState[]): Writer =>
    entries.reduce((each, entry) => writeKey(each, entry).counted(entry.state), writer.varint(entries.length));

export function readViews(reader: Reader): DocumentPart {
    const readVersion = () => ({ dot: readDot(reader), fields: readFields(reader) });
    const readEntry = (): ShownEntry => {
        const entry: ShownEntry = { ...readKey(reader), state: reader.counted(), hasMoved: reader.flag(), needsCarrying: reader.flag() };
        const count = reader.number();
        if (count > 0) entry.shown = { by: reader.hex(8), fields: readFields(reader), versions: count > 1 ? Array.from({ length: count }, readVersion) : [] };
        return entry;
    };
    return { context: reader.counted(), entries: reader.list(readEntry) };
}

function readFields(reader: Reader): Fields {
    const registers = reader.list(() => [reader.number(), { value: readValue(reader), time: reader.big() }] as const);
    const counters = reader.list(() =>
        [reader.number(), { target: reader.signed(), acquired: reader.signed(), time: reader.big() }] as const);
    return { registers: new Map(registers), counters: new Map(counters) };
}

function readValue(reader: Reader): Value {
    switch (reader.byte()) {
        case 1: return false;
        case 2: return true;
        case 3: return reader.whole();
        case 4: return reader.string();
        case 5: return reader.counted();
        default: return null;
    }
}

export function writeOperation(writer: Writer, operation: Operation): void {
    writer.varint(operation.sequence).hex(operation.replica).varint(operation.counter);
    writeKey(writer, operation).counted(operation.intent).counted(operation.delta).varint(operation.time).varint(operation.at);
}

export function readOperation(reader: Reader): Operation {
    return {
        sequence: reader.number(), ...readDot(reader), ...readKey(reader), intent: reader.counted(), delta: reader.counted(),
        time: reader.big(), at: reader.number(),
    };
}

/** The changes of an encoded intent; none if it deletes the entry. */
export function decodeIntent(intent: Uint8Array): Change[] {
    if (!intent[0]) return [];
    const reader = new Reader(intent);
    return reader.list((): Change => {
        const form = reader.byte();
        const field = reader.number();
        if (form === 0) return { field, set: readValue(reader) };
        if (form === 4) return { field, adopt: reader.counted(), translated: reader.list(() => ({ field: reader.byte(), set: readValue(reader) })) };
        if (form === 2 || form === 5) return { field, amount: reader.signed() };
        if (form === 6) return { field, countsNoEdit: true };
        return { field, target: reader.signed(), ...form === 3 && { keepsCount: true } };
    });
}

/** The digits with which the ids of a person's replicas begin; see ReplicaID.swift. */
export const replicasOf = (user: string): string => (parseInt(user[0]!, 16) & 7) + user.slice(1, 8);

export const keyText = (key: Key): string => key.collection + key.id;
export const idOfDot = (dot: Dot): string => dot.replica + fromCounter(dot.counter);
const fromCounter = (counter: number): string => counter.toString(16).padStart(16, "0");
