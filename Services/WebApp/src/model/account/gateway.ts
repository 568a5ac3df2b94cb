// Talks to the server over HTTP on behalf of the person who is signed in.
import { beginActivity, track } from "../../activity";
import { addressOf } from "../../base";
import { protocolHeader, protocolNumber } from "../../core/generated";
import type { Guest } from "../storage/rows";
import { patienceMilliseconds, type Locks } from "../tabs/locks";
import { ModelError } from "../types";

export interface Session {
    accessToken: string | null;
    refreshToken: string | null;
    /** Whose it is, if the server has just told it. */
    user?: { username: string };
    guest?: Guest;
}

/** Stores the session, so that it outlives the page and other tabs can use it. */
export interface SessionKeeper {
    load(): Promise<Session>;
    /** If `replaced` is given, nothing is saved unless that is still the stored session. */
    save(session: Session, replaced?: Session): Promise<void>;
}

export interface SessionAnswer {
    user: { id: string; username: string };
    accessToken: string;
    refreshToken: string;
    guest?: Guest;
}

/** How long to wait for the head of an answer, and then for each part of its body. */
const timeoutMilliseconds = 20_000;

/** The server refused the request, or could not be reached; `status` is 0 then. */
export class GatewayError extends ModelError {
    constructor(readonly status: number, code: string, message: string, readonly retryAfterSeconds: number | null = null) {
        super(code, message);
    }
}

/**
 * Sends a request and returns the body of the answer. Throws a GatewayError if the server refused.
 */
async function request(
    method: string, path: string, token: string | null, body?: Uint8Array | object, idempotencyKey?: string,
): Promise<Uint8Array> {
    const headers: Record<string, string> = { Accept: "application/json, */*", [protocolHeader]: String(protocolNumber) };
    if (token) headers["Authorization"] = `Bearer ${token}`;
    if (idempotencyKey) headers["Idempotency-Key"] = idempotencyKey;
    const isBinary = body instanceof Uint8Array;
    if (body) headers["Content-Type"] = !isBinary ? "application/json" : method === "PUT" ? "image/jpeg" : "application/vnd.larder.sync.v2";
    const { response, bytes } = await fetchWhole(path, {
        method, headers, body: isBinary ? body : body ? JSON.stringify(body) : null, cache: "no-store", redirect: "manual",
    });
    if (response.ok) return bytes;
    const retryAfter = Number(response.headers.get("Retry-After"));
    const error = errorIn(bytes);
    // The API never redirects. Status 0 keeps this from being taken for the end of the session.
    if (response.type === "opaqueredirect" || response.status === 401 && !error) {
        throw new GatewayError(0, "proxy_login", "Something in front of the server wants a log-in.");
    }
    throw new GatewayError(
        response.status, error?.code ?? "unavailable", error?.message ?? `The server answered ${response.status}.`, retryAfter || null);
}

/**
 * Fetches a whole answer. It may take any time, as long as something arrives before each timeout.
 */
async function fetchWhole(path: string, init: RequestInit): Promise<{ response: Response; bytes: Uint8Array }> {
    const controller = new AbortController();
    const expire = (): number => setTimeout(() => controller.abort(), timeoutMilliseconds);
    let timer = expire();
    const endActivity = beginActivity("sending");
    try {
        const response = await fetch(addressOf(path), { ...init, signal: controller.signal });
        const parts: Uint8Array[] = [];
        const reader = response.body?.getReader();
        for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
            parts.push(part.value);
            clearTimeout(timer);
            timer = expire();
        }
        return { response, bytes: concatenate(parts) };
    } catch {
        throw new GatewayError(0, "offline", "The server cannot be reached.");
    } finally {
        endActivity();
        clearTimeout(timer);
    }
}

/** A Blob would do this too, but by way of another process. */
function concatenate(parts: readonly Uint8Array[]): Uint8Array {
    const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
    let offset = 0;
    for (const part of parts) {
        whole.set(part, offset);
        offset += part.length;
    }
    return whole;
}

function asJson<Answer>(bytes: Uint8Array): Answer {
    try {
        return JSON.parse(new TextDecoder().decode(bytes));
    } catch {
        throw notTheServer();
    }
}

/**
 * The answer did not come from the server, but from a proxy or from a network that wants a log-in.
 */
export const notTheServer = (): GatewayError => new GatewayError(0, "offline", "What answered is not the server.");

/** The server's own error; null for what a proxy says, which may be JSON too. */
function errorIn(bytes: Uint8Array): { code: string; message: string } | null {
    try {
        const { error } = asJson<{ error: { code: string; message: string } }>(bytes);
        return typeof error.code === "string" ? error : null;
    } catch {
        return null;
    }
}

/** When an access token expires by the server's clock; never if it does not tell. */
function expiryOf(token: string): number {
    try {
        const { exp } = JSON.parse(atob(token.split(".")[1].replace(/-/g, "+").replace(/_/g, "/"))) as { exp: number };
        return exp * 1000 || Infinity;
    } catch {
        return Infinity;
    }
}

/** Sends a request of somebody who is not signed in. */
export async function askAnonymously<Answer>(method: string, path: string, body?: object): Promise<Answer> {
    return asJson(await request(method, path, null, body));
}

export class Gateway {
    /** Called when a proxy wants a log-in for a request other than a sync. */
    onProxyLogin: () => void = () => undefined;
    /**
     * A session that could not be saved because the disk is full. It is used instead of the saved
     * one, which the server no longer accepts.
     */
    private unsaved: Session | null = null;
    private refreshing: Promise<unknown> = Promise.resolve();
    /** False once a new token has seemed expired: this device's clock is ahead then. */
    private isClockPlausible = true;

