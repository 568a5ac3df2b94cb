// All recipes, or those that a search finds. Several can be chosen, to shop for them at once.
import { useDeferredValue, useEffect, useMemo, useState } from "react";
import type { ReactElement } from "react";
import { addressOf } from "../../base";
import { fold, folding } from "../../core/fold";
import { compareNames, formatNumber, t } from "../../i18n/i18n";
import type { ID, ListSummary, Model } from "../../model/types";
import { Facts } from "../dashboard/ListCard";
import { announce, Button, Empty, Icon, IconButton } from "../kit";
import { showOverlay } from "../overlay";
import { Photo } from "../photos/Photo";
import { Link } from "../router";

/** How many more cards are shown at each press. */
const step = 48;

interface RecipesProps {
    model: Model;
    recipes: readonly ListSummary[];
    text: string;
}

export function Recipes({ model, recipes, text }: RecipesProps): ReactElement {
    const [count, setCount] = useState(step);
    const [picked, setPicked] = useState<readonly ID[]>([]);
    const foldedWords = useMemo(() => folding(({ id }: ListSummary) => model.words(id)), [model]);
    const words = fold(useDeferredValue(text)).split(/\s+/u).filter(Boolean);
    const has = (folded: string): boolean => words.every((word) => folded.includes(word));
    const isFirst = (recipe: ListSummary): number => Number(words.length > 0 ? has(fold(recipe.name)) : recipe.pinned);
    const found = recipes.filter((recipe) => words.length === 0 || has(foldedWords(recipe)))
        .sort((left, right) => isFirst(right) - isFirst(left) || compareNames(left.name, right.name));
    useEffect(() => {
        if (words.length > 0) announce(t("search.found", { count: found.length }));
    }, [found.length]);

    const chosen = picked.filter((list) => model.lists.get().some(({ id, trashed }) => id === list && !trashed));
    const pick = (list: ID, isChosen: boolean): void => setPicked(isChosen ? [...chosen, list] : chosen.filter((id) => id !== list));
    // Whoever comes back from a recipe finds the results again.
    const keepSearch = (): void => {
        if (text) history.replaceState(history.state, "", addressOf(`/?show=recipes&find=${encodeURIComponent(text)}`));
    };
    return <>
        {found.length === 0 && <Empty icon="search" title={t("search.nothing")} />}
        <ul className="recipe-cards">
            {found.slice(0, count).map((recipe) => (
                <li key={recipe.id} className="card recipe-card">
                    {recipe.photo ? <Photo photos={model} id={recipe.photo} /> : <span className="photo"><Icon name="pot" size={32} /></span>}
                    <h2><Link className="list-card-link" to={`/list/${recipe.id}`} dir="auto" onClick={keepSearch}>{recipe.name}</Link></h2>
                    <p className="facts-line">
                        {recipe.archived && <span>{t("dashboard.archive")}</span>}
                        <Facts list={{ ...recipe, updatedMilliseconds: null }} />
                    </p>
                    <label className="recipe-choice">
                        <input type="checkbox" className="checkbox" aria-label={t("list.selectItem", { name: recipe.name })}
                            checked={chosen.includes(recipe.id)} onChange={({ target }) => pick(recipe.id, target.checked)} />
                    </label>
                </li>
            ))}
        </ul>
        {found.length > count && (
            <Button className="recipe-more" label={t("import.more", { count: found.length - count })} onClick={() => setCount(count + step)} />
        )}
        {chosen.length > 0 && (
            <div className="card recipe-chosen">
                <Button kind="primary" icon="cart" label={`${t("recipe.add")} (${formatNumber(chosen.length)})`}
                    onClick={() => showOverlay({ kind: "recipes", lists: chosen, onDone: () => setPicked([]) })} />
                <IconButton icon="close" label={t("list.selectionEnd")} onClick={() => setPicked([])} />
            </div>
        )}
    </>;
}
