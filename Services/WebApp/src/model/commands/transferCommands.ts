// The command that moves or copies items to another list.
import { edits } from "../../core/edits";
import { fields } from "../../core/forms";
import { changesOfNew, counted, limits, tooManyItems, type DeedWriter } from "./deeds";
import { depart } from "../sync/departures";
import { bytes, type EntryRow } from "../storage/rows";
import { learn } from "./productCommands";
import type { Steps } from "./steps";
import type { ID } from "../types";
import { wishIn } from "../storage/wishes";

export async function transferItems(steps: Steps, list: ID, ids: readonly ID[], target: ID, isCopy: boolean): Promise<void> {
    if (!isCopy) steps.require(list, "edit");
    steps.require(target, "edit");
    const { library } = steps;
    const rows = [...new Set(ids.flatMap((id) => library.item(list, id) ?? []))];
    const [way, all] = [steps.way(list, target), library.wishes(target)];
    const there = [...new Set(rows.map(({ thing }) => thing))].flatMap((thing) => library.wishesFor(target, thing));
    const params = { ...counted(rows.length, rows[0]?.name), to: library.name(target) };
    await steps.perform({ kind: isCopy ? "copy" : "transfer", params, list }, async (writer) => {
        const wishes = await writer.wishes(list, rows.flatMap((row) => row.wishes.map(({ wish }) => wish.id)));
        const [copies, room] = [isCopy ? edits.copies(way, wishes) : null, edits.room(way, wishes, there, isCopy)];
        if (all.length + (copies ?? wishes).length - room.filter(({ changes }) => !changes).length > limits.items) throw tooManyItems();
        await writer.apply(target, room);
        await learn(writer, library, target, room, there);
        await steps.forget(writer, target);
        let last = library.position(target, all.at(-1)?.id ?? "");
        const end = async (): Promise<Uint8Array> => last = await writer.position(target, last, new Uint8Array());
        for (const draft of copies ?? []) await writer.add(target, [...changesOfNew(draft), { field: fields.position, set: await end() }]);
        if (!copies) await move(steps, writer, list, target, wishes.map(({ id }) => [id]), end);
    });
}

/** The id of a wish and, if it is moved back, the entry as it left. */
type Moving = readonly [id: ID, left?: EntryRow];

/** Undoing a move is a move too, because the list that the items came from may refuse them. */
async function move(steps: Steps, writer: DeedWriter, from: ID, to: ID, wishes: readonly Moving[], end?: () => Promise<Uint8Array>): Promise<void> {
    for (const list of [from, to]) steps.require(list, "edit");
    const [way, back] = [steps.way(from, to), [] as Moving[]];
    for (const [id, left] of wishes) {
        const entry = await writer.replica.entry(from, id);
        if (!entry?.view) continue;
        const edit = edits.move(way, wishIn(entry)!, wishIn(left));
        await depart(writer.replica, entry, to, edit, end ? await end() : bytes(left?.view, fields.position));
        back.push([edit.id, entry]);
    }
    await steps.forget(writer, from);
    if (back.length > 0) writer.inverses.push((next) => move(steps, next, to, from, back));
}
