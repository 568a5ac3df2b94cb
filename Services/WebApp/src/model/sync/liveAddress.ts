/**
 * Where a page connects for live updates, given the address that the server names. A server names
 * `ws:` behind a TLS proxy that it does not know of, and an HTTPS page may not use that.
 */
export function liveAddress(named: string, page: Pick<URL, "protocol" | "host">): string {
    const secure = named.replace(/^ws:/, "wss:");
    return page.protocol === "https:" && new URL(secure).host === page.host ? secure : named;
}
