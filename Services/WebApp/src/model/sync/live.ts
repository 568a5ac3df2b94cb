// The live connection to a bridge, over which other people's changes arrive at once. Syncing does
// not depend on it: whatever it loses, the next sync brings.
import { beginActivity, track } from "../../activity";
import { fromBase64, toBase64 } from "../../core/bytes";
import { collections } from "../../core/forms";
import { protocolNumber } from "../../core/generated";
import { SyncMachine } from "../../core/syncMachine";
import type { Gateway } from "../account/gateway";
import { shownPerson } from "../guestNames";
import { liveAddress } from "./liveAddress";
import { restAfter } from "./liveRest";
import { covers, joinDeltas, subjectsOf } from "../../core/listModule";
import { finishSync } from "./finishSync";
import type { Replica } from "../storage/replica";
import { statuses } from "../storage/rows";
import type { RemoteChange } from "../types";

const silenceMillisecondsMax = 45_000;
/** After a connection that lasted this long, reconnecting begins with the shortest pause again. */
const steadyMilliseconds = 30_000;
/** When to ask again to follow a list whose access the bridge could not check. */
const refollowMilliseconds = 5_000;
/**
 * How many characters of base64 contexts go into one frame. The bridge takes frames up to 64 KiB.
 */
const followBytesMax = 32_768;
const openMax = 16;
const followMax = 100;
/**
 * How many changes may wait to be written. If there are more, the connection is closed, and a
 * sync brings them.
 */
const waitingMax = 5_000;

/** How the bridge closes a connection whose token it does not accept any more. */
const refusedCode = 1008;

interface LiveChange {
    list: string;
    by: string;
    delta: string;
}

interface Frame {
    ready?: { expiresAt: string };
    following?: { list: string; context: string; delta?: string }[];
    change?: LiveChange;
    digest?: { list: string; context: string };
    presence?: { list: string; users: { user: string; username: string }[] };
    unfollowed?: { list: string; reason: string }[];
    error?: { code: string; list?: string };
}

export class Live {
    /** Called when the connection is ready, and when it is lost. */
    onState: (isLive: boolean) => void = () => undefined;
    /** Called with documents of which the server has something that is missing here. */
    onBehind: (documents: string[]) => void = () => undefined;
    /** Called when a digest shows that changes still arrive. */
    onCurrent: () => void = () => undefined;
    private socket: WebSocket | null = null;
    /** The token that the bridge refused: its session may have ended. */
    private refusedToken: string | null = null;
    /** The name in the token with which the connection was made. */
    private username = "";
    private isWanted = false;
    private isReady = false;
    /** Tells the pauses between attempts to connect. */
    private readonly machine: SyncMachine;
    private timer = 0;
    private silence = 0;
    private refollow = 0;
    private readyAt = 0;
    private readonly followed = new Set<string>();
    private readonly refused = new Set<string>();
    /** For each list that the bridge was asked to follow and has not answered for, what ends that activity. */
    private readonly unanswered = new Map<string, () => void>();
    private waiting: LiveChange[] = [];
    private isJoining = false;

    constructor(private readonly replica: Replica, private readonly gateway: Gateway) {
        this.machine = new SyncMachine();
    }

    start(): void {
        if (this.isWanted) return;
        this.isWanted = true;
        void this.connect();
    }

    stop(): void {
        this.isWanted = false;
        clearTimeout(this.timer);
        this.socket?.close();
        // The event comes much later without a network, when another tab may be connected.
        if (this.socket) this.lost(this.socket);
    }

    /** Reconnects at once, because the network is back. */
    hurry(): void {
        if (!this.isWanted || this.socket) return;
        clearTimeout(this.timer);
        this.machine.hurry();
        void this.connect();
    }

    private async connect(): Promise<void> {
        try {
            const [{ live }, token] = await Promise.all([
                this.gateway.json<{ live: string }>("GET", "/v1/endpoints"), this.gateway.token(this.refusedToken),
            ]);
            if (!this.isWanted || this.socket) return;
            const socket = new WebSocket(liveAddress(live, location));
            this.socket = socket;
            this.username = this.replica.library.device.username;
            socket.onopen = () => socket.send(JSON.stringify({ token }));
            socket.onmessage = ({ data }) => this.hear(JSON.parse(String(data)) as Frame);
            socket.onclose = ({ code }) => {
                if (code === refusedCode) this.refusedToken = token;
                this.lost(socket);
            };
        } catch {
            this.retry();
        }
    }

