// The commands about the products of a list, and what a list learns from other commands.
import type { Edit } from "../../core/edits";
import { productRules, type Details, type ProductDraft } from "../../core/products";
import { thingOf } from "../../core/things";
import type { Library } from "../library";
import { thingsOf } from "../products/listProducts";
import { sources } from "../products/suggestions";
import type { ID, Item, ItemPatch, Wish } from "../types";
import { checked, counted, type DeedWriter } from "./deeds";
import type { Steps } from "./steps";

/** Remembers the ticked ones among the wishes that these edits remove. */
export async function learn(writer: DeedWriter, library: Library, list: ID, made: readonly Edit[], wishes: readonly Wish[]): Promise<void> {
    const gone = new Set(made.flatMap(({ id, changes }) => changes ? [] : id));
    const bought = wishes.filter((wish) => wish.checked && gone.has(wish.id));
    if (bought.length > 0) await writer.apply(list, productRules.learn(library.products(list).stored, bought));
}

/** Takes rows as they were before the patch. */
export async function correct(writer: DeedWriter, library: Library, list: ID, rows: readonly Item[], patch: ItemPatch): Promise<void> {
    const details: Details = {};
    for (const what of ["category", "note", "shops", "photo"] as const) if (patch[what] !== undefined) details[what] = patch[what]?.trim() ?? "";
    if (Object.keys(details).length === 0) return;
    const stored = library.products(list).storedFor(patch.name ? [thingOf(patch.name)] : rows.map(({ thing }) => thing));
    await writer.apply(list, productRules.correct(stored, rows.map(({ wishes }) => wishes.map(({ wish }) => wish)), details, patch.name));
}

export class ProductCommands {
    constructor(private readonly steps: Steps) {}

    async editProduct(list: ID, name: string, given: ProductDraft): Promise<void> {
        this.steps.require(list, "edit");
        const draft = { ...given, name: checked(given.name, "name") };
        for (const what of ["note", "category", "unit"] as const) draft[what] &&= checked(draft[what] ?? "", what);
        const { library } = this.steps;
        await this.steps.perform({ kind: "product", params: counted(1, name), list }, (writer) => {
            const products = library.products(list);
            const product = products.of(thingOf(name));
            const wishes = product ? thingsOf(product).flatMap((thing) => library.wishesFor(list, thing)) : [];
            return writer.apply(list, productRules.edit(products.stored, name, draft, wishes));
        });
    }

    async forgetProduct(list: ID, name: string): Promise<void> {
        this.steps.require(list, "edit");
        await this.steps.perform({ kind: "forget", params: counted(1, name), list }, (writer) =>
            writer.apply(list, productRules.forget(this.steps.library.products(list).stored, name)));
    }

    /** It is hidden where it comes from, so that no other list's members learn of it. */
    async setForgotten(list: ID, name: string, isForgotten: boolean): Promise<void> {
        const { library } = this.steps;
        const lists = sources(library, list, name).filter((each) => library.mayEdit(each));
        if (this.steps.naming.isNeeded) await this.steps.naming.ask();
        await this.steps.write(async (writer) => {
            for (const each of lists) await writer.apply(each, productRules.hide(library.products(each).stored, name, isForgotten));
        });
    }
}
