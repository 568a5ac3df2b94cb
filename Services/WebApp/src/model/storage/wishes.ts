// Translates the entries of a list for the rules that make rows and products.
import { toHex } from "../../core/bytes";
import { isDate, isTime } from "../../core/dates";
import { fields } from "../../core/forms";
import type { StoredProduct } from "../../core/products";
import { parseRepeat } from "../../core/repeat";
import type { Wish } from "../../core/rules";
import { bytes, type EntryView, text, truth } from "./rows";

const texts = ["note", "category", "unit", "repeat", "rule", "series", "progress", "origin", "shops", "turns", "recipe"] as const;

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
    if (wish.recipe && text(view, fields.recipeID)) wish.recipeId = text(view, fields.recipeID)!;
    const counter = view.fields.counters.get(fields.quantity);
    if (counter && counter.target > 0) [wish.target, wish.acquired] = [counter.target, counter.acquired];
    else if (counter?.acquired) wish.acquired = counter.acquired;
    for (const field of ["within", "author", "language", "aisle", "calendarProperties", "recipeAmount"] as const) {
        const value = text(view, fields[field]);
        if (value) wish[field] = value;
    }
    if (truth(view, fields.checked)) wish.checked = true;
    const [assignee, due] = [toHex(bytes(view, fields.assignee)), text(view, fields.due)];
    if (assignee) wish.assignee = assignee;
    if (due && isDate(due)) wish.due = due;
    const [time, { registers }] = [text(view, fields.time), view.fields];
    if (time && isTime(time) && (wish.due ?? wish.repeat)) wish.time = time;
    const guess = registers.get(fields.guessedCategory);
    if (guess?.value && guess.time >= (registers.get(fields.category)?.time ?? 0n)) wish.guessed = true;
    const section = text(view, fields.section);
    if (section !== null) wish.section = section;
    if (section === (wish.category ?? "")) wish.guessed = true;
    const laterGuess = text(view, fields.laterGuess);
    if (wish.guessed && laterGuess !== null) wish.category = laterGuess || null;
    if (text(view, fields.pasted)) wish.pasted = true;
    return wish;
}

/** True at least when `Entry.mayNeedConversion` is. */
export function mayNeedConversion(view: EntryView | null | undefined): boolean {
    return !!view && view.fields.registers.has(fields.writtenFor) && !wishOf("", view).guessed;
}

export const photoIn = (view: EntryView | null | undefined): string | undefined => text(view, fields.photo)?.match(/^[0-9a-f]{32}$/)?.[0];

export function storedProduct(id: string, view: EntryView): StoredProduct {
    const values = [...view.fields.registers].filter(([, { value }]) => typeof value !== "bigint" && typeof value !== "object");
    return { id, ...Object.fromEntries(values.map(([field, { value }]) => [field, value])) };
}
