// While an input method composes a word, the keys belong to it: Enter takes the word, and Escape
// drops it. No field, form or dialog may also act on them.

/** Safari ends the composition before the key that ends it, and marks that key with this code only. */
const takenByInputMethod = 229;

export function leaveKeysToComposition(): void {
    addEventListener("keydown", (event) => {
        if (!event.isComposing && event.keyCode !== takenByInputMethod) return;
        event.stopImmediatePropagation();
        // The browser itself would submit a form, close a dialog or empty a search field.
        if (event.key === "Enter" || event.key === "Escape") event.preventDefault();
    }, { capture: true });
}
