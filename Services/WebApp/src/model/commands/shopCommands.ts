// The commands about the shops of a list, and what is remembered of a trip to learn from it.
import { edits } from "../../core/edits";
import { collections, fields, type Change, type Key } from "../../core/forms";
import { isSameShop } from "../../core/shops";
import { checked, type DeedWriter } from "./deeds";
import type { Steps } from "./steps";
import { ModelError, type ID, type Item, type Shop } from "../types";

/** The server takes no longer values. */
const aislesBytesMax = 65_536;
const ticksMax = 500;

const shop = (id: ID): Key => ({ collection: collections.shops, id });

/** Writes the order of a shop, one category a line. A character takes at most three bytes. */
function orderOf(aisles: readonly string[]): Change {
    let bytes = 0;
    return { field: fields.aisles, set: aisles.filter((category) => (bytes += 3 * category.length + 1) <= aislesBytesMax).join("\n") };
}

export const changesOfShop = ({ name, aisles }: Pick<Shop, "name" | "aisles">): Change[] =>
    [...name === null ? [] : [{ field: fields.name, set: name }], orderOf(aisles)];

/**
 * Remembers that an item was ticked off, within the command that does it. Where the item is does
 * not matter if it has no category, because those always come last.
 */
export async function noteTick(writer: DeedWriter, list: ID, { id: shop }: Shop, { id: item, category }: Item): Promise<void> {
    if (category === null) return;
    const here = await writer.here(list);
    here.trip = [...here.trip ?? [], { item, category, shop, atMilliseconds: Date.now() }].slice(-ticksMax);
}

export class ShopCommands {
    constructor(private readonly steps: Steps) {}

    async arrangeAisles(list: ID, aisles: readonly string[]): Promise<void> {
        this.steps.require(list, "edit");
        const { id } = this.steps.library.shop(list);
        await this.steps.perform({ kind: "aisles", params: {}, list }, (writer) => writer.edit(list, shop(id), [orderOf(aisles)]));
    }

    async endTrip(list: ID, aisles: readonly string[] | null): Promise<void> {
        await this.steps.write(async (writer) => {
            const here = await writer.here(list);
            const id = here.trip?.at(-1)?.shop;
            here.trip = [];
            const known = this.steps.library.shops(list).find((shop) => shop.id === id);
            // Another tab may have ended the trip, and somebody may have removed the shop.
            if (known && aisles) await writer.edit(list, shop(known.id), [orderOf(aisles)]);
        });
    }

    private free(list: ID, typed: string, id?: ID): string {
        const name = checked(typed, "name");
        const namesakes = this.steps.library.shops(list).filter((shop) => isSameShop(shop, name));
        if (namesakes.length > 0 && !namesakes.some((shop) => shop.id === id)) throw new ModelError("shop_exists", "Another shop has this name.");
        return name;
    }

    async addShop(list: ID, name: string): Promise<void> {
        this.steps.require(list, "edit");
        const changes = changesOfShop({ name: this.free(list, name), aisles: this.steps.library.shop(list).aisles });
        await this.steps.perform({ kind: "add", params: { name }, list }, async (writer) => {
            const id = edits.shopID(this.steps.library.shops(list), name);
            await writer.edit(list, shop(id), changes);
            (await writer.here(list)).shop = id;
        });
    }

    async renameShop(list: ID, id: ID, name: string): Promise<void> {
        this.steps.require(list, "edit");
        const set = this.free(list, name, id);
        await this.steps.perform({ kind: "edit", params: { name }, list }, (writer) => writer.edit(list, shop(id), [{ field: fields.name, set }]));
    }

    async removeShop(list: ID, id: ID): Promise<void> {
        this.steps.require(list, "edit");
        const name = this.steps.library.shops(list).find((shop) => shop.id === id)?.name ?? "";
        await this.steps.perform({ kind: "remove", params: { name }, list }, (writer) => writer.edit(list, shop(id), null));
    }

    async chooseShop(list: ID, id: ID): Promise<void> {
        await this.steps.write(async (writer) => void ((await writer.here(list)).shop = id));
    }
}
