// Shows pasted lines before they are added, so that what is at home can be left out.
import { useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { createPortal } from "react-dom";
import { rowsOfDrafts } from "../../../core/draftRows";
import { rules } from "../../../core/rules";
import { plural, t } from "../../../i18n/i18n";
import type { ItemDraft, Said } from "../../../model/types";
import { Button, Checkbox, Dialog, Select } from "../../kit";
import { planWords } from "../../plan/words";
import { formatTyped } from "../rows/format";

/** So many lines are drawn at a time. Those on other pages are added as well. */
const pageLines = 100;

interface PasteDialogProps {
    drafts: readonly ItemDraft[];
    /** Offered too, but not ticked. */
    unbought: readonly ItemDraft[];
    /** Whether lines for one thing are shown as the row that they make on a shopping list. */
    addsUp?: boolean;
    hint?: string;
    onAdd: (chosen: readonly ItemDraft[]) => void;
    onClose: () => void;
    /** Shown above and below the lines. */
    children?: ReactNode;
    after?: ReactNode;
}

/** One line of the preview. `places` are those of the drafts that it stands for. */
interface Line {
    draft: ItemDraft;
    places: number[];
    amounts?: readonly Said[];
}

function addedUp(drafts: readonly ItemDraft[]): Line[] {
    return rowsOfDrafts(drafts).map(({ row, places }) => ({ draft: row, amounts: row.amounts, places }));
}

export function PasteDialog(props: PasteDialogProps) {
    const { drafts: wanted, unbought, addsUp, hint = t("list.pasteText"), onAdd, onClose, children, after } = props;
    const drafts = [...wanted, ...unbought];
    const single = drafts.map((draft, place): Line => ({ draft, places: [place] }));
    const all = addsUp ? [...addedUp(wanted), ...single.slice(wanted.length)] : single;
    // By the number of lines and their place, so that a choice outlasts scaling, but not another reading of the text.
    const [toggled, setToggled] = useState<Record<string, boolean>>({});
    const [start, setStart] = useState(0);
    const lines = all.slice(start, start + pageLines).map((line) => ({ ...line, ...rules.said(line.draft) }));
    const keyOf = ({ places }: Line): string => `${wanted.length} ${places[0]}`;
    const isChosen = (line: Line): boolean => toggled[keyOf(line)] ?? line.places[0] < wanted.length;
    const chosenLines = all.filter(isChosen);
    const chosen = chosenLines.flatMap(({ places }) => places.map((place) => drafts[place]));
    const submit = () => chosen.length > 0 && onAdd(chosen);
    // No key is meant for the list behind, and not every browser submits on Enter in a checkbox.
    const press = (event: KeyboardEvent) => {
        event.stopPropagation();
        if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
        event.preventDefault();
        submit();
    };
    const pages = Array.from({ length: Math.ceil(all.length / pageLines) }, (_, page) => page * pageLines)
        .map((first) => ({ value: String(first), label: t("list.pasteRange", { first: first + 1, last: Math.min(first + pageLines, all.length) }) }));
    // In shopping mode the add box is within a dialog, whose styles must not reach this one.
    return createPortal(
        <Dialog title={plural("list.pasteTitle", chosenLines.length)} onClose={onClose} onSubmit={submit} onKeyDown={press} footer={<>
            <Button label={t("common.cancel")} onClick={onClose} />
            <Button kind="primary" label={t("list.add")} type="submit" disabled={chosen.length === 0} data-autofocus />
        </>}>
            <div className="stack paste-target">{children}</div>
            <p>{hint}</p>
            {pages.length > 1 && <Select label={t("list.pasteLines")} value={String(start)} options={pages} onChange={(first) => setStart(Number(first))} />}
            {lines.map((line) => {
                const { draft, name, amount, amounts = amount ? [amount] : [] } = line;
                const details = [amounts.map(formatTyped).join(" + "), planWords(draft), draft.category, draft.note];
                return (
                    <Checkbox key={line.places[0]} label={name} hint={details.filter(Boolean).join(" · ")}
                        checked={isChosen(line)} onChange={(isOn) => setToggled({ ...toggled, [keyOf(line)]: isOn })} />
                );
            })}
            {after}
        </Dialog>,
        document.body,
    );
}
