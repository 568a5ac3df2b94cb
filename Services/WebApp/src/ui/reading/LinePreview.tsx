// The preview of a text, for lists and recipes: its lines as they are written, each with what it is taken for.
// A tap changes that label, or edits the line.
import { useMemo, useState } from "react";
import type { KeyboardEvent, ReactElement, ReactNode } from "react";
import { rules } from "../../core/rules";
import type { Correction, Draft, LineLabel, SourceLine } from "../../core/rules";
import { t } from "../../i18n/i18n";
import { Field, Select } from "../kit";
import { formatSaid } from "../list/rows/format";
import { detailsOf, ReadItem } from "./ReadItem";
import { usePages } from "./usePages";

/** Text that is added to a list cannot name it. */
const labelsFor = {
    recipe: ["name", "servings", "heading", "item", "note", "left out"],
    list: ["name", "heading", "item", "note", "left out"],
    items: ["heading", "item", "note", "left out"],
} as const;

type Purpose = keyof typeof labelsFor;

function wordFor(label: LineLabel, purpose: Purpose): string {
    const keys = {
        name: "import.column.name", servings: "recipe.servings", heading: "line.heading", item: "line.item",
        note: purpose === "recipe" ? "line.step" : "import.column.note", "left out": "line.leftOut",
    };
    return t(keys[label]);
}

interface LinePreviewProps {
    lines: readonly SourceLine[];
    /** Each has the number of its `line`. */
    drafts: readonly Draft[];
    purpose: Purpose;
    onCorrect: (correction: Correction) => void;
    /** Shown in front of a line that makes items. */
    choiceOf?: (line: number, drafts: readonly Draft[]) => ReactNode;
}

export function LinePreview({ lines, drafts, purpose, onCorrect, choiceOf }: LinePreviewProps): ReactElement {
    const { shown, choice } = usePages(lines);
    const draftsByLine = useMemo(() => {
        const found = new Map<number | undefined, Draft[]>();
        for (const draft of drafts) found.get(draft.line)?.push(draft) ?? found.set(draft.line, [draft]);
        return found;
    }, [drafts]);
    let heading = "";
    return (
        <div className="stack line-preview">
            <p className="field-hint">{t("line.hint")}</p>
            {choice}
            <ul>
                {shown.map((line) => {
                    const made = draftsByLine.get(line.number) ?? [];
                    if (line.label === "heading") heading = line.text;
                    const labels = [...new Set([...labelsFor[purpose], line.label])];
                    return (
                        <li key={line.number} className="read-line" data-label={line.label}>
                            {choiceOf && <span className="read-choice">{made.length > 0 && choiceOf(line.number, made)}</span>}
                            <div className="read-words">
                                <Words line={line} draft={made[0]} onEdit={(words) => onCorrect({ number: line.number, label: line.label, words })} />
                                {!isPlain(line, made, heading) && made.map((draft, index) => <ReadItem key={index} item={draft} />)}
                            </div>
                            <Select hideLabel label={t("line.label", { number: line.number })} value={line.label}
                                options={labels.map((value) => ({ value, label: wordFor(value, purpose) }))}
                                onChange={(label) => onCorrect({ number: line.number, label: label as LineLabel })} />
                        </li>
                    );
                })}
            </ul>
        </div>
    );
}

/** Whether the line and the heading above it show all that is stored, so that the item need not be shown too. */
function isPlain({ text }: SourceLine, [draft, second]: readonly Draft[], heading: string): boolean {
    if (!draft || second || draft.checked) return false;
    const { name, amount } = rules.said(draft);
    const letters = (words: string): string => words.replace(/\s+/gu, "");
    const category = heading.includes(draft.category ?? "") ? null : draft.category;
    return letters(text.replace(/^\s*[-*•] (\[ \])?/u, "")) === letters(`${amount ? formatSaid(amount) : ""}${name}`)
        && detailsOf({ ...draft, category }).length === 0;
}

function Words({ line: { text }, draft, onEdit }: { line: SourceLine; draft?: Draft; onEdit: (words: string) => void }): ReactElement {
    const [typed, setTyped] = useState<string | null>(null);
    const [wasEdited, setWasEdited] = useState(false);
    const [before, amount, after] = useMemo(() => draft ? rules.amountMark(text, draft) : [text], [text, draft]);
    const end = (keeps: boolean): void => {
        if (keeps && typed !== null && typed !== text) onEdit(typed);
        setTyped(null);
    };
    // Neither key is meant for the dialog.
    const press = (event: KeyboardEvent): void => {
        if (event.key !== "Enter" && event.key !== "Escape") return;
        event.preventDefault();
        event.stopPropagation();
        setWasEdited(true);
        end(event.key === "Enter");
    };
    if (typed !== null) {
        return (
            <Field hideLabel label={t("line.edit")} value={typed} autoFocus enterKeyHint="done"
                onChange={({ target }) => setTyped(target.value)} onKeyDown={press} onBlur={() => end(true)} />
        );
    }
    const edit = (): void => {
        setWasEdited(false);
        setTyped(text);
    };
    return <button type="button" dir="auto" autoFocus={wasEdited} onClick={edit}>{before}{amount && <mark>{amount}</mark>}{after}</button>;
}
