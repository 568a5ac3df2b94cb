// Shows pasted lines before they are added, so that what is at home can be left out.
import { useMemo, useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { createPortal } from "react-dom";
import { rules } from "../../core/rules";
import { plural, t } from "../../i18n/i18n";
import type { ItemDraft } from "../../model/types";
import { Button, Checkbox, Dialog, Select } from "../kit";
import { planWords } from "../plan/words";
import { formatTyped } from "./format";

/** So many lines are drawn at a time. Those on other pages are added as well. */
const pageLines = 100;

interface PasteDialogProps {
    drafts: readonly ItemDraft[];
    onAdd: (chosen: readonly ItemDraft[]) => void;
    onClose: () => void;
    /** Shown above the lines. */
    children?: ReactNode;
}

export function PasteDialog({ drafts, onAdd, onClose, children }: PasteDialogProps) {
    const [leftOut, setLeftOut] = useState<ReadonlySet<ItemDraft>>(new Set());
    const [start, setStart] = useState(0);
    const lines = useMemo(() => drafts.slice(start, start + pageLines).map((draft) => ({ draft, ...rules.said(draft) })), [drafts, start]);
    const chosen = drafts.filter((draft) => !leftOut.has(draft));
    const toggle = (draft: ItemDraft) => {
        const next = new Set(leftOut);
        if (!next.delete(draft)) next.add(draft);
        setLeftOut(next);
    };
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
            {children}
            <p>{t("list.pasteText")}</p>
            {pages.length > 1 && <Select label={t("list.pasteLines")} value={String(start)} options={pages} onChange={(first) => setStart(Number(first))} />}
            {lines.map(({ draft, name, amount }, index) => (
                <Checkbox key={start + index} label={name} hint={[amount && formatTyped(amount), planWords(draft)].filter(Boolean).join(" · ")}
                    checked={!leftOut.has(draft)} onChange={() => toggle(draft)} />
            ))}
        </Dialog>,
        document.body,
    );
}
