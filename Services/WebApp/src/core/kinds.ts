// What a list is for. ListKind.swift has the differences between the kinds.
import { listKinds, traits } from "./generated";
import { call } from "./rules";

export type Kind = Exclude<keyof typeof listKinds, "unspecified">;
export const kinds = Object.keys(listKinds).filter((name): name is Kind => name !== "unspecified");

/** As `ListSettings`. */
export interface ListSettings {
    kind?: Kind | null;
    servings?: number | null;
    note?: string | null;
    /** The id of a recipe's photo. */
    photo?: string | null;
    /** The text from which a recipe was read. */
    original?: string | null;
}

export type Traits = Readonly<Record<keyof typeof traits, boolean>>;

const known = new Map<Kind | null, Traits>();

export function traitsOf({ kind = null }: ListSettings): Traits {
    if (!known.has(kind)) {
        const numbers = call<number[]>("traits", { kind });
        const answers = Object.entries(traits).map(([name, number]) => [name, numbers.includes(number)]);
        known.set(kind, Object.fromEntries(answers) as Traits);
    }
    return known.get(kind)!;
}
