// The dialogs that ask for a list's name: to create, copy or rename a list, and to save or use a
// template.
import { useState } from "react";
import type { ClipboardEvent, ReactNode } from "react";
import { t } from "../../i18n/i18n";
import type { ID, Kind, Model } from "../../model/types";
import { KindChoice } from "../kinds/KindDialog";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { Checkbox, Field, Segmented, Select } from "../kit/Field";
import { useStore } from "../kit/store";
import { toast } from "../kit/Toasts";
import { sectionOf } from "../dashboard/Dashboard";
import { closeOverlay, showOverlay } from "../overlay";
import { navigate } from "../router";
import { done, run } from "../run";
import { useSharing } from "./useSharing";

const nameCharactersMax = 500;

interface NameDialogProps {
    title: string;
    name: string;
    action: string;
    label?: string;
    placeholder?: string;
    hint?: string;
    /** Shown above the name. */
    before?: ReactNode;
    /** Shown instead of the name, if none is needed. */
    instead?: ReactNode;
    children?: ReactNode;
    onPaste?: (event: ClipboardEvent) => void;
    /**
     * Returns the id of a new list, which is then opened; true if there is none to open; false or
     * undefined if the command failed.
     */
    onName: (name: string) => Promise<ID | boolean | undefined>;
}

function NameDialog({ title, name: initial, action, before, instead, children, onName, ...rest }: NameDialogProps) {
    const { label = t("create.name"), placeholder = t("create.example"), hint, onPaste } = rest;
    const [name, setName] = useState(initial);
    const [error, setError] = useState<string | null>(null);
    const submit = async () => {
        if (!instead && !name.trim()) return setError(t("error.empty_name"));
        const made = await onName(name.trim());
        if (made) closeOverlay();
        if (typeof made === "string") navigate(`/list/${made}`);
    };
    return (
        <Dialog title={title} onClose={closeOverlay} onSubmit={() => void submit()} footer={<>
            <Button label={t("common.cancel")} onClick={closeOverlay} />
            <Button kind="primary" type="submit" label={action} />
        </>}>
            <div className="stack">
                {before}
                {instead || (
                    <Field label={label} placeholder={placeholder} hint={hint} value={name} error={error}
                        maxLength={nameCharactersMax} autoComplete="off" data-autofocus onPaste={onPaste}
                        onFocus={(event) => event.target.select()}
                        onChange={(event) => { setName(event.target.value); setError(null); }} />
                )}
                {children}
            </div>
        </Dialog>
    );
}

/** Several lines are a recipe, and not its name. */
function importWholeRecipe(event: ClipboardEvent): void {
    const text = event.clipboardData.getData("text/plain").trim();
    if (!/[\r\n]/.test(text)) return;
    event.preventDefault();
    showOverlay({ kind: "import", recipeText: text });
}

export function CreateDialog({ model, template: initial, isRecipe }: { model: Model; template: boolean; isRecipe?: boolean }) {
    const templates = useStore(model.lists).filter((list) => list.template && !list.trashed && list.role !== null);
    const [from, setFrom] = useState("");
    const [kind, setKind] = useState<Kind>(isRecipe ? "recipe" : "shopping");
    const [template, setTemplate] = useState(initial);
    const sharing = useSharing(model);
    const create = async (name: string) => {
        const made = await run(from ? model.duplicateList(from, name, { template }) : model.createList(name, template, kind));
        return template ? made : sharing.shareOne(made);
    };
    return (
        <NameDialog title={t(template ? "create.template" : isRecipe ? "create.recipe" : "create.title")} name="" action={t("create.action")}
            label={isRecipe ? t("create.name.recipe") : undefined}
            placeholder={isRecipe ? "" : undefined} hint={isRecipe ? t("create.recipeHint") : undefined}
            onPaste={isRecipe ? importWholeRecipe : undefined} onName={create}>
            {!from && !isRecipe && <KindChoice value={kind} onChange={setKind} />}
            {templates.length > 0 && !isRecipe && (
                <Select label={t("create.from")} value={from} onChange={setFrom}
                    options={[{ value: "", label: t("create.blank") }, ...templates.map(({ id, name }) => ({ value: id, label: name }))]} />
            )}
            {!template && sharing.fields}
            {!isRecipe && <Checkbox label={t("create.asTemplate")} hint={t("create.asTemplateHint")} checked={template} onChange={setTemplate} />}
        </NameDialog>
    );
}

