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

/** The first list is preselected, and few people mean to change a recipe or a template. */
const rankOf = ({ template, kind }: ListSummary): number => template ? 2 : Number(kind === "recipe");

const wordsOf = ({ template, kind, itemCount }: ListSummary): string =>
    template ? t("transfer.template") : kind === "recipe" ? t("kind.recipe") : plural("items", itemCount);

export function TransferDialog({ model, list, items, onDone }: TransferDialogProps) {
    const others = useStore(model.lists).filter((other) => other.id !== list && takesItems(other))
        .sort((left, right) => rankOf(left) - rankOf(right));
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
                    {others.map((other) => (
                        <label key={other.id} className="option">
                            <input type="radio" className="radio" name="list" checked={other.id === chosen}
                                data-autofocus={other.id === chosen || undefined} onChange={() => setChosen(other.id)} />
                            <span>
                                <strong><bdi>{other.name}</bdi></strong>
                                <small>{[wordsOf(other), ...other.others.slice(0, 3)].join(" · ")}</small>
                            </span>
                        </label>
                    ))}
                </fieldset>
            )}
        </Dialog>
    );
}
