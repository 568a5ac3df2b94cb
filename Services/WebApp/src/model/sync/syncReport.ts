// What the screens say about syncing. The tab that syncs tells it to the account's other tabs.
import { protocolNumber } from "../../core/generated";
import { GatewayError } from "../account/gateway";
import { StorageError } from "../storage/indexed";
import type { Replica } from "../storage/replica";
import { statuses, type AsideRow } from "../storage/rows";
import { Cell } from "../stores";
import { ModelError, type SyncStatus } from "../types";

/** The server was reached, but did not confirm everything on two of three copies. */
export class Unconfirmed extends Error {
    /** `isStalled` is set if the server keeps answering, and that leads nowhere. */
    constructor(readonly isStalled: boolean) {
        super("two of three copies did not confirm");
    }
}

/** Whether the same request may succeed later, or with the next token. */
const mayPass = ({ status }: GatewayError) => status >= 500 || status === 429 || status === 401;

export class SyncReport {
    readonly status: Cell<SyncStatus>;
    /** Whether this tab syncs for all. Then what it says holds for the others too. */
    isLeader = false;
    /** Whether the last sync left nothing but photos or edits that wait for room, which may end without a sync. */
    private awaitsRest = false;

    constructor(private readonly replica: Replica, isSignedIn: boolean) {
        const { policy } = replica.library.device;
        this.status = new Cell<SyncStatus>({
            phase: !isSignedIn ? "signed-out" : navigator.onLine ? "waiting" : "offline", ...this.stored,
            live: false, policy, problem: null, setAside: [],
        });
    }

    /** What the database says. */
    private get stored() {
        const { pending: { count, since }, device: { returned = 0, returnedSince = 0, syncedAt } } = this.replica.library;
        return { pending: count, pendingSinceMilliseconds: since, returned, returnedSinceMilliseconds: returnedSince, syncedMilliseconds: syncedAt };
    }

    /** Whether the server has lost changes that this device has, and has not taken them back yet. */
    get isAhead(): boolean {
        const { library } = this.replica;
        return library.shelved.some((id) => library.row(id)?.trouble === statuses.notConfirmed);
    }

    say(change: Partial<SyncStatus>): void {
        const before = this.status.get();
        const status = { ...before, ...this.stored, ...change };
        const lacksRoom = status.setAside.some(({ waitsForRoom }) => waitsForRoom);
        if (change.phase) this.awaitsRest = change.phase === "synced" && (lacksRoom || Boolean(this.replica.library.device.unsentPhotos?.length));
        else if (this.awaitsRest && status.phase === "waiting") status.phase = "synced";
        if (status.phase === "synced" && (status.pending > 0 || lacksRoom || this.isAhead)) status.phase = "waiting";
        const isSame = (Object.keys(status) as (keyof SyncStatus)[]).every((key) => status[key] === before[key]);
        if (isSame) return;
        this.status.set(status);
        if (this.isLeader) this.tell();
    }

    tell(): void {
        this.replica.tell({ kind: "status", status: this.status.get(), protocol: protocolNumber });
    }

    /**
     * Takes over what the tab that syncs says. It repeats that whenever it is asked.
     *
     * A leader of an older protocol is about to be replaced. One of a newer protocol would deliver
     * this tab's edits, so the server would never tell this tab to update.
     */
    hear(told: SyncStatus, protocol = 1): void {
        if (protocol < protocolNumber) return;
        const status = protocol > protocolNumber ? { ...told, problem: "update_required" } : told;
        if (JSON.stringify(status) !== JSON.stringify(this.status.get())) this.status.set(status);
    }

    /** The tab that syncs does not answer, so what it said last may not hold any more. */
    doubt(): void {
        const { phase } = this.status.get();
        this.say({ live: false, phase: phase === "synced" ? "waiting" : phase });
    }

    /** Says why a sync has failed. */
    sayFailure(error: unknown): void {
        const problem = error instanceof ModelError ? error.code : error instanceof StorageError ? `storage_${error.reason}` : "internal";
        if (error instanceof Unconfirmed) this.say(error.isStalled ? { phase: "refused", problem: "stalled" } : { phase: "unconfirmed", problem: null });
        else if (error instanceof GatewayError && error.status === 0) this.say({ phase: "offline", problem: problem === "offline" ? null : problem });
        else if (error instanceof GatewayError && mayPass(error)) this.say({ phase: "unconfirmed", problem });
        else this.say({ phase: "refused", problem }); // by the server, or this device's storage is full, which is reported separately
    }

    /** Shows the changes that the server has refused. */
    async showSetAside(): Promise<void> {
        const rows = await this.replica.read((transaction) => transaction.all<AsideRow>("aside"));
        const shown = this.status.get().setAside;
        const isSame = rows.length === shown.length && rows.every((row, index) => row.waitsForRoom === shown[index].waitsForRoom);
        if (!isSame) this.say({ setAside: rows });
    }

    async forgetSetAside(): Promise<void> {
        await this.replica.run(async (transaction) => transaction.deleteAll("aside"));
        await this.showSetAside();
        this.replica.tell({ kind: "aside" });
    }
}
