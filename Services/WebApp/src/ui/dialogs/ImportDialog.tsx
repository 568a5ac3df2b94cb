// Imports lists from a file or from pasted text. Shows what was found, then makes new lists or adds
// the items to an existing one.
import { useEffect, useMemo, useRef, useState } from "react";
import type { DragEvent } from "react";
import { kinds, traitsOf } from "../../core/kinds";
import { randomHex } from "../../core/random";
import { rules } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { Options } from "../../io/files";
import { itemsFor, listDrafts } from "../../io/lists";
import type { ID, ListDraft, Model } from "../../model/types";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { Checkbox, Field, Select } from "../kit/Field";
import { Icon } from "../kit/Icon";
import { Notice, Progress } from "../kit/Show";
import { useStore } from "../kit/store";
import { textFor } from "../kinds/words";
import { closeOverlay } from "../overlay";
import { movedCorrections, withCorrection } from "../reading/corrections";
import { LinePreview } from "../reading/LinePreview";
import { navigate } from "../router";
import { withPhotos } from "../recipes/pictures";
import { run } from "../run";
import { ImportChoices } from "./ImportChoices";
import { ImportColumns } from "./ImportColumns";
import { ImportPreview } from "./ImportPreview";
import { ImportRemarks } from "./ImportRemarks";
import { useFiles } from "./useFiles";
import { nameOf, useReading } from "./useReading";
import type { Source } from "./useReading";
import { useSharing } from "./useSharing";

const accepted = ".json,.csv,.tsv,.txt,.md,.markdown,.org,.taskpaper,.xlsx,.zip,.paprikarecipes,.paprikarecipe,.ics,.html,.htm,text/*,application/json";

