// The list commands (Shared/Lists/ListCommands). Module/Commands.swift describes the bytes.
import { type Reader, Writer } from "./bytes";
import { today } from "./dates";
import { readDot, readOperation, readViews, type DocumentPart, type Dot, type Key, type Operation } from "./forms";
import type { ListSettings } from "./kinds";
import { calls, wasm } from "./listModule";
import type { Product, ProductDraft } from "./products";
import type { Draft, Reader as TextReader, TypedText } from "./rules";
import type { StoredDevice } from "./syncMachine";

/** By the numbers of the fields. */
export type Settings = Record<number, string | number | boolean | null | undefined>;

/** As `RowEdit`. An amount without a text is `target`, or none. An empty `repeat` ends a repetition. */
export interface RowEdit {
    name?: string;
    amount?: { text: string; target?: number | null; unit?: string | null; wishes?: readonly string[]; wasOpen?: boolean };
    set?: Settings;
    repeat?: string;
    postpones?: boolean;
}

export type RowCommand = { call: "tick" | "skip" | "untick" | "startAgain" | "remove" | "takeOffRecipe" | "clear" }
    | { call: "take" | "step"; by: number }
    | { call: "transfer"; to: string; isCopy: boolean }
    | RowEdit & ({ call: "edit" } | { call: "resolve"; disputed: readonly string[] } | { call: "reorder"; after: string | null });

/** Where the person adds: under a heading, on the tab of a shop, or among what is due. A line may say otherwise. */
export type Place = Pick<Draft, "category" | "shops" | "due">;

/** `rows` are those of a recipe that is read again. */
export type Added = { drafts: readonly Draft[]; recipe?: ListSettings } | TypedText & TextReader & Place & { rows?: readonly (readonly string[])[] };

export type ListCommand = { list: string } & (
    | RowCommand & { rows: readonly (readonly string[])[]; shownDates?: readonly (string | null)[] }
    | Added & { call: "add"; isGuest: boolean } | { call: "insert"; drafts: readonly Draft[] }
    | { call: "addTemplate"; template: string } | { call: "changeSettings"; set: Settings }
    | { call: "editProduct"; name: string; draft: ProductDraft } | { call: "hideProduct"; name: string; hidden: boolean }
    | { call: "forgetProduct"; name: string } | { call: "importProducts"; products: readonly Product[] }
    | ListSettings & { call: "createList"; name: string; owner: string; username: string; shelf: string; now: number }
    | { call: "renameList"; name: string; shelf: string }
    | { call: "addShop"; name: string; like: string } | { call: "renameShop"; name: string; id: string }
    | Key & { call: "write"; set: Settings | null } | { call: "finishMoves"; unsent: readonly string[] }
    | { call: "retry" }
);

export type Command = ListCommand | { call: "undo"; isRedo: boolean } | { call: "followUp"; items: readonly ItemAddress[] };

export type ItemAddress = [list: string, id: string];

/** As `PendingMove`. */
export interface Move {
    source: string;
    id: string;
    target: string;
    snapshot: Uint8Array;
    isLateEdit: boolean;
    copies: readonly Dot[];
}

export { moveEndings } from "./generated";

export interface CommandResult {
    added: { id: string; name: string }[];
    created: string[];
    nextDates: (string | null)[];
    hasTicked: boolean;
}

export interface Outcome {
    /** A `CommandError`. Then there is nothing else. */
    refusal?: number;
    /** That of the last command. */
    result: CommandResult;
    /** What the command `undo` needs, and the documents that it may edit. */
    undoStep: Uint8Array;
    undoLists: string[];
    /** These three are as in `SyncFollowUp`. */
    missing: string[];
    unresolved: ItemAddress[];
    refusedMoves: [move: [source: string, id: string, target: string, copy: string], name: string, ending: number][];
    stamp: bigint;
    writes: (DocumentPart & { id: string; operations: Operation[] })[];
    /** All pending moves, if they have changed. */
    moves: Move[] | false;
}

/** Writes nothing. The outcome counts only if `read` has answered every query. */
export function evaluate(
    commands: readonly Command[], { user, replica, stamp, clockOffset }: StoredDevice & { user: string }, read: typeof wasm.onRead, attachment: Uint8Array,
): Outcome {
    const input = new Writer().string(JSON.stringify({ commands, user, today: today() }));
    wasm.onRead = read;
    const reader = wasm.call(calls.commands, input.hex(replica).varint(stamp).signed(clockOffset).varint(Date.now()).raw(attachment));
    return {
        ...JSON.parse(reader.string()), stamp: reader.big(),
        writes: reader.list(() => ({ id: reader.hex(16), operations: reader.list(() => readOperation(reader)), ...readViews(reader) })),
        moves: reader.flag() && reader.list(() => readMove(reader)), undoStep: reader.rest(),
    };
}

const readMove = (reader: Reader): Move => ({
    source: reader.hex(16), id: reader.hex(16), target: reader.hex(16), snapshot: reader.counted(), isLateEdit: reader.flag(),
    copies: reader.list(() => readDot(reader)),
});

export function writeMoves(moves: readonly Move[]): Writer {
    const writer = new Writer().varint(moves.length);
    for (const { source, id, target, snapshot, isLateEdit, copies } of moves) {
        writer.hex(source + id + target).counted(snapshot).byte(Number(isLateEdit)).varint(copies.length);
        for (const { replica, counter } of copies) writer.hex(replica).varint(counter);
    }
    return writer;
}
