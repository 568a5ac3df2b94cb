// The locks among the tabs of one account. A browser may stop a tab without notice, and the tab
// keeps its locks then. So whoever waits for a lock asks whether its holder still runs, and takes
// the lock if nobody answers. What is done under a lock has to be safe against losing it.
import { ownName } from "../../base";
import { protocolNumber } from "../../core/generated";
import { StoredLocks } from "./storedLocks";
import type { TabMessage } from "./tabMessages";

const askMilliseconds = 500;
/** Questions are counted, not time, so that a tab that was stopped itself suspects nobody. */
const unansweredMax = 5;
const unansweredForDoubt = 2;
/** A tab keeps its locks if it is stopped for less than this. */
export const patienceMilliseconds = askMilliseconds * unansweredMax;

/** The lock of the tab that syncs for all. */
export const leaderLock = "sync";

let storedLocks: StoredLocks | undefined;
const manager = (): Pick<StoredLocks, "request"> => navigator.locks ?? (storedLocks ??= new StoredLocks());

export interface Waiting {
    /** Whether the lock is worth taking from a stopped tab now. It always is, if this is missing. */
    isUrgent?: () => boolean;
    /** Called when the holder is late with its answer. */
    onDoubt?: () => void;
}

interface Hold {
    /** Resolves if another tab takes the lock. */
    lost: Promise<void>;
    release(): void;
}

export class Locks {
    private readonly held = new Set<string>();
    /** For each lock that this tab waits for, how many questions its holder has not answered. */
    private readonly unanswered = new Map<string, number>();
    /** For each lock, the last turn in this tab. The next one waits for it. */
    private readonly turns = new Map<string, Promise<unknown>>();
    private readonly closing = new AbortController();

    /** Unless `isShared`, this tab has a database of its own, and other tabs do not matter. */
    constructor(
        private readonly user: string, private readonly isShared: boolean, private readonly tell: (message: TabMessage) => void,
    ) {}

    /**
     * Runs `body` in one tab at a time, unless this tab is stopped meanwhile: then `lost` resolves,
     * and `body` goes on beside that of another tab. Throws if `close` comes before its turn.
     */
    exclusively<Result>(name: string, body: (lost: Promise<void>) => Promise<Result>, waiting: Waiting = {}): Promise<Result> {
        const done = Promise.resolve(this.turns.get(name)).then(async () => {
            const { lost, release } = await this.take(name, waiting);
            this.held.add(name);
            void lost.then(() => this.held.delete(name));
            try {
                return await body(lost);
            } finally {
                this.held.delete(name);
                release();
            }
        });
        this.turns.set(name, Promise.allSettled([done]));
        return done;
    }

    /** Resolves when no tab holds the lock. Those who wait so do not hold each other up. */
    async released(name: string): Promise<void> {
        (await this.request(name, { mode: "shared", signal: this.closing.signal })).release();
    }

    /** For `catch`: ignores the failure of what still waited at `close`, and no other. */
    readonly unlessClosed = (error: unknown): void => {
        if (!this.closing.signal.aborted) throw error;
    };

    hear(message: TabMessage): void {
        if (message.kind === "ask" && message.what === "holder" && this.held.size > 0) {
            this.tell({ kind: "holding", locks: [...this.held], protocol: protocolNumber });
        }
        if (message.kind !== "holding") return;
        // The server refuses a tab of an older protocol, so as the leader it would hold up everybody's edits.
        const mayLead = (message.protocol ?? 1) >= protocolNumber;
        for (const name of message.locks) {
            if (this.unanswered.has(name) && (mayLead || name !== leaderLock)) this.trust(name);
        }
    }

    /** Ends what still waits for a lock. */
    close(): void {
        this.closing.abort();
    }

    private trust(name: string): void {
        this.unanswered.set(name, 0);
    }

    private async take(name: string, { isUrgent = () => true, onDoubt }: Waiting): Promise<Hold> {
        this.closing.signal.throwIfAborted();
        const queueing = new AbortController();
        const leaveQueue = (): void => queueing.abort();
        this.closing.signal.addEventListener("abort", leaveQueue);
        this.trust(name);
        const asking = setInterval(() => {
            if (!isUrgent()) return this.trust(name);
            const count = this.unanswered.get(name)!;
            if (count === unansweredMax) return leaveQueue();
            if (count === unansweredForDoubt) onDoubt?.();
            this.unanswered.set(name, count + 1);
            this.tell({ kind: "ask", what: "holder" });
        }, askMilliseconds);
        try {
            return await this.request(name, { signal: queueing.signal });
        } catch (error) {
            if (!queueing.signal.aborted || this.closing.signal.aborted) throw error;
            return await this.request(name, { steal: true });
        } finally {
            clearInterval(asking);
            this.unanswered.delete(name);
            this.closing.signal.removeEventListener("abort", leaveQueue);
        }
    }

    private request(name: string, options: LockOptions): Promise<Hold> {
        let lose = (): void => undefined;
        const lost = new Promise<void>((resolve) => (lose = resolve));
        return new Promise((grant, refuse) => {
            const hold = (): Promise<void> => new Promise((release) => grant({ lost, release }));
            if (!this.isShared) return grant({ lost, release: () => undefined });
            // A request fails before it is granted if it is aborted, and afterwards if it is robbed.
            manager().request(ownName(`larder-${name}-${this.user}`), options, hold).catch((error: unknown) => {
                refuse(error);
                lose();
            });
        });
    }
}
