// Adds the ingredients of a recipe to a shopping list, for any number of servings.
import { useMemo, useState } from "react";
import type { ReactElement } from "react";
import { today } from "../../core/dates";
import { traitsOf } from "../../core/kinds";
import { rules } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ID, ItemDraft, Model } from "../../model/types";
import { takesItems } from "../dialogs/TransferDialog";
import { Select } from "../kit";
import { PasteDialog } from "../list/adding/PasteDialog";
import { usePreference } from "../list/usePreference";
import { closeOverlay } from "../overlay";
import { navigate } from "../router";
import { done, run } from "../run";
import { ServingsField } from "./KindDialog";

export function RecipeDialog({ model, list }: { model: Model; list: ID }): ReactElement {
    const [{ name, servings, wishes, kind }] = useState(() => model.peek(list)!);
    const lists = model.lists.get().filter((other) => takesItems(other) && !other.template && traitsOf(other).products).sort((a, b) => Number(!a.kind) - Number(!b.kind));
    const options = [...lists.map(({ id, name }) => ({ value: id, label: name })), { value: "new", label: t("create.title") }];
    const [target, setTarget] = usePreference("recipeTarget", [options[0].value, ...lists.map(({ id }) => id)]);
    const [wanted, setWanted] = useState<number | null>(servings ?? 1);
    const pasted = useMemo(() => rules.ingredients({ name, servings, items: rules.afresh(wishes, today(), kind) }, wanted ?? undefined), [wanted]);
    const add = async (chosen: readonly ItemDraft[]): Promise<void> => {
        closeOverlay();
        const to = target === "new" ? await run(model.createList(t("create.example"), false, "shopping")) : target;
        if (to && await done(model.addItems(to, chosen))) navigate(`/list/${to}`);
    };
    return (
        <PasteDialog {...pasted} onAdd={(chosen) => void add(chosen)} onClose={closeOverlay}>
            <Select label={t("template.into")} value={target} options={options} onChange={setTarget} />
            <ServingsField value={wanted} onChange={setWanted} />
        </PasteDialog>
    );
}
