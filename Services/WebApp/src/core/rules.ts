// The rules for items (Shared/Lists/ItemRules), which the command line and the gateway follow too: how a
// line is read, and which wishes make a row. commands.ts has what changes them.
import type { Kind, ListSettings } from "./kinds";
import { wasm } from "./listModule";

/** An item as it is stored, without its id. Answers leave out what is empty, false or 0. */
export interface Draft {
    name: string;
    target?: number | null;
    acquired?: number;
    unit?: string | null;
    checked?: boolean;
    note?: string | null;
    category?: string | null;
    /** See shops.ts. */
    shops?: string | null;
    assignee?: string | null;
    due?: string | null;
    /** See `parseRepeat`. */
    repeat?: string | null;
    /** The id of a photo. */
    photo?: string | null;
    time?: string | null;
    /** Ids of members and a date, with spaces between them; see Turns.swift. */
    turns?: string | null;
    /** The name of the recipe that it is for. */
    recipe?: string | null;
    /** Tells two recipes of one name apart. */
    recipeId?: string;
    /** Whether nobody has chosen its category. */
    guessed?: boolean;
    /** That of its name, unless it is English or unknown. */
    language?: string;
    /** In a preview: the number of the line from which it was read. */
    line?: number;
    /** Only the rules read the rest. */
    section?: string;
    aisle?: string;
    calendarProperties?: string;
    pasted?: boolean;
    /** Only a wish that a release up to 0.6.0 has stored has it. */
    series?: string | null;
    progress?: string | null;
    /** Only a stored wish has it. Elsewhere `repeat` has the rule. */
    rule?: string | null;
    origin?: string | null;
    within?: string | null;
}

/** One entry of a list: what one person added. */
export interface Wish extends Draft {
    id: string;
    /** What its recipe asks for, once somebody has changed its amount. */
    recipeAmount?: string;
    /** A replica of the person who added it, if the id does not begin with one. */
    author?: string;
}

/** An amount as people say it: "1.5" and "l" for 1500 ml, or "1½", or "2–3". */
export interface Said {
    number: string;
    unit?: string;
}

/**
 * What a list shows as one line. It has the id of its first wish. It has a `target` only if its
 * amounts are one whole number; `amounts` always has them all.
 */
export interface Row extends Wish {
    /** The ids of its wishes. */
    wishes: string[];
    amounts: Said[];
    /** It repeats, and was ticked or `skipped`. It looks done, but is not `checked`. */
    resting?: boolean;
    skipped?: boolean;
    /** The scheduled date of an occurrence that was put off. */
    putOffFrom?: string;
    /** The date of the occurrence that was ticked last, unless the open one was put off. */
    ticked?: string;
}

export interface Counted {
    target: number;
    acquired?: number;
    unit?: string | null;
}

/** As `LineReader`. */
export interface Reader {
    kind?: Kind | null;
    servings?: number | null;
    now?: string;
    clockChangesIn?: number;
    clockChangesBy?: number;
    isMonthFirst?: boolean;
    members?: readonly { user: string; name: string }[];
}

type NamedList = { kind?: Kind | null; name: string };

export interface Recipe extends ListSettings {
    id?: string;
    name: string;
    items: readonly Draft[];
}

export type LineLabel = "name" | "servings" | "heading" | "item" | "note" | "left out";

/** A line of a text that is not blank, and what it is taken for. */
export interface SourceLine {
    number: number;
    text: string;
    label: LineLabel;
}

/** As `LineCorrection`. */
export interface Correction {
    number: number;
    label?: LineLabel;
    words?: string;
    isWanted?: boolean;
}

/** As `TypedText`. */
export interface TypedText {
    text: string;
    isRecipe?: boolean;
    corrections?: readonly Correction[];
    recipeName?: string;
    wanted?: number | null;
}

/** As `PastedItems`. */
export interface Pasted {
    drafts: Draft[];
    unbought: Draft[];
    recipe?: Recipe;
    lines: SourceLine[];
}

export const call = <Answer>(name: string, request: object): Answer => wasm.json(name, request);

