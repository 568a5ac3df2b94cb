// The commands about the products of a list.
import { sources } from "../products/suggestions";
import { runCommands } from "../storage/commandRows";
import type { Model } from "../types";
import { checkedTexts } from "./input";
import type { Steps } from "./steps";

export type ProductCommands = Pick<Model, "editProduct" | "forgetProduct" | "setForgotten">;

export const productCommands = (steps: Steps): ProductCommands => ({
    editProduct: async (list, name, draft) =>
        await steps.perform({ kind: "product", params: { count: 1, name }, list }, { call: "editProduct", list, name, draft: checkedTexts(draft) }),
    forgetProduct: (list, name) => steps.perform({ kind: "forget", params: { count: 1, name }, list }, { call: "forgetProduct", list, name }),
    /** It is hidden where it comes from, so that no other list's members learn of it. */
    async setForgotten(from, name, hidden) {
        const lists = sources(steps.library, from, name).filter((list) => steps.library.mayEdit(list));
        if (steps.naming.isNeeded) await steps.naming.ask();
        await steps.replica.write((writer) => runCommands(writer, lists.map((list) => ({ call: "hideProduct", list, name, hidden }))));
    },
});
