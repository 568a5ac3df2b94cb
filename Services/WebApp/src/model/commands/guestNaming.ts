// Holds a guest's first edit back until they have given a name.
import { guestMark } from "../guestNames";
import type { Replica } from "../storage/replica";
import { Cell } from "../stores";
import { ModelError } from "../types";

export class GuestNaming {
    /** See `Model.nameQuestion`. */
    readonly question = new Cell<((name: string | null) => void) | null>(null);
    private answer: Promise<void> | null = null;

    constructor(private readonly replica: Replica) {}

    get isNeeded(): boolean {
        const { guest, username } = this.replica.library.device;
        return username === guestMark && !guest?.name;
    }

    /** The name is stored here, and goes to the server with the next request. */
    ask(): Promise<void> {
        return this.answer ??= new Promise<string | null>((resolve) => this.question.set(resolve)).then((name) => {
            this.question.set(null);
            if (name === null) throw new ModelError("name_needed", "A guest needs a name to edit.");
            return this.replica.write(({ device }) => Promise.resolve(void (device.guest!.name = name)));
        }).finally(() => (this.answer = null));
    }
}
