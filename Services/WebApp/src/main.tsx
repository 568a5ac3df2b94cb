// Starts the app. On a first visit the page shows the log-in form already (first.ts), and React
// takes it over; otherwise nothing is shown before it is known who is logged in.
import { flushSync } from "react-dom";
import { createRoot, hydrateRoot } from "react-dom/client";
import { track } from "./activity";
import { afterEarlyLink } from "./earlyLink";
import { loadLanguage, t } from "./i18n/i18n";
import { BrowserAccounts } from "./model/account/accounts";
import { setGuestWord } from "./model/guestNames";
import { keepForOffline } from "./offline";
import { App } from "./ui/App";
import { leaveKeysToComposition } from "./ui/composition";
import { Failure } from "./ui/Failure";
import { HeldUp } from "./ui/HeldUp";
import { fetchParts } from "./ui/later";
import { applyTheme } from "./ui/theme";

applyTheme();
leaveKeysToComposition();
setGuestWord(() => t("guest.mark"));
const page = document.getElementById("app")!;

async function start(): Promise<void> {
    if (typeof WebAssembly === "undefined") throw new Error("no WebAssembly");
    const accounts = new BrowserAccounts();
    await loadLanguage();
    page.dataset.started = "yes";
    // The form was drawn for a browser without accounts, and one that has lost only its local
    // storage may find some at any moment. So the form is taken over at once, or not at all.
    const takesOver = page.hasChildNodes() && accounts.known.get().length === 0;
    if (takesOver) flushSync(() => hydrateRoot(page, <App accounts={accounts} />));
    createRoot(document.body.appendChild(document.createElement("div"))).render(<HeldUp isHeldUp={accounts.isHeldUp} />);
    await Promise.allSettled([accounts.ready, fetchParts()]); // what fails here is tried again when it is needed
    if (!takesOver) createRoot(page).render(<App accounts={accounts} />);
}

track("writing", start()).catch((error: unknown) => createRoot(page).render(<Failure error={error} />))
    .then(afterEarlyLink).then(keepForOffline);
