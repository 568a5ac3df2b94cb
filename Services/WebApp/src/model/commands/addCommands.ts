// The commands that add items: as text, which the module reads, or as drafts.
import type { Added, CommandResult, Place } from "../../core/commands";
import { today } from "../../core/dates";
import { rowsOfDrafts } from "../../core/draftRows";
import { readerOf } from "../../core/reader";
import { rules, type TypedText } from "../../core/rules";
import { learnThings, shownName } from "../../core/things";
import type { ID, ItemDraft, ListSettings, Model } from "../types";
import { checked, checkedTexts } from "./input";
import type { Steps } from "./steps";

export function addCommands(steps: Steps): Pick<Model, "addItems" | "addText" | "replaceRecipe"> {
    const { library } = steps;
    const isGuest = Boolean(library.device.guest);
    /** Ends when the last items that were added are on the screen, where the next ones look for their things. */
    let adding: Promise<unknown> = Promise.resolve();

    function inTurn(body: () => Promise<readonly ID[]>): Promise<readonly ID[]> {
        const added = adding.then(body);
        adding = added.catch(() => []);
        return added;
    }

    /** `drafts` are what the command will make. */
    async function add(list: ID, what: Added, drafts: readonly ItemDraft[], photos?: readonly Uint8Array[]): Promise<readonly ID[]> {
        learnThings(drafts);
        // As in their preview, the ingredients of recipes are counted by the rows that they make.
        const count = drafts.some((draft) => draft.recipe) ? rowsOfDrafts(drafts).length : drafts.length;
        const params = { count, name: drafts[0] ? shownName(drafts[0]) : "" };
        let ids: ID[] = [];
        const keepIds = ({ added }: CommandResult): unknown => ids = added.map(({ id }) => id);
        await steps.perform({ kind: "add", list, params }, { ...what, call: "add", list, isGuest }, keepIds, photos);
        return ids.map((id) => library.item(list, id)?.id ?? id);
    }

    function checkMethod(list: ID, recipe: ListSettings | undefined, isReplaced = false): void {
        const { kind, note } = library.settings(list);
        if (recipe?.note && kind === "recipe" && !isGuest) checked(`${isReplaced ? "" : note ?? ""}\n\n${recipe.note}`, "note");
    }

    function addText(list: ID, typed: TypedText, place?: Place, rows?: ID[][]): Promise<readonly ID[]> {
        const reader = readerOf(library.peek(list) ?? library.settings(list));
        const { drafts, recipe } = rules.lines(typed, today(), reader);
        checkMethod(list, recipe, rows !== undefined);
        // A command runs several times until it has all that it reads, and need not guess each time.
        return add(list, { ...reader, ...typed, isRecipe: recipe !== undefined, ...place, rows }, drafts.map(checkedTexts));
    }

    return {
        addItems: (list, given, photos, recipe) => inTurn(() => {
            const drafts = given.map(checkedTexts).map((draft) => draft.category === null ? { ...draft, category: "" } : draft);
            checkMethod(list, recipe);
            // A recipe also has its items, which the command does not need.
            const settings = recipe && { servings: recipe.servings, note: recipe.note, original: recipe.original };
            return add(list, { drafts, recipe: settings }, drafts, photos);
        }),
        addText: (list, typed, place) => inTurn(() => addText(list, typed, place)),
        replaceRecipe: (list, typed) => inTurn(() => addText(list, typed, {}, library.wishes(list).map(({ id }) => [id]))),
    };
}
