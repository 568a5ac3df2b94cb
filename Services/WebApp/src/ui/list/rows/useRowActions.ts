// The commands of rows. They are one object that never changes, so that rows do not render
// again because of it.
import { useMemo, useRef } from "react";
import { t } from "../../../i18n/i18n";
import type { Item, ListContent, Model } from "../../../model/types";
import { announce } from "../../kit";
import { offerReminders } from "../../notifications/offer";
import { showOverlay } from "../../overlay";
import { done, run } from "../../run";
import type { RowActions } from "./ItemRow";
import type { Row } from "./rows";
import type { Editing } from "../editor/useEditing";
import type { Reorder } from "../gestures/useReorder";
import type { Selection } from "../useSelection";

/** Units that the editor offers in addition to those of the list. */
const commonUnits = ["kg", "g", "l", "ml"];

export interface Around {
    model: Model;
    content: ListContent;
    editing: Editing;
    selection: Selection;
    reorder: Reorder;
    rows: readonly Row[];
    count(item: Item): void;
    showHistory(item: Item): void;
}

export function useRowActions(around: Around): RowActions {
    const latest = useRef(around);
    latest.current = around;
    return useMemo(() => {
        const now = () => latest.current;
        const list = () => now().content.id;
        return {
            toggle: (item) => void run(now().model.setChecked(list(), [item.id], !item.checked)),
            step: (item, by) => void run(now().model.step(list(), item.id, by)),
            count: (item) => now().count(item),
            edit: (item) => now().editing.edit(item),
            select: (item, range) => now().selection.toggle(item.id, range),
            grip: (item) => {
                if (now().reorder.begin(item.id, null)) announce(t("list.gripped", { name: item.name }));
            },
            resolve: (conflict, chosen) => void run(now().model.resolveConflict(list(), conflict, chosen)),
            editor: {
                photos: now().model,
                units: () => [...new Set([...commonUnits, ...now().content.items.flatMap(({ unit }) => (unit === null ? [] : [unit]))])],
                categories: () => now().model.categories(list()),
                list: () => now().content,
                async save(item, patch, typed) {
                    if (await done(now().model.editItem(list(), item.id, patch))) return offerReminders(now().model, list(), [patch]);
                    const { editing } = now();
                    if (editing.item === null) editing.edit(item, typed); // otherwise another item is being edited by now
                },
                typed: () => now().editing.typed,
                addAgain: (drafts) => void run(now().model.addItems(list(), drafts)),
                skip: (item) => void run(now().model.skip(list(), item.id)),
                remove: (item) => void run(now().model.removeItems(list(), [item.id])),
                removeWish: (wish) => void run(now().model.removeWish(list(), wish)),
                takeOffRecipe: (wishes) => void run(now().model.takeOffRecipe(list(), wishes)),
                showHistory: (item) => now().showHistory(item),
                transfer: now().model.account.guestOf ? null
                    : (item) => showOverlay({ kind: "transfer", list: list(), items: item.wishes.map(({ wish }) => wish.id) }),
            },
        };
    }, []);
}
