// Translates between the entries of a list and what the rules take and give.
import { fromHex, toHex } from "../../core/bytes";
import { isDate, parseRepeat } from "../../core/dates";
import type { Edit, RuleChange, RuleSetting, Trace } from "../../core/edits";
import { bookkeeping, type Change, fields, type Setting } from "../../core/forms";
import type { StoredProduct } from "../../core/products";
import type { Wish } from "../../core/rules";
import { bytes, type EntryRow, type EntryView, text, truth } from "./rows";

const texts = ["note", "category", "unit", "repeat", "series", "origin", "shops"] as const;

/** Leaves out what is empty. A text that is no date counts as none, as on the server. */
export function wishOf(id: string, view: EntryView): Wish {
    const wish: Wish = { id, name: text(view, fields.name) ?? "" };
    for (const field of texts) {
        const value = text(view, fields[field]);
        if (value) wish[field] = value;
    }
    const [days, photo] = [text(view, fields.weekdays), photoIn(view)];
    if (days && parseRepeat(`${wish.repeat}:${days}`)) wish.repeat += `:${days}`;
    if (photo) wish.photo = photo;
    const counter = view.fields.counters.get(fields.quantity);
    if (counter && counter.target > 0) [wish.target, wish.acquired] = [counter.target, counter.acquired];
    else if (counter?.acquired) wish.acquired = counter.acquired;
    for (const field of ["within", "author", "amendedBy"] as const) {
        const value = text(view, bookkeeping[field]);
        if (value) wish[field] = value;
    }
    const arrived = timeOf(view, bookkeeping.arrived);
    if (arrived) wish.arrived = arrived;
    if (truth(view, bookkeeping.reconciled)) wish.isReconciled = true;
    if (truth(view, fields.checked)) wish.checked = true;
    const [assignee, due] = [toHex(bytes(view, fields.assignee)), text(view, fields.due)];
    if (assignee) wish.assignee = assignee;
    if (due && isDate(due)) wish.due = due;
    return wish;
}

export const photoIn = (view: EntryView | null | undefined): string | undefined => text(view, fields.photo)?.match(/^[0-9a-f]{32}$/)?.[0];

export function storedProduct(id: string, view: EntryView): StoredProduct {
    const values = [...view.fields.registers].filter(([, { value }]) => typeof value !== "bigint" && typeof value !== "object");
    return { id, ...Object.fromEntries(values.map(([field, { value }]) => [field, value])) };
}

export const productIn = (entry: EntryRow | undefined): StoredProduct | undefined => entry?.view ? storedProduct(entry.id, entry.view) : undefined;

export const wishIn = (entry: EntryRow | undefined): Wish | undefined => entry?.view ? wishOf(entry.id, entry.view) : undefined;

export const traceOf = (list: string, item?: EntryRow, moved?: EntryRow, retired?: EntryRow): Trace => ({
    list, wish: wishIn(item), retired: wishIn(retired), movedTo: text(moved?.view, bookkeeping.movedTo), moved: timeOf(moved?.view, bookkeeping.movedTo),
});

const timeOf = (view: EntryView | null | undefined, field: number): string | undefined =>
    view?.fields.registers.get(field)?.time.toString(16).padStart(16, "0");

const settingOf = (change: RuleSetting): Setting => "hex" in change ? { field: change.field, set: fromHex(change.hex) } : change;

const changeOf = (change: RuleChange): Change =>
    "moved" in change ? { field: change.field, target: change.moved, keepsCount: true } : "hex" in change ? settingOf(change) : change;

/** `source` is the entry that the edit names so. */
export function intentOf({ changes, translated }: Edit, source?: EntryRow | null): Change[] | null {
    const adopting = source ? [{ field: bookkeeping.adopted, adopt: source.state, translated: translated.map(settingOf) }] : [];
    return changes && [...adopting, ...changes.map(changeOf)];
}