    private lost(socket: WebSocket): void {
        if (this.socket !== socket) return;
        this.socket = null;
        if (this.isReady && performance.now() - this.readyAt > steadyMilliseconds) this.machine.hurry();
        this.isReady = false;
        this.noteAnswered([...this.unanswered.keys()]);
        this.followed.clear();
        this.refused.clear();
        clearTimeout(this.silence);
        this.forgetNames();
        this.onState(false);
        this.retry();
    }

    private retry(): void {
        if (!this.isWanted) return;
        clearTimeout(this.timer);
        this.timer = window.setTimeout(() => void this.connect(), this.machine.pause());
    }

    private send(frame: object): void {
        if (this.isReady && this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(frame));
    }

    /** Follows the shelf and the lists that are on it now, and no others. */
    follow(): void {
        if (!this.isReady) return;
        const { library } = this.replica;
        const wanted = new Set([...library.shelves, ...library.shelved.filter((id) => !library.unloaded.has(id))]);
        const more = [...wanted].filter((id) => !this.followed.has(id));
        const less = [...this.followed].filter((id) => !wanted.has(id));
        for (const id of more) this.followed.add(id);
        for (const id of less) this.followed.delete(id);
        this.noteAnswered([...more, ...less]);
        for (const id of more) this.unanswered.set(id, beginActivity("sending"));
        let [follow, bytes]: [{ list: string; context?: string; protocol?: number }[], number] = [[], 0];
        for (const id of more) {
            const context = toBase64(library.row(id)?.context ?? new Uint8Array());
            if (follow.length === followMax || bytes + context.length > followBytesMax) {
                this.send({ follow });
                [follow, bytes] = [[], 0];
            }
            follow.push(context ? { list: id, context, protocol: protocolNumber } : { list: id });
            bytes += context.length;
        }
        if (follow.length > 0) this.send({ follow });
        if (less.length > 0) this.send({ unfollow: less });
    }

    private noteAnswered(lists: readonly string[]): void {
        for (const list of lists) {
            this.unanswered.get(list)?.();
            this.unanswered.delete(list);
        }
    }

    /** Tells the bridge which lists are on this person's screens, so that others see it. */
    tellOpen(lists: readonly string[]): void {
        this.send({ open: lists.filter((id) => this.followed.has(id)).slice(0, openMax) });
    }

    private hear(frame: Frame): void {
        clearTimeout(this.silence);
        this.silence = window.setTimeout(() => this.socket?.close(), silenceMillisecondsMax);
        if (frame.ready) this.ready(frame.ready.expiresAt);
        for (const { list, context, delta } of frame.following ?? []) {
            this.noteAnswered([list]);
            if (delta) this.take({ list, by: "", delta });
            else this.compare(list, context);
        }
        if (frame.following) this.replica.onOpen();
        if (frame.change) this.take(frame.change);
        if (frame.digest) this.compare(frame.digest.list, frame.digest.context);
        if (frame.digest && frame.digest.list === [...this.followed][0]) this.onCurrent();
        if (frame.presence) this.showPresent(frame.presence.list, frame.presence.users);
        if (frame.error?.list) this.unfollowed(frame.error.list, frame.error.code);
        else if (frame.error) this.noteAnswered([...this.unanswered.keys()]);
        for (const { list, reason } of frame.unfollowed ?? []) this.unfollowed(list, reason);
        const revoked = (frame.unfollowed ?? []).filter(({ reason }) => reason === "revoked").map(({ list }) => list);
        if (revoked.length > 0) this.onBehind([...this.replica.library.shelves, ...revoked]);
    }

    /**
     * Lists that the bridge refused may exist or be allowed by now. They are asked for again if
     * they are still on the shelf.
     */
    afterSync(): void {
        for (const id of this.refused) this.followed.delete(id);
        this.refused.clear();
        this.follow();
        // Others see that a guest has the list open once the bridge knows their name.
        const { guest, username } = this.replica.library.device;
        if (guest && username !== this.username) this.socket?.close();
    }

