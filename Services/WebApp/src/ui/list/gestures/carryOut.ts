// Moves an item to where it was dropped. Under the heading of another category it
// gets that category.
import type { ID, Item, Model } from "../../../model/types";
import { run } from "../../run";
import { changesCategory } from "./drop";
import type { Drop } from "./drop";

export function carryOut(model: Model, list: ID, item: Item, drop: Drop): Promise<void> {
    return run(model.moveItems(list, [item.id], drop.after, changesCategory(item, drop) ? drop.category : undefined));
}
