// The command that moves or copies items to another list.
import { today } from "../core/dates";
import { asChanges, fields } from "../core/forms";
import { rules } from "../core/rules";
import { carriedShops } from "../core/shops";
import { changesOfNew, counted, item, limits, tooManyItems, type DeedWriter } from "./deeds";
import { depart, stay } from "./departures";
import type { EntryView } from "./rows";
import type { Steps } from "./steps";
import type { ID, ItemDraft, ListContent, Shop } from "./types";
import type { Deed } from "./undo";

/** A row that was moved: its entries as they left, and the ids of those that stand for them. */
type Moved = readonly [left: ReadonlyMap<ID, EntryView>, arrived: readonly ID[]];

/** What belongs to one list stays behind, as in `Transfer` of Shared/ItemRules. */
const carried = (draft: ItemDraft, from: readonly Shop[], { members, shops }: ListContent): ItemDraft => ({
    ...draft, origin: null, assignee: members.find(({ user }) => user === draft.assignee)?.user, shops: carriedShops(draft.shops, from, shops),
});

export async function transferItems(steps: Steps, list: ID, ids: readonly ID[], target: ID, isCopy: boolean): Promise<void> {
    if (!isCopy) steps.require(list, "edit");
    steps.require(target, "edit");
    const { library } = steps;
    const rows = [...new Set(ids.flatMap((id) => library.item(list, id) ?? []))];
    const [from, to] = [library.shops(list), library.peek(target)!];
    const params = { ...counted(rows.length, rows[0]?.name), to: to.name };
    await steps.perform({ kind: isCopy ? "copy" : "transfer", params, list }, async (writer) => {
        const moved: Moved[] = [];
        let [last, count] = [library.position(target, to.wishes.at(-1)?.id ?? ""), to.wishes.length];
        for (const row of rows) {
            const wishes = await writer.wishes(list, row.wishes.map(({ wish }) => wish.id));
            if (wishes.length === 0) continue;
            const { sequence } = writer.replica.device;
            const made: ID[] = [];
            for (const draft of rules.summed(wishes, today())) {
                if ((count += 1) > limits.items) throw tooManyItems();
                last = await writer.position(target, last, new Uint8Array());
                const changes = changesOfNew(carried(draft, from, to));
                made.push(await writer.add(target, [...changes, { field: fields.position, set: last }]));
            }
            if (!isCopy) moved.push([await depart(writer.replica, list, wishes.map(({ id }) => id), target, sequence), made]);
        }
        if (moved.length > 0) writer.takeBack = [moveBack(steps, moved, list, target)];
    });
}

/** Undoing a move is a move too, because the list that the items came from may refuse them. */
function moveBack(steps: Steps, moved: readonly Moved[], home: ID, from: ID): Deed {
    return async (writer: DeedWriter) => {
        for (const list of [home, from]) steps.require(list, "edit");
        const back: Moved[] = [];
        for (const [left, arrived] of moved) {
            const { sequence } = writer.replica.device;
            for (const [id, view] of left) if (!await stay(writer.replica, home, id)) await writer.edit(home, item(id), asChanges(view.fields));
            // Entries leave only for others that take their place.
            if (left.size > 0) back.push([await depart(writer.replica, from, arrived, home, sequence), [...left.keys()]]);
        }
        writer.takeBack = [moveBack(steps, back, from, home)];
    };
}
