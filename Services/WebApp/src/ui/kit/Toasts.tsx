// Short messages: toasts, which disappear by themselves and may have one action, and announcements,
// which only screen readers get.
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { t } from "../../i18n/i18n";
import { Button, IconButton } from "./Button";
import { Icon } from "./Icon";
import { openDialogs } from "./layers";
import { createStore, useStore } from "./store";

export interface Toast {
    text: string;
    action?: { label: string; onSelect: () => void };
    kind?: "info" | "error";
    /** The toast stays until it is closed. */
    stays?: boolean;
    /** It does not appear over a dialog, because its action would discard what is typed there. */
    staysBelowDialogs?: boolean;
}

interface Shown extends Toast {
    id: number;
    /** The dialogs that were open when it appeared. Later ones cover it. */
    over: readonly HTMLDialogElement[];
}

const stayMilliseconds = 8_000;
const shownAtMost = 3;
const shown = createStore<readonly Shown[]>([]);
const said = createStore("");
let lastID = 0;

/** Shows a toast. The returned function removes it. */
export function toast(toast: Toast): () => void {
    const id = ++lastID;
    const over = toast.staysBelowDialogs ? [] : openDialogs.get();
    shown.set([...shown.get(), { ...toast, id, over }].slice(-shownAtMost));
    return () => dismiss(id);
}

function dismiss(id: number): void {
    shown.set(shown.get().filter((toast) => toast.id !== id));
}

export function announce(text: string): void {
    said.set(said.get() === text ? `${text}\u00a0` : text);
}

/** Outside a modal dialog everything is inert, and taps would go through a toast. So it is placed in the dialog. */
export function Toasts() {
    const toasts = useStore(shown);
    const dialogsBelow = useStore(openDialogs).filter((dialog) => toasts.some(({ over }) => over.includes(dialog)));
    const host = dialogsBelow.at(-1);
    const onTop = toasts.filter(({ over }) => !host || over.includes(host));
    const region = (
        <div className="toasts" role="region" aria-live="polite" aria-label={t("common.notifications")}>
            {onTop.map((toast) => <ToastView key={toast.id} toast={toast} />)}
        </div>
    );
    return (
        <>
            <div className="sr-only" role="status">{useStore(said)}</div>
            {host ? createPortal(region, host) : region}
        </>
    );
}

function ToastView({ toast: { id, text, action, kind, stays } }: { toast: Shown }) {
    const [held, setHeld] = useState(false);
    useEffect(() => {
        if (held || stays) return;
        const timer = setTimeout(() => dismiss(id), stayMilliseconds);
        return () => clearTimeout(timer);
    }, [held, id, stays]);
    const hold = () => setHeld(true);
    const release = () => setHeld(false);
    return (
        <div className="toast" onPointerEnter={hold} onPointerLeave={release} onFocus={hold} onBlur={release}>
            {kind === "error" && <Icon name="alert" size={20} />}
            <span className="toast-text">{text}</span>
            {action && <Button kind="ghost" label={action.label} onClick={() => { dismiss(id); action.onSelect(); }} />}
            <IconButton icon="close" label={t("common.dismiss")} onClick={() => dismiss(id)} />
        </div>
    );
}
