// A link to pass on: by the system's share dialog or the clipboard, or as a QR code to be scanned.
import { useLayoutEffect, useRef, useState } from "react";
import { t } from "../../../i18n/i18n";
import { copyText } from "../../clipboard";
import { Button, Field, IconButton, announce } from "../../kit";
import { done } from "../../run";
import { QRCode } from "./QRCode";

interface MadeLinkProps {
    url: string;
    title: string;
    /** What is sent along with the link. */
    message?: string;
    hint: string;
    /**
     * Called as sending or copying begins. Its end may come much later, or never if the system
     * closes the page for the app that gets the link.
     */
    onSend?: () => Promise<void>;
}

export function MadeLink({ url, title, message, hint, onSend = () => Promise.resolve() }: MadeLinkProps) {
    const [copied, setCopied] = useState("");
    const send = useRef<HTMLButtonElement>(null);
    // Who has opened a dialog for the link, and touched nothing in it yet, can send it with Enter.
    useLayoutEffect(() => {
        if (document.activeElement?.matches("dialog h2")) send.current!.focus();
    }, []);
    const copy = async () => {
        if (!await done(Promise.all([onSend(), copyText(url)]))) return;
        setCopied(url);
        announce(t("export.copied"));
    };
    const share = () => {
        void done(onSend());
        navigator.share({ title, text: message, url }).catch(() => undefined); // the person has closed the dialog
    };
    const isCopied = copied === url;
    const copying = { icon: isCopied ? "check" : "copy", label: t(isCopied ? "export.copied" : "share.copy"), onClick: () => void copy() } as const;
    const isNative = "share" in navigator;
    return (
        <div className="made-link">
            <QRCode text={url} label={t("share.qr")} />
            <div className="made-link-words">
                <Field label={t("share.link")} hideLabel value={url} readOnly dir="ltr" hint={hint} onCopy={() => void done(onSend())}
                    onFocus={(event) => event.target.select()} after={isNative && <IconButton {...copying} />} />
                {isNative
                    ? <Button ref={send} kind="primary" icon="share" label={t("share.native")} onClick={share} />
                    : <Button ref={send} kind="primary" {...copying} />}
            </div>
        </div>
    );
}
