// Does what the sync machine says: reads rows, sends requests, stores answers and sets timers.
import { track } from "../../activity";
import { beginsSync, isDue, occasions, policies, steps, SyncMachine, type Need } from "../../core/syncMachine";
import { ListError } from "../../core/wasmModule";
import { GatewayError, notTheServer, type Gateway } from "../account/gateway";
import { finishSync, type FollowUp } from "./finishSync";
import type { Replica } from "../storage/replica";
import { randomReplica } from "../storage/replicaWriter";
import { retryRefused } from "./refusedEdits";
import { Unconfirmed, type SyncReport } from "./syncReport";
import { readRows, storeWrites } from "./syncRows";

export const wait = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Why a sync has ended early, and how many milliseconds to wait before the next. */
type Setback = { error: unknown; pause: number };

export class SyncQueue {
    /** Called after each exchange with the server. */
    onExchanged: () => void = () => undefined;
    isRunning = false;
    isClosed = false;
    private readonly machine: SyncMachine;
    /** Whether something, or everything, was wanted since the machine was last driven. */
    private isWanted = false;
    private wantsEverything = false;
    /** Recipes that were not loaded yet when everything was wanted. */
    private leftOut: readonly string[] = [];
    private timer = 0;

    constructor(private readonly replica: Replica, private readonly gateway: Gateway, private readonly report: SyncReport) {
        this.machine = new SyncMachine();
    }

    close(): void {
        this.isClosed = true;
        this.forgetRetry();
    }

    /** Syncs these documents now. Only the leading tab does. */
    want(documents: "everything" | readonly string[]): void {
        if (!this.report.isLeader || this.isClosed) return;
        this.isWanted = true;
        this.wantsEverything ||= documents === "everything";
        if (documents === "everything") this.leftOut = [...this.replica.library.unloaded];
        this.machine.want(documents === "everything" ? this.everything : documents);
        this.forgetRetry();
        if (!this.isRunning) void this.run();
    }

    wantLeftOut(): void {
        if (this.leftOut.length > 0) this.want(this.leftOut);
        this.leftOut = [];
    }

    /** Whether this `SyncOccasion` is a reason to sync. */
    beginsSync(occasion: number): boolean {
        const { phase, policy, live, setAside } = this.report.status.get();
        const kind = phase === "signed-out" ? policies.manual : policies[typeof policy === "number" ? "periodic" : policy];
        // No live message says that the server takes back what it has lost, or that it has room again.
        const isTold = live && !this.report.isAhead && !setAside.some(({ waitsForRoom }) => waitsForRoom);
        return beginsSync(occasion, kind, isTold, ["offline", "unconfirmed", "refused"].includes(phase));
    }

    /** Syncs if the occasion is a reason to, and returns whether it is. */
    notice(occasion: number): boolean {
        if (!this.beginsSync(occasion)) return false;
        const documents = occasion === occasions.edit ? this.waiting : "everything";
        if (documents.length > 0) this.want(documents);
        return true;
    }

    hurry(): void {
        this.machine.hurry();
    }

    forgetRetry(): void {
        clearTimeout(this.timer);
    }

    /** Reports that there is no network, and tries again later. */
    interrupt(): void {
        this.machine.want(this.everything.slice(0, 1));
        this.fail(new GatewayError(0, "offline", "The browser has no network."), this.machine.pause());
    }

    get waiting(): string[] {
        const { library } = this.replica;
        return library.ids.filter((id) => isDue(library.row(id)!, library.hasPending(id)));
    }

    /** Everything that this person has and that is loaded: the shelf first, and recipes last. */
    get everything(): string[] {
        const { library } = this.replica;
        const isRecipe = (id: string): number => Number(library.row(id)?.isRecipe === true);
        const lists = library.shelved.filter((id) => !library.unloaded.has(id)).sort((left, right) => isRecipe(left) - isRecipe(right));
        return [...library.shelves, ...lists, ...this.waiting];
    }

    private async run(): Promise<void> {
        this.isRunning = true;
        let hasExchanged = false;
        const mayExchange = (): boolean => {
            if (this.isClosed || !this.report.isLeader) return false;
            this.report.say({ phase: "syncing" });
            return hasExchanged = true;
        };
        const setback = await this.untilAtRest(mayExchange).catch((error: unknown) => ({ error, pause: this.machine.pause() }));
        this.isRunning = false;
        if (setback) return this.fail(setback.error, setback.pause);
        if (hasExchanged) this.report.say({ phase: "synced", problem: null });
        if (this.isWanted) this.want([]);
        else this.notice(occasions.edit);
    }

    private async untilAtRest(mayExchange: () => boolean): Promise<Setback | void> {
        while (this.isWanted && !this.isClosed && this.report.isLeader) {
            const wasEverything = this.wantsEverything;
            this.isWanted = this.wantsEverything = false;
            const setback = await this.driveAndRetry(this.machine, mayExchange);
            if (setback) {
                this.wantsEverything ||= wasEverything;
                return setback;
            }
            if (wasEverything && this.report.isLeader) await this.noteSynced();
            this.notice(occasions.edit); // during the last exchange
        }
    }

