// The steps made on this page that can be undone and redone.
import type { Intent, Key, Kind } from "../../core/forms";
import type { DeedWriter } from "./deeds";
import type { Write } from "../storage/replicaWriter";
import { Cell } from "../stores";
import { ModelError, type UndoStep } from "../types";

const stepsMax = 100;

/** One operation to perform; or the writes to a list's items or to a product, for the rules to take back; or a function. */
export type Deed = { document: string; kind: Kind; key: Key; intent: Intent } | { document: string; kind: 0; items: ReadonlyMap<string, Write> }
    | { document: string; kind: 0; product: Write } | ((writer: DeedWriter) => Promise<void>);

interface Kept {
    step: UndoStep;
    /** The operations that undo the step, in the order in which to perform them. */
    deeds: Deed[];
}

export class UndoHistory {
    readonly undoable = new Cell<UndoStep | null>(null);
    readonly redoable = new Cell<UndoStep | null>(null);
    private undos: Kept[] = [];
    private redos: Kept[] = [];
    private lastId = 0;

    /**
     * Adds a step that the person made. Steps that were undone before can then no longer be redone.
     */
    add(step: Omit<UndoStep, "id">, deeds: Deed[]): void {
        if (deeds.length === 0) return;
        this.redos = [];
        this.keep(this.undos, { step: { ...step, id: this.newId() }, deeds });
    }

    /**
     * Undoes the newest step. `carryOut` performs its operations and returns those that redo it.
     */
    undo(carryOut: (deeds: Deed[]) => Promise<Deed[]>): Promise<boolean> {
        return this.turn(this.undos, this.redos, carryOut);
    }

    redo(carryOut: (deeds: Deed[]) => Promise<Deed[]>): Promise<boolean> {
        return this.turn(this.redos, this.undos, carryOut);
    }

    private async turn(from: Kept[], to: Kept[], carryOut: (deeds: Deed[]) => Promise<Deed[]>): Promise<boolean> {
        const kept = from.pop();
        if (!kept) return false;
        const deeds = await carryOut(kept.deeds).catch((error) => {
            // Nothing was changed, so the step stays for another try. A step that is not allowed
            // any more is dropped, so that it does not block the ones before it.
            if (!(error instanceof ModelError && error.code === "forbidden")) from.push(kept);
            this.show();
            throw error;
        });
        if (deeds.length > 0) this.keep(to, { step: { ...kept.step, id: this.newId() }, deeds });
        this.show();
        return deeds.length > 0 || !kept.deeds.every((deed) => "items" in deed || "product" in deed);
    }

    private keep(stack: Kept[], kept: Kept): void {
        stack.push(kept);
        if (stack.length > stepsMax) stack.shift();
        this.show();
    }

    private show(): void {
        this.undoable.set(this.undos.at(-1)?.step ?? null);
        this.redoable.set(this.redos.at(-1)?.step ?? null);
    }

    private newId(): number {
        this.lastId += 1;
        return this.lastId;
    }
}
