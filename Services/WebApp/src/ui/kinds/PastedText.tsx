// The preview of pasted text. On a shopping list it asks whether that is a recipe, which can be scaled and kept.
import { useMemo, useState } from "react";
import type { ReactElement, ReactNode } from "react";
import { today } from "../../core/dates";
import { rowsOfDrafts } from "../../core/draftRows";
import { traitsOf } from "../../core/kinds";
import { readerOf } from "../../core/reader";
import { rules } from "../../core/rules";
import type { Correction, Draft, Reader, Recipe, TypedText } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { useSharing } from "../dialogs/useSharing";
import { Checkbox, Field, Notice, toast } from "../kit";
import { AddDialog } from "../list/adding/AddDialog";
import { showOverlay } from "../overlay";
import { withCorrection } from "../reading/corrections";
import { LinePreview } from "../reading/LinePreview";
import { ServingsField } from "../recipes/ServingsField";
import { run } from "../run";
import { textFor } from "./words";

interface PastedTextProps {
    model: Model;
    list: Reader & { id?: ID };
    text: string;
    /** `drafts` are what adding `typed` makes. */
    onAdd: (typed: TypedText, drafts: readonly Draft[]) => void;
    onClose: () => void;
    children?: ReactNode;
}

export function PastedText({ model, list, text, onAdd, onClose, children }: PastedTextProps): ReactElement {
    const { takesRecipes } = traitsOf(list);
    const [isRecipe, setRecipe] = useState<boolean>();
    const [name, setName] = useState<string>();
    const [wanted, setWanted] = useState<number | null>();
    const [keeps, setKeeps] = useState(false);
    const [corrections, setCorrections] = useState<readonly Correction[]>([]);
    /** By the numbers of the lines. They are no corrections yet, so that a tick does not read the text again. */
    const [ticks, setTicks] = useState<ReadonlyMap<number | undefined, boolean>>(new Map());
    const read = useMemo(
        () => rules.lines({ text, isRecipe, corrections, wanted }, today(), readerOf(list)),
        [text, list.kind, list.servings, isRecipe, corrections, wanted],
    );
    const recipe = takesRecipes && read.recipe && { ...read.recipe, name: (name ?? read.recipe.name).trim() || t("kind.recipe") };
    const all = useMemo(() => [...read.drafts, ...read.unbought], [read]);
    const isChosen = (draft: Draft): boolean => ticks.get(draft.line) ?? !read.unbought.includes(draft);
    const chosen = all.filter(isChosen);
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
    const add = (): void => {
        if (recipe && keeps) void keep(recipe);
        setKeeps(false);
        const choices = [...ticks].map(([number = 0, isWanted]) => ({ number, isWanted }));
        onAdd({ text, isRecipe, corrections: [...corrections, ...choices], wanted, recipeName: recipe ? recipe.name : undefined }, chosen);
    };
    const checkbox = (line: number, drafts: readonly Draft[]): ReactElement => (
        <label>
            <input type="checkbox" className="checkbox" aria-label={drafts.map((draft) => rules.said(draft).name).join(", ")}
                checked={drafts.some(isChosen)} onChange={({ target }) => setTicks(new Map(ticks).set(line, target.checked))} />
        </label>
    );

    const keepsMethod = recipe ? keeps : !model.account.guestOf;
    const fields = <>
        {children}
        {takesRecipes && <Checkbox label={t("recipe.is")} checked={Boolean(recipe)} onChange={setRecipe} />}
        {recipe && <>
            <div className="field-pair">
                <Field label={t("list.field.name")} placeholder={recipe.name} maxLength={500}
                    value={name ?? read.recipe!.name} onChange={({ target }) => setName(target.value)} />
                {recipe.servings && (
                    <ServingsField label={t("recipe.servings")} value={wanted === undefined ? recipe.servings : wanted} onChange={setWanted} />
                )}
            </div>
            {!model.account.guestOf && <Checkbox label={t("recipe.keep")} checked={keeps} onChange={setKeeps} />}
            {keeps && sharing.fields}
        </>}
        {read.recipe?.note && !keepsMethod && <Notice icon="info">{t("recipe.methodNotKept")}</Notice>}
    </>;
    return (
        <AddDialog count={(recipe ? rowsOfDrafts(chosen) : chosen).length} hint={textFor(list, "list.pasteText")} fields={fields} onAdd={add} onClose={onClose}>
            <LinePreview lines={read.lines} drafts={all} purpose={read.recipe ? "recipe" : "items"} choiceOf={checkbox}
                onCorrect={(added) => setCorrections(withCorrection(corrections, added, Boolean(read.recipe)))} />
        </AddDialog>
    );
}
