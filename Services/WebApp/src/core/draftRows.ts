// The rows that drafts would make on an empty shopping list.
import { today } from "./dates";
import { rules } from "./rules";
import type { Draft, Row } from "./rules";

/** `places` are those of a row's drafts. */
export function rowsOfDrafts(drafts: readonly Draft[]): { row: Row; places: number[] }[] {
    const wishes = drafts.map((draft, place) => ({ ...draft, id: (place + 1).toString(16).padStart(32, "0") }));
    return rules.rows(wishes, today(), "shopping").map((row) => ({ row, places: row.wishes.map((id) => parseInt(id, 16) - 1) }));
}
