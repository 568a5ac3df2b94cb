// Brings back what a change has replaced.
import type { HistoryChange, ItemDraft } from "../../../model/types";

const restorable = ["note", "category", "checked", "target", "unit", "assignee", "due", "time", "repeat", "shops", "photo"];

/** Whether a button to restore the earlier value makes sense. */
export function isRestorable({ field, action, item, from, fromKnown, to }: HistoryChange): boolean {
    // A moved item would be on both lists.
    if (field === "removed") return typeof from === "string" && action !== "moved";
    if (!fromKnown || action) return false;
    if (field === "name") return typeof from === "string" && from !== "";
    return item !== null && restorable.includes(field) && from !== to;
}

/**
 * The item as it was when it was removed, made of the last value of each field. `changes` is its
 * history, newest first.
 */
export function draftBefore(changes: readonly HistoryChange[], removedAt: string, rowName: string): ItemDraft {
    const removal = changes.findIndex(({ at, field }) => at === removedAt && field === "removed");
    const name = String(changes[removal]?.from ?? rowName);
    const draft: Record<string, unknown> = {};
    for (const { field, to } of changes.slice(removal + 1).reverse()) {
        if (restorable.includes(field) || ["turns", "weekdays", "rule", "acquired", "recipe"].includes(field)) {
            draft[field] = to ?? undefined;
        }
    }
    const { weekdays, ...rest } = draft;
    return { ...rest, ...draft["repeat"] === "P1W" && Boolean(weekdays) && { repeat: `P1W:${weekdays}` }, name };
}