    /** Records that this device has all that the server has. */
    async noteSynced(): Promise<void> {
        await this.replica.write((writer) => Promise.resolve(writer.device.syncedAt = Date.now()));
    }

    private fail(error: unknown, pause: number): void {
        // Only `Gateway` knows whether the session has ended: a refused token may be one of the
        // session before.
        if (this.report.status.get().phase === "signed-out") return;
        this.report.sayFailure(error);
        this.forgetRetry();
        this.timer = setTimeout(() => this.want(this.waiting), pause);
    }

    /**
     * Syncs documents at once, in whichever tab this is, and throws unless that is complete. With
     * patience it goes on while the server answers, but cannot confirm.
     */
    async exchange(ids: readonly string[], patienceMilliseconds = 0): Promise<void> {
        const machine = new SyncMachine(patienceMilliseconds);
        machine.want(ids);
        const setback = await this.driveAndRetry(machine, () => !this.isClosed).finally(() => machine.close());
        if (setback) throw setback.error;
    }

    /** Lists with waiting edits come first. */
    async exchangeEverything(): Promise<void> {
        await this.exchange(this.waiting);
        await this.exchange(this.everything);
        if (!this.isClosed) await this.noteSynced();
    }

    /** The sync may have made room for edits that wait for it. */
    private async driveAndRetry(machine: SyncMachine, mayExchange: () => boolean): Promise<Setback | void> {
        const setback = await this.drive(machine, mayExchange);
        const full = new Set(this.report.status.get().setAside.flatMap(({ list, waitsForRoom }) => waitsForRoom ? list : []));
        if (setback || full.size === 0 || this.isClosed) return setback;
        machine.want(await track("sending", retryRefused(this.replica, this.gateway, full)));
        await this.showSetAside();
        return this.drive(machine, mayExchange);
    }

    private async showSetAside(): Promise<void> {
        await this.report.showSetAside();
        if (!this.report.isLeader) this.replica.tell({ kind: "aside" });
    }

    /** Follows the machine until it finishes, or `mayExchange` says no. */
    private async drive(machine: SyncMachine, mayExchange: () => boolean): Promise<Setback | void> {
        for (let error: unknown; ;) {
            const [step, pause] = machine.next();
            if (step === steps.complete) return;
            if (step === steps.wait) await track("sending", wait(pause));
            else if (step !== steps.exchange) return { error: step === steps.failed ? error : new Unconfirmed(step === steps.stalled), pause };
            else if (!mayExchange()) return machine.failed();
            else error = await track("sending", this.exchangeOnce(machine));
        }
    }

    /** Returns the error, if there is one. Tabs take turns, so that answers come in the order of their requests. */
    private async exchangeOnce(machine: SyncMachine): Promise<unknown> {
        let followUp: FollowUp | undefined;
        try {
            const hasRequest = await this.replica.locks.exclusively("exchange", async () => {
                const round = await this.pack(machine);
                const request = machine.packed();
                if (request.length > 0) followUp = await this.store(machine, await this.gateway.sync(request), round);
                return request.length > 0;
            });
            if (!hasRequest) return;
        } catch (error) {
            const refusal = error instanceof GatewayError ? error : null;
            machine.failed(refusal?.status ?? 0, refusal?.retryAfterSeconds ?? 0);
            return error;
        }
        if (!followUp) return machine.failed();
        machine.stored(...followUp);
        this.onExchanged();
        await this.showSetAside();
        return undefined;
    }

    private pack(machine: SyncMachine): Promise<number | undefined> {
        return this.replica.read(async (transaction) => {
            const writer = await this.replica.openWriter(transaction);
            for (let need = machine.begin(writer.device.replica); need;) need = machine.pack(await readRows(writer, need));
            return writer.device.round;
        });
    }

    /**
     * Stores an answer, finishes moves and carries late edits. Returns nothing
     * if this tab was stopped meanwhile and another has exchanged more.
     */
    private store(machine: SyncMachine, answer: Uint8Array, round?: number): Promise<FollowUp | undefined> {
        const [serverMilliseconds, needs] = hear(machine, answer);
        this.replica.serverAhead = serverMilliseconds - Date.now();
        return this.replica.write(async (writer) => {
            if (writer.device.round !== round) return;
            writer.endRound();
            const rows = (await Promise.all(needs.map((need) => readRows(writer, need)))).flat();
            const writes = machine.writes(writer.device, randomReplica(writer.device.user), rows);
            await storeWrites(writer, writes, rows);
            return finishSync(writer, writes.documents.flatMap(({ standing, endsMoves }) => endsMoves ? standing.id : []));
        });
    }
}

function hear(machine: SyncMachine, answer: Uint8Array): [number, Need[]] {
    try {
        return machine.hear(answer);
    } catch (error) {
        throw error instanceof ListError ? notTheServer() : error;
    }
}