    /**
     * Notes that the bridge does not follow a list. If this person may not see it, it is asked for
     * again after the next sync, because they may have joined again. If the bridge could not check
     * that, it is asked again after a pause.
     */
    private unfollowed(list: string, reason: string): void {
        this.noteAnswered([list]);
        if (reason === "forbidden" || reason === "revoked") this.refused.add(list);
        if (reason !== "not_reachable") return;
        this.followed.delete(list);
        clearTimeout(this.refollow);
        this.refollow = window.setTimeout(() => this.follow(), refollowMilliseconds);
    }

    private ready(expiresAt: string): void {
        this.isReady = true;
        this.readyAt = performance.now();
        this.follow();
        this.onState(true);
        // Sends a new token a minute before this one expires by the server's clock.
        const left = Math.max(Date.parse(expiresAt) - Date.now() - this.replica.serverAhead - 60_000, 30_000);
        const { socket } = this;
        setTimeout(async () => {
            if (this.socket !== socket || !socket) return;
            const { accessToken } = await this.replica.read((transaction) => transaction.get("device", 1)) as { accessToken: string | null };
            const token = await this.gateway.token(accessToken).catch(() => null);
            if (token) this.send({ token });
        }, left);
    }

    private compare(list: string, context: string): void {
        const { library } = this.replica;
        const row = library.row(list);
        if (row && !covers(row.context, fromBase64(context))) this.onBehind([list]);
    }

    private showPresent(list: string, users: { user: string; username: string }[]): void {
        const { library } = this.replica;
        this.showNames(list, users.filter(({ user }) => user !== library.device.user).map(({ username }) => shownPerson(username)));
    }

    /** Without a connection it is not known who has a list open. */
    forgetNames(): void {
        for (const [list] of this.replica.library.visited) this.showNames(list, []);
    }

    private showNames(list: string, names: string[]): void {
        this.replica.library.setPresent(list, names);
        this.replica.tell({ kind: "present", list, names });
    }

    /**
     * Takes in a change. Changes that arrive while others are being written are written together.
     */
    private take(change: LiveChange): void {
        const row = this.replica.library.row(change.list);
        // A change is not enough if this device does not have the list yet, or if the server did
        // not have it or refused it before. Then a sync fetches the list.
        const isNew = row?.trouble === statuses.forbidden || row?.trouble === statuses.gone;
        if (!row?.context.length || isNew) return this.onBehind([change.list]);
        if (this.waiting.length >= waitingMax) return this.socket?.close();
        this.waiting.push(change);
        if (!this.isJoining) void track("writing", this.joinWaiting());
    }

    private async joinWaiting(): Promise<void> {
        this.isJoining = true;
        try {
            while (this.waiting.length > 0) {
                const changes = this.waiting;
                this.waiting = [];
                const began = performance.now();
                await this.joinAll(changes);
                await restAfter(performance.now() - began, this.waiting.length > 0);
            }
        } catch {
            this.waiting = [];
            this.socket?.close(); // the change could not be stored; a later sync brings it
        } finally {
            this.isJoining = false;
        }
    }

    private async joinAll(changes: readonly LiveChange[]): Promise<void> {
        const deltas = new Map<string, { delta: Uint8Array; by: string }[]>();
        for (const { list, by, delta } of changes) deltas.set(list, [...deltas.get(list) ?? [], { delta: fromBase64(delta), by }]);
        const remote: RemoteChange[] = [];
        for (const [list, parts] of deltas) for (const { delta, by } of parts) this.note(list, by, delta, remote);
        await this.replica.write(async (writer) => {
            for (const [list, parts] of deltas) await writer.join(list, joinDeltas(parts.map(({ delta }) => delta)));
            await finishSync(writer);
        }, remote);
        this.follow();
    }

    /** Notes who changed which items, unless this device did it itself. */
    private note(list: string, by: string, delta: Uint8Array, remote: RemoteChange[]): void {
        const { library } = this.replica;
        const { own, keys } = subjectsOf(delta, library.device.replica);
        if (by === "" || own > 0) return;
        const items = keys.filter(({ collection }) => collection === collections.items).map(({ id }) => id);
        if (items.length > 0) remote.push({ list, by: shownPerson(by), items, removed: [] });
    }
}
