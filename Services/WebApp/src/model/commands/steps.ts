// Performs the commands of this page. Each is one transaction, and one step that can be undone.
import type { Command, CommandResult, ListCommand } from "../../core/commands";
import type { Library } from "../library";
import { runCommands } from "../storage/commandRows";
import type { Replica } from "../storage/replica";
import type { ReplicaWriter } from "../storage/replicaWriter";
import { Cell } from "../stores";
import { ModelError, type ID, type LargeWrite, type UndoStep } from "../types";
import { GuestNaming } from "./guestNaming";
import { LargeWrites } from "./largeWrites";

const stepsMax = 100;

/** What the screen says of a step. */
export type Label = Omit<UndoStep, "id">;

/** What undoes a step: the module's record of it, commands, or a request to the server. */
export interface Inverse {
    undoLists: readonly ID[];
    undoStep?: Uint8Array;
    commands?: readonly Command[];
    request?: () => Promise<Inverse>;
}

type AfterCommand = (result: CommandResult, writer: ReplicaWriter) => unknown;

type History = (Inverse & { step: UndoStep })[];

export class Steps {
    readonly undoable = new Cell<UndoStep | null>(null);
    readonly redoable = new Cell<UndoStep | null>(null);
    readonly naming: GuestNaming;
    readonly library: Library;
    readonly large: LargeWrites;
    private readonly undos: History = [];
    private readonly redos: History = [];
    private lastId = 0;

    /** `onPerformed` is called whenever the changes of a command are on disk. */
    constructor(readonly replica: Replica, private readonly onPerformed: () => void) {
        this.naming = new GuestNaming(replica);
        this.library = replica.library;
        this.large = new LargeWrites(replica);
    }

    /** Throws if this person may not edit the document, or does not own it. A guest has no shelf. */
    require(id: ID, what: "edit" | "own" = "edit"): void {
        const { library } = this;
        const isAllowed = library.shelves.includes(id) || library.mayEdit(id) && (what === "edit" || library.role(id) === "owner");
        if (!isAllowed) throw new ModelError("forbidden", `“${library.name(id)}” may not be changed here.`);
    }

    /** `then` runs in the same transaction, and may complete the label. */
    async perform(label: Label, command: ListCommand, then?: AfterCommand, photos?: readonly Uint8Array[]): Promise<void> {
        if (command.call !== "transfer" || !command.isCopy) this.require(command.list);
        if (command.call === "transfer") this.require(command.to);
        if (this.naming.isNeeded) await this.naming.ask();
        const outcome = await this.large.write(this.sizeOf(label), async (writer, advance) => {
            const outcome = await runCommands(writer, [command]);
            await then?.(outcome.result, writer);
            advance(label.params.count ?? 0);
            return outcome;
        }, photos);
        this.add(label, outcome);
    }

    /** Adds a step that the person made. Steps that were undone before can then no longer be redone. */
    add(label: Label, inverse: Inverse): void {
        this.onPerformed();
        if (inverse.undoLists.length > 0) this.redos.length = 0;
        this.keep(this.undos, label, inverse);
    }

    async undo(isRedo: boolean): Promise<boolean> {
        const [from, to] = isRedo ? [this.redos, this.undos] : [this.undos, this.redos];
        const kept = from.pop();
        if (!kept) return false;
        try {
            for (const id of kept.undoLists) this.require(id);
            const inverse = await (kept.request?.() ?? this.large.write(
                this.sizeOf(kept.step), (writer) => runCommands(writer, kept.commands ?? [{ call: "undo", isRedo }], kept.undoStep),
            ));
            this.keep(to, kept.step, inverse);
            return inverse.undoLists.length > 0;
        } catch (error) {
            // Nothing was changed, so the step stays for another try. A step that is not allowed
            // any more is dropped, so that it does not block the ones before it.
            if (!(error instanceof ModelError && error.code === "forbidden")) from.push(kept);
            this.show();
            throw error;
        }
    }

    private sizeOf({ list, params: { count = 0 } }: Label): LargeWrite {
        return { name: this.library.name(list), count };
    }

    private keep(history: History, label: Label, { undoLists, undoStep, commands, request }: Inverse): void {
        if (undoLists.length > 0) history.push({ undoLists, undoStep, commands, request, step: { ...label, id: ++this.lastId } });
        if (history.length > stepsMax) history.shift();
        this.show();
    }

    private show(): void {
        this.undoable.set(this.undos.at(-1)?.step ?? null);
        this.redoable.set(this.redos.at(-1)?.step ?? null);
    }
}
