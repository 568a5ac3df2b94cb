// Passes a guest's list on to an account.
import { fromBase64, toHex } from "../../core/bytes";
import { ModelError, type ID } from "../types";
import { askAnonymously, type SessionAnswer } from "./gateway";
import type { OpenAccount } from "./openAccount";

const isLinkRefusal = (error: unknown): boolean => error instanceof ModelError && error.code.startsWith("link");

/** The list that a link's token names; see LinkToken.swift. */
export function listOfLink(token: string): ID {
    if (!/^link_[\w-]{43}$/.test(token)) throw new ModelError("link_not_found", "This is not the whole link.");
    return toHex(fromBase64(token.slice(5).replace(/-/g, "+").replace(/_/g, "/"))).slice(0, 32);
}

/**
 * Sends the guest's edits, makes the account a member, and closes the guest. Returns whether the guest
 * is removed from this browser. One whose link has ended stays, so that the list can still be copied.
 * Throws if it has to be tried again.
 */
export async function handOver(guest: OpenAccount, heir: OpenAccount, token?: string): Promise<boolean> {
    const list = guest.model.account.guestOf!;
    try {
        if (token && listOfLink(token) === list) {
            const { refreshToken } = await guest.gateway.load();
            await guest.signIn(await askAnonymously<SessionAnswer>("POST", "/v1/guests", { token, refreshToken }));
        }
        if (await guest.hasUnsent()) await guest.deliver(list);
        await heir.model.joinByLink((await guest.gateway.load()).refreshToken!);
        if (await guest.hasUnsent()) return false;
        guest.remove();
        return true;
    } catch (error) {
        if (isLinkRefusal(error)) return false;
        throw error;
    } finally {
        guest.close();
    }
}
