// What an entry shows, and on which fields concurrent versions of an item, or of a list's head, disagree.
import { toHex } from "../../core/bytes";
import { collections, fields, type Dot, type Fields, type ShownEntry, type Value } from "../../core/forms";
import type { Clash, ClashSide, EntryView } from "./rows";
import type { Conflict } from "../types";

const disputable: [Conflict["field"], number][] = [
    ["name", fields.name], ["note", fields.note], ["category", fields.category], ["checked", fields.checked],
    ["quantity", fields.quantity], ["assignee", fields.assignee], ["due", fields.due], ["repeat", fields.repeat], ["shops", fields.shops],
    ["time", fields.time],
];

const milliseconds = (time: bigint): number => Number(time >> 16n);

const latest = (of: Fields): bigint =>
    [...of.registers.values(), ...of.counters.values()].reduce((latest, { time }) => time > latest ? time : latest, 0n);

/** When the entry got its amount, in milliseconds. */
export const amountSince = (view: EntryView): number => milliseconds(view.fields.counters.get(fields.quantity)?.time ?? 0n);

interface Version {
    dot: Dot;
    fields: Fields;
}

type IsOurs = (field: number, by: string) => boolean;

/**
 * What an entry shows. `isOurs` tells whether a replica is this device's
 * and has set a field in an edit that still waits for the server.
 */
export function viewOf({ collection, shown: entry }: ShownEntry, before: EntryView | null, isOurs: IsOurs): EntryView | null {
    if (!entry) return null;
    const mayClash = (collection === collections.items || collection === collections.head) && entry.versions.length > 1;
    const found = mayClash ? clashes(entry.fields, entry.versions, before?.clashes ?? [], isOurs) : [];
    const open = before?.clashes.filter(({ field }) => !found.some((clash) => clash.field === field) && isOpen(field, before.fields, entry.fields));
    return { fields: entry.fields, updated: milliseconds(latest(entry.fields)), updatedBy: entry.by, clashes: [...open ?? [], ...found] };
}

/** A conflict lasts until its field is set again, or the item is ticked or unticked. */
function isOpen(disputed: Conflict["field"], before: Fields, now: Fields): boolean {
    const field = disputable.find(([name]) => name === disputed)?.[1] ?? fields.quantity;
    return [field, fields.checked].every((each) => {
        const [was, is] = [writtenIn(before, each), writtenIn(now, each)];
        return was?.time === is?.time && isSame(was, is);
    });
}

function valueOf(of: Fields, field: number): Exclude<Value, Uint8Array> {
    const value = of.counters.get(field)?.target ?? of.registers.get(field)?.value ?? null;
    return value instanceof Uint8Array ? toHex(value) : value;
}

type Written = Pick<ClashSide, "value" | "unit">;

/** What a version has in a field, and since when. An amount is its number and its unit together. */
function writtenIn(of: Fields, field: number): Written & { time: bigint } | undefined {
    const [value, time = 0n] = [valueOf(of, field), (of.counters.get(field) ?? of.registers.get(field))?.time];
    if (!time || typeof value === "bigint") return undefined;
    // The rules merge what people have done to single occurrences.
    if (field === fields.due && of.registers.get(fields.scheduleMark)?.time === time) return undefined;
    if (field !== fields.quantity) return { value, time };
    const { value: unit, time: since = 0n } = of.registers.get(fields.unit) ?? {};
    const isAt = (other: number): boolean => of.registers.get(other)?.time === time;
    // Neither an undo nor the tick of a repeating item, which counts anew, chooses an amount.
    if (isAt(fields.amountUndone) || isAt(fields.due) && !isAt(fields.amendedBy)) return undefined;
    // A fraction is in the name.
    if (!value && valueOf(of, fields.scale) === 0) return undefined;
    return { value, unit: value && typeof unit === "string" ? unit : null, time: since > time ? since : time };
}

const isSame = (one: Written | undefined, other: Written | undefined): boolean =>
    one?.value === other?.value && (one?.unit ?? null) === (other?.unit ?? null);

/** One word for each change of the amount, the latest last. */
function signatures(of: Fields): string[] {
    const signed = valueOf(of, fields.amendedBy);
    return typeof signed === "string" ? signed.split(" ") : [];
}

/** Whether `later` bears a trace of the operation that `of` had at this time. */
function hasSeen(later: Fields, of: Fields, time: bigint): boolean {
    const signature = of.registers.get(fields.amendedBy)?.time === time ? signatures(of).pop() : undefined;
    return [...later.registers.values()].some((register) => register.time === time)
        || signatures(later).some((word) => word === signature);
}

/**
 * Whether a field that has this time was set by the version's last operation. The command that sets an
 * amount may also tick or untick the item, in a further operation of the same millisecond.
 */
function isLatest(of: Fields, field: number, time: bigint): boolean {
    const isSigned = field === fields.quantity && of.registers.get(fields.amendedBy)?.time === time;
    const isBeforeTick = isSigned && of.registers.get(fields.checked)?.time === latest(of);
    return isBeforeTick ? milliseconds(time) === milliseconds(latest(of)) : time === latest(of);
}

/**
 * The fields that several versions set without having seen each other's value.
 *
 * A version does not say which of its fields its author set and which they only found there. Three
 * cases count: fields of the version's last operation, fields of edits that still wait for
 * the server, and what counted before. Taking leaves no stamp, so an operation that another version has
 * seen does not count. Stamps do not tell who set a field, because anybody can write anything into them.
 */
function clashes(shown: Fields, versions: readonly Version[], before: readonly Clash[], isOurs: IsOurs): Clash[] {
    return disputable.flatMap(([name, field]): Clash[] => {
        const known = before.find((clash) => clash.field === name);
        const now = writtenIn(shown, field);
        const offered = known ? [known.standing, known.other] : [];
        const isAnswered = offered.some((side) => isSame(side, now)) && offered.every(({ at }) => at < milliseconds(now?.time ?? 0n));
        const sides = versions.flatMap(({ dot, fields: of }): ClashSide[] => {
            const written = writtenIn(of, field);
            if (!written) return [];
            const { time, ...what } = written;
            const at = milliseconds(time);
            // A later version that changed other fields carries this value along; it was set by
            // whoever set it first.
            const earlier = offered.find((side) => side.at === at && isSame(side, what));
            if (earlier) return isAnswered ? [] : [earlier];
            const isReplaced = versions.some((later) => !isSame(writtenIn(later.fields, field), what) && hasSeen(later.fields, of, time));
            return !isReplaced && (isLatest(of, field, time) || isOurs(field, dot.replica)) ? [{ ...what, by: dot.replica, at }] : [];
        });
        const standing = sides.find((side) => isSame(side, now));
        const other = sides.find((side) => !isSame(side, standing));
        return standing && other ? [{ field: name, standing, other }] : [];
    });
}
