// Text that another app shares with Larder. The browser posts it to the app's start address, as the
// manifest says. The service worker answers, and hands it to the page behind the # of the address.
// So it arrives without a network, and no server or proxy sees it.
import { addressOf } from "./base";

/** Encoded, the longest text stays below the 2 MB that Chromium allows for an address. */
const charactersMax = 200_000;

/** Apps put a subject into the title, so that counts only without a text. */
export async function receiveShared(request: Request): Promise<Response> {
    const form = new URLSearchParams(await request.text());
    const whole = form.get("text")?.replaceAll("\r\n", "\n").trim() || `${form.get("title") ?? ""}\n${form.get("url") ?? ""}`.trim();
    const lastBreak = whole.lastIndexOf("\n", charactersMax);
    const shared = whole.length > charactersMax ? whole.slice(0, lastBreak > 0 ? lastBreak : charactersMax) : whole;
    return Response.redirect(addressOf(`/#${new URLSearchParams({ shared })}`), 303);
}
