// The documents that have to be synced. One run syncs until nothing is left; after a failure the
// next run waits for a while.
import { apply, pack, type Applied, type PackedRequest, type Portions } from "./exchange";
import { GatewayError, type Gateway } from "./gateway";
import type { Replica } from "./replica";
import { ReplicaWriter } from "./replicaWriter";
import { isRefused, replays } from "./rows";
import { Unconfirmed, type SyncReport } from "./syncReport";

const pauseMillisecondsMin = 1_000;
const pauseMillisecondsMax = 15_000;
/**
 * Requests in a row that may get nothing of a document delivered before each further one has to
 * wait. `SyncAttempt` has the same limit for the command line.
 */
const idleRoundsMax = 20;

export class SyncQueue {
    /** Called after each exchange with the server. */
    onExchanged: () => void = () => undefined;
    /** Called when a run has ended well. Edits may have been made since its last request. */
    onDone: () => void = () => undefined;
    isRunning = false;
    isClosed = false;
    private readonly portions: Portions = new Map();
    private readonly idleRounds = new Map<string, number>();
    private readonly wanted = new Set<string>();
    private wantsEverything = false;
    private pause = pauseMillisecondsMin;
    private timer = 0;

    constructor(private readonly replica: Replica, private readonly gateway: Gateway, private readonly report: SyncReport) {}

    close(): void {
        this.isClosed = true;
        this.forgetRetry();
    }

    /** Syncs these documents now, or after the run that is under way. Only the leading tab does. */
    want(documents: "everything" | readonly string[]): void {
        if (!this.report.isLeader || this.isClosed) return;
        if (documents === "everything") this.wantsEverything = true;
        else for (const id of documents) this.wanted.add(id);
        this.forgetRetry();
        if (!this.isRunning) void this.run();
    }

    /** Begins with the shortest pause again, because there is reason to hope for the server. */
    hurry(): void {
        this.pause = pauseMillisecondsMin;
        this.idleRounds.clear();
    }

    forgetRetry(): void {
        clearTimeout(this.timer);
    }

    /** Reports that there is no network, and tries again later. */
    interrupt(): void {
        this.wanted.add(this.replica.library.device.shelf);
        this.fail(new GatewayError(0, "offline", "The browser has no network."));
    }

    /**
     * Documents that have something to exchange. Those that the server refuses are not among them;
     * they are asked about when everything is synced.
     */
    get waiting(): string[] {
        const { library } = this.replica;
        return library.ids.filter((id) => {
            const row = library.row(id)!;
            return !isRefused(row) && (library.hasPending(id) || row.replay !== replays.none);
        });
    }

    /** Everything that this person has, the shelf first. */
    get everything(): string[] {
        const { library } = this.replica;
        return [library.device.shelf, ...library.shelved, ...this.waiting];
    }

    private next(): string[] {
        const { shelf } = this.replica.library.device;
        if (this.wantsEverything) for (const id of this.everything) this.wanted.add(id);
        this.wantsEverything = false;
        const ids = [...this.wanted];
        this.wanted.clear();
        return ids.sort((left, right) => Number(right === shelf) - Number(left === shelf));
    }

    private async run(): Promise<void> {
        this.isRunning = true;
        let wasEverything = false;
        let hasExchanged = false;
        let ids: string[] = [];
        try {
            for (;;) {
                const isEverything = this.wantsEverything;
                ids = this.next();
                // Edits made during the exchange before.
                if (ids.length === 0 && this.report.status.get().policy === "live") ids = this.waiting;
                if (ids.length === 0 || this.isClosed || !this.report.isLeader) break;
                wasEverything ||= isEverything;
                this.report.say({ phase: "syncing" });
                await this.exchange(ids, isEverything);
                hasExchanged = true;
            }
            this.hurry();
            if (wasEverything) await this.noteSynced();
            if (hasExchanged) this.report.say({ phase: "synced", problem: null });
        } catch (error) {
            this.wantsEverything ||= wasEverything;
            for (const id of error instanceof Unconfirmed ? error.documents : ids) this.wanted.add(id);
            this.fail(error);
            return;
        } finally {
            this.isRunning = false;
        }
        // More may have been asked for while the end of the sync was being noted.
        if (this.wantsEverything || this.wanted.size > 0) this.want([]);
        this.onDone();
    }

