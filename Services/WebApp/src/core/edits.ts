// What the rules (Shared/ItemRules) say is to be written when somebody adds, edits, moves or undoes.
import { today } from "./dates";
import type { Key } from "./forms";
import type { StoredProduct } from "./products";
import { call, type Draft, type Wish } from "./rules";

/** As `Change` in forms.ts, except that bytes are hexadecimal. */
export type RuleSetting = { field: number; set: string | number | boolean | null } | { field: number; hex: string };
export type RuleChange = RuleSetting | { field: number; target: number } | { field: number; moved: number } | { field: number; amount: number };

/** As `EntryEdit`. Without changes it removes the entry. */
export interface Edit extends Key {
    changes: RuleChange[] | null;
    source: Key | null;
    translated: RuleSetting[];
}

interface Adding {
    /** New entries. They go to the end, unless they take the position of the entry `inPlaceOf`. */
    fresh: { draft: Draft; inPlaceOf?: string }[];
    edits: Edit[];
    /** For each draft: the entry that stands for it, which is an old one or one of `fresh`. */
    results: { outcome: "added" | "joined" | "reopened" | "there"; id?: string; fresh?: number }[];
}

/** As `RowAction`. An amount without a text is `target`, or none. */
export type RowAction = { checked: boolean } | { pick: number } | { step: 1 | -1 } | { remove: true }
    | { name?: string; amount?: { text: string; target?: number | null; unit?: string | null } };

export interface Side {
    id: string;
    shops: readonly { id: string; name: string | null }[];
    members: readonly string[];
}

/** As `Transfer`. */
export interface Way {
    from: Side;
    to: Side;
}

/** As `Mending.Trace`. */
export interface Trace {
    list: string;
    wish?: Wish;
    retired?: Wish;
    movedTo?: string | null;
    moved?: string;
}

export const ask = <Answer>(name: string, request: object): Answer => call(name, { today: today(), ...request });

export const edits = {
    /** `wishes` and `products` are at least those of the list that are for the same things as the drafts. */
    add: (wishes: readonly Wish[], drafts: readonly Draft[], person: string, products: readonly StoredProduct[] = []): Adding =>
        ask("add", { wishes, drafts, person, products }),
    /** Takes the wishes of one row. Null if the text of an amount is none. */
    act: (wishes: readonly Wish[], action: RowAction, person: string, day = today()): Edit[] | null => ask("act", { wishes, action, person, today: day }),
    /** Opens those of the wishes that were raised by somebody who did not see their tick. */
    reopen: (wishes: readonly Wish[], before: readonly Wish[]): Edit[] => ask("reopen", { wishes, before }),
    undo: (items: readonly { before?: Wish; after?: Wish; now?: Wish }[], isRedo: boolean): Edit[] => ask("undo", { items, isRedo }),

    copies: (way: Way, wishes: readonly Wish[]): Draft[] => ask("copies", { ...way, wishes }),
    template: (way: Way, wishes: readonly Wish[]): Draft[] => ask("template", { ...way, wishes }),
    room: (way: Way, wishes: readonly Wish[], there: readonly Wish[], isCopy: boolean): Edit[] => ask("room", { ...way, wishes, there, isCopy }),
    move: (way: Way, wish: Wish, earlier?: Wish): Edit => ask<Edit[]>("move", { ...way, wishes: [wish], earlier })[0],
    follow: (way: Way, wish: Wish): Edit => ask<Edit[]>("follow", { ...way, wishes: [wish] })[0],
    note: (id: string, name: string | null, list: string, isTaken: boolean, follows: boolean): Edit[] => ask("note", { id, name, list, isTaken, follows }),

    shopID: (shops: Side["shops"], name: string): string => ask("shopID", { shops, name }),

    mend: (trail: readonly Trace[]): { look?: [list: string, id: string]; edits?: Edit[]; waits?: true; follow?: string } => ask("mend", { trail }),
    /** Takes ids with the newest last. */
    forget: (retired: readonly string[], moved: readonly string[]): Edit[] => ask("forget", { retired, moved }),
};
