// Tells the sync of timers, the network, and what other tabs ask for. Of all tabs with the same
// account, one syncs for all of them.
import { occasions } from "../../core/syncMachine";
import type { Gateway } from "../account/gateway";
import { StorageError } from "../storage/indexed";
import { LateSharing } from "./lateSharing";
import { Live } from "./live";
import { watchHands } from "./liveRest";
import { leaderLock } from "../tabs/locks";
import { OpenLists } from "../tabs/openLists";
import { PhotoSync } from "../photos/photoSync";
import type { Replica } from "../storage/replica";
import type { Cell } from "../stores";
import { SyncQueue, wait } from "./syncQueue";
import { SyncReport } from "./syncReport";
import type { TabMessage } from "../tabs/tabMessages";
import type { ID, SyncPolicy, SyncStatus } from "../types";
import { requestWakeUps } from "./wakeUps";

const askAgainMilliseconds = 5000;
const leadAgainMilliseconds = 5000;
const noteCurrentMilliseconds = 60_000;

export class Syncer {
    readonly status: Cell<SyncStatus>;
    readonly photos: PhotoSync;
    private readonly report: SyncReport;
    private readonly queue: SyncQueue;
    private readonly live: Live;
    private readonly sharing: LateSharing;
    private readonly openLists: OpenLists;
    private endLeading: () => void = () => undefined;
    private endWakeUps: () => void = () => undefined;
    private interval = 0;

    constructor(private readonly replica: Replica, gateway: Gateway, isSignedIn: boolean) {
        this.report = new SyncReport(replica, isSignedIn);
        this.status = this.report.status;
        this.photos = new PhotoSync(replica, gateway, this.report);
        this.live = new Live(replica, gateway);
        this.live.onState = (live) => {
            this.report.say({ live });
            if (!live) return;
            this.photos.doubt();
            this.queue.want("everything");
        };
        this.live.onBehind = (documents) => this.queue.want(documents);
        this.live.onCurrent = () => this.noteCurrent();
        this.queue = new SyncQueue(replica, gateway, this.report);
        this.sharing = new LateSharing(replica, gateway, this.report, (lists) => this.queue.want(lists));
        void replica.recipes.loaded.then(() => this.queue.wantLeftOut());
        this.queue.onExchanged = () => {
            this.sharing.want();
            this.live.afterSync();
            this.photos.want();
        };
        this.openLists = new OpenLists(replica, () => {
            if (this.report.isLeader) this.live.tellOpen(this.openLists.all);
        });
        // The status has to tell it, in every tab, and only a sync sets that.
        gateway.onProxyLogin = () => {
            if (this.status.get().problem !== "proxy_login") this.syncNow();
        };
        replica.onMessage = (message) => this.hear(message);
        replica.onOpen = () => this.openLists.tell();
    }

    /** Waits until no other tab syncs for this account. Then this tab does. */
    start(): void {
        addEventListener("online", this.onOnline);
        addEventListener("offline", this.onOffline);
        document.addEventListener("visibilitychange", this.onVisible);
        watchHands();
        this.endWakeUps = requestWakeUps(this.status);
        this.openLists.start();
        void this.report.showSetAside();
        this.leadInTurns().catch(this.replica.locks.unlessClosed);
        this.replica.tell({ kind: "ask", what: "status" });
    }

    close(): void {
        removeEventListener("online", this.onOnline);
        removeEventListener("offline", this.onOffline);
        document.removeEventListener("visibilitychange", this.onVisible);
        this.queue.close();
        this.openLists.close();
        this.rest();
        this.endLeading();
        this.endWakeUps();
    }

    // Commands

    syncNow(): void {
        this.queue.hurry();
        this.photos.doubt();
        if (this.report.isLeader) this.queue.want("everything");
        else this.replica.tell({ kind: "ask", what: "sync" });
    }

    async shareAlike(lists: readonly ID[], source: ID): Promise<void> {
        await this.sharing.add(lists, source);
        this.syncNow();
    }

    /**
     * Sends a list's changes to the server, whatever the policy. Throws if it cannot be reached.
     */
    async deliver(list: string): Promise<void> {
        await this.queue.exchange([list]);
    }

    /**
     * Syncs everything before a log-out, because the server has to have now what is then removed
     * here. Waits a few seconds at most, and not at all if the server cannot be reached. If it
     * answers and cannot tell yet what it has, it is asked again in that time.
     */
    async askAgain(): Promise<void> {
        // The log-out looks at what has arrived, whatever has failed.
        const sent = this.queue.exchange(this.queue.everything, askAgainMilliseconds).then(() => this.photos.deliver());
        await Promise.race([Promise.allSettled([sent]), wait(askAgainMilliseconds)]);
    }

    async setPolicy(policy: SyncPolicy): Promise<void> {
        await this.replica.write(async (writer) => void (writer.device.policy = policy));
    }

    forgetSetAside(): Promise<void> {
        return this.report.forgetSetAside();
    }

