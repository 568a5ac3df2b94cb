// Finds the text for an error code. Pure.

/** Codes that share the text of another one. */
const same: Record<string, string> = {
    busy: "error.unavailable", not_confirmed: "error.unavailable", limit_exceeded: "error.too_many", storage_blocked: "storage.blocked.text",
    storage_evicted: "storage.evicted.title",
    session_ended: "error.signed_out", token_expired: "error.signed_out", unauthorized: "error.signed_out",
    not_found: "error.gone", list_not_found: "error.gone", item_not_found: "error.gone", member_not_found: "error.gone",
    link_expired: "error.link_not_found", passwords_off: "error.forbidden",
    user_not_found: "error.gone", session_not_found: "error.gone", token_not_found: "error.gone",
    shop_not_found: "error.gone", photo_not_found: "error.gone",
};

/**
 * The key of the message. A code without a text of its own counts as an internal
 * error of the server.
 */
export function messageKey(code: string, has: (key: string) => boolean): string {
    const key = same[code] ?? `error.${code}`;
    return has(key) ? key : "error.internal";
}
