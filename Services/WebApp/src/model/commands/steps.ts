// Performs the commands of this page. Each is one transaction, and one step that can be undone.
import { edits, type Side, type Way } from "../../core/edits";
import { collections } from "../../core/forms";
import { learnThings, shownName } from "../../core/things";
import { DeedWriter } from "./deeds";
import { GuestNaming } from "./guestNaming";
import * as habits from "../habits";
import type { Library } from "../library";
import { mend } from "../sync/mending";
import type { Replica } from "../storage/replica";
import { statuses, type HabitRow } from "../storage/rows";
import { ModelError, type ID, type ItemDraft, type Store, type UndoStep } from "../types";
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
        const role = library.role(list);
        const isRefused = library.row(list)?.trouble === statuses.forbidden;
        const isAllowed = !isRefused && (what === "own" ? role === "owner" : role === "owner" || role === "editor");
        if (!isAllowed) throw new ModelError("forbidden", `“${library.name(list)}” may not be changed here.`);
    }

    async perform<Result>(step: Omit<UndoStep, "id">, body: (writer: DeedWriter) => Promise<Result>): Promise<Result> {
        if (this.naming.isNeeded) await this.naming.ask();
        const { result, deeds, noted } = await this.write(async (writer) => {
            const result = await body(writer);
            return { result, deeds: writer.takeBack ?? writer.inverse, noted: writer.habits };
        });
        for (const habit of noted) this.replica.habits.set(habit.name, habit);
        this.onPerformed();
        this.history.add(step, deeds);
        return result;
    }

    /** Writes without a step, so that it cannot be undone. */
    write<Result>(body: (writer: DeedWriter) => Promise<Result>): Promise<Result> {
        return this.replica.write((writer) => body(new DeedWriter(writer)));
    }

    way(from: ID, to: ID): Way {
        const side = (id: ID): Side => ({ id, shops: this.library.shops(id), members: this.library.members(id) });
        return { from: side(from), to: side(to) };
    }

    /** Keeps what a list remembers of retired and moved items within its limit. */
    forget(writer: DeedWriter, list: ID): Promise<void> {
        return writer.apply(list, edits.forget(this.library.oldestFirst(list, collections.retired), this.library.oldestFirst(list, collections.moved)));
    }

    /** Tells the category that an item of a name gets on the list if none is given. */
    categoriser(list: ID): (name: string) => string | null {
        return habits.categoriser(this.replica, list);
    }

    /** Remembers the names of items for suggestions, within the command that writes them. */
    noteHabits(writer: DeedWriter, list: ID, drafts: readonly ItemDraft[], uses?: number): void {
        const noted = new Map(writer.habits.map((row) => [row.name, row]));
        const known = (name: string): HabitRow | undefined => noted.get(name) ?? this.replica.habits.get(name);
        learnThings(drafts);
        const named = drafts.map((draft) => ({ ...draft, name: shownName(draft) }));
        writer.habits.push(...habits.note(writer.transaction, known, list, named, uses));
    }

    /** Remembers the category that the person gave to items, so that it stays so for their names. */
    noteCategory(writer: DeedWriter, list: ID, names: readonly string[], category: string | null | undefined): void {
        if (category !== undefined) this.noteHabits(writer, list, names.map((name) => ({ name, category: category ?? "" })), 0);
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
                else await ("kind" in deed ? writer.do(deed.document, deed.kind, deed.key, deed.intent) : deed(writer));
            }
            await mend(writer.replica);
            return writer.takeBack ?? writer.inverse;
        });
    }
}
