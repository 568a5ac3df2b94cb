// The commands that create and change whole lists.
import type { ListCommand, Settings } from "../../core/commands";
import { today } from "../../core/dates";
import { collections, fields, replicasOf } from "../../core/forms";
import { randomHex } from "../../core/random";
import { rules } from "../../core/rules";
import { runCommands } from "../storage/commandRows";
import { headKey, type ReplicaWriter } from "../storage/replicaWriter";
import { isStored, type ID, type ListDraft, type Model } from "../types";
import { checked, checkedTexts, detailsOf } from "./input";
import { writeShop } from "./shopCommands";
import type { Label, Steps } from "./steps";

export type ListCommands = Pick<Model, "createList" | "createLists" | "renameList" | "setPinned" | "setArchived" | "setTemplate" | "setTrashed" | "duplicateList"
    | "changeSettings" | "declineKind" | "setHousehold">;

/** Changes what the person's shelf says about a list. Null takes the list off the shelf. */
export const writeShelf = (shelf: ID, id: ID, set: Settings | null): ListCommand => ({ call: "write", list: shelf, collection: collections.items, id, set });

const trash = (list: ID, isTrashed = true): ListCommand => ({ call: "write", list, ...headKey, set: { [fields.trashed]: isTrashed } });

function creation({ device: { user: owner, username, shelf }, now }: ReplicaWriter, list: ID, draft: ListDraft): ListCommand[] {
    const places = (["template", "archived", "pinned"] as const).filter((place) => draft[place]);
    const { name, kind, servings, note, photo, original } = checkedTexts(draft);
    return [
        { call: "createList", list, name, kind, servings, note, photo, original, owner, username, shelf, now },
        ...places.map((place) => writeShelf(shelf, list, { [fields[place]]: true })),
        { call: "insert", list, drafts: draft.items.map(checkedTexts) },
        ...(draft.shops ?? []).map(({ id, aisles, name }) => writeShop(list, id, aisles, name ?? undefined)),
        { call: "importProducts", list, products: draft.products ?? [] },
        ...draft.trashed ? [trash(list)] : [],
    ];
}

export function listCommands(steps: Steps): ListCommands {
    const { library, library: { device: { user, shelf } } } = steps;
    const label = (kind: Label["kind"], list: ID, isOn: boolean): Label => ({ kind, list, params: { name: library.name(list), off: !isOn } });
    const onShelf = (kind: Label["kind"], field: number) => (list: ID, isOn: boolean): Promise<void> =>
        steps.perform(label(kind, list, isOn), writeShelf(shelf, list, { [field]: isOn }));

    async function createLists(drafts: readonly ListDraft[]): Promise<readonly ID[]> {
        steps.require(shelf);
        // The id of a list names its founder; see ListID.swift.
        const ids = drafts.map(() => `${randomHex(8)}${replicasOf(user)}6c697374`);
        const params = { name: drafts.map(({ name }) => name).join(", ") };
        await steps.large.write({ ...params, count: drafts.reduce((sum, { items }) => sum + items.length, 0) }, async (writer, advance) => {
            for (const [index, draft] of drafts.entries()) {
                await runCommands(writer, creation(writer, ids[index], draft));
                advance(draft.items.length);
            }
        }, drafts.flatMap(({ photos = [] }) => photos));
        // A list cannot be deleted once it exists. Undoing its creation moves it to the trash.
        steps.add({ kind: "create", params, list: ids.at(-1) ?? "" }, { undoLists: ids, commands: ids.map((id) => trash(id)) });
        return ids;
    }

    return {
        createLists,
        createList: async (name, template, kind) => (await createLists([{ name, template, kind, items: [] }]))[0],
        async changeSettings(list, settings) {
            steps.require(shelf);
            await steps.perform(label("edit", list, true), { call: "changeSettings", list, set: detailsOf(settings).set! });
        },
        declineKind: (list) => onShelf("edit", fields.kind)(list, true),
        async setHousehold(list) {
            const others = library.lists.get().filter(({ id, householdSince }) => householdSince && id !== list);
            await steps.replica.write((writer) => runCommands(writer, [
                ...others.map(({ id }) => writeShelf(shelf, id, { [fields.household]: null })),
                ...list ? [writeShelf(shelf, list, { [fields.household]: writer.now })] : [],
            ]));
        },
        async renameList(list, name) {
            steps.require(shelf);
            await steps.perform({ kind: "rename", params: { name }, list }, { call: "renameList", list, name: checked(name, "name"), shelf });
        },
        setPinned: onShelf("pin", fields.pinned),
        setArchived: onShelf("archive", fields.archived),
        setTemplate: onShelf("template", fields.template),
        async setTrashed(list, isTrashed) {
            steps.require(list, "own");
            await steps.perform(label("trash", list, isTrashed), trash(list, isTrashed));
        },
        async duplicateList(list, name, { keepProgress, template } = {}) {
            const settings = library.settings(list);
            // A template is for later, so only what repeats has a date: that tells its days.
            const wishes = library.wishes(list).map((wish) => template && !wish.repeat ? { ...wish, due: null } : wish);
            const items = rules.duplicates(wishes, today(), keepProgress ?? false, settings.kind);
            const products = template ? undefined : library.products(list).all;
            return (await createLists([{ ...settings, name, template, items, shops: library.shops(list).filter(isStored), products }]))[0];
        },
    };
}
