// Translates between the entries of a list and what the rules take and give.
import { fromHex, toHex } from "../core/bytes";
import { isDate } from "../core/dates";
import { type Change, fields } from "../core/forms";
import type { RuleChange, Wish } from "../core/rules";
import { bytes, type EntryView, text, truth } from "./rows";

const texts = ["note", "category", "unit", "repeat", "series", "origin", "shops"] as const;

/** Leaves out what is empty. A text that is no date counts as none, as on the server. */
export function wishOf(id: string, view: EntryView): Wish {
    const wish: Wish = { id, name: text(view, fields.name) ?? "" };
    for (const field of texts) {
        const value = text(view, fields[field]);
        if (value) wish[field] = value;
    }
    const counter = view.fields.counters.get(fields.quantity);
    if (counter && counter.target > 0) [wish.target, wish.acquired] = [counter.target, counter.acquired];
    if (truth(view, fields.checked)) wish.checked = true;
    const [assignee, due] = [toHex(bytes(view, fields.assignee)), text(view, fields.due)];
    if (assignee) wish.assignee = assignee;
    if (due && isDate(due)) wish.due = due;
    return wish;
}

export const changeOf = (change: RuleChange): Change => "hex" in change ? { field: change.field, set: fromHex(change.hex) } : change;
