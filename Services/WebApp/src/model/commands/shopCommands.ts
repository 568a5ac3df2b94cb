// The commands about the shops of a list, and what is remembered of a trip to learn from it.
import type { ListCommand } from "../../core/commands";
import { collections, fields } from "../../core/forms";
import { runCommands } from "../storage/commandRows";
import type { ReplicaWriter } from "../storage/replicaWriter";
import type { ID, Item, Model } from "../types";
import { checked } from "./input";
import type { Steps } from "./steps";

/** The server takes no longer values. */
const aislesBytesMax = 65_536;
const ticksMax = 500;

/** The order of a shop has one category a line. A character takes at most three bytes. */
export function writeShop(list: ID, id: ID, aisles: readonly string[], name?: string): ListCommand {
    let bytes = 0;
    const order = aisles.filter((category) => (bytes += 3 * category.length + 1) <= aislesBytesMax).join("\n");
    return { call: "write", list, collection: collections.shops, id, set: { [fields.name]: name, [fields.aisles]: order } };
}

/**
 * Remembers that an item was ticked off, within the command that does it. Where the item is does
 * not matter if it has no category, because those always come last.
 */
export async function noteTick(writer: ReplicaWriter, list: ID, { id: item, category }: Item): Promise<void> {
    if (category === null) return;
    const here = await writer.open(list);
    here.trip = [...here.trip ?? [], { item, category, shop: writer.library.shop(list).id, atMilliseconds: Date.now() }].slice(-ticksMax);
}

export type ShopCommands = Pick<Model, "arrangeAisles" | "endTrip" | "addShop" | "renameShop" | "removeShop" | "chooseShop">;

export const shopCommands = (steps: Steps, { library, replica } = steps): ShopCommands => ({
    arrangeAisles: (list, aisles) => steps.perform({ kind: "aisles", params: {}, list }, writeShop(list, library.shop(list).id, aisles)),
    endTrip: (list, aisles) => replica.write(async (writer) => {
        const here = await writer.open(list);
        // Another tab may have ended the trip, and somebody may have removed the shop.
        const shop = library.shops(list).find(({ id }) => id === here.trip?.at(-1)?.shop);
        here.trip = [];
        if (shop && aisles) await runCommands(writer, [writeShop(list, shop.id, aisles)]);
    }),
    async addShop(list, name) {
        const command = { call: "addShop", list, name: checked(name, "name"), like: library.shop(list).id } as const;
        await steps.perform({ kind: "add", params: { name }, list }, command, async ({ created }, writer) => {
            (await writer.open(list)).shop = created[0];
        });
    },
    renameShop: async (list, id, name) =>
        await steps.perform({ kind: "edit", params: { name }, list }, { call: "renameShop", list, id, name: checked(name, "name") }),
    removeShop(list, id) {
        const name = library.shops(list).find((shop) => shop.id === id)?.name ?? "";
        return steps.perform({ kind: "remove", params: { name }, list }, { call: "write", list, collection: collections.shops, id, set: null });
    },
    chooseShop: (list, id) => replica.write(async (writer) => void ((await writer.open(list)).shop = id)),
});
