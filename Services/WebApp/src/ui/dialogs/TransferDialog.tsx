// Chooses the list to which items are moved or copied.
import { useState } from "react";
import { plural, t } from "../../i18n/i18n";
import type { ID, ListSummary, Model } from "../../model/types";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { createStore, useStore } from "../kit/store";
import { closeOverlay } from "../overlay";
import { done } from "../run";

interface TransferDialogProps {
    model: Model;
    list: ID;
    items: readonly ID[];
    onDone?: () => void;
}

/** Things are often sorted out one by one, to the same list. */
let lastChosen: ID | null = null;
/** Closing the dialog cancels nothing, so the next one must not begin the same again. */
const running = createStore<"copy" | "move" | null>(null);

export const takesItems = ({ role, trashed, archived, trouble }: ListSummary): boolean =>
    (role === "owner" || role === "editor") && !trashed && !archived && trouble !== "forbidden";

export function TransferDialog({ model, list, items, onDone }: TransferDialogProps) {
    const others = useStore(model.lists).filter((other) => other.id !== list && takesItems(other))
        .sort((left, right) => Number(left.template) - Number(right.template));
    const [chosen, setChosen] = useState(() => (others.find(({ id }) => id === lastChosen) ?? others[0])?.id);
    const busy = useStore(running);
    // A list that is lost meanwhile is not replaced by one that the person has not chosen.
    const target = others.find(({ id }) => id === chosen);
    const transfer = async (isCopy: boolean) => {
        if (!target || busy) return;
        lastChosen = target.id;
        running.set(isCopy ? "copy" : "move");
        const isDone = await done(model.transferItems(list, items, target.id, isCopy));
        running.set(null);
        if (!isDone) return;
        closeOverlay();
        onDone?.();
    };
    return (
        <Dialog title={t("transfer.title")} onClose={closeOverlay} onSubmit={() => void transfer(false)} footer={<>
            <Button label={t("export.copy")} busy={busy === "copy"} disabled={!target} onClick={() => void transfer(true)} />
            <Button kind="primary" type="submit" label={t("list.moveHere")} busy={busy === "move"} disabled={!target} />
        </>}>
            {others.length === 0 ? <p>{t("transfer.none")}</p> : (
                <fieldset className="options">
                    <legend>{t("transfer.to")}</legend>
                    {others.map(({ id, name, itemCount, template, others: people }) => (
                        <label key={id} className="option">
                            <input type="radio" className="radio" name="list" checked={id === chosen} data-autofocus={id === chosen || undefined}
                                onChange={() => setChosen(id)} />
                            <span>
                                <strong><bdi>{name}</bdi></strong>
                                <small>{[template ? t("transfer.template") : plural("items", itemCount), ...people.slice(0, 3)].join(" · ")}</small>
                            </span>
                        </label>
                    ))}
                </fieldset>
            )}
        </Dialog>
    );
}
