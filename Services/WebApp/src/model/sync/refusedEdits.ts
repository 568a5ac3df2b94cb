// The edits that were set aside because a list or the account was full.

import { Writer } from "../../core/bytes";
import { writeKey } from "../../core/forms";
import type { Gateway } from "../account/gateway";
import { runCommands } from "../storage/commandRows";
import type { Replica } from "../storage/replica";
import type { ReplicaWriter } from "../storage/replicaWriter";
import type { AsideRow } from "../storage/rows";
import { ModelError, type ID } from "../types";

/** Puts them into the outbox again where there is room now, and returns those lists. */
export async function retryRefused(replica: Replica, gateway: Gateway, lists: Iterable<ID>): Promise<ID[]> {
    const retried: ID[] = [];
    for (const list of lists) {
        // If the server cannot tell now, the next sync asks again.
        const answer = await gateway.json<{ hasRoom: boolean }>("GET", `/v1/lists/${list}/room`).catch(async (error: unknown) => {
            const isLost = error instanceof ModelError && error.code === "forbidden" && !replica.library.onShelf(list);
            if (isLost) await replica.write((writer) => endWaiting(writer, list));
        });
        if (!answer?.hasRoom) continue;
        await replica.write((writer) => retry(writer, list));
        retried.push(list);
    }
    return retried;
}

/** The edits of a list that the person no longer has count as refused for good. */
async function endWaiting(writer: ReplicaWriter, list: ID): Promise<void> {
    for (const row of await writer.transaction.all<AsideRow>("aside")) {
        if (row.list === list && row.edit) writer.transaction.put("aside", { ...row, reason: "forbidden", waitsForRoom: false, edit: undefined });
    }
}

async function retry(writer: ReplicaWriter, list: ID): Promise<void> {
    const edits = new Writer();
    for (const row of await writer.transaction.all<AsideRow>("aside")) {
        if (row.list !== list || !row.edit) continue;
        writeKey(edits, row.edit).counted(row.edit.intent).varint(row.atMilliseconds);
        writer.transaction.delete("aside", row.sequence);
    }
    await runCommands(writer, [{ call: "retry", list }], edits.done());
}
