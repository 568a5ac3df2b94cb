// Leads to the log-in of a proxy in front of the server. Only the proxy knows where that is, and
// it tells the browser when a page is asked of it.
import { useEffect } from "react";
import type { ReactElement } from "react";
import { throughProxy } from "../base";
import { t } from "../i18n/i18n";
import { Button } from "./kit/Button";
import { hasTypedText, isTyping } from "./kit/hooks";
import { remember, remembered } from "../remember";
import { Notice } from "./kit/Show";

/** The app leads there by itself at most this often, whatever the proxy does. */
const pauseMilliseconds = 5 * 60_000;

let typedInto: EventTarget | null = null;
addEventListener("input", ({ target }) => (typedInto = target));

/** Also between two items, when the field is empty for a moment. */
function isInTheMiddle(): boolean {
    const isStillInField = isTyping(typedInto) && typedInto === document.activeElement;
    return hasTypedText() || isStillInField || document.querySelector("dialog[open]") !== null;
}

/**
 * Whether all that is here will be there after leaving. Without a service worker the app may not
 * open again: on plain HTTP it may be a captive portal that asks.
 */
const mayLeave = (isKept: boolean): boolean => isKept && Boolean(navigator.serviceWorker?.controller) && !isInTheMiddle();

function address(): URL {
    const url = new URL(location.href);
    url.searchParams.set(throughProxy, "");
    return url;
}

/** Returns whether the time could be stored. */
function noteLeaving(): boolean {
    const now = String(Date.now());
    remember("proxyLogin", now);
    return remembered("proxyLogin") === now;
}

interface ProxyLoginProps {
    /** False if the lists are only in this tab's memory. */
    isKept?: boolean;
    /** Somebody who has not got through since the last time stays with their lists. */
    syncedMilliseconds?: number;
}

export function ProxyLogin({ isKept = true, syncedMilliseconds = Infinity }: ProxyLoginProps): ReactElement {
    useEffect(() => {
        const lead = () => {
            const last = Number(remembered("proxyLogin"));
            const isDue = syncedMilliseconds >= last && Date.now() - last > pauseMilliseconds;
            const isSeen = document.visibilityState === "visible";
            if (isDue && isSeen && navigator.onLine && mayLeave(isKept) && noteLeaving()) location.assign(address());
        };
        lead();
        document.addEventListener("visibilitychange", lead);
        return () => document.removeEventListener("visibilitychange", lead);
    }, [isKept, syncedMilliseconds]);
    const go = () => {
        noteLeaving();
        if (mayLeave(isKept)) location.assign(address());
        else open(address(), "_blank", "noopener");
    };
    return <Notice icon="cloudOff" action={<Button kind="primary" label={t("proxy.logIn")} onClick={go} />}>{t("error.proxy_login")}</Notice>;
}
