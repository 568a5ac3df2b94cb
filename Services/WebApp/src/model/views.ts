// What an entry shows, and on which fields concurrent versions of an item disagree.
import { toHex } from "../core/bytes";
import { collections, fields, type Dot, type Fields, type ShownEntry, type Value } from "../core/forms";
import type { Handle, ListModule } from "../core/listModule";
import type { Clash, ClashSide, EntryView } from "./rows";
import type { Conflict } from "./types";

const disputable: [Conflict["field"], number][] = [
    ["name", fields.name], ["note", fields.note], ["category", fields.category], ["checked", fields.checked], ["unit", fields.unit],
    ["quantity", fields.quantity], ["assignee", fields.assignee], ["due", fields.due], ["repeat", fields.repeat], ["shops", fields.shops],
];

const milliseconds = (time: bigint): number => Number(time >> 16n);

const latest = (of: Fields): bigint =>
    [...of.registers.values(), ...of.counters.values()].reduce((latest, { time }) => time > latest ? time : latest, 0n);

interface Version {
    dot: Dot;
    fields: Fields;
}

type IsOurs = (field: number, by: string) => boolean;

/**
 * What an entry of the document `handle` shows. `isOurs` tells whether a replica is this device's
 * and has set a field in an edit that still waits for the server.
 */
export function viewOf(module: ListModule, handle: Handle, entry: ShownEntry, before: EntryView | null, isOurs: IsOurs): EntryView {
    const isDisputed = entry.collection === collections.items && entry.versions > 1;
    return {
        fields: entry.fields, updated: milliseconds(latest(entry.fields)), updatedBy: entry.by,
        clashes: isDisputed ? clashes(entry.fields, module.versions(handle, entry), before?.clashes ?? [], isOurs) : [],
    };
}

function valueOf(of: Fields, field: number): Exclude<Value, Uint8Array> {
    const value = of.counters.get(field)?.target ?? of.registers.get(field)?.value ?? null;
    return value instanceof Uint8Array ? toHex(value) : value;
}

/**
 * The fields that several versions set without having seen each other's value.
 *
 * A version does not say which of its fields its author set and which they only found there. Three
 * cases are certain: fields of the version's last operation, fields of edits that still wait for
 * the server, and what was certain before. Stamps do not tell who set a field, because anybody can
 * write anything into them.
 */
function clashes(shown: Fields, versions: readonly Version[], before: readonly Clash[], isOurs: IsOurs): Clash[] {
    return disputable.flatMap(([name, field]): Clash[] => {
        const known = before.find((clash) => clash.field === name);
        const sides = versions.flatMap(({ dot, fields: of }): ClashSide[] => {
            const time = (of.counters.get(field) ?? of.registers.get(field))?.time;
            const value = valueOf(of, field);
            if (!time || typeof value === "bigint") return [];
            const at = milliseconds(time);
            // A later version that changed other fields carries this value along; it was set by
            // whoever set it first.
            const earlier = [known?.standing, known?.other].find((side) => side?.at === at && side.value === value);
            if (earlier) return [earlier];
            return time === latest(of) || isOurs(field, dot.replica) ? [{ value, by: dot.replica, at }] : [];
        });
        const standing = sides.find(({ value }) => value === valueOf(shown, field));
        const other = sides.find(({ value }) => value !== standing?.value);
        return standing && other ? [{ field: name, standing, other }] : [];
    });
}
