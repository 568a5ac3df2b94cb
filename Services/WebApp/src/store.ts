// Values that tell their subscribers when they change.
import type { Store } from "./model/types";

export interface WritableStore<Value> extends Store<Value> {
    set(value: Value): void;
}

export function createStore<Value>(initial: Value): WritableStore<Value> {
    let value = initial;
    const listeners = new Set<() => void>();
    return {
        get: () => value,
        set(next) {
            if (Object.is(next, value)) return;
            value = next;
            [...listeners].forEach((listener) => listener());
        },
        subscribe(listener) {
            listeners.add(listener);
            return () => listeners.delete(listener);
        },
    };
}
