// Turns what people do to the rows on their screen into list commands. Each acts on the wishes that a row
// had when it was called, and on none that arrive later.
import type { CommandResult, RowCommand } from "../../core/commands";
import { fields } from "../../core/forms";
import type { ReplicaWriter } from "../storage/replicaWriter";
import { hasProgress, isClearable, type ID, type Item, type Model } from "../types";
import { addCommands } from "./addCommands";
import { checkedTexts, detailsOf } from "./input";
import { noteTick } from "./shopCommands";
import type { Label, Steps } from "./steps";

export type ItemCommands = Pick<Model, "addItems" | "addText" | "replaceRecipe" | "addItemsOf" | "editItem" | "editItems" | "editWish"
    | "setChecked" | "skip" | "take" | "step"
    | "startAgain" | "removeItems" | "removeWish" | "takeOffRecipe" | "clearCompleted" | "moveItems" | "transferItems" | "resolveConflict">;

const idsOf = ({ wishes }: Item): ID[] => wishes.map(({ wish }) => wish.id);

function tellNextDate(label: Label, due: string | null | undefined): void {
    if (!due) return;
    label.kind = "repeat";
    label.params.due = due;
}

export function itemCommands(steps: Steps): ItemCommands {
    const { library } = steps;

    /** Runs a command on the rows that have these wishes. */
    async function act(
        kind: Label["kind"], list: ID, ids: readonly ID[], command: RowCommand & { rows?: ID[][] },
        then?: (label: Label, rows: Item[], result: CommandResult, writer: ReplicaWriter) => unknown,
    ): Promise<void> {
        const rows = [...new Set(ids.flatMap((id) => library.item(list, id) ?? []))];
        const label: Label = { kind, list, params: { count: rows.length, name: rows[0]?.name ?? "" } };
        const shownDates = rows.map(({ due }) => due);
        await steps.perform(label, { list, rows: rows.map(idsOf), shownDates, ...command },
            (result, writer) => then?.(label, rows, result, writer));
    }

    const editItems: Model["editItems"] = async (list, ids, patch) => {
        const { amount, name, postpones, ...rest } = checkedTexts(patch);
        await act("edit", list, ids, { call: "edit", name, amount, postpones, ...detailsOf(rest) }, (label) => {
            label.params.name = name ?? label.params.name;
            if (postpones) tellNextDate(label, patch.due);
        });
    };

    return {
        ...addCommands(steps),
        async addItemsOf(template, list) {
            const label: Label = { kind: "add", list, params: { count: library.items(template).length } };
            await steps.perform(label, { call: "addTemplate", list, template }, ({ added }) => {
                label.params = { count: added.length, name: added[0]?.name };
            });
        },
        editItems,
        editItem: (list, id, patch) => editItems(list, [id], patch),
        async editWish(list, id, patch) {
            const wish = library.wishes(list).find((each) => each.id === id);
            const { target = wish?.target, unit = wish?.unit, ...rest } = patch;
            const amount = "target" in patch || "unit" in patch ? { text: "", target, unit } : undefined;
            await act("edit", list, [id], { call: "edit", rows: [[id]], amount, ...detailsOf(rest) });
        },
        setChecked(list, given, isChecked) {
            const ids = given.filter((id) => library.item(list, id)?.checked !== isChecked);
            if (!isChecked) return act("uncheck", list, ids, { call: "untick" });
            return act("check", list, ids, { call: "tick" }, (label, rows, { nextDates: [due] }, writer) => {
                if (rows.length !== 1) return;
                tellNextDate(label, due);
                return noteTick(writer, list, rows[0]);
            });
        },
        skip: (list, id) => act("check", list, [id], { call: "skip" }, (label, _, { nextDates: [due] }) => tellNextDate(label, due)),
        startAgain: (list) => act("uncheck", list, library.items(list).filter(hasProgress).map(({ id }) => id), { call: "startAgain" }),
        take: (list, id, by) =>
            act("take", list, [id], { call: "take", by }, (_, [row], { hasTicked }, writer) => hasTicked && noteTick(writer, list, row)),
        step: (list, id, by) => act("edit", list, [id], { call: "step", by }),
        removeItems: (list, ids) => act("remove", list, ids, { call: "remove" }),
        removeWish: (list, wish) => act("remove", list, [wish], { call: "remove", rows: [[wish]] }),
        takeOffRecipe(list, wishes) {
            // Some of its rows may stay, so the step is named after the recipe.
            const params = { count: 1, name: library.wishes(list).find(({ id }) => id === wishes[0])?.recipe ?? "" };
            return act("remove", list, wishes, { call: "takeOffRecipe", rows: [[...wishes]] }, (label) => label.params = params);
        },
        clearCompleted: (list) => act("clear", list, library.items(list).filter(isClearable).map(({ id }) => id), { call: "clear" }),
        async moveItems(list, ids, anchor, category) {
            // The row to move behind may itself be moving. Then the nearest one before it that stays takes its place.
            const [all, moving] = [library.items(list).map(({ id }) => id), new Set(ids)];
            const after = all.slice(0, all.indexOf(anchor ?? "") + 1).filter((id) => !moving.has(id)).at(-1) ?? null;
            await act("move", list, ids, { call: "reorder", after, ...detailsOf({ category }) });
        },
        transferItems: (list, ids, to, isCopy) =>
            act(isCopy ? "copy" : "transfer", list, ids, { call: "transfer", to, isCopy }, ({ params }) => params.to = library.name(to)),
        resolveConflict(list, { field, wishes: disputed }, { value, unit }) {
            const choice = typeof value === "number" ? { amount: { text: "", target: value, unit } } : { set: { [fields[field]]: value } };
            return act("resolve", list, disputed, { call: "resolve", disputed, ...choice });
        },
    };
}
