// Lets a person correct how a recipe's text was read: its servings, and which lines are ingredients.
import { useState } from "react";
import type { ReactElement } from "react";
import { today } from "../../core/dates";
import { rules } from "../../core/rules";
import type { Draft, Recipe } from "../../core/rules";
import { t } from "../../i18n/i18n";
import { Checkbox } from "../kit";
import { formatSaid } from "../list/rows/format";
import { ServingsField } from "./ServingsField";

interface Corrections<Read> {
    /** The reading that they belong to. Another one begins without any. */
    read?: Read;
    /** Places of ingredients that go to the method, and of lines of the method that become ingredients. */
    toMethod: readonly number[];
    toIngredients: readonly number[];
    servings?: number | null;
}

function lineOf(draft: Draft): string {
    const { name, amount } = rules.said(draft);
    return [amount && formatSaid(amount), name, draft.note && `(${draft.note})`].filter(Boolean).join(" ");
}

function ingredientOf(line: string): Draft {
    const [draft] = rules.lines(line, today(), { kind: "recipe" }, false).drafts;
    return draft ?? { name: line };
}

const toggled = (places: readonly number[], place: number): number[] =>
    places.includes(place) ? places.filter((other) => other !== place) : [...places, place];

/** `recipe` is `read` itself until something is corrected. */
export function useCorrections<Read extends Recipe>(read: Read | undefined): { recipe: Read | undefined; fields: ReactElement | null } {
    const none: Corrections<Read> = { toMethod: [], toIngredients: [] };
    const [stored, setStored] = useState(none);
    const [isOpen, setOpen] = useState(false);
    if (!read) return { recipe: read, fields: null };

    const isCorrected = stored.read === read;
    const corrections = isCorrected ? stored : none;
    const { toMethod, toIngredients, servings = read.servings } = corrections;
    const correct = (change: Partial<Corrections<Read>>): void => setStored({ ...corrections, ...change, read });
    const method = read.note?.split("\n") ?? [];
    const items = [
        ...read.items.filter((_, place) => !toMethod.includes(place)),
        ...method.filter((_, place) => toIngredients.includes(place)).map(ingredientOf),
    ];
    const note = [
        ...read.items.filter((_, place) => toMethod.includes(place)).map(lineOf),
        ...method.filter((_, place) => !toIngredients.includes(place)),
    ].join("\n").trim();

    const fields = (
        <details className="recipe-corrections" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
            <summary>{t("recipe.correct")}</summary>
            {isOpen && (
                <div className="stack">
                    <ServingsField label={t("recipe.writtenFor")} value={servings} onChange={(count) => correct({ servings: count })} />
                    <fieldset className="field">
                        <legend>{t("recipe.correctLines")}</legend>
                        {read.items.map((draft, place) => (
                            <Checkbox key={place} label={lineOf(draft)} checked={!toMethod.includes(place)}
                                onChange={() => correct({ toMethod: toggled(toMethod, place) })} />
                        ))}
                        {method.map((line, place) => line.trim() && (
                            <Checkbox key={place} label={line} checked={toIngredients.includes(place)}
                                onChange={() => correct({ toIngredients: toggled(toIngredients, place) })} />
                        ))}
                    </fieldset>
                </div>
            )}
        </details>
    );
    return { recipe: isCorrected ? { ...read, items, servings, note: note || null } : read, fields };
}
