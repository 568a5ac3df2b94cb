// A line such as “le jus d'un citron” is scaled only once the words of its language are downloaded.
import { useEffect } from "react";
import { groceries } from "../../groceries/catalogue";
import type { Catalogue } from "../../groceries/catalogue";
import { packs } from "../../groceries/packs";
import type { ListContent } from "../../model/types";
import { useStore } from "../kit";

/** Requests the languages of these recipes. The result changes whenever one has arrived. */
export function useRecipeLanguages(recipes: readonly ListContent[]): Catalogue {
    const codes = [...new Set(recipes.flatMap(({ wishes }) => wishes.flatMap(({ language }) => language ?? [])))];
    useEffect(() => codes.forEach((code) => void packs.request(code)), [codes.join()]);
    return useStore(groceries);
}