    private async noteSynced(): Promise<void> {
        const at = Date.now();
        await this.replica.write(async (writer) => void (writer.device.syncedAt = at));
        this.report.say({ syncedMilliseconds: at });
    }

    private fail(error: unknown): void {
        // Only `Gateway` knows whether the session has ended: a refused token may be one of the
        // session before.
        if (this.report.status.get().phase === "signed-out") return;
        this.report.sayFailure(error);
        const asked = error instanceof GatewayError ? (error.retryAfterSeconds ?? 0) * 1_000 : 0;
        this.forgetRetry();
        this.timer = window.setTimeout(() => this.want(this.waiting), Math.max(asked, this.pause * (0.5 + Math.random() / 2)));
        this.pause = Math.min(this.pause * 2, pauseMillisecondsMax);
    }

    /**
     * Syncs documents at once, in whichever tab this is. A document is in one request at a time, so
     * that the answers come in the order of the requests.
     */
    exchange(ids: readonly string[], isEverything: boolean): Promise<void> {
        return this.replica.locks.exclusively("exchange", () => this.exchangeAll(ids, isEverything));
    }

    /** Sends requests until these documents have nothing left to exchange. */
    private async exchangeAll(ids: readonly string[], isEverything: boolean): Promise<void> {
        const known = new Set(this.replica.library.shelved);
        let unconfirmed: string[] = [];
        const stalled: string[] = [];
        for (let left = [...ids]; left.length > 0;) {
            const exchanged = await this.exchangeOnce(left);
            if (!exchanged) break;
            const { packed, applied } = exchanged;
            this.replica.serverAhead = applied.serverMilliseconds - Date.now();
            unconfirmed = [...unconfirmed, ...applied.unconfirmed];
            for (const id of packed.sent.keys()) {
                const isIdle = !applied.progressed.has(id) && (applied.more.includes(id) || applied.unconfirmed.includes(id));
                if (!isIdle) this.idleRounds.delete(id);
                else if (applied.more.includes(id) && this.isStalledAfterIdleRound(id)) stalled.push(id);
            }
            left = applied.more.filter((id) => !stalled.includes(id));
        }
        // Lists that this exchange has added to the shelf.
        const found = this.replica.library.shelved.filter((id) => !known.has(id));
        if (isEverything || found.length > 0) for (const id of found) this.wanted.add(id);
        this.onExchanged();
        await this.report.showSetAside();
        if (!this.report.isLeader) this.replica.tell({ kind: "aside" });
        if (unconfirmed.length + stalled.length > 0) throw new Unconfirmed([...unconfirmed, ...stalled], stalled.length > 0);
    }

    /**
     * Sends a request and carries out its answer; returns null if there is nothing to send. If this
     * tab was stopped meanwhile and another has exchanged more, the answer counts as lost.
     */
    private async exchangeOnce(ids: readonly string[]): Promise<{ packed: PackedRequest; applied: Applied } | null> {
        const { packed, round } = await this.replica.read(async (transaction) => {
            const writer = await ReplicaWriter.open(this.replica.module, transaction);
            return { packed: await pack(writer, ids, this.portions), round: writer.device.round };
        });
        if (!packed) return null;
        const answer = await this.gateway.sync(packed.bytes);
        const applied = await this.replica.write(async (writer) => {
            if (writer.device.round !== round) return null;
            writer.endRound();
            return await apply(writer, packed, answer, this.portions);
        });
        return applied ? { packed, applied } : this.exchangeOnce(ids);
    }

    private isStalledAfterIdleRound(id: string): boolean {
        const rounds = (this.idleRounds.get(id) ?? 0) + 1;
        this.idleRounds.set(id, rounds);
        return rounds > idleRoundsMax;
    }
}
