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

/** A line is known by its words, so that its correction outlasts an edit of the rest of the text. */
interface Line {
    text: string;
    key: string;
}

/** A person's number of servings holds while the text says the same name and servings. */
interface Servings {
    reading: string;
    count: number | null;
}

function lineOf(draft: Draft): string {
    const { name, amount } = rules.said(draft);
    return [amount && formatSaid(amount), name, draft.note && `(${draft.note})`].filter(Boolean).join(" ");
}

function ingredientOf(line: string): Draft {
    const [draft] = rules.lines(line, today(), { kind: "recipe" }, false).drafts;
    return draft ?? { name: line };
}

function keyed(texts: readonly string[], part: string): Line[] {
    const counts = new Map<string, number>();
    return texts.map((text) => {
        counts.set(text, (counts.get(text) ?? 0) + 1);
        return { text, key: `${part} ${counts.get(text)} ${text}` };
    });
}

/** `recipe` is `read` itself until something is corrected. */
export function useCorrections<Read extends Recipe>(read: Read | undefined): { recipe: Read | undefined; fields: ReactElement | null } {
    const [movedKeys, setMovedKeys] = useState<readonly string[]>([]);
    const [chosen, setChosen] = useState<Servings>();
    const [isOpen, setOpen] = useState(false);
    if (!read) return { recipe: read, fields: null };

    const reading = `${read.servings} ${read.name}`;
    const servings = chosen?.reading === reading ? chosen.count : read.servings;
    const ingredients = keyed(read.items.map(lineOf), "ingredient");
    const method = keyed(read.note?.split("\n") ?? [], "method");
    const isMoved = ({ key }: Line): boolean => movedKeys.includes(key);
    const move = (line: Line): void => setMovedKeys(isMoved(line) ? movedKeys.filter((key) => key !== line.key) : [...movedKeys, line.key]);
    const isCorrected = servings !== read.servings || [...ingredients, ...method].some(isMoved);
    const items = [
        ...read.items.filter((_, place) => !isMoved(ingredients[place])),
        ...method.filter(isMoved).map(({ text }) => ingredientOf(text)),
    ];
    const note = [...ingredients.filter(isMoved), ...method.filter((line) => !isMoved(line))].map(({ text }) => text).join("\n").trim();

    const fields = (
        <details className="recipe-corrections" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
            <summary>{t("recipe.correct")}</summary>
            {isOpen && (
                <div className="stack">
                    <ServingsField label={t("recipe.writtenFor")} value={servings} onChange={(count) => setChosen({ reading, count })} />
                    <fieldset className="field">
                        <legend>{t("recipe.correctLines")}</legend>
                        {ingredients.map((line) => (
                            <Checkbox key={line.key} label={line.text} checked={!isMoved(line)} onChange={() => move(line)} />
                        ))}
                        {method.filter(({ text }) => text.trim()).map((line) => (
                            <Checkbox key={line.key} label={line.text} checked={isMoved(line)} onChange={() => move(line)} />
                        ))}
                    </fieldset>
                </div>
            )}
        </details>
    );
    return { recipe: isCorrected ? { ...read, items, servings, note: note || null } : read, fields };
}