    signedIn(isHere = true): void {
        this.report.say({ phase: "waiting", problem: null });
        if (isHere) this.replica.tell({ kind: "signedIn" });
        if (this.report.isLeader) this.begin();
    }

    signedOut(): void {
        this.report.say({ phase: "signed-out", live: false, problem: null });
        this.rest();
    }

    // The tab that syncs

    /** A visible tab takes over from one that is stopped or speaks an older protocol, which then waits again. */
    private async leadInTurns(): Promise<void> {
        const waiting = { isUrgent: () => document.visibilityState === "visible", onDoubt: () => this.report.doubt() };
        while (!this.queue.isClosed) {
            try {
                await this.replica.locks.exclusively(leaderLock, (lost) => this.lead(lost), waiting);
            } catch (error) {
                // On plain HTTP the locks are stored, and the disk may have room again later.
                if (!(error instanceof StorageError)) throw error;
                this.report.sayFailure(error);
                await wait(leadAgainMilliseconds);
            }
        }
    }

    private async lead(lost: Promise<void>): Promise<void> {
        if (this.queue.isClosed) return;
        this.report.isLeader = true;
        // The tab before may have ended in the middle of a sync, or before it told of an edit.
        const { phase } = this.status.get();
        this.report.say({ live: false, phase: phase === "syncing" ? "synced" : phase, policy: this.replica.library.device.policy });
        this.replica.catchUp().then(() => this.changed(), (error: unknown) => this.report.sayFailure(error));
        this.live.forgetNames(); // what the tab before was told
        this.openLists.askAgain();
        this.begin();
        await Promise.race([lost, new Promise<void>((resolve) => (this.endLeading = resolve))]);
        this.report.isLeader = false;
        this.rest();
        this.openLists.tell();
    }

    private noteCurrent(): void {
        const { phase, syncedMilliseconds } = this.status.get();
        if (phase !== "synced" || Date.now() - (syncedMilliseconds ?? 0) < noteCurrentMilliseconds) return;
        this.queue.noteSynced().catch((error: unknown) => this.report.sayFailure(error));
    }

    private rest(): void {
        this.live.stop();
        this.photos.rest();
        this.sharing.rest();
        clearInterval(this.interval);
    }

    private begin(): void {
        clearInterval(this.interval);
        this.queue.forgetRetry();
        const { phase, policy } = this.status.get();
        if (phase === "signed-out") return;
        if (policy === "live") this.live.start();
        else this.live.stop();
        this.interval = window.setInterval(() => this.queue.notice(occasions.interval), (typeof policy === "number" ? policy : 1) * 60_000);
        this.queue.notice(occasions.start);
        this.openLists.tell();
    }

    /** Called after a transaction of any tab, which may have stored edits or a new policy. */
    private changed(): void {
        const { policy } = this.replica.library.device;
        const isNewPolicy = policy !== this.status.get().policy;
        this.report.say({ policy });
        if (!this.report.isLeader) return;
        if (isNewPolicy) this.begin();
        if (!this.queue.isRunning) this.queue.notice(occasions.edit);
        if (this.status.get().live) this.photos.want();
    }

    // Other tabs

    private hear(message: TabMessage): void {
        const { isLeader } = this.report;
        if (message.kind === "status" && !isLeader) this.report.hear(message.status, message.protocol);
        else if (message.kind === "present" && !isLeader) this.replica.library.setPresent(message.list, message.names);
        else if (message.kind === "ask" && message.what === "open") this.openLists.tell();
        else if (message.kind === "changed") this.changed();
        else if (message.kind === "aside") void this.report.showSetAside();
        else if (message.kind === "signedIn" && isLeader) this.signedIn(false);
        else if (message.kind === "open") {
            this.openLists.hear(message.tab, message.lists);
            if (isLeader) for (const [list, names] of this.replica.library.visited) this.replica.tell({ kind: "present", list, names });
        } else if (message.kind === "ask" && isLeader) {
            if (message.what === "sync") this.syncNow();
            else this.report.tell();
        }
    }

    // The network, and whether anybody looks at this tab

    private readonly onOnline = (): void => {
        this.photos.doubt();
        this.queue.hurry();
        const { phase, policy } = this.status.get();
        if (policy === "manual" && phase === "offline" && this.report.isLeader) this.report.say({ phase: "synced" });
        if (this.queue.notice(occasions.start)) this.live.hurry();
    };

    /**
     * The browser reports that there is no network. It does not know a server on this same machine,
     * so with the policy `live` sending is tried all the same.
     */
    private readonly onOffline = (): void => {
        const { phase, policy } = this.status.get();
        if (!this.report.isLeader || phase === "signed-out") return;
        if (policy === "live") this.queue.interrupt();
        else this.report.say({ phase: "offline" });
    };

    private readonly onVisible = (): void => {
        this.openLists.tell();
        if (document.visibilityState !== "visible") return;
        void this.replica.catchUp().catch(() => undefined);
        if (this.queue.notice(occasions.look)) this.live.hurry();
    };
}
