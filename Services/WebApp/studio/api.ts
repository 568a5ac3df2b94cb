// Asks the studio's server, once or again and again.
import { useEffect, useState } from "react";
import { toast } from "../src/ui/kit";
import { query } from "./route";
import type { Params } from "./route";

export async function ask<Value>(method: "GET" | "POST", name: string, params: Params = {}): Promise<Value> {
    const response = await fetch(`api/${name}${query(params)}`, { method }).catch(() => {
        throw new Error("The studio does not answer. Does larder studio still run?");
    });
    if (response.status === 403) throw new Error(await response.text());
    const body = await response.json();
    if (!response.ok) throw new Error(body.error);
    return body;
}

export const reason = (error: unknown): string => error instanceof Error ? error.message : String(error);

/**
 * Runs `step` now, and again so many seconds after it has ended, but not while the page is hidden.
 * Returns the function that stops it. `step` is told whether its result is still wanted.
 */
export function repeat(seconds: number | undefined, step: (isWanted: () => boolean) => Promise<void>): () => void {
    let [isWanted, timer] = [true, 0];
    const turn = async () => {
        if (!document.hidden || timer === 0) await step(() => isWanted);
        if (isWanted && seconds) timer = window.setTimeout(turn, seconds * 1000);
    };
    void turn();
    return () => {
        isWanted = false;
        clearTimeout(timer);
    };
}

export interface Answer<Value> {
    /** Missing until it has come, and after a failure: what is old must not look present. */
    value?: Value;
    error?: string;
    reload: () => void;
}

/** The answer to a question, which is repeated every so many seconds if these are given. */
export function useAnswer<Value>(name: string, params: Params, seconds?: number): Answer<Value> {
    const key = name + query(params);
    const [got, setGot] = useState<{ key: string; value?: Value; error?: string }>();
    const [round, setRound] = useState(0);
    useEffect(() => repeat(seconds, async (isWanted) => {
        const next = await ask<Value>("GET", name, params).then((value) => ({ value }), (error) => ({ error: reason(error) }));
        if (isWanted()) setGot({ key, ...next });
    }), [key, seconds, round]);
    return { ...(got?.key === key ? got : {}), reload: () => setRound((round) => round + 1) };
}

/** A command with a button. It gives nothing if it fails, and a toast says why. */
export function useCommand<Value>(name: string): [(params?: Params) => Promise<Value | undefined>, boolean] {
    const [isBusy, setBusy] = useState(false);
    async function run(params?: Params): Promise<Value | undefined> {
        setBusy(true);
        try {
            return await ask<Value>("POST", name, params);
        } catch (error) {
            toast({ kind: "error", text: reason(error) });
            return undefined;
        } finally {
            setBusy(false);
        }
    }
    return [run, isBusy];
}
