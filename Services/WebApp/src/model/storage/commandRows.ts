// Reads the rows that list commands ask for, and stores what they write.
import { type Reader, toHex, Writer } from "../../core/bytes";
import { evaluate, writeMoves, type Command, type Outcome } from "../../core/commands";
import { collections, keyText, readKey, writeIds, type Key } from "../../core/forms";
import { commandErrors, storeQueries as queries } from "../../core/generated";
import { writeStored, type StoredDocument } from "../../core/syncMachine";
import { categoryOnOtherLists, wishesForGuessing } from "../products/suggestions";
import { readDocument } from "../sync/syncRows";
import { ModelError } from "../types";
import { readEntries } from "./entryRows";
import { headKey, newDocument, type ReplicaWriter } from "./replicaWriter";
import type { EntryRow } from "./rows";

/** The codes of `ModelError`. */
const refusals: Record<number, string> = {
    [commandErrors.tooManyItems]: "too_many",
    [commandErrors.invalidAmount]: "invalid",
    [commandErrors.shopExists]: "shop_exists",
    [commandErrors.noItems]: "empty_name",
};

/** Runs the commands again until all rows that they ask for are loaded. Most need one run. */
export async function runCommands(writer: ReplicaWriter, commands: readonly Command[], attachment = new Uint8Array()): Promise<Outcome> {
    const lists = new Map<string, LoadedRows>();
    const rowsOf = (id: string): LoadedRows => lists.get(id) ?? lists.set(id, new LoadedRows(writer, id)).get(id)!;
    for (const command of commands) {
        if ("list" in command) rowsOf(command.list).entry(keyText(headKey));
        if ("rows" in command) for (const id of command.rows?.flat() ?? []) rowsOf(command.list).entry(collections.items + id);
    }
    const moves = writeMoves(await writer.moves.all());
    const read = (query: Reader): Writer | undefined => {
        const kind = query.byte();
        const list = query.hex(16);
        const key = readKey(query);
        if (kind === queries.moves) return moves;
        if (kind === queries.categoryOnOtherLists) return writeJSON(categoryOnOtherLists(writer.library, JSON.parse(query.string())));
        return rowsOf(list).answer(kind, key, query);
    };
    let outcome: Outcome;
    do {
        await Promise.all([...lists.values()].map((rows) => rows.load()));
        outcome = evaluate(commands, writer.device, read, attachment);
    } while ([...lists.values()].some((rows) => rows.isIncomplete));
    if (outcome.refusal !== undefined) throw new ModelError(refusals[outcome.refusal] ?? "internal", "The command was refused.");
    await writer.store(outcome, (id) => rowsOf(id).entries);
    return outcome;
}

const writeJSON = (value: unknown): Writer => new Writer().string(JSON.stringify(value));

/** What has been read of one document, and what is still wanted of it. */
class LoadedRows {
    /** By `keyText`; undefined if there is no such entry. */
    readonly entries = new Map<string, EntryRow | undefined>();
    private stored?: StoredDocument;
    private readonly ids = new Map<number, string[]>();
    private readonly wantedKeys = new Set<string>();
    private readonly wantedCollections = new Set<number>();

    constructor(private readonly writer: ReplicaWriter, private readonly id: string) {}

    get isIncomplete(): boolean {
        return !this.stored || this.wantedKeys.size + this.wantedCollections.size > 0;
    }

    async load(): Promise<void> {
        const { writer, id } = this;
        const [stored, found] = await Promise.all([
            this.stored ?? readDocument(writer, id), readEntries(writer.transaction, id, [...this.wantedKeys]),
            ...[...this.wantedCollections].map(async (collection) => {
                const rows = await writer.transaction.all<EntryRow>("entry", [id, collection]);
                this.ids.set(collection, rows.map((row) => row.id));
                for (const row of rows) this.entries.set(keyText(row), row);
            }),
        ]);
        this.stored = stored ?? { standing: newDocument(id, writer.kindOf(id)), waiting: 0 };
        for (const key of this.wantedKeys) this.entries.set(key, found.get(key));
        this.wantedKeys.clear();
        this.wantedCollections.clear();
    }

    entry(key: string): Writer | undefined {
        const collection = Number(key.slice(0, -32));
        // Loading a collection leaves out unlisted items.
        const isLoaded = collection !== collections.items && this.ids.has(collection);
        const isKnown = this.entries.has(key) || isLoaded || this.stored?.standing.context.length === 0;
        return isKnown ? new Writer().counted(this.entries.get(key)?.state ?? new Uint8Array()) : void this.wantedKeys.add(key);
    }

    /** What the screen shows serves as the index. */
    answer(kind: number, key: Key, query: Reader): Writer | undefined {
        const { id, writer: { library } } = this;
        switch (kind) {
            case queries.document: return this.stored && writeStored(new Writer(), [this.stored]);
            case queries.entry: return this.entry(keyText(key));
            case queries.ids:
                if (this.ids.has(key.collection)) return writeIds(this.ids.get(key.collection)!);
                this.wantedCollections.add(key.collection);
                return undefined;
            case queries.count: return new Writer().varint(library.count(id, key.collection));
            case queries.lastPosition: return new Writer().raw(library.position(id, library.wishes(id).at(-1)?.id ?? ""));
            case queries.nextPosition: {
                const left = toHex(query.counted());
                return new Writer().raw(library.position(id, library.wishes(id).find((wish) => toHex(library.position(id, wish.id)) > left)?.id ?? ""));
            }
            case queries.wishesForGuessing: return writeJSON(wishesForGuessing(library, id, JSON.parse(query.string())));
            default: {
                const wanted: string[] | null = JSON.parse(query.string());
                if (kind === queries.products) return writeIds(library.products(id).idsFor(wanted!));
                return writeIds(library.wishesFor(id, wanted).map((wish) => wish.id));
            }
        }
    }
}
