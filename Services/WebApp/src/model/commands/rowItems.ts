// Makes an item, as the screens show it, of a row and the entries of its wishes.
import type { Row, Wish } from "../../core/rules";
import type { ClashSide, EntryView } from "../storage/rows";
import type { Conflict, ConflictSide, ID, Item } from "../types";
import { amountSince } from "../storage/views";

/** What is known about a list. */
export interface Entries {
    /** Ids of its wishes in the order that people arranged. */
    readonly ordered: readonly ID[];
    entry(id: ID): EntryView | undefined;
    /** Whether an edit of the entry waits for the server. */
    isWaiting(id: ID): boolean;
    username(replica: string): string | null;
    member(user: ID): string | null;
}

/** `me` is the name of this person. A wish that is its own row needs no `amounts`. */
export function itemOf(row: Wish & Partial<Row>, thing: string, wishes: readonly Wish[], entries: Entries, me: string): Item {
    const { id, name, target, acquired = 0, assignee = null, resting = false } = row;
    const latest = wishes.map(({ id }) => entries.entry(id)!).reduce((latest, view) => view.updated > latest.updated ? view : latest);
    const updatedBy = entries.username(latest.updatedBy);
    const turns = row.turns?.match(/\w{32}/g) ?? [];
    const responsible = assignee ? [assignee] : row.repeat ? turns.slice(0, 1) : turns;
    const assigneeName = responsible.flatMap((user) => entries.member(user) ?? []).join(", ") || null;
    return {
        id, name, thing, note: row.note ?? null, category: row.category ?? null, checked: resting || row.checked === true, resting,
        quantity: target ? { target, acquired: Math.min(acquired, target), remaining: Math.max(0, target - acquired) } : null,
        unit: row.unit ?? null, amounts: target ? [] : row.amounts ?? [],
        assignee, assigneeName, due: row.due ?? null, repeat: row.repeat ?? null, shops: row.shops ?? null,
        photo: row.photo ?? null, time: row.time ?? null, turns,
        ...row.skipped && { skipped: true }, ...row.putOffFrom && { putOffFrom: row.putOffFrom },
        ...row.ticked && { ticked: row.ticked },
        // The id of an entry begins with that of the replica that added it.
        wishes: wishes.map((wish) => {
            const by = entries.username(wish.author ?? wish.id);
            return { wish, by, isMine: by === me };
        }),
        updatedMilliseconds: latest.updated, updatedBy, updatedByMe: updatedBy === me,
        conflicts: inRow(conflictsOf(wishes, entries, me), row, wishes, entries), pending: wishes.some(({ id }) => entries.isWaiting(id)),
    };
}

/** An edit of a row changes each of its wishes, so the same disagreement on several is one conflict. */
function conflictsOf(wishes: readonly Wish[], entries: Entries, me: string): Conflict[] {
    const conflicts: Conflict[] = [];
    for (const { id, unit: shown = null } of wishes) {
        for (const { field, standing, other } of entries.entry(id)!.clashes) {
            const side = ({ value, unit = shown, by, at }: ClashSide): ConflictSide => ({
                value, unit, by: entries.username(by), byMe: entries.username(by) === me, atMilliseconds: at,
                ...(field === "assignee" && { member: entries.member(String(value)) }),
            });
            const same = conflicts.find((known) => known.field === field && known.standing.value === standing.value && known.other.value === other.value);
            if (same) same.wishes = [...same.wishes, id];
            else conflicts.push({ field, wishes: [id], standing: side(standing), other: side(other) });
        }
    }
    return conflicts;
}

/**
 * People have typed the row's amount, and never saw its parts. It is known if they differ in one part,
 * have lowered none to nothing, and the other parts are older.
 */
function inRow(conflicts: Conflict[], { target, unit = null }: Wish, parts: readonly Wish[], entries: Entries): Conflict[] {
    const [amount, ...more] = conflicts.filter(({ field }) => field === "quantity");
    if (!amount || parts.length === 1) return conflicts;
    const { standing, other } = amount;
    const rest = conflicts.filter(({ field }) => field !== "quantity");
    const isOlder = (at: number): boolean =>
        parts.every(({ id }) => amount.wishes.includes(id) || amountSince(entries.entry(id)!) <= at);
    const isKnown = [standing, other].every((side) => side.value && side.unit === unit && isOlder(side.atMilliseconds));
    if (!target || more.length > 0 || !isKnown) return rest;
    const whole = (side: ConflictSide): ConflictSide => ({ ...side, value: target - Number(standing.value) + Number(side.value) });
    return [...rest, { ...amount, standing: whole(standing), other: whole(other) }];
}
