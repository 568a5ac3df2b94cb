// The commands that create and change whole lists.
import { collections, fields, type Change } from "../../core/forms";
import { productRules } from "../../core/products";
import { changesOfNew, checked, draftsOf, limits, newListId, tooManyItems } from "./deeds";
import { headKey } from "../storage/replicaWriter";
import { changesOfShop } from "./shopCommands";
import type { Steps } from "./steps";
import { isStored, type ID, type ListDraft, type UndoStep } from "../types";

export class ListCommands {
    constructor(private readonly steps: Steps) {}

    async createList(name: string, template = false): Promise<ID> {
        const [id] = await this.createLists([{ name, template, items: [] }]);
        return id!;
    }

    async createLists(drafts: readonly ListDraft[]): Promise<readonly ID[]> {
        if (drafts.some(({ items }) => items.length > limits.items)) throw tooManyItems();
        const lists = drafts.map((draft) => ({ ...draft, id: newListId(this.steps.library.device.user), changes: draft.items.map(changesOfNew) }));
        for (const jpeg of drafts.flatMap(({ photos = [] }) => photos)) await this.steps.keepPhoto(jpeg);
        const ids = lists.map(({ id }) => id);
        const step = { kind: "create", params: { name: drafts.map(({ name }) => name).join(", ") }, list: ids.at(-1) ?? "" } as const;
        await this.steps.perform(step, async (writer) => {
            for (const { id, changes, ...draft } of lists) {
                await writer.newList(id, checked(draft.name, "name"), draft);
                await writer.addAll(id, changes);
                for (const shop of draft.shops ?? []) await writer.edit(id, { collection: collections.shops, id: shop.id }, changesOfShop(shop));
                if (draft.products) await writer.apply(id, productRules.adopt([], draft.products));
                if (draft.trashed) await writer.edit(id, headKey, [{ field: fields.trashed, set: true }]);
            }
            // A list cannot be deleted once it exists. Undoing its creation moves it to the trash.
            writer.takeBack = ids.map((id) => ({ document: id, kind: 0, key: headKey, intent: [{ field: fields.trashed, set: true }] }));
        });
        return ids;
    }

    async renameList(list: ID, name: string): Promise<void> {
        this.steps.require(list, "edit");
        const set: Change = { field: fields.name, set: checked(name, "name") };
        await this.steps.perform({ kind: "rename", params: { name }, list }, async (writer) => {
            await writer.edit(list, headKey, [set]);
            if (this.steps.library.onShelf(list)) await writer.shelf(list, [set]);
        });
    }

    setPinned(list: ID, pinned: boolean): Promise<void> {
        return this.onShelf("pin", list, fields.pinned, pinned);
    }

    setArchived(list: ID, archived: boolean): Promise<void> {
        return this.onShelf("archive", list, fields.archived, archived);
    }

    setTemplate(list: ID, template: boolean): Promise<void> {
        return this.onShelf("template", list, fields.template, template);
    }

    private onShelf(kind: UndoStep["kind"], list: ID, field: number, set: boolean): Promise<void> {
        const params = { name: this.steps.library.name(list), off: !set };
        return this.steps.perform({ kind, params, list }, (writer) => writer.shelf(list, [{ field, set }]));
    }

    async setTrashed(list: ID, trashed: boolean): Promise<void> {
        this.steps.require(list, "own");
        const step = { kind: "trash", params: { name: this.steps.library.name(list), off: !trashed }, list } as const;
        await this.steps.perform(step, (writer) => writer.edit(list, headKey, [{ field: fields.trashed, set: trashed }]));
    }

    async duplicateList(list: ID, name: string, options: { keepProgress?: boolean; template?: boolean } = {}): Promise<ID> {
        const shops = this.steps.library.shops(list).filter(isStored);
        const items = draftsOf(this.steps.library.wishes(list), options);
        const products = options.template ? undefined : this.steps.library.products(list).all;
        const [id] = await this.createLists([{ name, template: options.template, items, shops, products }]);
        return id!;
    }
}
