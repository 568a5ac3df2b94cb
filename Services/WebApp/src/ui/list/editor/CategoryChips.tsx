// Chooses the category of an item: those in use are a press away, and a new one can be typed.
import { useState } from "react";
import { fold } from "../../../core/fold";
import type { ListSettings } from "../../../model/types";
import { textFor } from "../../kinds/words";
import { Category } from "../rows/Category";

const shownMax = 8;

interface CategoryChipsProps {
    list?: ListSettings;
    /** The categories in use, those of the list first. */
    categories: readonly string[];
    /** Empty if there is none. */
    value: string;
    /** Gets undefined when what was typed is deleted, so that the earlier category holds again. */
    onChange: (value: string | undefined) => void;
}

export function CategoryChips({ list = {}, categories, value, onChange }: CategoryChipsProps) {
    const [text, setText] = useState("");
    const chosen = text === "" && value !== "" ? [value] : [];
    const offered = categories.filter((category) => fold(category).includes(fold(text))).slice(0, shownMax);
    const choose = (category: string) => {
        setText("");
        onChange(category === value && text === "" ? "" : category);
    };
    return (
        <fieldset className="field">
            <legend>{textFor(list, "list.field.category")}</legend>
            <div className="editor-chips">
                {[...new Set([...offered, ...chosen])].map((category) => (
                    <button key={category} type="button" className="editor-chip" aria-pressed={chosen.includes(category)} onClick={() => choose(category)}>
                        <Category name={category} />
                    </button>
                ))}
                <input className="editor-chip" aria-label={textFor(list, "list.newCategory")} placeholder={textFor(list, "list.newCategory")} maxLength={100}
                    enterKeyHint="done" autoComplete="off" dir={text ? "auto" : undefined} value={text} onChange={({ target }) => {
                        setText(target.value);
                        onChange(target.value || undefined);
                    }} />
            </div>
        </fieldset>
    );
}
