// What lies over the screen and can be closed: dialogs, sheets and menus, the topmost last.
import { useLayoutEffect, useRef } from "react";
import { createStore } from "./store";

type Layer = { current: () => void };

export const layers = createStore<readonly Layer[]>([]);

/** The modal dialogs among them. */
export const openDialogs = createStore<readonly HTMLDialogElement[]>([]);

const remove = (layer: Layer): void => layers.set(layers.get().filter((other) => other !== layer));

/** Returns a function that tells whether another layer lies over this one. */
export function useLayer(onClose: () => void, isOpen = true): () => boolean {
    const layer = useRef(onClose);
    layer.current = onClose;
    useLayoutEffect(() => {
        if (!isOpen) return;
        layers.set([...layers.get(), layer]);
        return () => remove(layer);
    }, [isOpen]);
    return () => layers.get().slice(0, -1).includes(layer);
}

/** They leave `layers` at once, so that a second call closes others even before React has rendered. */
export function closeLayers(count: number): void {
    for (const layer of layers.get().slice(-count).reverse()) {
        remove(layer);
        layer.current();
    }
}
