// Checks the server: it makes its own checks, and the browser adds what only it can see.
import { addressOf } from "../../base";
import { formatDuration, t } from "../../i18n/i18n";
import type { Params } from "../../i18n/i18n";
import { liveAddress } from "../../model/sync/liveAddress";
import type { Model } from "../../model/types";
import { errorText } from "../run";

export interface Check {
    name: string;
    state: "ok" | "warning" | "fault";
    finding: string;
    /** What to do; absent if all is well. */
    advice?: string;
    /** The language of both texts, if it is not the app's. */
    lang?: string;
}

interface Answer {
    /** Where the server thinks that this person is. */
    address: string;
    nowMilliseconds: number;
    checks: Check[];
}

const minuteMilliseconds = 60_000;
const connectMilliseconds = 10_000;

/** Never fails: a question that gets no answer is a fault too. */
export async function checkServer(model: Model): Promise<Check[]> {
    const [told, websocket] = await Promise.all([
        askServer(model).catch((error: unknown) => [unanswered("services", error)]),
        checkWebSocket(model).catch((error: unknown) => unanswered("websocket", error)),
    ]);
    return [own("https", location.protocol === "https:" ? "ok" : "warning"), websocket, ...told];
}

function own(name: string, state: Check["state"], params: Params = {}): Check {
    const words = (part: string) => t(`checks.${name}.${part}`, params);
    return state === "ok" ? { name, state, finding: words("ok") } : { name, state, finding: words("wrong"), advice: words("advice") };
}

function unanswered(name: string, error: unknown): Check {
    return { name, state: "fault", finding: errorText(error), advice: t("checks.services.advice") };
}

async function askServer(model: Model): Promise<Check[]> {
    const asked = Date.now();
    const { address, nowMilliseconds, checks } = await model.ask<Answer>("POST", "/v1/admin/checks");
    // The server has read its clock at some time between the question and the answer.
    const minutes = Math.max(asked - nowMilliseconds, nowMilliseconds - Date.now(), 0) / minuteMilliseconds;
    const here = addressOf("");
    return [
        own("address", new URL(address).href.replace(/\/$/, "") === here ? "ok" : "fault", { here, there: address }),
        own("deviceClock", minutes < 1 ? "ok" : "warning", { time: formatDuration(Math.round(minutes), "minute") }),
        ...checks.map((check) => ({ ...check, lang: "en" })),
    ];
}

async function checkWebSocket(model: Model): Promise<Check> {
    const { live } = await model.ask<{ live: string }>("GET", "/v1/endpoints");
    const url = liveAddress(live, location);
    return own("websocket", await opens(url) ? "ok" : "fault", { url });
}

function opens(url: string): Promise<boolean> {
    return new Promise<boolean>((resolve) => {
        const socket = new WebSocket(url);
        const timer = setTimeout(() => end(false), connectMilliseconds);
        const end = (isOpen: boolean) => {
            clearTimeout(timer);
            socket.close();
            resolve(isOpen);
        };
        socket.onopen = () => end(true);
        socket.onerror = () => end(false);
    }).catch(() => false); // an HTTPS page may not even try a `ws:` address
}
