// Subscribes at the browser's push service, and tells the server where to send what.
import { useEffect } from "react";
import { addressOf, ownName } from "../../base";
import { language } from "../../i18n/i18n";
import { ModelError } from "../../model/types";
import type { Model } from "../../model/types";
import { useStore } from "../kit/store";
import { canNotify, choicesOf } from "./choices";
import type { Choice } from "./choices";

const path = "/v1/notifications";

interface Settings { publicKey: string; renewal: string; gone?: string }

export async function sendChoices(model: Model, lists: readonly Choice[]): Promise<void> {
    if (lists.length === 0) return model.ask("DELETE", `${path}/subscription`);
    const { publicKey, renewal, gone } = await model.ask<Settings>("GET", path);
    const { endpoint, keys } = (await subscribe(publicKey, gone)).toJSON();
    const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
    await model.ask("PUT", `${path}/subscription`, { endpoint, keys, lists, language: language.get(), timeZone, appUrl: addressOf("/") });
    // For the service worker.
    await (await caches.open(ownName("push"))).put(addressOf(`${path}/renewal`), new Response(JSON.stringify({ publicKey, renewal })));
}

/** Sends the subscription first, so that one that has ended is replaced. */
export async function sendTest(model: Model): Promise<{ accepted: boolean; answer: string }> {
    await sendChoices(model, choicesOf(model.account.user));
    return model.ask("POST", `${path}/test`);
}

/** A subscription is bound to the server's key. One for another key ends first, as does one that its service has ended. */
async function subscribe(publicKey: string, gone?: string): Promise<PushSubscription> {
    const key = Uint8Array.from(atob(publicKey.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
    const { pushManager } = await navigator.serviceWorker.ready;
    const known = await pushManager.getSubscription();
    if (known && known.endpoint !== gone && String(new Uint8Array(known.options.applicationServerKey ?? new ArrayBuffer(0))) === String(key)) return known;
    await known?.unsubscribe();
    return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
}

/**
 * Sends the subscription again at each start, log-in and change of language. Browsers change
 * endpoints, devices their time zone, and a restored server may have lost it.
 */
export function Subscriber({ model }: { model: Model }): null {
    const { phase } = useStore(model.sync);
    const spoken = useStore(language);
    const isReached = phase !== "offline" && phase !== "signed-out";
    useEffect(() => {
        if (!isReached || !canNotify() || Notification.permission !== "granted") return;
        sendChoices(model, choicesOf(model.account.user)).catch((error: unknown) => {
            // These change the phase, and it is tried again afterwards.
            if (error instanceof ModelError && ["offline", "signed_out"].includes(error.code)) return;
            console.warn("Notifications are renewed at the next start:", error);
        });
    }, [model, isReached, spoken]);
    return null;
}