export function ImportDialog({ model, list, recipeText }: { model: Model; list?: ID; recipeText?: string }) {
    const [source, setSource] = useState<Source>({ content: recipeText ?? "", options: recipeText ? { kind: "recipe" } : {} });
    const [name, setName] = useState("");
    const [into, setInto] = useState<string>(list ?? "");
    const [skipsKept, setSkipsKept] = useState(true);
    const [busy, setBusy] = useState(false);
    const { files, failure } = useFiles();
    const outcome = useReading(files, source);
    const saving = useStore(model.largeWrites.running);
    const reading = outcome?.reading;
    const found = useMemo(() => outcome?.reading ? listDrafts(outcome.reading.lists, nameOf(outcome.source), t("import.unnamed")) : [], [outcome]);
    const isExport = reading?.lists[0]?.isExport === true;
    const single = found.length === 1 ? found[0] : null;
    // The file is read again with the proposal, since recipes and tasks are read differently.
    const proposes = single !== null && outcome?.source === source && !source.options.kind && !single.kind && !isExport;
    useEffect(() => {
        if (proposes) choose({ kind: into ? model.peek(into)?.kind ?? "none" : rules.proposedKind(single.name, single.items) });
    }, [proposes]);
    const isSaving = useRef(false);
    const isShown = outcome?.source.content === source.content;
    const isReading = nameOf(source) !== "" && !isShown && !failure;
    const text = typeof source.content === "string" ? source.content : "";
    const choices = useStore(model.lists).filter((other) => !other.trashed && (other.role === "owner" || other.role === "editor"));

    const isCollection = found.length > 1 && !isExport && found.every(({ kind }) => kind === "recipe");
    const kept = new Set(model.lists.get().flatMap((other) => other.kind === "recipe" && !other.trashed ? other.name : []));
    const fresh = isCollection && !into ? found.filter((each) => !kept.has(each.name)) : found;
    const wanted = skipsKept ? fresh : found;
    // An export has private lists too.
    const sharing = useSharing(model, { isPrivateAtFirst: isExport });

    const choose = (options: Options) => setSource({ ...source, options: { ...source.options, ...options } });
    const { corrections = [] } = source.options;
    const retype = (content: string) =>
        setSource({ content, options: { ...recipeText && { kind: "recipe" }, corrections: movedCorrections(corrections, text, content) } });
    const drafts = useMemo(() => found.flatMap(({ items }) => items), [found]);
    const isRecipe = (single?.kind ?? source.options.kind) === "recipe";
    const lines = reading && reading.lines.length > 0 && (
        <LinePreview lines={reading.lines} drafts={drafts} purpose={isRecipe ? "recipe" : "list"}
            onCorrect={(added) => choose({ corrections: withCorrection(corrections, added, isRecipe) })} />
    );
    // A tap on the button also ends the edit of a line, so the import waits until the text is read again.
    useEffect(() => {
        if (busy && outcome?.source === source && !proposes) void save();
    }, [busy, outcome]);
    const save = async () => {
        if (found.length === 0) return setBusy(false);
        if (isSaving.current) return;
        isSaving.current = true;
        const targets = await run(store(model, single ? [{ ...single, name: name.trim() || single.name }] : wanted, into));
        if (targets && !into) await sharing.share(targets);
        isSaving.current = false;
        setBusy(false);
        if (!targets) return;
        closeOverlay();
        navigate(into || single ? `/list/${targets[0]}` : isCollection ? "/?show=recipes" : "/");
    };
    return (
        <Dialog title={t("import.title")} wide={Boolean(reading?.table)} onClose={closeOverlay} onSubmit={() => setBusy(true)} footer={<>
            {saving ? <div className="import-progress">{t("sync.saving")}<Progress value={saving.progress ?? 0} max={1} label={t("sync.saving")} /></div>
                : <Button label={t("common.cancel")} onClick={closeOverlay} />}
            <Button kind="primary" type="submit" busy={busy || isReading} disabled={!isShown || wanted.length === 0} label={t("import.title")} />
        </>}>
            <div className="stack">
                {failure}
                {!recipeText && <FileDrop file={nameOf(source)} onFile={(content) => content && setSource({ content, options: {} })} />}
                <label className="field">
                    <span>{t(recipeText ? "kind.recipe" : "import.paste")}</span>
                    <textarea className="input" rows={nameOf(source) ? 1 : 4} dir={text ? "auto" : undefined} value={text}
                        placeholder={nameOf(source) ? undefined : t("import.example")}
                        onChange={(event) => retype(event.target.value)} />
                </label>
                {outcome?.error && <Notice icon="alert" kind="danger">{outcome.error}</Notice>}
                {reading && <ImportRemarks reading={reading} />}
                {reading && <ImportChoices reading={reading} options={source.options} onChoose={choose} />}
                {reading?.table && <ImportColumns table={reading.table} options={source.options} onChoose={choose} />}
                {fresh.length < found.length && (
                    <Checkbox label={t("import.skipsKept", { count: found.length - fresh.length })} checked={skipsKept} onChange={setSkipsKept} />
                )}
                {(lines || found.length > 0) && <ImportPreview lists={single ? [single] : wanted}>{lines}</ImportPreview>}
                {found.length > 0 && (
                    <Select label={t("import.where")} value={into} onChange={setInto} options={[
                        { value: "", label: single ? t("import.new") : t("import.newSeveral", { count: wanted.length }) },
                        ...choices.map((other) => ({ value: other.id, label: other.name })),
                    ]} />
                )}
                {found.length > 0 && !into && (single || !isExport && !isCollection) && (
                    <Select label={t("kind.title")} value={source.options.kind ?? single?.kind ?? "none"} onChange={(kind) => choose({ kind: kind as Options["kind"] })}
                        options={[...kinds, "none"].map((value) => ({ value, label: t(`kind.${value}`) }))} />
                )}
                {single && !into && (
                    <Field label={textFor(single, "create.name")} value={name} placeholder={single.name}
                        onChange={(event) => setName(event.target.value)} />
                )}
                {found.length > 0 && !into && sharing.fields}
            </div>
        </Dialog>
    );
}

/** Stores all or nothing. Returns the list that was added to, or the new ones. */
async function store(model: Model, lists: readonly ListDraft[], into: ID): Promise<readonly ID[]> {
    if (!into) return model.createLists(await withPhotos(model, lists));
    const { shops = [], kind = null, name = "" } = model.peek(into) ?? {};
    const items = lists.flatMap((list) => list.kind === "recipe" && traitsOf({ kind }).takesRecipes
        ? rules.ingredients({ name: list.name, items: list.items, id: randomHex(16) }).drafts
        : rules.carried(itemsFor(shops, list), list, { kind, name }));
    await model.addItems(into, items, lists.flatMap(({ photos = [] }) => photos), lists[0]);
    return [into];
}

function FileDrop({ file, onFile }: { file: string; onFile: (file: File | undefined) => void }) {
    const drop = (event: DragEvent) => {
        event.preventDefault();
        onFile(event.dataTransfer.files[0]);
    };
    return (
        <label className="file-drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
            <Icon name="upload" />
            <span><strong>{file ? <bdi>{file}</bdi> : t("import.choose")}</strong><small>{t("import.formats")}</small></span>
            <input type="file" className="sr-only" accept={accepted}
                onChange={(event) => { onFile(event.target.files?.[0]); event.target.value = ""; }} />
        </label>
    );
}
