// The rules for what a list remembers of the things that were bought (`Products` in Shared/Lists/ItemRules).
import { call, type Draft } from "./rules";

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

/** With the ids of the entries that make up each. */
export const productsOf = (products: readonly StoredProduct[]): [Product, string[]][] => call("products", { products });
