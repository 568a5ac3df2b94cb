// Asks what a file leaves open. A question appears when the reading raises it, and stays once it is
// answered.
import { t } from "../../i18n/i18n";
import type { Options, Problem, Reading } from "../../io/files";
import { Select } from "../kit/Field";

const answers = {
    encoding: ["utf-8", "windows-1252", "windows-1250", "windows-1256", "macintosh"],
    layout: ["lines", "table", "lists"],
    dates: ["dmy", "mdy"],
    decimal: ["comma", "point"],
} as const;
type Question = keyof typeof answers;

const aboutLayout: readonly (Problem["code"] | undefined)[] = ["open_quote", "extra_cells", "no_name_column", "too_long"];

/** For each question that is raised: the answer that was assumed, or "" if there is none. */
function assumed({ problem, notices, layout, lists, lines }: Reading): Record<Question, string | undefined> {
    const notice = (wanted: string) => notices.find(({ code }) => code === wanted);
    const mayHaveCells = layout === "lines" && lists.some(({ items }) => items.some(({ name }) => /[,;|]/.test(name)));
    // Choosing "lines" turns these guesses off, so it must not look chosen.
    const hasGuesses = layout === "lines" && (problem?.code === "mostly_text" || lines.some(({ label }) => label !== "item"));
    return {
        encoding: problem?.code === "bad_encoding" ? "" : notice("encoding")?.value?.toLowerCase(),
        layout: hasGuesses ? "" : mayHaveCells || notice("list_a_line") || notice("columns_guessed") || aboutLayout.includes(problem?.code) ? layout : undefined,
        dates: problem?.code === "ambiguous_date" ? "" : notice("day_first") && "dmy",
        decimal: problem?.code === "ambiguous_number" ? "" : undefined,
    };
}

export function ImportChoices({ reading, options, onChoose }: { reading: Reading; options: Options; onChoose: (options: Options) => void }) {
    const raised = assumed(reading);
    // What was said about the columns is about the table as it was read before.
    const choose = (question: Question, answer: string) => onChoose({ [question]: answer, ...question === "layout" && { columns: undefined, headings: undefined, corrections: undefined } });
    return <>
        {(Object.keys(answers) as Question[]).map((question) => {
            const value = options[question] ?? raised[question];
            return value !== undefined && (
                <Select key={question} label={t(`import.ask.${question}`)} value={value} onChange={(answer) => choose(question, answer)} options={[
                    ...value ? [] : [{ value, label: t("import.unanswered") }],
                    ...answers[question].map((answer: string) => ({ value: answer, label: t(`import.answer.${answer}`) })),
                ]} />
            );
        })}
    </>;
}
