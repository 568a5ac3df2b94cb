// The rules for what a list remembers of the things that were bought (`Products` in Shared/ItemRules).
import { ask, type Edit } from "./edits";
import type { Draft, Wish } from "./rules";

/** An entry's id, and its values by the numbers of their fields. */
export interface StoredProduct {
    id: string;
    [field: number]: unknown;
}

/** As files have it. Answers leave out what is empty or false. */
export interface Product {
    name: string;
    /** The usual amount. */
    target?: number;
    unit?: string;
    /** Empty if it is to have none. */
    category?: string;
    note?: string;
    photo?: string;
    shops?: readonly string[];
    uses: number;
    lastUsed?: string;
    /** It is not suggested. */
    hidden?: boolean;
    /** The names that were merged into it. */
    aliases?: readonly string[];
}

/** All that a product is to have. With the name of another one, the two are merged. */
export type ProductDraft = Pick<Draft, "name" | "target" | "unit" | "category" | "note" | "photo" | "shops"> & { hidden?: boolean };

/** Empty texts remove. */
export type Details = Partial<Record<"category" | "note" | "shops" | "photo", string>>;

type Stored = readonly StoredProduct[];

/** `products` are at least the entries that a call concerns. Given all, it also keeps their number within the limit. */
export const productRules = {
    /** With the ids of the entries that make up each. */
    all: (products: Stored): (Product & { entries: string[] })[] => ask("products", { products }),
    /** Takes wishes that leave the list. */
    learn: (products: Stored, wishes: readonly Wish[]): Edit[] => ask("learn", { products, wishes }),
    /** Takes the wishes of rows as they were before an edit, and the new name if it gives one. */
    correct: (products: Stored, rows: readonly (readonly Wish[])[], patch: Details, name?: string): Edit[] => ask("correct", { products, rows, patch, name }),
    /** `wishes` are those for the product, which follow it. */
    edit: (products: Stored, name: string, draft: ProductDraft, wishes: readonly Wish[]): Edit[] => ask("editProduct", { products, name, draft, wishes }),
    hide: (products: Stored, name: string, hidden: boolean): Edit[] => ask("hide", { products, name, hidden }),
    forget: (products: Stored, name: string): Edit[] => ask("forgetProduct", { products, name }),
    adopt: (products: Stored, adopted: readonly Product[]): Edit[] => ask("adopt", { products, adopted }),
    undo: (before?: StoredProduct, after?: StoredProduct, now?: StoredProduct): Edit[] => ask("restore", { before, after, now }),
};
