// Shows pasted lines before they are added, so that what is at home can be left out.
import { useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { createPortal } from "react-dom";
import { rules } from "../../../core/rules";
import { plural, t } from "../../../i18n/i18n";
import type { ItemDraft } from "../../../model/types";
import { Button, Checkbox, Dialog, Select } from "../../kit";
import { planWords } from "../../plan/words";
import { formatTyped } from "../rows/format";

/** So many lines are drawn at a time. Those on other pages are added as well. */
const pageLines = 100;

interface PasteDialogProps {
    drafts: readonly ItemDraft[];
    /** Offered too, but not ticked. */
    unbought: readonly ItemDraft[];
    hint?: string;
    onAdd: (chosen: readonly ItemDraft[]) => void;
    onClose: () => void;
    /** Shown above and below the lines. */
    children?: ReactNode;
    after?: ReactNode;
}

export function PasteDialog({ drafts: wanted, unbought, hint = t("list.pasteText"), onAdd, onClose, children, after }: PasteDialogProps) {
    const drafts = [...wanted, ...unbought];
    // By the number of lines and their place, so that a choice outlasts scaling, but not another reading of the text.
    const [toggled, setToggled] = useState<Record<string, boolean>>({});
    const [start, setStart] = useState(0);
    const lines = drafts.slice(start, start + pageLines).map((draft) => ({ draft, ...rules.said(draft) }));
    const isChosen = (index: number): boolean => toggled[`${wanted.length} ${index}`] ?? index < wanted.length;
    const chosen = drafts.filter((_, index) => isChosen(index));
    const submit = () => chosen.length > 0 && onAdd(chosen);
    // No key is meant for the list behind, and not every browser submits on Enter in a checkbox.
    const press = (event: KeyboardEvent) => {
        event.stopPropagation();
        if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
        event.preventDefault();
        submit();
    };
    const pages = Array.from({ length: Math.ceil(drafts.length / pageLines) }, (_, page) => page * pageLines)
        .map((first) => ({ value: String(first), label: t("list.pasteRange", { first: first + 1, last: Math.min(first + pageLines, drafts.length) }) }));
    // In shopping mode the add box is within a dialog, whose styles must not reach this one.
    return createPortal(
        <Dialog title={plural("list.pasteTitle", chosen.length)} onClose={onClose} onSubmit={submit} onKeyDown={press} footer={<>
            <Button label={t("common.cancel")} onClick={onClose} />
            <Button kind="primary" label={t("list.add")} type="submit" disabled={chosen.length === 0} data-autofocus />
        </>}>
            <div className="stack paste-target">{children}</div>
            <p>{hint}</p>
            {pages.length > 1 && <Select label={t("list.pasteLines")} value={String(start)} options={pages} onChange={(first) => setStart(Number(first))} />}
            {lines.map(({ draft, name, amount }, index) => (
                <Checkbox key={start + index} label={name} hint={[amount && formatTyped(amount), planWords(draft), draft.category, draft.note].filter(Boolean).join(" · ")}
                    checked={isChosen(start + index)} onChange={(isOn) => setToggled({ ...toggled, [`${wanted.length} ${start + index}`]: isOn })} />
            ))}
            {after}
        </Dialog>,
        document.body,
    );
}
