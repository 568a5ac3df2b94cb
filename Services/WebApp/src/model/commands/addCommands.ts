// The commands that add items to a list. The rules say what is new and what is there already.
import { edits } from "../../core/edits";
import { fields } from "../../core/forms";
import { learnThings, shownName, thingOf } from "../../core/things";
import { changesOfNew, counted, limits, tooManyItems } from "./deeds";
import { categoriser } from "../products/suggestions";
import { learn } from "./productCommands";
import type { Steps } from "./steps";
import type { ID, ItemDraft } from "../types";

export class AddCommands {
    /** Ends when the last items that were added are on the list. */
    private adding: Promise<unknown> = Promise.resolve();

    constructor(private readonly steps: Steps) {}

    /** Waits until what was added before is on the list, so that the same thing is found there. */
    addItems(list: ID, given: readonly ItemDraft[]): Promise<readonly ID[]> {
        const added = this.adding.then(() => this.addNext(list, given));
        this.adding = added.catch(() => []);
        return added;
    }

    async addItemsOf(source: ID, list: ID): Promise<void> {
        const drafts = edits.template(this.steps.way(source, list), this.steps.library.wishes(source));
        if (drafts.length > 0) await this.addItems(list, drafts.map((draft) => ({ category: null, ...draft })));
    }

    private async addNext(list: ID, given: readonly ItemDraft[]): Promise<readonly ID[]> {
        this.steps.require(list, "edit");
        const { library } = this.steps;
        learnThings(given);
        const things = [...new Set(given.map(({ name }) => thingOf(name)))];
        const there = things.flatMap((thing) => library.wishesFor(list, thing));
        // A thing that is on the list stays under its heading, whatever this device would guess.
        const categories = new Map(there.flatMap(({ name, category }) => category ? [[thingOf(name), category]] : []));
        const guess = categoriser(library, list);
        const drafts = given.map((draft) => draft.category !== undefined ? draft
            : { ...draft, category: categories.get(thingOf(draft.name)) ?? guess(shownName(draft)) });
        const { fresh, edits: others, results } = edits.add(there, drafts, library.device.user, library.products(list).storedFor(things));
        const all = library.wishes(list);
        if (all.length + fresh.length - others.filter(({ changes }) => !changes).length > limits.items) throw tooManyItems();
        const entries = fresh.map(({ draft, inPlaceOf }) => ({ changes: changesOfNew(draft), position: inPlaceOf && library.position(list, inPlaceOf) }));
        const end = library.position(list, all.at(-1)?.id ?? "");
        const step = { kind: "add", params: counted(drafts.length, drafts[0] && shownName(drafts[0])), list } as const;
        const made = await this.steps.perform(step, async (writer) => {
            const ids: ID[] = [];
            let last = end;
            for (const { changes, position } of entries) {
                if (!position) last = await writer.position(list, last, new Uint8Array());
                ids.push(await writer.add(list, [...changes, { field: fields.position, set: position || last }]));
            }
            await writer.apply(list, others);
            await learn(writer, library, list, others, there);
            await this.steps.forget(writer, list);
            return ids;
        });
        return results.map(({ id, fresh = 0 }) => id ?? made[fresh]).map((id) => library.item(list, id)?.id ?? id);
    }
}
