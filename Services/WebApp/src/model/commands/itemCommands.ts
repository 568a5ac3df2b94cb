// The commands that change, move and remove the items of a list. Each acts on the wishes that a row
// had when it was called, and on none that arrive later.
import { fromHex } from "../../core/bytes";
import { edits, type Edit } from "../../core/edits";
import { fields, type Change } from "../../core/forms";
import { changesOf, checked, counted, disputedFields, item } from "./deeds";
import { correct, learn } from "./productCommands";
import { noteTick } from "./shopCommands";
import type { Steps } from "./steps";
import { isClearable, ModelError } from "../types";
import type { Conflict, ConflictSide, ID, Item, ItemPatch, RowPatch, UndoStep, Wish } from "../types";
import { intentOf } from "../storage/wishes";

const idsOf = ({ wishes }: Item): ID[] => wishes.map(({ wish }) => wish.id);
const stepOf = (kind: UndoStep["kind"], list: ID, rows: readonly Item[]): Omit<UndoStep, "id"> =>
    ({ kind, params: counted(rows.length, rows[0]?.name), list });

export class ItemCommands {
    constructor(private readonly steps: Steps) {}

    /** The rows that have these wishes. Throws if this person may not edit them. */
    private rows(list: ID, ids: readonly ID[]): Item[] {
        this.steps.require(list, "edit");
        return [...new Set(ids.flatMap((id) => this.steps.library.item(list, id) ?? []))];
    }

    editItem(list: ID, id: ID, patch: RowPatch): Promise<void> {
        return this.editItems(list, [id], patch);
    }

    async editItems(list: ID, ids: readonly ID[], { amount, name: typed, ...rest }: RowPatch): Promise<void> {
        const name = typed === undefined ? undefined : checked(typed, "name");
        const rows = this.rows(list, ids);
        const params = counted(rows.length, name ?? rows[0]?.name);
        await this.steps.perform({ kind: "edit", params, list }, async (writer) => {
            for (const row of rows) {
                const wishes = await writer.wishes(list, idsOf(row));
                // One operation for each wish, because conflicts are found in the last one.
                const worded = new Map(wordingOf(wishes, name, amount, this.steps.library.device.user).map((edit) => [edit.id, intentOf(edit)]));
                for (const wish of wishes) {
                    const changes = [...worded.get(wish.id) ?? [], ...changesOf(differing(wish, rest), wish)];
                    if (changes.length > 0) await writer.edit(list, item(wish.id), changes);
                }
                if (amount?.wasOpen) await writer.apply(list, edits.reopen(await writer.wishes(list, idsOf(row)), wishes));
            }
            await correct(writer, this.steps.library, list, rows, { ...rest, name });
        });
    }

    async editWish(list: ID, id: ID, patch: ItemPatch): Promise<void> {
        await this.steps.perform(stepOf("edit", list, this.rows(list, [id])), async (writer) => {
            for (const wish of await writer.wishes(list, [id])) {
                const { target = wish.target, unit = wish.unit, ...rest } = differing(wish, patch);
                if (target !== wish.target || unit !== wish.unit) await writer.act(list, [id], { amount: { text: "", target, unit } });
                const changes = changesOf(rest, wish);
                if (changes.length > 0) await writer.edit(list, item(id), changes);
            }
        });
    }

    async setChecked(list: ID, ids: readonly ID[], isChecked: boolean): Promise<void> {
        const rows = this.rows(list, ids).filter(({ checked }) => checked !== isChecked);
        const due = isChecked && rows.length === 1 ? nextDate(rows[0]!) : undefined;
        const step = stepOf(due ? "repeat" : isChecked ? "check" : "uncheck", list, rows);
        await this.steps.perform({ ...step, params: { ...step.params, due } }, async (writer) => {
            for (const row of rows) await writer.act(list, idsOf(row), { checked: isChecked });
            if (isChecked && rows.length === 1) await noteTick(writer, list, this.steps.library.shop(list), rows[0]!);
        });
    }

    async take(list: ID, id: ID, amount: number): Promise<void> {
        const [row] = this.rows(list, [id]);
        if (!row) return;
        await this.steps.perform(stepOf("take", list, [row]), async (writer) => {
            const changes = (await writer.act(list, idsOf(row), { pick: amount })).flatMap(({ changes }) => changes ?? []);
            const isDone = changes.some(({ field }) => field === fields.checked || field === fields.due);
            if (isDone) await noteTick(writer, list, this.steps.library.shop(list), row);
        });
    }

    async step(list: ID, id: ID, by: 1 | -1): Promise<void> {
        const [row] = this.rows(list, [id]);
        if (row) await this.steps.perform(stepOf("edit", list, [row]), (writer) => writer.act(list, idsOf(row), { step: by }));
    }

