// Stores the pending moves: as the `arrivals` of their targets, and as `away` in the entries that they hide.
import { equalBytes } from "../../core/bytes";
import type { Move } from "../../core/commands";
import { collections, idOfDot, keyText, type EntryState } from "../../core/forms";
import { isHiddenByMove, isReplayed } from "../../core/listModule";
import type { ReplicaWriter } from "./replicaWriter";
import type { Arrival, DocumentRow, EntryRow } from "./rows";

type Stored = Arrival & { id: string; target: string };

export const moveKey = ({ source, id, target, copies }: Move | Stored): string => source + id + target + idOfDot(copies[0]);

/** 0.3.0 has kept no snapshot. As long as the entry is hidden, it is as it left. */
const snapshotOf = ({ left, since }: Arrival, entry?: EntryRow): Uint8Array => left ?? (entry?.away?.since === since ? entry.state : new Uint8Array());

export class MoveRows {
    stored: Stored[] = [];
    private readonly byItem = new Map<string, Stored[]>();

    constructor(private readonly writer: ReplicaWriter, documents: readonly DocumentRow[]) {
        this.index(documents.flatMap(({ id: target, arrivals = [] }) => arrivals.flatMap((arrival) => arrival.ids.map((id) => ({ ...arrival, id, target })))));
    }

    all(): Promise<Move[]> {
        return Promise.all(this.stored.map(async (move) =>
            ({ ...move, isLateEdit: move.follows === true, snapshot: move.left ?? snapshotOf(move, await this.writer.entry(move.source, move.id)) })));
    }

    /** The row as it is to be stored. `old` is the one that it replaces. */
    hiding(row: EntryRow, old?: EntryRow): EntryRow {
        const moves = row.collection === collections.items ? this.byItem.get(row.document + row.id) : undefined;
        // Without a snapshot, a late edit would count as having left with the item, and be deleted with it.
        const move = moves?.find((each) => each.left ? isHiddenByMove(row.state, each.left) : equalBytes(row.state, snapshotOf(each, old)));
        return move && row.view ? { ...row, view: null, away: { view: row.view, since: move.since } } : row;
    }

    /** `sequences` has the outbox places of new operations, by their list and dot. */
    async replace(moves: readonly Move[], sequences: ReadonlyMap<string, number>): Promise<void> {
        const before = new Map(this.stored.map((move) => [moveKey(move), move]));
        const now = new Set(moves.map((move): Stored => {
            const { source, id, target, snapshot: left, isLateEdit: follows, copies: [dot] } = move;
            const sequence = sequences.get(target + idOfDot(dot))!;
            return before.get(moveKey(move)) ?? { source, id, ids: [id], target, left, follows, since: sequence - 1, copies: [{ ...dot, sequence }] };
        }));
        const changed = [...this.stored.filter((move) => !now.has(move)), ...[...now].filter((move) => !before.has(moveKey(move)))];
        this.index([...now]);
        for (const target of new Set(changed.map((move) => move.target))) await this.save(target);
        for (const old of await Promise.all(changed.map(({ source, id }) => this.writer.entry(source, id)))) {
            if (old) this.writer.putEntry(this.hiding({ ...old, view: old.view ?? old.away?.view ?? null, away: undefined }, old), old);
        }
    }

    /** Follows the copies that a replay has made again, given by their former places in the outbox. */
    async redirect(target: string, redone: ReadonlyMap<number, Arrival["copies"][0]>): Promise<void> {
        for (const move of this.stored) move.copies = move.copies.map((copy) => redone.get(copy.sequence) ?? copy);
        await this.save(target);
    }

    /** Follows the items of `source` that a replay has made again. Otherwise their own edits would look like late ones. */
    async renewSnapshots(source: string, entries: readonly EntryState[], replica: string): Promise<void> {
        const leaving = this.stored.filter((move) => move.source === source);
        const states = new Map(entries.map((entry) => [keyText(entry), entry.state]));
        for (const move of leaving) {
            const state = states.get(collections.items + move.id);
            if (move.left && state && isReplayed(move.left, state, replica)) move.left = state;
        }
        for (const target of new Set(leaving.map((move) => move.target))) await this.save(target);
    }

    private async save(list: string): Promise<void> {
        (await this.writer.open(list)).arrivals = this.stored.flatMap(({ id, target, ...arrival }) => target === list ? { ...arrival, ids: [id] } : []);
    }

    private index(moves: Stored[]): void {
        this.stored = moves;
        this.byItem.clear();
        for (const move of moves) this.byItem.set(move.source + move.id, [...this.byItem.get(move.source + move.id) ?? [], move]);
    }
}
