// Exports one list, or all of them, to a file or the clipboard.
import { useEffect, useRef, useState } from "react";
import { today } from "../../core/dates";
import { t } from "../../i18n/i18n";
import { formats } from "../../io/files";
import type { Format } from "../../io/files";
import { fileList, fileName, mediaTypes, memoryOf } from "../../io/lists";
import type { ID, Model } from "../../model/types";
import { copyText } from "../clipboard";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { Notice } from "../kit/Show";
import { useStore } from "../kit/store";
import { toast } from "../kit/Toasts";
import { closeOverlay } from "../overlay";
import { done, run } from "../run";
import { useFiles } from "./useFiles";

const names: Partial<Record<Format, string>> = { json: "JSON", csv: "CSV", markdown: "Markdown" };

export function ExportDialog({ model, list }: { model: Model; list?: ID }) {
    const [format, setFormat] = useState<Format>(list ? "text" : "json");
    // The buttons wait for the module, because a browser copies only while a press is handled.
    const { files, failure } = useFiles();
    const wanted = useStore(model.lists).filter(({ id }) => list === undefined || id === list);
    const summaries = wanted.filter(({ role }) => role !== null);
    const absent = wanted.length - summaries.length;
    const name = list === undefined ? "Larder" : summaries[0]?.name ?? "";
    const memories = useMemories(model, summaries.map(({ id }) => id), format === "json");
    const isReady = files !== null && memories !== null && summaries.length > 0;
    const missing = [...memories?.values() ?? []].reduce((sum, { missing }) => sum + missing, 0);
    const losesMethod = format === "csv" && summaries.some(({ id, kind }) => kind === "recipe" && Boolean(model.peek(id)?.note));
    const write = async (carryOut: (text: string) => Promise<boolean>) => {
        if (!files || !isReady) return;
        const lists = summaries.flatMap((summary) => {
            const content = model.peek(summary.id);
            return content ? [{ ...fileList(content, summary), ...memories.get(summary.id) }] : [];
        });
        if (await carryOut(files.write(lists, format, today()))) closeOverlay();
    };
    const copy = async (text: string) => {
        const isCopied = await done(copyText(text));
        if (isCopied) toast({ text: t("export.copied") });
        return isCopied;
    };
    const save = async (text: string) => {
        download(text, fileName(name, format), mediaTypes[format]);
        return true;
    };
    const ways = [{ icon: "download", label: t("export.download"), carryOut: save }, { icon: "copy", label: t("export.copy"), carryOut: copy }] as const;
    // One list is mostly pasted into a message, all of them are kept in a file.
    const [other, main] = list === undefined ? [ways[1], ways[0]] : ways;
    return (
        <Dialog title={list === undefined ? t("storage.export") : t("export.title")} onClose={closeOverlay}
            onSubmit={() => void run(write(main.carryOut))} footer={<>
                <Button icon={other.icon} label={other.label} disabled={!isReady} onClick={() => void run(write(other.carryOut))} />
                <Button kind="primary" type="submit" icon={main.icon} label={main.label} disabled={!isReady} />
            </>}>
            {failure}
            {absent > 0 && <Notice icon="alert" kind="warning">{t("export.listsMissing", { count: absent })}</Notice>}
            {missing > 0 && <Notice icon="alert" kind="warning">{t("export.photosMissing", { count: missing })}</Notice>}
            {losesMethod && <Notice icon="alert" kind="warning">{t("export.methodsMissing")}</Notice>}
            <fieldset className="options">
                <legend>{t("export.format")}</legend>
                {formats.map((choice) => (
                    <label key={choice} className="option">
                        <input type="radio" className="radio" name="format" checked={choice === format} onChange={() => setFormat(choice)} />
                        <span><strong>{names[choice] ?? t("format.textName")}</strong><small>{t(`format.${choice}`)}</small></span>
                    </label>
                ))}
            </fieldset>
        </Dialog>
    );
}

type Memories = ReadonlyMap<ID, Awaited<ReturnType<typeof memoryOf>>>;

/** The products and photos of these lists, if they are wanted; null while they are read. */
function useMemories(model: Model, lists: readonly ID[], areWanted: boolean): Memories | null {
    const [memories, setMemories] = useState<Memories | null>(null);
    const state = `${useStore(model.photoArrivals)} ${lists.join()}`;
    const reading = useRef({ state: "", isRunning: false });
    // Photos may still arrive. One reading runs at a time, and the next begins when it has ended.
    useEffect(() => {
        if (!areWanted || reading.current.isRunning || reading.current.state === state) return;
        reading.current = { state, isRunning: true };
        const read = lists.flatMap((id) => model.peek(id) ?? [])
            .map(async (content) => [content.id, await memoryOf(model, content, memories?.get(content.id)?.photos)] as const);
        void Promise.all(read).then((all) => {
            reading.current.isRunning = false;
            setMemories(new Map(all));
        });
    });
    if (!areWanted) return new Map();
    return lists.every((id) => memories?.has(id)) ? memories : null;
}

function download(text: string, name: string, type: string): void {
    const url = URL.createObjectURL(new Blob([text], { type }));
    const link = document.createElement("a");
    link.href = url;
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
