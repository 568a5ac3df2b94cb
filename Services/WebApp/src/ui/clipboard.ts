// Copies text, also on plain HTTP, where browsers withhold `navigator.clipboard`.
import { t } from "../i18n/i18n";

/** Has to be called while a click or a key press is handled. */
export async function copyText(text: string): Promise<void> {
    if (navigator.clipboard) return await navigator.clipboard.writeText(text);
    const focused = document.activeElement;
    const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true });
    Object.assign(field.style, { position: "fixed", top: "0", opacity: "0" });
    // Nothing outside of a modal dialog can be selected.
    (focused?.closest("dialog") ?? document.querySelector("dialog[open]") ?? document.body).append(field);
    field.focus({ preventScroll: true });
    field.setSelectionRange(0, text.length);
    const isCopied = document.execCommand("copy");
    field.remove();
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    if (!isCopied) throw new Error(t("export.notCopied"));
}
