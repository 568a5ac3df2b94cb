// Performs the commands of this page. Each is one transaction, and one step that can be undone.
import { edits, type Side, type Way } from "../../core/edits";
import { collections } from "../../core/forms";
import { DeedWriter } from "./deeds";
import { GuestNaming } from "./guestNaming";
import type { Library } from "../library";
import { mend } from "../sync/mending";
import type { Replica } from "../storage/replica";
import { ModelError, type ID, type Store, type UndoStep } from "../types";
import { UndoHistory, type Deed } from "./undo";

export class Steps {
    private readonly history = new UndoHistory();
    readonly undoable: Store<UndoStep | null> = this.history.undoable;
    readonly redoable: Store<UndoStep | null> = this.history.redoable;
    readonly naming: GuestNaming;

    /** `onPerformed` is called whenever the changes of a command are on disk. */
    constructor(private readonly replica: Replica, private readonly onPerformed: () => void) {
        this.naming = new GuestNaming(replica);
    }

    get library(): Library {
        return this.replica.library;
    }

    /** Throws if this person may not edit the list, or does not own it. */
    require(list: ID, what: "edit" | "own"): void {
        const { library } = this;
        const isAllowed = library.mayEdit(list) && (what === "edit" || library.role(list) === "owner");
        if (!isAllowed) throw new ModelError("forbidden", `“${library.name(list)}” may not be changed here.`);
    }

    async perform<Result>(step: Omit<UndoStep, "id">, body: (writer: DeedWriter) => Promise<Result>): Promise<Result> {
        if (this.naming.isNeeded) await this.naming.ask();
        const { result, deeds } = await this.write(async (writer) => {
            const result = await body(writer);
            return { result, deeds: writer.takeBack ?? writer.inverse };
        });
        this.onPerformed();
        this.history.add(step, deeds);
        return result;
    }

    /** Writes without a step, so that it cannot be undone. */
    write<Result>(body: (writer: DeedWriter) => Promise<Result>): Promise<Result> {
        return this.replica.write((writer) => body(new DeedWriter(writer)));
    }

    /** Returns its id. */
    keepPhoto(jpeg: Uint8Array): Promise<ID> {
        return this.replica.photos.put(jpeg);
    }

    way(from: ID, to: ID): Way {
        const side = (id: ID): Side => ({ id, shops: this.library.shops(id), members: this.library.members(id) });
        return { from: side(from), to: side(to) };
    }

    /** Keeps what a list remembers of retired and moved items within its limit. */
    forget(writer: DeedWriter, list: ID): Promise<void> {
        return writer.apply(list, edits.forget(this.library.oldestFirst(list, collections.retired), this.library.oldestFirst(list, collections.moved)));
    }

    undo(): Promise<boolean> {
        return this.history.undo((deeds) => this.carryOut(deeds, false));
    }

    redo(): Promise<boolean> {
        return this.history.redo((deeds) => this.carryOut(deeds, true));
    }

    private async carryOut(deeds: readonly Deed[], isRedo: boolean): Promise<Deed[]> {
        for (const deed of deeds) if ("kind" in deed && deed.kind === 0) this.require(deed.document, "edit");
        return this.write(async (writer) => {
            for (const deed of deeds) {
                if ("items" in deed) await writer.undo(deed.document, deed.items, isRedo);
                else if ("product" in deed) await writer.restore(deed.document, deed.product);
                else await ("kind" in deed ? writer.do(deed.document, deed.kind, deed.key, deed.intent) : deed(writer));
            }
            await mend(writer.replica);
            return writer.takeBack ?? writer.inverse;
        });
    }
}
