// Carries out `Mending` of Shared/ItemRules, in the transaction that has brought a late edit.
import { edits, type Side, type Trace } from "../../core/edits";
import { collections, fields } from "../../core/forms";
import { hasTrait, traits } from "../../core/syncMachine";
import { depart } from "./departures";
import type { ReplicaWriter } from "../storage/replicaWriter";
import { text, type EntryRow } from "../storage/rows";
import { readDocument } from "./syncRows";
import { intentOf, traceOf } from "../storage/wishes";

/** Returns the lists that it has edited, and those on which it has missed a moved item for the first time. */
export async function mend(writer: ReplicaWriter): Promise<string[]> {
    const known = writer.device.strays ?? [];
    const [lists, strays, sides] = [new Set<string>(), new Map<string, [string, string]>(), new Map<string, Side>()];
    const side = async (list: string): Promise<Side> => sides.get(list) ?? sides.set(list, await sideOf(writer, list)).get(list)!;
    const queue: (readonly [list: string, id: string, hasWaited?: true])[] = [...known, ...writer.suspects.splice(0)];
    for (const [list, id, hasWaited] of queue) {
        let trail = [await readTrace(writer, list, id)];
        for (;;) {
            const { look, edits: made, waits, follow } = edits.mend(trail);
            if (look) {
                trail.push(await readTrace(writer, ...look));
                continue;
            }
            if (!made && !follow) break;
            if (waits && !hasWaited) {
                queue.push([list, id, true]);
                break;
            }
            for (const edit of made ?? []) {
                await writer.operate(list, 0, edit, intentOf(edit, edit.source && await writer.entry(list, id, edit.source.collection)));
            }
            if (follow) {
                const edit = edits.follow({ from: await side(list), to: await side(follow) }, trail[0].wish!);
                await depart(writer, (await writer.entry(list, id))!, follow, edit);
            }
            lists.add(follow ?? list);
            trail = [await readTrace(writer, list, id)];
        }
        const last = trail.at(-1)!.list;
        if (last === list || !await isMendable(writer, last)) continue;
        strays.set(list + id, [list, id]);
        if (!known.some((stray) => stray[1] === id)) lists.add(last);
    }
    writer.device.strays = [...strays.values()];
    return [...lists];
}

async function isMendable(writer: ReplicaWriter, list: string): Promise<boolean> {
    const stored = await readDocument(writer, list);
    return !!stored && hasTrait(writer.module, traits.isMendable, stored);
}

async function readTrace(writer: ReplicaWriter, list: string, id: string): Promise<Trace> {
    const [isOpen, [item, retired, moved]] = await Promise.all([
        isMendable(writer, list), Promise.all([collections.items, collections.retired, collections.moved].map((each) => writer.entry(list, id, each))),
    ]);
    return isOpen && !item?.away ? traceOf(list, item, moved, retired) : { list };
}

async function sideOf(writer: ReplicaWriter, id: string): Promise<Side> {
    const entries = await writer.transaction.all<EntryRow>("entry", id);
    const of = (wanted: number): EntryRow[] => entries.filter(({ collection, view }) => collection === wanted && view);
    return {
        id, shops: of(collections.shops).map(({ id, view }) => ({ id, name: text(view, fields.name) })),
        members: of(collections.members).filter(({ view }) => text(view, fields.memberName)).map(({ id }) => id),
    };
}
