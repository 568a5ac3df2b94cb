// Where this Larder is on its host: at the root, or under a path such as /larder/. The gateway
// writes that into the page's <base>, and the service worker lies there. All other code has paths
// as they are at the root, and turns them into addresses here.

/** Such as "/larder"; empty at the root. */
export const prefix = (): string => new URL(".", globalThis.document?.baseURI ?? location.href).pathname.slice(0, -1);

export const addressOf = (path: string): string => location.origin + prefix() + path;

/** The address of a file that a module imports. The bundler names it relative to that module. */
export const assetAddress = (file: string): string => addressOf(`/assets/${file.split("/").at(-1)}`);

/** The path within the app; empty if the address is not below the app's. */
export function pathOf({ origin, pathname }: Pick<URL, "origin" | "pathname">): string {
    return (origin + pathname).startsWith(addressOf("/")) ? pathname.slice(prefix().length) : "";
}

/** A page with this query parameter is asked of the network, so that a proxy can lead to its log-in. */
export const throughProxy = "through-proxy";

/**
 * The name of a database, cache, lock, channel or stored setting. Browsers share these among all
 * paths of a host, so each Larder under a path puts that first. No path contains a "#".
 */
export const ownName = (name: string): string => prefix() ? `${prefix()}#${name}` : name;
