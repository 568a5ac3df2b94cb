// The guide for the household. Its words are there offline, and its pictures once they were seen.
import { useEffect, useRef, useState } from "react";
import type { ReactElement } from "react";
import { assetAddress } from "../../base";
import { guide, type GuideBlock, t } from "../../i18n/i18n";
import { Dialog } from "../kit";
import { closeOverlay } from "../overlay";

/** `atPassword` opens it at its last section, which is about a forgotten password. */
export function Guide({ atPassword }: { atPassword?: boolean }): ReactElement {
    const [title, ...blocks] = guide;
    const page = useRef<HTMLDivElement>(null);
    useEffect(() => {
        if (atPassword) page.current?.querySelector<HTMLElement>("h3:last-of-type")?.focus();
    }, []);
    return (
        <Dialog title={title?.text ?? t("error.offline")} onClose={closeOverlay}>
            <div ref={page} className="guide">{blocks.map((block, place) => <Part key={place} {...block} />)}</div>
        </Dialog>
    );
}

function Part({ kind, text, picture }: GuideBlock): ReactElement | null {
    const [isMissing, setMissing] = useState(false);
    if (picture) {
        const { file, width, height } = picture;
        return isMissing ? null : <img src={assetAddress(file)} alt={text} width={width} height={height} onError={() => setMissing(true)} />;
    }
    if (kind === "list") return <ul>{text.split("\n").map((line) => <li key={line}>{marked(line)}</li>)}</ul>;
    return kind === "paragraph" ? <p>{marked(text)}</p> : <h3 tabIndex={-1}>{text}</h3>;
}

const marked = (text: string) => text.split("**").map((part, place) => place % 2 ? <strong key={place}>{part}</strong> : part);
