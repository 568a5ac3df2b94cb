// Finds a link to a list in pasted text, which may be a whole message. Pure.

/**
 * The path within this app if the link begins with `base`, and otherwise its whole address. Null if
 * there is neither a link for anyone nor an invitation.
 */
export function pastedLink(text: string, base: string): string | null {
    const [, server, rest] = /(https?:\/\/\S+?\/)join(#link_[\w-]{43}|\/[\w-]{43})/i.exec(text) ?? [];
    if (!rest) return null;
    return `${server.toLowerCase() === base.toLowerCase() ? "/" : server}join${rest}`;
}
