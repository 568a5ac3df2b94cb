// Adds the ingredients of recipes to a shopping list in one step, each for any number of servings.
import { useMemo, useState } from "react";
import type { ReactElement } from "react";
import { traitsOf } from "../../core/kinds";
import { rules } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ID, ItemDraft, Model } from "../../model/types";
import { takesItems } from "../dialogs/TransferDialog";
import { useSharing } from "../dialogs/useSharing";
import { Field, Select } from "../kit";
import { usePreference } from "../list/usePreference";
import { cut } from "../list/words";
import { closeOverlay } from "../overlay";
import { navigate } from "../router";
import { done, run } from "../run";
import { chosenServings, recipeOf } from "./cooking";
import { IngredientsDialog } from "./IngredientsDialog";
import { ServingsField } from "./ServingsField";
import { useRecipeLanguages } from "./useRecipeLanguages";

export function ShopDialog({ model, lists, onDone }: { model: Model; lists: readonly ID[]; onDone?: () => void }): ReactElement {
    const [contents] = useState(() => lists.flatMap((list) => model.peek(list) ?? []));
    const [recipes] = useState(() => contents.map(recipeOf));
    const [wanted, setWanted] = useState<(number | null)[]>(() => contents.map(chosenServings));
    const targets = model.lists.get().filter((other) => takesItems(other) && !other.template && traitsOf(other).products)
        .sort((left, right) => Number(!left.kind) - Number(!right.kind));
    const options = [...targets.map(({ id, name }) => ({ value: id, label: name })), { value: "new", label: t("create.title") }];
    const [target, setTarget] = usePreference("recipeTarget", [options[0].value, ...targets.map(({ id }) => id)]);
    const sharing = useSharing(model);
    const languages = useRecipeLanguages(contents);
    const parts = useMemo(() => recipes.map((recipe, index) => rules.ingredients(recipe, wanted[index] ?? undefined)), [wanted, languages]);
    const withAlready = (index: number): string | undefined => {
        const isListed = model.peek(target)?.wishes.some(({ recipeId, checked }) => recipeId === recipes[index].id && !checked);
        return isListed ? t("recipe.listedAlready") : undefined;
    };
    const [newName, setNewName] = useState("");
    const createList = async (): Promise<ID | undefined> =>
        sharing.shareOne(await run(model.createList(newName.trim() || t("create.example"), false, "shopping")));
    const add = async (chosen: readonly ItemDraft[]): Promise<void> => {
        closeOverlay();
        const to = target === "new" ? await createList() : target;
        if (!to || !await done(model.addItems(to, chosen))) return;
        onDone?.();
        navigate(`/list/${to}`);
    };
    return (
        <IngredientsDialog drafts={parts.flatMap(({ drafts }) => drafts)} unbought={parts.flatMap(({ unbought }) => unbought)}
            onAdd={(chosen) => void add(chosen)} onClose={closeOverlay}>
            <Select label={t("template.into")} value={target} options={options} onChange={setTarget} />
            {target === "new" && <>
                <Field label={t("create.name")} placeholder={t("create.example")} value={newName} maxLength={500} autoComplete="off"
                    onChange={(event) => setNewName(event.target.value)} />
                {sharing.fields}
            </>}
            {recipes.map(({ id, name, servings }, index) => {
                const label = t(servings ? "recipe.servings" : "recipe.batches");
                return (
                    <ServingsField key={id} label={recipes.length > 1 ? `${cut(name)} · ${label}` : label} hint={withAlready(index)} value={wanted[index]}
                        onChange={(count) => setWanted(wanted.map((old, other) => other === index ? count : old))} />
                );
            })}
        </IngredientsDialog>
    );
}
