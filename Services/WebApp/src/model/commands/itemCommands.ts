// Turns what people do to the rows on their screen into list commands. Each acts on the wishes that a row
// had when it was called, and on none that arrive later.
import type { RowCommand } from "../../core/commands";
import { fields } from "../../core/forms";
import { traitsOf } from "../../core/kinds";
import { learnThings, shownName, thingOf } from "../../core/things";
import { groceries } from "../../groceries/catalogue";
import { categoriser } from "../products/suggestions";
import type { ReplicaWriter } from "../storage/replicaWriter";
import { isClearable, type ID, type Item, type ItemDraft, type ListSettings, type Model } from "../types";
import { checked, checkedTexts, detailsOf } from "./input";
import { noteTick } from "./shopCommands";
import type { Label, Steps } from "./steps";

export type ItemCommands = Pick<Model, "addItems" | "addItemsOf" | "editItem" | "editItems" | "editWish" | "setChecked" | "take" | "step"
    | "removeItems" | "removeWish" | "clearCompleted" | "moveItems" | "transferItems" | "resolveConflict">;

const idsOf = ({ wishes }: Item): ID[] => wishes.map(({ wish }) => wish.id);

export function itemCommands(steps: Steps): ItemCommands {
    const { library } = steps;
    /** Ends when the last items that were added are on the screen, where the next ones look for their things. */
    let adding: Promise<unknown> = Promise.resolve();

    /** Runs a command on the rows that have these wishes. */
    async function act<Result>(
        kind: Label["kind"], list: ID, ids: readonly ID[], command: RowCommand & { rows?: ID[][] },
        then?: (label: Label, rows: Item[], result: Result, writer: ReplicaWriter) => unknown,
    ): Promise<void> {
        const rows = [...new Set(ids.flatMap((id) => library.item(list, id) ?? []))];
        const label: Label = { kind, list, params: { count: rows.length, name: rows[0]?.name ?? "" } };
        await steps.perform<Result>(label, { list, rows: rows.map(idsOf), ...command }, (result, writer) => then?.(label, rows, result, writer));
    }

    const editItems: Model["editItems"] = async (list, ids, patch) => {
        const { amount, name, ...rest } = checkedTexts(patch);
        const guess = name && !("category" in rest) ? categoriser(library, list)(name) ?? "" : undefined;
        await act("edit", list, ids, { call: "edit", name, guess, amount, ...detailsOf(rest) }, ({ params }) => params.name = name ?? params.name);
    };

    return {
        addItems(list, drafts, photos, recipe) {
            const added = adding.then(() => add(steps, list, drafts, photos, recipe));
            adding = added.catch(() => []);
            return added;
        },
        async addItemsOf(template, list) {
            const label: Label = { kind: "add", list, params: { count: library.items(template).length } };
            await steps.perform<string[]>(label, { call: "addTemplate", list, template }, (names) => label.params = { count: names.length, name: names[0] });
        },
        editItems,
        editItem: (list, id, patch) => editItems(list, [id], patch),
        async editWish(list, id, patch) {
            const wish = library.wishes(list).find((each) => each.id === id);
            const { target = wish?.target, unit = wish?.unit, ...rest } = patch;
            const amount = "target" in patch || "unit" in patch ? { text: "", target, unit } : undefined;
            await act("edit", list, [id], { call: "restore", rows: [[id]], amount, ...detailsOf(rest) });
        },
        setChecked(list, given, isChecked) {
            const ids = given.filter((id) => library.item(list, id)?.checked !== isChecked);
            return !isChecked ? act("uncheck", list, ids, { call: "untick" }) : act<string>("check", list, ids, { call: "tick" }, (label, rows, due, writer) => {
                if (rows.length !== 1) return;
                if (due) [label.kind, label.params.due] = ["repeat", due];
                return noteTick(writer, list, rows[0]);
            });
        },
        take: (list, id, by) => act("take", list, [id], { call: "take", by }, (_, [row], isDone, writer) => isDone && noteTick(writer, list, row)),
        step: (list, id, by) => act("edit", list, [id], { call: "step", by }),
        removeItems: (list, ids) => act("remove", list, ids, { call: "remove" }),
        removeWish: (list, ...ids) => act("remove", list, ids, { call: "remove", rows: [ids] }),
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

/** Categories are guessed here, because that takes the person's language and their other lists. */
async function add(steps: Steps, list: ID, given: readonly ItemDraft[], photos?: readonly Uint8Array[], recipe?: ListSettings): Promise<readonly ID[]> {
    const { library } = steps;
    learnThings(given);
    // A thing that is on the list stays under its heading, whatever this device would guess.
    const listed = library.wishesFor(list, given.map(({ name }) => thingOf(name)));
    const categories = new Map(listed.flatMap(({ name, category }) => category ? [[thingOf(name), category]] : []));
    const guess = categoriser(library, list);
    const tagged = (draft: ItemDraft): ItemDraft => {
        const { language } = groceries.get().find(shownName(draft)) ?? groceries.get();
        return language === "en" || !traitsOf(library.settings(list)).pictures ? draft : { language, ...draft };
    };
    const drafts = given.map(checkedTexts).map(tagged).map((draft) => draft.category !== undefined ? draft
        : { ...draft, guessed: true, category: categories.get(thingOf(draft.name)) ?? guess(shownName(draft)) });
    const params = { count: drafts.length, name: drafts[0] ? shownName(drafts[0]) : "" };
    const { servings, note }: ListSettings = !library.device.guest && recipe || {};
    if (note) checked(`${library.settings(list).note ?? ""}\n\n${note}`, "note");
    const ids = await steps.perform<ID[]>({ kind: "add", list, params }, { call: "add", list, drafts, servings, note }, undefined, photos);
    return ids.map((id) => library.item(list, id)?.id ?? id);
}
