// A modal dialog. On a phone it is a sheet at the bottom of the screen. When it closes, the focus
// returns to where it was. The main button is the primary one at the foot: Enter presses it as long
// as nothing else in the dialog has the focus.
import { useId, useLayoutEffect, useRef } from "react";
import type { FormEvent, KeyboardEvent, MouseEvent, ReactNode, SyntheticEvent } from "react";
import { t } from "../../i18n/i18n";
import { IconButton } from "./Button";
import { closeLayers, openDialogs, useLayer } from "./layers";

export interface DialogProps {
    title: string;
    onClose: () => void;
    children: ReactNode;
    footer?: ReactNode;
    wide?: boolean;
    /** Covers the whole screen. */
    full?: boolean;
    /** Buttons beside the title. */
    tools?: ReactNode;
    /** Stays below the title while the content scrolls. */
    head?: ReactNode;
    /**
     * Makes the dialog a form. It is called by a button of type "submit" in the footer, and by
     * Enter in a field.
     */
    onSubmit?: () => void;
    onKeyDown?: (event: KeyboardEvent) => void;
}

export function Dialog({ title, onClose, children, footer, wide, full, tools, head, onSubmit, onKeyDown }: DialogProps) {
    const ref = useRef<HTMLDialogElement>(null);
    const heading = useId();
    const isCovered = useLayer(onClose);
    useLayoutEffect(() => {
        const dialog = ref.current!;
        dialog.showModal();
        openDialogs.set([...openDialogs.get(), dialog]);
        (dialog.querySelector<HTMLElement>("[data-autofocus]") ?? dialog.querySelector("h2"))?.focus();
        return () => {
            dialog.close();
            openDialogs.set(openDialogs.get().filter((other) => other !== dialog));
        };
    }, []);
    const cancel = (event: SyntheticEvent) => {
        if (event.target !== ref.current) return;
        event.preventDefault();
        // Android's Back comes this way, and is meant for what is open within the dialog first.
        if (event.cancelable && isCovered()) closeLayers(1);
        else onClose();
    };
    const pressOutside = (event: MouseEvent) => {
        if (event.target === ref.current) onClose();
    };
    const submit = (event: FormEvent) => {
        event.preventDefault();
        event.stopPropagation();
        onSubmit?.();
    };
    const enter = (event: KeyboardEvent) => {
        if (event.key === "Enter") ref.current!.querySelector<HTMLElement>(".dialog-foot .button-primary")?.click();
    };
    const Frame = onSubmit ? "form" : "div";
    return (
        <dialog ref={ref} className={`dialog${full ? " dialog-full" : wide ? " dialog-wide" : ""}`} aria-labelledby={heading}
            onCancel={cancel} onMouseDown={pressOutside} onKeyDown={onKeyDown}>
            <Frame className="dialog-frame" {...(onSubmit && { onSubmit: submit, noValidate: true })}>
                <div className="dialog-head">
                    <h2 id={heading} tabIndex={-1} onKeyDown={enter}>{title}</h2>
                    {tools}
                    <IconButton icon="close" label={t("common.close")} onClick={onClose} />
                </div>
                {head}
                <div className="dialog-body" {...(!footer && { tabIndex: 0, role: "group", "aria-labelledby": heading })}>{children}</div>
                {footer && <div className="dialog-foot">{footer}</div>}
            </Frame>
        </dialog>
    );
}
