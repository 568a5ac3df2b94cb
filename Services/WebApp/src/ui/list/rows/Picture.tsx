// The picture of what a name means, from the catalogue of groceries. Lists that are not for shopping
// have no pictures; the others have room for one in each row, so that their names are aligned.
import { useEffect, useMemo } from "react";
import { groceries } from "../../../groceries/catalogue";
import type { Item, ListContent } from "../../../model/types";
import { useStore } from "../../kit";

export function Picture({ name, item }: { name: string; item?: Item }) {
    const catalogue = useStore(groceries);
    return <span className="picture" aria-hidden="true">{(item ? catalogue.findListed(item) : catalogue.find(name))?.picture}</span>;
}

/** Whether the list shows pictures. */
export function usePictures({ items, kind }: ListContent): boolean {
    const catalogue = useStore(groceries);
    useEffect(() => catalogue.requestLanguages(items), [items]);
    return useMemo(() => catalogue.isShopping(items, kind), [catalogue, items, kind]);
}
