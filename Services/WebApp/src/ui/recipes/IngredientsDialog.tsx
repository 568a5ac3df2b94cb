// The ingredients of kept recipes, as the rows that they make on a shopping list.
import { useState } from "react";
import type { ReactElement, ReactNode } from "react";
import { rowsOfDrafts } from "../../core/draftRows";
import { rules } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ItemDraft, Said } from "../../model/types";
import { Checkbox } from "../kit";
import { AddDialog } from "../list/adding/AddDialog";
import { formatTyped } from "../list/rows/format";
import { usePages } from "../reading/usePages";

interface IngredientsDialogProps {
    drafts: readonly ItemDraft[];
    /** Offered too, but not ticked. */
    unbought: readonly ItemDraft[];
    onAdd: (chosen: readonly ItemDraft[]) => void;
    onClose: () => void;
    /** Shown above the rows. */
    children: ReactNode;
}

/** `places` are those of the drafts that it stands for. */
interface Row {
    draft: ItemDraft;
    places: number[];
    amounts?: readonly Said[];
}

export function IngredientsDialog({ drafts: wanted, unbought, onAdd, onClose, children }: IngredientsDialogProps): ReactElement {
    const drafts = [...wanted, ...unbought];
    const all: Row[] = [
        ...rowsOfDrafts(wanted).map(({ row, places }) => ({ draft: row, amounts: row.amounts, places })),
        ...unbought.map((draft, index) => ({ draft, places: [wanted.length + index] })),
    ];
    // By their first place, so that a choice outlasts scaling.
    const [toggled, setToggled] = useState<Record<number, boolean>>({});
    const { shown, choice } = usePages(all);
    const isChosen = ({ places: [first] }: Row): boolean => toggled[first] ?? first < wanted.length;
    const chosen = all.filter(isChosen);
    const add = (): void => onAdd(chosen.flatMap(({ places }) => places.map((place) => drafts[place])));
    return (
        <AddDialog count={chosen.length} hint={t("list.pasteText")} fields={children} onAdd={add} onClose={onClose}>
            {choice}
            {shown.map((row) => {
                const { name, amount } = rules.said(row.draft);
                const { draft, places: [first], amounts = amount ? [amount] : [] } = row;
                const details = [amounts.map(formatTyped).join(" + "), draft.category, draft.note];
                return (
                    <Checkbox key={first} label={name} hint={details.filter(Boolean).join(" · ")}
                        checked={isChosen(row)} onChange={(isOn) => setToggled({ ...toggled, [first]: isOn })} />
                );
            })}
        </AddDialog>
    );
}