export const rules = {
    /** What adding a typed line would make. */
    line: (text: string, today: string, reader?: Reader): Draft => call("line", { ...reader, text, today }),
    /** What adding a text would make, and the label of each of its lines. */
    lines: (typed: TypedText, today: string, reader?: Reader): Pasted => call("lines", { ...reader, ...typed, today }),
    /** The line in three parts, of which the second is the draft's amount, or else whole. */
    amountMark: (text: string, draft: Draft): [before: string, amount?: string, after?: string] => call("amountMark", { text, draft }),
    /** What is to be bought for so many servings. */
    ingredients: (recipe: Recipe, wanted?: number): Pasted => call("ingredients", { ...recipe, wanted }),
    /** The lines to cook from. */
    scaled: (recipe: Recipe, wanted?: number): Draft[] => call("scaled", { ...recipe, wanted }),
    /** With the name of its product, which is another for cans of something fresh. */
    product: (draft: Draft, kind: Kind | null): Draft => call("product", { draft, kind }),
    proposedKind: (text: string, items: readonly Draft[]): Kind => call("proposedKind", { text, items: items.slice(0, 200) }),
    /** Reads the text of an amount field. `unit` applies if it names none. Fractions and ranges have no `target`. */
    amount: (text: string, unit: string | null): (Said & { whole?: Counted }) | null => call("amount", { text, unit }),
    /** A draft's name and amount as its row shows them. */
    said: (draft: Draft): { name: string; amount?: Said } => call("said", { draft }),
    /** `scale` is how many of the counted unit make one of the spoken: 1000 for 1500 ml. */
    spoken: (target: number, unit: string | null): { amount: number; unit?: string; scale: number } => call("spoken", { target, unit }),
    /** In the unit in which it is counted: 2000 g for 2 kg. */
    counted: (amount: Counted): Counted => call("counted", amount),
    /** After one press of plus or minus. A target of 0 is no amount. */
    stepped: (amount: Counted, by: 1 | -1): Counted => call("stepped", { ...amount, by }),
    /** The next round number of a unit in which things are counted. */
    next: (target: number, unit: string | null, by: 1 | -1): number => call("next", { target, unit, by }),

    /**
     * For each name the thing that it means. Only wishes for the same thing can share a row.
     * `hasAmount` if the name begins with a fraction or a range, which its row shows as an amount.
     * `bare` if the name also says how to prepare it.
     */
    things: (names: readonly string[]): { thing: string; hasAmount?: boolean; bare?: string }[] => call("things", { names }),
    /**
     * Takes wishes in the order of their list.
     * A wish by itself, without `hasAmount`, `series`, `progress`, `rule`, `turns` or a hidden aisle, is its own row. */
    rows: (wishes: readonly Wish[], today: string, kind?: Kind | null): Row[] => call("rows", { wishes, today, kind }),
    /** The date that an item needs if it is to repeat so; null if `due` will do. */
    firstDate: (repeat: string, due: string | null, today: string, ticked?: string): string | null =>
        call("firstDate", { text: repeat, due, today, ticked }),
    /** The fewest drafts that ask for all of these again. */
    afresh: (wishes: readonly Wish[], today: string, kind?: Kind | null): Draft[] => call("afresh", { wishes, today, kind }),
    /** What the items of one list become on another; see `KindConversion`. Those that have lost their section lack `category`. */
    carried: (items: readonly Draft[], from: NamedList, to: NamedList): Draft[] =>
        call("carried", { items, from: { kind: from.kind, name: from.name }, to }),
    /** The items of a list's duplicate. */
    duplicates: (wishes: readonly Wish[], today: string, keepsProgress: boolean, kind?: Kind | null): Draft[] =>
        call("duplicates", { wishes, today, keepsProgress, kind }),
    /** As `PhotoPlan`. */
    photos: (photos: Record<"referenced" | "local" | "remote" | "unconfirmed", string[]>, mayEdit: boolean):
        [uploads: string[], downloads: string[], missing: string[]] => call("photos", { ...photos, mayEdit }),
    /** What of a list counts for a person's agenda. `wishes` are its rows that have a date; one that is done gets none. */
    agenda: (
        list: { trashed: boolean; archived: boolean; template: boolean; members: readonly string[] },
        wishes: readonly Wish[], person: string, today?: string,
    ):
        { id: string; date?: string; isForMe: boolean }[] => call("agenda", { ...list, wishes, person, today }),
};