export function RenameDialog({ model, list }: { model: Model; list: ID }) {
    const name = nameOf(model, list);
    return (
        <NameDialog title={t("lists.rename")} name={name} action={t("common.save")}
            onName={async (next) => next === name || done(model.renameList(list, next))} />
    );
}

export function CopyDialog({ model, list }: { model: Model; list: ID }) {
    const [keepProgress, setKeepProgress] = useState(false);
    const sharing = useSharing(model, { source: list });
    const name = t("duplicate.name", { name: nameOf(model, list) }).replace(/[\u2068\u2069]/g, "");
    return (
        <NameDialog title={t("lists.duplicate")} name={name} action={t("lists.duplicate")}
            onName={async (next) => sharing.shareOne(await run(model.duplicateList(list, next, { keepProgress })))}>
            {sharing.fields}
            <Checkbox label={t("duplicate.keep")} checked={keepProgress} onChange={setKeepProgress} />
        </NameDialog>
    );
}

/** Saves the items of a list as a template. The person stays where they are. */
export function SaveTemplateDialog({ model, list }: { model: Model; list: ID }) {
    const save = async (name: string) => {
        const made = await run(model.duplicateList(list, name, { template: true }));
        if (made) toast({ text: t("template.saved", { name }), action: { label: t("template.open"), onSelect: () => navigate(`/list/${made}`) } });
        return made !== undefined;
    };
    return (
        <NameDialog title={t("lists.makeTemplate")} name={nameOf(model, list)} action={t("common.save")} onName={save}>
            <p className="field-hint">{t("create.asTemplateHint")}</p>
        </NameDialog>
    );
}

/** Makes a new list from a template, or adds its items to a list that is there. */
export function UseTemplateDialog({ model, list }: { model: Model; list: ID }) {
    const others = useStore(model.lists).filter((other) =>
        other.id !== list && sectionOf(other) === "lists" && (other.role === "owner" || other.role === "editor"));
    const [way, setWay] = useState<"new" | "existing">("new");
    const sharing = useSharing(model, { source: list });
    const [into, setInto] = useState(others[0]?.id ?? "");
    // Releases up to 0.5.0 made templates of recipes. Their lines are not what is bought.
    const isRecipe = model.lists.get().some(({ id, kind }) => id === list && kind === "recipe");
    const choose = (chosen: typeof way): void => isRecipe ? showOverlay({ kind: "recipes", lists: [list] }) : setWay(chosen);
    const choice = others.length > 0 && (
        <Segmented label={t("lists.useTemplate")} value={way} onChange={choose}
            options={(["new", "existing"] as const).map((value) => ({ value, label: t(`template.${value}`) }))} />
    );
    const isNew = way === "new";
    const use = async (name: string) => isNew
        ? sharing.shareOne(await run(model.duplicateList(list, name))) : await done(model.addItemsOf(list, into)) && into;
    return (
        <NameDialog title={t("lists.useTemplate")} name={nameOf(model, list)} action={t(isNew ? "create.action" : "list.add")} before={choice}
            instead={!isNew && (
                <Select label={t("template.into")} hint={t("template.intoHint")} value={into} onChange={setInto}
                    options={others.map(({ id, name }) => ({ value: id, label: name }))} />
            )} onName={use}>
            {isNew && sharing.fields}
        </NameDialog>
    );
}

function nameOf(model: Model, list: ID): string {
    return model.lists.get().find(({ id }) => id === list)?.name ?? "";
}
