// The hook by which components read values that change.
import { useCallback, useSyncExternalStore } from "react";
import type { Store } from "../../model/types";

export { createStore } from "../../store";

export function useStore<Value>(store: Store<Value>): Value {
    const subscribe = useCallback((onChange: () => void) => store.subscribe(onChange), [store]);
    const get = () => store.get();
    return useSyncExternalStore(subscribe, get, get);
}
