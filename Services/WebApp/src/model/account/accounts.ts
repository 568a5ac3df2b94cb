// The accounts that were used in this browser. This is all that the log-in needs of the model; the
// replica comes with `openAccount.ts`, which is fetched meanwhile.
import { track } from "../../activity";
import { ownName } from "../../base";
import { noteScriptFailure, takeEarlyGuest } from "../../earlyLink";
import { Registry, type Known } from "./registry";
import { askAnonymously, type SessionAnswer } from "./gateway";
import type { OpenAccount } from "./openAccount";
import { guestMark, shownPerson } from "../guestNames";
import { Cell } from "../stores";
import { isHeldUp } from "../storage/transactions";
import { ModelError, type Account, type Accounts, type ID, type Model } from "../types";

/** Fetches the replica. The first log-in in this browser finds it here already. */
const replica = () => import("./openAccount").catch((error: unknown) => {
    noteScriptFailure();
    throw new ModelError("offline", String(error));
});

export class BrowserAccounts implements Accounts {
    readonly known = new Cell<readonly Account[]>([]);
    readonly current = new Cell<Model | null>(null);
    readonly updateReady = new Cell(false);
    readonly keptGuest = new Cell<ID | null>(null);
    readonly isHeldUp = isHeldUp;
    private opened: OpenAccount | null = null;
    /** The last log-in, switch or log-out. The next one waits for it. */
    private turn: Promise<unknown> = Promise.resolve();
    private readonly registry = new Registry();

    /** Opens the account that this tab had open, or the one that was used last, if there is one. */
    readonly ready = this.inTurn(async () => {
        const known = await this.loadKnown();
        this.watchForUpdate();
        // A phone may keep the app loaded for weeks.
        document.addEventListener("visibilitychange", () => {
            if (this.opened && !document.hidden) void this.amend(this.opened.user, { openedAt: Date.now() });
        });
        const current = known.find(({ user }) => user === tabAccount()) ?? known.find(({ isCurrent }) => isCurrent);
        if (current) await this.show(current.user, null).catch(() => undefined);
        else void replica().then(({ fetchModule }) => fetchModule()).catch(() => undefined);
        void this.inherit();
    });

    // Logging in and out

    provider(): Promise<{ name?: string; only?: boolean }> {
        return askAnonymously("GET", "/v1/oidc/provider");
    }

    setupState(): Promise<{ needed: boolean; registration?: string }> {
        return askAnonymously("GET", "/v1/setup");
    }

    setUp(token: string, username: string, password: string): Promise<void> {
        return this.enter("/v1/users", { username, password, setup: token });
    }

    register(username: string, password: string, invitation: string | null): Promise<void> {
        return this.enter("/v1/users", { username, password, invitation });
    }

    logIn(username: string, password: string): Promise<void> {
        return this.enter("/v1/sessions", { username, password });
    }

    signOn(username?: string, setup?: string): Promise<void> {
        return this.enter("/v1/oidc/sessions", { username, setup });
    }

    async reset(token: string, password: string): Promise<void> {
        const { username } = await askAnonymously<{ username: string }>("POST", "/v1/resets", { token, password });
        return this.logIn(username, password);
    }

    async bringBack(username: string, password: string): Promise<void> {
        return this.enter("/v1/users/restored", { username, password, ...await this.opened!.gateway.load() });
    }

    private async enter(path: string, body: object): Promise<void> {
        const session = await askAnonymously<SessionAnswer>("POST", path, body);
        await this.inTurn(async () => {
            if (this.opened?.model.account.guestOf) await this.amend(this.opened.user, { heir: session.user.id });
            await this.begin(session);
        });
        await this.inherit();
    }

    private async begin(session: SessionAnswer): Promise<void> {
        const { id: user } = session.user;
        if (this.opened?.user !== user) return this.show(user, session);
        await this.opened.signIn(session);
        await this.remember(user, session.user.username, true);
    }

    // Guests

    async openLink(token: string): Promise<ID> {
        const list = (await replica()).listOfLink(token);
        const known = (await this.inTurn(() => this.loadKnown())).find((row) => row.list === list);
        const { account, lists } = this.opened?.model ?? {};
        if (account && !account.guestOf) {
            const isHere = lists!.get().some(({ id, role, trouble }) => id === list && role && trouble !== "forbidden");
            if (account.signedIn) {
                if (known) await this.amend(known.user, { heir: account.user });
                // Who has the list needs no working link to it, and no network.
                const joined = this.opened!.model.joinByLink(token).then(() => this.inherit(token));
                await (isHere ? void joined.catch((error: unknown) => console.info("The link has changed nothing:", error)) : joined);
            }
            if (account.signedIn || isHere) return list;
        }
        if (!known) return this.visit(token);
        await this.open(known.user);
        // The list shows at once. If the guest's earlier link has ended and this one fails too, the banner tells it.
        this.opened!.gateway.load().then(({ refreshToken }) => this.visit(token, refreshToken))
            .catch((error: unknown) => console.info("The link has changed nothing:", error));
        return list;
    }

    /** With the refresh token of an earlier guest of the list, that guest goes on. */
    private async visit(token: string, refreshToken?: string | null): Promise<ID> {
        const early = refreshToken ? null : await takeEarlyGuest(token);
        const session = early ?? await askAnonymously<SessionAnswer>("POST", "/v1/guests", { token, refreshToken });
        const { list, listName } = session.guest!;
        await this.inTurn(async () => {
            await this.begin(session);
            await this.amend(session.user.id, { list, listName });
        });
        return list;
    }

