// What first.ts hands over to the app when a first visit begins with a link for anyone. They are
// bundled apart, so this goes by a global.
import type { SessionAnswer } from "./model/account/gateway";

export interface EarlyLink {
    token: string;
    /** The new guest. Null if the link has not opened: the app then asks again, and tells why. */
    session: Promise<SessionAnswer | null> | null;
    /** The download of the WebAssembly module. Undefined until the page or the app has begun it, and null once the app has it. */
    module?: Promise<Response | null> | null;
    /** Resolves when the app shows the list, or why it cannot. */
    taken: Promise<void>;
    onScriptFailure(): void;
}

const shared = globalThis as { larderEarlyLink?: EarlyLink };

/** The token in the fragment of a link's address. */
export const linkToken = (): string => location.hash.slice(1).replace(/[^\w-].*/, "");

export function handOverLink(link: EarlyLink): void {
    shared.larderEarlyLink = link;
}

/** The guest of this link, if the page has made one. Only the first call gets it. */
export function takeEarlyGuest(token: string): Promise<SessionAnswer | null> {
    const link = shared.larderEarlyLink;
    if (link?.token !== token) return Promise.resolve(null);
    const { session } = link;
    link.session = null;
    return Promise.resolve(session);
}

/** The module, if the page has begun to fetch it and has not failed. Only the first call gets it. */
export function takeEarlyModule(): Promise<Response | null> {
    const link = shared.larderEarlyLink;
    const module = link?.module ?? null;
    if (link) link.module = null;
    return Promise.resolve(module);
}

/** To be called when one of the app's scripts has not come. */
export function noteScriptFailure(): void {
    shared.larderEarlyLink?.onScriptFailure();
}

/** Downloads that the list does not need wait for this, so that they leave it a slow connection. */
export const afterEarlyLink = (): Promise<void> => shared.larderEarlyLink?.taken ?? Promise.resolve();
