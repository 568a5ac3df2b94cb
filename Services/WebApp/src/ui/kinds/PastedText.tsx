// The preview of pasted text. On a shopping list it asks whether that is a recipe, which can be scaled and kept.
import { useMemo, useState } from "react";
import type { ReactElement, ReactNode } from "react";
import { nextClockChange, timeNow, today } from "../../core/dates";
import { traitsOf } from "../../core/kinds";
import { randomHex } from "../../core/random";
import { rules } from "../../core/rules";
import type { Pasted, Reader, Recipe } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { Notice as ImportNotice } from "../../io/files";
import type { ID, ItemDraft, Model } from "../../model/types";
import { ImportRemarks } from "../dialogs/ImportRemarks";
import { useSharing } from "../dialogs/useSharing";
import { Checkbox, Field, Notice, toast } from "../kit";
import { showOverlay } from "../overlay";
import { Note } from "../list/rows/Note";
import { PasteDialog } from "../list/adding/PasteDialog";
import { ServingsField } from "../recipes/ServingsField";
import { useCorrections } from "../recipes/useCorrections";
import { run } from "../run";
import { textFor } from "./words";

const isMonthFirst = /12.*31/.test(new Date(2000, 11, 31).toLocaleDateString());

export const readerOf = ({ kind, servings, members }: Reader): Reader =>
    ({ kind, servings, members, now: timeNow(), ...nextClockChange(), isMonthFirst });

/** A recipe that says its servings is scaled to those of the list. */
function pastedInto(list: Reader, recipe: Recipe): Pasted {
    const wanted = recipe.servings ? list.servings ?? undefined : undefined;
    return { drafts: rules.scaled(recipe, wanted), unbought: [], recipe };
}

/** As many as an import names. */
const namedLinesMax = 8;

function noticesOf({ linesInDoubt = [], unclearServings }: Pasted): ImportNotice[] {
    const lines = [...new Set(linesInDoubt)];
    const notices = lines.slice(0, namedLinesMax).map((value): ImportNotice => ({ code: "ingredient_in_doubt", value }));
    if (lines.length > namedLinesMax) notices[namedLinesMax - 1].count = lines.length - namedLinesMax + 1;
    return unclearServings ? [{ code: "servings_in_doubt", value: unclearServings }, ...notices] : notices;
}

interface PastedTextProps {
    model: Model;
    list: Reader & { id?: ID };
    text: string;
    /** `recipe` is given if the list is to keep its servings and method. */
    onAdd: (chosen: readonly ItemDraft[], recipe?: Recipe) => void;
    onClose: () => void;
    children?: ReactNode;
}

export function PastedText({ model, list, text, onAdd, onClose, children }: PastedTextProps): ReactElement {
    const { takesRecipes } = traitsOf(list);
    const [isRecipe, setRecipe] = useState<boolean>();
    const [name, setName] = useState<string>();
    const [wanted, setWanted] = useState<number | null>();
    const [keeps, setKeeps] = useState(false);
    const first = useMemo(() => rules.lines(text, today(), readerOf(list), isRecipe), [text, list.kind, list.servings, isRecipe]);
    const corrections = useCorrections(first.recipe);
    const read = corrections.recipe && corrections.recipe !== first.recipe ? pastedInto(list, corrections.recipe) : first;
    const recipe = takesRecipes && read.recipe && { ...read.recipe, name: (name ?? read.recipe.name).trim() || t("kind.recipe") };
    const [id] = useState(() => randomHex(16));
    const { drafts, unbought } = recipe ? rules.ingredients({ ...recipe, id }, wanted ?? undefined) : read;
    const sharing = useSharing(model, { source: list.id });
    const keep = async (kept: Recipe): Promise<void> => {
        const made = await run(model.createLists([kept]));
        if (!made) return;
        await sharing.share(made);
        // Only an owner can pass a list's members on.
        const needsLink = !sharing.fields && (list.members?.length ?? 0) > 1;
        const action = { label: t("lists.share"), onSelect: () => showOverlay({ kind: "share", list: made[0] }) };
        if (needsLink) toast({ text: t("recipe.keptPrivately", { name: kept.name }), action });
    };
    const add = (chosen: readonly ItemDraft[]): void => {
        if (recipe && keeps) void keep(recipe);
        setKeeps(false);
        onAdd(chosen, recipe ? undefined : read.recipe);
    };
    const keepsMethod = recipe ? keeps : !model.account.guestOf;
    // Text that has only headings is one item.
    const shown = drafts.length + unbought.length > 0 ? drafts : [{ name: text.replace(/\s+/gu, " ") }];
    return (
        <PasteDialog drafts={shown} unbought={unbought} addsUp={Boolean(recipe)} hint={textFor(list, "list.pasteText")}
            onAdd={add} onClose={onClose} after={<>
                {corrections.fields}
                {read.recipe?.note && <><h3>{t("recipe.method")}</h3><Note text={read.recipe.note} /></>}
            </>}>
            {children}
            {takesRecipes && <Checkbox label={t("recipe.is")} checked={Boolean(recipe)} onChange={setRecipe} />}
            {recipe && <>
                <div className="field-pair">
                    <Field label={t("list.field.name")} placeholder={recipe.name} maxLength={500}
                        value={name ?? read.recipe!.name} onChange={({ target }) => setName(target.value)} />
                    {recipe.servings && (
                        <ServingsField label={t("recipe.servings")} value={wanted === undefined ? recipe.servings : wanted}
                            onChange={setWanted} />
                    )}
                </div>
                {!model.account.guestOf && <Checkbox label={t("recipe.keep")} checked={keeps} onChange={setKeeps} />}
                {keeps && sharing.fields}
            </>}
            <ImportRemarks reading={{ notices: noticesOf(first) }} />
            {read.recipe?.note && !keepsMethod && <Notice icon="info">{t("recipe.methodNotKept")}</Notice>}
        </PasteDialog>
    );
}