    removeItems(list: ID, ids: readonly ID[]): Promise<void> {
        return this.remove("remove", list, ids);
    }

    removeWish(list: ID, id: ID): Promise<void> {
        return this.remove("remove", list, [id], [id]);
    }

    clearCompleted(list: ID): Promise<void> {
        return this.remove("clear", list, this.steps.library.items(list).filter(isClearable).map(({ id }) => id));
    }

    private async remove(kind: "remove" | "clear", list: ID, ids: readonly ID[], wishes?: readonly ID[]): Promise<void> {
        const rows = this.rows(list, ids);
        await this.steps.perform(stepOf(kind, list, rows), async (writer) => {
            const leaving = await writer.wishes(list, wishes ?? rows.flatMap(idsOf));
            const made = edits.act(leaving, { remove: true }, this.steps.library.device.user) ?? [];
            await writer.apply(list, made);
            await learn(writer, this.steps.library, list, made, leaving);
            if (kind === "clear") await this.steps.forget(writer, list);
        });
    }

    async moveItems(list: ID, ids: readonly ID[], after: ID | null, category?: string | null): Promise<void> {
        const rows = this.rows(list, ids);
        const { library } = this.steps;
        const moving = new Set(ids);
        const rest = library.items(list).filter(({ id }) => !moving.has(id));
        // The item to move behind may itself be moving. Then the nearest item before it that stays
        // takes its place.
        const all = library.items(list);
        let anchor = after;
        for (let before = all.findIndex(({ id }) => id === after) - 1; anchor !== null && moving.has(anchor); before -= 1) {
            anchor = all[before]?.id ?? null;
        }
        const place = anchor === null ? -1 : rest.findIndex(({ id }) => id === anchor);
        const nothing = new Uint8Array();
        let left = place >= 0 ? library.position(list, rest[place]!.id) : nothing;
        const right = rest[place + 1] ? library.position(list, rest[place + 1]!.id) : nothing;
        await this.steps.perform(stepOf("move", list, rows), async (writer) => {
            await correct(writer, library, list, rows, { category });
            for (const id of rows.flatMap(idsOf)) {
                left = await writer.position(list, left, right);
                await writer.edit(list, item(id), [{ field: fields.position, set: left }, ...changesOf({ category })]);
            }
        });
    }

    async resolveConflict(list: ID, { field, wishes }: Conflict, { value, unit }: ConflictSide): Promise<void> {
        const [row] = this.rows(list, wishes);
        if (!row) return;
        const number = disputedFields[field];
        const set = field === "assignee" && typeof value === "string" ? fromHex(value) : value;
        await this.steps.perform({ kind: "resolve", params: { name: row.name }, list }, async (writer) => {
            const isAmount = typeof set === "number";
            const made = isAmount ? await writer.act(list, idsOf(row), { amount: { text: "", target: set, unit } }) : [];
            // Setting a field, also to what it has, ends its conflict on all devices.
            for (const { id, target } of await writer.wishes(list, wishes)) {
                const change: Change = isAmount ? { field: number, target: target ?? 0, keepsCount: true } : { field: number, set };
                if (!made.some((edit) => edit.id === id)) await writer.edit(list, item(id), [change]);
            }
        });
    }
}

/** The date to which a tick moves a row that repeats. */
function nextDate({ repeat, wishes }: Item): string | undefined {
    const made = repeat ? edits.act(wishes.map(({ wish }) => wish), { checked: true }, "") : null;
    const change = made?.flatMap(({ changes }) => changes ?? []).find(({ field }) => field === fields.due);
    return change && "set" in change && typeof change.set === "string" ? change.set : undefined;
}

/** What a new name and a new amount change in the wishes of a row. */
function wordingOf(wishes: readonly Wish[], name: string | undefined, amount: RowPatch["amount"], person: ID): Edit[] {
    const isReplaced = ({ id }: Wish): boolean => amount !== undefined && (amount.wishes?.includes(id) ?? true);
    const replaced = wishes.some(isReplaced) || !amount ? wishes.filter(isReplaced) : wishes;
    const others = wishes.filter((wish) => !replaced.includes(wish));
    const reworded = amount && replaced.length > 0 ? edits.act(replaced, { name, amount }, person) : [];
    if (!reworded) throw new ModelError("invalid", `“${amount?.text}” is no amount.`);
    return [...reworded, ...name === undefined || others.length === 0 ? [] : edits.act(others, { name }, person)!];
}

/** The fields of a patch that the wish does not have already. */
const differing = (wish: Wish, patch: ItemPatch): ItemPatch =>
    Object.fromEntries(Object.entries(patch).filter(([field, value]) => (wish[field as keyof ItemPatch] ?? null) !== value));
