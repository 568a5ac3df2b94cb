// Updates the app when the server asks for that, at a moment when the person loses nothing by a reload.
import { useEffect } from "react";
import { pendingActivities } from "../../activity";
import type { Model } from "../../model/types";
import { updateWhenIdle } from "../../selfUpdate";
import { hasTypedText } from "../kit/hooks";
import { useStore } from "../kit/store";

/** Between two items, the field is empty for a moment. */
const quietMilliseconds = 3_000;
const inputEvents = ["keydown", "input", "pointerdown", "pointerup", "wheel", "touchmove"];
/** The full-screen dialog is shopping mode, which opens again after a reload. */
const closedByReload = "dialog[open]:not(.dialog-full), .menu";

export function useRequiredUpdate(model: Model): void {
    const isRequired = useStore(model.sync).problem === "update_required";
    useEffect(() => {
        if (!isRequired) return;
        const ending = new AbortController();
        let lastInput = performance.now();
        const noteInput = (): void => void (lastInput = performance.now());
        for (const kind of inputEvents) addEventListener(kind, noteInput, { capture: true, passive: true, signal: ending.signal });
        void updateWhenIdle(() => performance.now() - lastInput >= quietMilliseconds && !wouldLoseWork(model), ending.signal);
        return () => ending.abort();
    }, [model, isRequired]);
}

function wouldLoseWork(model: Model): boolean {
    const mayBeOnlyInMemory = model.storage.get().failure !== null;
    // A request under way may be a refresh, whose answer has the session's only valid token.
    const isBusy = pendingActivities().length > 0;
    return mayBeOnlyInMemory || isBusy || hasTypedText() || document.querySelector(closedByReload) !== null;
}
