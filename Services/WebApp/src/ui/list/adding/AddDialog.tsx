// Asks before several items are added, so that what is at home can be left out.
import type { KeyboardEvent, ReactElement, ReactNode } from "react";
import { createPortal } from "react-dom";
import { plural, t } from "../../../i18n/i18n";
import { Button, Dialog } from "../../kit";

interface AddDialogProps {
    /** Of the rows that would be added. */
    count: number;
    hint: string;
    onAdd: () => void;
    onClose: () => void;
    /** Shown above the items. */
    fields: ReactNode;
    children: ReactNode;
}

export function AddDialog({ count, hint, onAdd, onClose, fields, children }: AddDialogProps): ReactElement {
    const submit = () => count > 0 && onAdd();
    // No key is meant for the list behind, and not every browser submits on Enter in a checkbox.
    const press = (event: KeyboardEvent) => {
        event.stopPropagation();
        if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
        event.preventDefault();
        submit();
    };
    // In shopping mode the add box is within a dialog, whose styles must not reach this one.
    return createPortal(
        <Dialog title={plural("list.pasteTitle", count)} onClose={onClose} onSubmit={submit} onKeyDown={press} footer={<>
            <Button label={t("common.cancel")} onClick={onClose} />
            <Button kind="primary" label={t("list.add")} type="submit" disabled={count === 0} data-autofocus />
        </>}>
            <div className="stack paste-target">{fields}</div>
            <p>{hint}</p>
            {children}
        </Dialog>,
        document.body,
    );
}
