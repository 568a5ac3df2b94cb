// What locks.ts needs of Web Locks, for plain HTTP, where browsers withhold them.
import { ownName } from "../../base";
import { randomHex } from "../../core/random";
import { StorageError } from "../storage/indexed";
import { ended, LockTable, type ClaimRow } from "./lockTable";

/** IndexedDB fails for a moment while the browser removes data or restarts its process. */
const attemptsMax = 10;
const pauseMilliseconds = 300;

interface Claim {
    id: string;
    name: string;
    options: LockOptions;
    isGranted: boolean;
    grant(): void;
    fail(reason: unknown): void;
}

export class StoredLocks {
    private readonly tab = randomHex(16);
    private readonly table = new LockTable(this.tab, () => this.review());
    private readonly channel = new BroadcastChannel(ownName("larder.locks"));
    /** What this tab holds or waits for. `step` makes the table agree with it. */
    private readonly claims = new Set<Claim>();
    /** The table as it was last read. */
    private rows: readonly ClaimRow[] = [];
    private readonly otherTabs = new Map<string, "open" | "ended">();
    private isStale = false;
    private isReviewing = false;

    constructor() {
        this.channel.onmessage = () => this.review();
    }

    /** As `LockManager.request`, but a shared request only waits until the lock is free. */
    request(name: string, options: LockOptions, hold: () => Promise<void>): Promise<void> {
        return new Promise((resolve, reject) => {
            const { signal } = options;
            signal?.throwIfAborted();
            const end = (): void => {
                signal?.removeEventListener("abort", abort);
                if (this.claims.delete(claim)) this.review();
            };
            const abort = (): void => {
                if (!claim.isGranted) claim.fail(signal?.reason);
            };
            const claim: Claim = {
                id: randomHex(16), name, options, isGranted: false,
                grant: () => {
                    claim.isGranted = true;
                    hold().finally(end).then(resolve, reject);
                },
                fail: (reason) => {
                    end();
                    reject(reason);
                },
            };
            signal?.addEventListener("abort", abort);
            this.claims.add(claim);
            this.review();
        });
    }

    private review(): void {
        this.isStale = true;
        if (!this.isReviewing) void this.stepUntilSettled();
    }

    private async stepUntilSettled(): Promise<void> {
        this.isReviewing = true;
        for (let failures = 0; this.isStale;) {
            this.isStale = false;
            try {
                await this.step();
                failures = 0;
            } catch (error) {
                failures += 1;
                if (failures < attemptsMax) {
                    this.isStale = true;
                    await new Promise((resolve) => setTimeout(resolve, pauseMilliseconds));
                } else {
                    console.warn("The locks among tabs cannot be stored:", error);
                    const isFull = error instanceof DOMException && error.name === "QuotaExceededError";
                    const failure = new StorageError(isFull ? "full" : "refused", error);
                    for (const claim of this.claims) if (!claim.isGranted) claim.fail(failure);
                }
            }
        }
        this.isReviewing = false;
    }

    private async step(): Promise<void> {
        const claims = [...this.claims];
        const endedTabs = [...this.otherTabs.keys()].filter((tab) => this.otherTabs.get(tab) === "ended");
        const removed = this.rows.filter((row) => endedTabs.includes(row.tab) || this.isUnwanted(row));
        const added = claims.filter((claim) => this.needsRow(claim));
        this.rows = await this.table.change(removed, added);
        if (removed.length > 0) this.channel.postMessage(null);
        for (const tab of endedTabs) this.otherTabs.delete(tab);
        for (const { tab } of this.rows) this.watch(tab);
        for (const claim of claims) if (this.claims.has(claim)) this.decide(claim);
        this.isStale ||= this.rows.some((row) => this.isUnwanted(row)) || [...this.claims].some((claim) => this.needsRow(claim));
    }

    /** Whether this tab has given up the row, or steals the lock for which it is ahead. */
    private isUnwanted(row: ClaimRow): boolean {
        const claims = [...this.claims];
        if (row.tab === this.tab) return row.id !== this.tab && !claims.some(({ id }) => id === row.id);
        return claims.some((claim) => claim.options.steal && claim.name === row.name && row.turn < (this.rowOf(claim)?.turn ?? 0));
    }

    /** A claim that waits queues again if a thief has removed its row. */
    private needsRow(claim: Claim): boolean {
        return !claim.isGranted && claim.options.mode !== "shared" && !this.rowOf(claim);
    }

    private rowOf(claim: Claim): ClaimRow | undefined {
        return this.rows.find(({ id }) => id === claim.id);
    }

    private decide(claim: Claim): void {
        const first = this.rows.find(({ name }) => name === claim.name);
        const isDue = claim.options.mode === "shared" ? !first : first?.id === claim.id;
        if (isDue && !claim.isGranted) claim.grant();
        else if (!isDue && claim.isGranted) claim.fail(new DOMException("Another tab has taken the lock.", "AbortError"));
    }

    private watch(tab: string): void {
        if (tab === this.tab || this.otherTabs.has(tab)) return;
        this.otherTabs.set(tab, "open");
        ended(tab).then(() => {
            this.otherTabs.set(tab, "ended");
            this.review();
        }, (error: unknown) => {
            this.otherTabs.delete(tab); // the next step watches it again
            console.warn("Another tab cannot be watched:", error);
        });
    }
}
