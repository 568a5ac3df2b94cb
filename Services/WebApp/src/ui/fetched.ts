// Components whose script is fetched when they are needed.
import { createElement, useEffect } from "react";
import type { ComponentType } from "react";
import { noteScriptFailure } from "../earlyLink";
import { ModelError } from "../model/types";
import { createStore, useStore } from "./kit/store";
import { run } from "./run";

interface Fetched<Parts> {
    fetch: () => Promise<void>;
    /**
     * A component that appears once its script has been fetched. If that fails, the person is told,
     * and the next time it is opened it is tried again.
     */
    component: <Name extends keyof Parts>(name: Name) => Parts[Name];
}

export function fetched<Parts>(load: () => Promise<Parts>): Fetched<Parts> {
    const parts = createStore<Parts | null>(null);
    const fetch = async () => {
        parts.set(await load().catch((error: unknown) => {
            noteScriptFailure();
            throw new ModelError("offline", String(error));
        }));
    };
    const component = <Name extends keyof Parts>(name: Name) => ((props: object) => {
        const found = useStore(parts);
        useEffect(() => {
            if (!found) void run(fetch());
        });
        return found && createElement(found[name] as ComponentType<object>, props);
    }) as Parts[Name];
    return { fetch, component };
}