    constructor(private readonly keeper: SessionKeeper, private readonly locks: Locks, private readonly onSignedOut: () => void) {}

    async json<Answer>(method: string, path: string, body?: object, idempotencyKey?: string): Promise<Answer> {
        const bytes = await this.ask(method, path, body, idempotencyKey).catch((error: unknown) => {
            if (error instanceof GatewayError && error.code === "proxy_login") this.onProxyLogin();
            throw error;
        });
        return bytes.length > 0 ? asJson<Answer>(bytes) : undefined as Answer;
    }

    sync(body: Uint8Array): Promise<Uint8Array> {
        return this.ask("POST", "/v1/sync", body).catch((error: GatewayError) => {
            // During a rolling upgrade, an older gateway refuses the media type.
            throw error.status === 415 ? new GatewayError(503, "unavailable", error.message) : error;
        });
    }

    photo(method: "GET" | "PUT", list: string, photo: string, jpeg?: Uint8Array): Promise<Uint8Array> {
        return this.ask(method, `/v1/lists/${list}/photos/${photo}`, jpeg);
    }

    /**
     * An access token that the server accepts. Pass the token that it has just
     * refused to get another.
     */
    async token(refused: string | null = null): Promise<string> {
        const { accessToken } = await this.load();
        if (accessToken && accessToken !== refused && !this.hasExpired(accessToken)) return accessToken;
        const refreshed = this.refresh(accessToken);
        this.refreshing = refreshed.catch(() => undefined);
        return refreshed;
    }

    /** Whether it is known to have expired, which saves a request that the server would refuse. */
    private hasExpired(token: string): boolean {
        return this.isClockPlausible && Date.now() >= expiryOf(token);
    }

    /**
     * Resolves when no refresh is under way. Its answer holds the only refresh token that the
     * server will accept, so it has to be saved before the database is closed.
     */
    settled(): Promise<unknown> {
        return this.refreshing;
    }

    async load(): Promise<Session> {
        return this.unsaved ?? await this.keeper.load();
    }

    /** Saves the session of a log-in. The end of the one before, if it is just noticed, comes first. */
    begin(session: Session): Promise<void> {
        return this.exclusively(() => this.keep(session));
    }

    private async keep(session: Session, replaced?: Session): Promise<void> {
        if (session.accessToken) this.isClockPlausible = Date.now() < expiryOf(session.accessToken);
        // A full disk is reported elsewhere.
        this.unsaved = await this.keeper.save(session, this.unsaved ? undefined : replaced).then(() => null, () => session);
    }

    /**
     * Deletes the session here, and ends it on the server if that can be reached. Throws if the
     * server has lost the account, because only the session can bring it back.
     */
    logOut(): Promise<void> {
        return this.exclusively(async () => {
            const last = await this.load();
            const end = (token: string | null): Promise<unknown> => request("DELETE", "/v1/sessions", token);
            try {
                if (last.accessToken) await end(last.accessToken).catch(async (error: GatewayError) => {
                    if (error.status !== 401) throw error;
                    await end((await this.rotate(last)).accessToken);
                });
            } catch (error) {
                if ((error as GatewayError).code === "account_lost") throw error;
            }
            await this.keep({ accessToken: null, refreshToken: null });
        });
    }

    private async ask(method: string, path: string, body?: Uint8Array | object, idempotencyKey?: string): Promise<Uint8Array> {
        const token = await this.token();
        try {
            return await request(method, path, token, body, idempotencyKey);
        } catch (error) {
            if (!(error instanceof GatewayError) || error.status !== 401) throw error;
            return request(method, path, await this.token(token), body, idempotencyKey);
        }
    }

    private rotate(last: Session): Promise<Session> {
        if (!last.guest) return askAnonymously("POST", "/v1/sessions/refresh", last);
        return askAnonymously("POST", "/v1/guests", { token: last.refreshToken, name: last.guest.name });
    }

    /** Runs in one tab at a time, because using an outdated refresh token ends the session. */
    private exclusively<Result>(body: () => Promise<Result>): Promise<Result> {
        return track("sending", this.locks.exclusively("session", body));
    }

    /**
     * If this tab is stopped on the way, another takes the lock and refreshes. So a token is sent
     * only if it has just been read, and the outcome is saved only in place of that token.
     */
    private refresh(refused: string | null): Promise<string> {
        return this.exclusively(async () => {
            for (;;) {
                const readAt = Date.now();
                const last = await this.load();
                if (last.accessToken && last.accessToken !== refused) return last.accessToken;
                if (!last.refreshToken) throw this.signedOut();
                if (Date.now() - readAt >= patienceMilliseconds) continue;
                const next = await this.rotate(last).catch((error: unknown) => {
                    if (!(error instanceof GatewayError) || error.status !== 401) throw error;
                    // A guest keeps the tokens: they have no other way in, and the link may work again.
                    if (last.guest) {
                        this.onSignedOut();
                        throw error;
                    }
                    return { accessToken: null, refreshToken: null };
                });
                await this.keep(next, last);
                if (next.accessToken) return next.accessToken;
            }
        });
    }

    private signedOut(): GatewayError {
        this.onSignedOut();
        return new GatewayError(401, "signed_out", "The session has ended. Log in again.");
    }
}