    /**
     * Gives the open account the lists that its person had as a guest. What fails is tried again at the next start.
     *
     * @param token a link that was just opened. A guest of its list goes on by it.
     */
    private async inherit(token?: string): Promise<void> {
        const heir = this.opened;
        for (const { user } of heir ? (await this.loadKnown()).filter((known) => known.heir === heir.user) : []) {
            try {
                const { OpenAccount, handOver } = await replica();
                const guest = await OpenAccount.open(user, null, {
                    onSignedOut: () => void this.amend(user, { signedIn: false }), onLeft: () => undefined, onOutdated: () => this.updateReady.set(true),
                });
                const isGone = await handOver(guest, heir!, token);
                if (isGone) await this.registry.run((store) => store.delete(user));
                this.keptGuest.set(isGone ? null : user);
                await this.amend(user, { heir: undefined });
            } catch (error) {
                console.info("A guest's list is taken over later:", error);
            }
        }
    }

    // Switching and leaving

    open(user: ID): Promise<void> {
        return this.inTurn(async () => {
            if (this.opened?.user !== user) await this.show(user, null);
        });
    }

    logOut(keepsLists: boolean): Promise<void> {
        return this.inTurn(() => this.leave(keepsLists));
    }

    private inTurn<Result>(body: () => Promise<Result>): Promise<Result> {
        const done = track("writing", this.turn.then(body));
        this.turn = done.catch(() => undefined);
        return done;
    }

    private async leave(keepsLists: boolean): Promise<void> {
        if (!this.opened) return;
        const { user, username } = this.opened;
        const staysHere = await this.opened.leave(keepsLists);
        this.opened = null;
        if (staysHere) await this.remember(user, username, false, false);
        else await this.registry.run((store) => store.delete(user));
        await this.showNobody();
    }

    /** Another tab has removed the account. If it has logged a guest in, this tab goes along. */
    private async followLeft(user: ID): Promise<void> {
        const [current] = this.opened?.model.account.guestOf ? await this.loadKnown() : [];
        return current?.isCurrent && current.user !== user ? this.show(current.user, null) : this.showNobody();
    }

    private async showNobody(): Promise<void> {
        this.close();
        await this.loadKnown();
        setTabAccount("");
        this.current.set(null);
    }

    private close(): void {
        this.opened?.close();
        this.opened = null;
    }

    private async show(user: ID, session: SessionAnswer | null): Promise<void> {
        const { OpenAccount } = await replica();
        const next = await OpenAccount.open(user, session, {
            onSignedOut: () => void this.amend(user, { signedIn: false }),
            onLeft: () => void this.inTurn(() => this.followLeft(user)),
            onOutdated: () => this.updateReady.set(true),
        });
        this.close();
        this.opened = next;
        next.start(session !== null);
        await this.remember(user, next.username, next.signedIn);
        setTabAccount(user);
        this.current.set(next.model);
    }

    // The registry of accounts

    private async remember(user: string, username: string, signedIn: boolean, isCurrent = true): Promise<void> {
        await this.registry.run((store) => {
            const all = store.getAll();
            all.onsuccess = () => {
                for (const other of all.result as Known[]) if (other.user !== user && isCurrent) store.put({ ...other, isCurrent: false });
                const before = (all.result as Known[]).find((known) => known.user === user);
                const account: Known = { ...before, user, username, openedAt: Date.now(), isCurrent, signedIn };
                store.put(account);
            };
        });
        await this.loadKnown();
    }

    /**
     * Changes what is known of an account. Any tab may do that, so this neither changes which
     * account is the current one nor brings back one that was removed.
     */
    private async amend(user: string, change: Partial<Known>): Promise<void> {
        await this.registry.run((store) => {
            const known = store.get(user);
            known.onsuccess = () => known.result && store.put({ ...known.result as Known, ...change });
        });
        await this.loadKnown();
    }

    private async loadKnown(): Promise<Known[]> {
        const known = await this.registry.all();
        this.known.set(known.map(({ user, username, signedIn, listName }) => (
            { user, username: shownPerson(listName ? `${listName} ${guestMark}` : username), signedIn }
        )));
        return known;
    }

    // Updates of the app

    private watchForUpdate(): void {
        const { serviceWorker } = navigator;
        if (!serviceWorker) return;
        void serviceWorker.ready.then((registration) => {
            const look = (worker: ServiceWorker | null): void => {
                const notice = (): void => {
                    if (worker?.state === "installed" && serviceWorker.controller) this.updateReady.set(true);
                };
                notice();
                worker?.addEventListener("statechange", notice);
            };
            look(registration.installing);
            look(registration.waiting);
            registration.addEventListener("updatefound", () => look(registration.installing));
            // So that tabs which stay open for days notice an update too.
            setInterval(() => void registration.update().catch(() => undefined), 3_600_000);
        });
    }
}

const tabKey = ownName("larder.account");

/** The account that this tab has open. Other tabs may have another one. */
function tabAccount(): string | null {
    try {
        return sessionStorage.getItem(tabKey);
    } catch {
        return null; // the browser keeps no data
    }
}

function setTabAccount(user: string): void {
    try {
        sessionStorage.setItem(tabKey, user);
    } catch {
        // It is needed only when the page is loaded again, and this browser keeps
        // nothing to open then.
    }
}
