// Has the list commands finish moves and carry late edits, in the transaction that has brought changes from elsewhere.
import { moveEndings, type Command } from "../../core/commands";
import { idOfDot } from "../../core/forms";
import { runCommands } from "../storage/commandRows";
import { moveKey } from "../storage/moveRows";
import { headKey, type ReplicaWriter } from "../storage/replicaWriter";
import { troubles, type AsideRow } from "../storage/rows";

/** The lists to push, and those to fetch. */
export type FollowUp = [edited: string[], missing: string[]];

/** It loads no groceries but the English ones, so it leaves the guessing of aisles to the next page that syncs. */
const isServiceWorker = "registration" in globalThis;

/** `answered` are the lists of which the server has told whether it takes their changes. */
export async function finishSync(writer: ReplicaWriter, answered: readonly string[] = []): Promise<FollowUp> {
    const [{ device, transaction, moves: { stored } }, commands] = [writer, [] as Command[]];
    for (const list of answered.filter((id) => stored.some(({ target }) => target === id))) {
        commands.push({ call: "finishMoves", list, unsent: (await writer.pending(list)).map(idOfDot) });
    }
    const known = new Set(device.strays?.map(String));
    const candidates = [...new Map([...device.strays ?? [], ...writer.candidates].map((item) => [String(item), item])).values()];
    if (commands.length + candidates.length === 0) return [[], []];
    const postponed = candidates.filter(([, id]) => isServiceWorker && id === headKey.id);
    commands.push({ call: "followUp", items: candidates.filter((item) => !postponed.includes(item)).sort() });
    const { writes, missing, unresolved, refusedMoves } = await runCommands(writer, commands);
    // `followUp` passes over an item that is on its way, without calling it unresolved.
    device.strays = [...unresolved, ...writer.moves.stored.length > 0 ? candidates : postponed];
    const sequences = new Map(stored.map((move) => [moveKey(move), move.copies[0].sequence]));
    const nameOf = async (list: string): Promise<string> => await writer.textOf(list, headKey.collection, headKey.id) ?? "";
    for (const [move, itemName, ending] of refusedMoves) {
        const [[source, , target], sequence] = [move, sequences.get(move.join(""))!];
        const list = ending === moveEndings.sourceRefuses ? source : target;
        // If the copy was set aside, this takes its place.
        const reason = (await transaction.get<AsideRow>("aside", sequence))?.reason ?? troubles[(await writer.row(target))?.trouble ?? 0] ?? "forbidden";
        const aside: AsideRow = {
            sequence, list, listName: await nameOf(list), itemName, changes: [], reason, atMilliseconds: writer.now,
            isTrashed: ending === moveEndings.targetIsTrashed, staysOn: await nameOf(source),
        };
        transaction.put("aside", aside);
    }
    // The app syncs after every edit, so it looks for each missing item only once.
    return [writes.map(({ id }) => id), unresolved.every((item) => known.has(String(item))) ? [] : missing];
}
