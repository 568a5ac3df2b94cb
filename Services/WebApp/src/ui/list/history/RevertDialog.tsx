// Shows a list as it would be without the changes since a time, and puts it back.

import { useEffect, useState } from "react";
import type { ReactElement } from "react";
import { formatDate, t } from "../../../i18n/i18n";
import { ModelError } from "../../../model/types";
import type { HistoryChange, ID, ListContent, Model, Reverted, RevertRequest } from "../../../model/types";
import { ImportPreview } from "../../dialogs/ImportPreview";
import { Button } from "../../kit/Button";
import { Dialog } from "../../kit/Dialog";
import { Field, Select } from "../../kit/Field";
import { Notice } from "../../kit/Show";
import { done, errorText } from "../../run";
import { personOf } from "./historyWords";
import { cut } from "../words";

const namesMax = 8;

interface RevertDialogProps {
    model: Model;
    content: ListContent;
    /** The history as far as it is loaded. */
    changes: readonly HistoryChange[];
    since: string;
    onBack: () => void;
    onDone: () => void;
}

export function RevertDialog({ model, content, changes, since: chosen, onBack, onDone }: RevertDialogProps): ReactElement {
    const [since, setSince] = useState(chosen);
    const [by, setBy] = useState("");
    const [busy, setBusy] = useState(false);
    const request = { since, ...by && { by } };
    const { preview, failure } = usePreview(model, content.id, request);
    const submit = async (): Promise<void> => {
        if (!preview?.edits || busy) return;
        setBusy(true);
        if (await done(model.revert(content.id, { ...request, version: preview.list.version }))) onDone();
        else setBusy(false);
    };
    return (
        <Dialog wide title={t("revert.title", { time: formatDate(Date.parse(since)) })} onClose={onBack} footer={<>
            <Button label={t("common.cancel")} onClick={onBack} />
            <Button kind="primary" busy={busy} disabled={!preview?.edits} label={t("revert.submit")} onClick={() => void submit()} />
        </>}>
            <div className="stack">
                <Select label={t("revert.whose")} value={by} onChange={setBy} options={authors(content, changes)} />
                <Field label={t("revert.since")} type="datetime-local" step={1} defaultValue={localTime(chosen)}
                    onChange={({ target: { value } }) => Date.parse(value) > 0 && setSince(new Date(value).toISOString())} />
                {failure && <Notice icon="alert" kind="danger">{failure}</Notice>}
                {!failure && !preview && <div className="list-waiting"><span className="spinner" /></div>}
                {preview && <Preview preview={preview} name={content.name} />}
            </div>
        </Dialog>
    );
}

function Preview({ preview, name }: { preview: Reverted; name: string }): ReactElement {
    const { list, edits, unknown, listFields, movedHere, movedAway } = preview;
    const names = { ...preview, changed: preview.changed.slice(listFields.length > 0 ? 1 : 0) };
    const settings = changedSettings(preview);
    const away = movedAway.map((moved) => `${moved.item} (${moved.list})`);
    const some = (names: string[]): string => [...names.slice(0, namesMax).map((each) => cut(each)), ...names.length > namesMax ? ["…"] : []].join(", ");
    const items = list.rows.map(({ text, checked, category, note, due }) => ({ name: text, checked, category, note, due }));
    return <>
        <div role="status">
            {edits === 0 && <p>{t("revert.nothing")}</p>}
            {settings.length > 0 && <p>{t("revert.changed", { count: settings.length, names: settings.join(", ") })}</p>}
            {(["restored", "changed", "removed"] as const).map((kind) => names[kind].length > 0 && (
                <p key={kind}>{t(`revert.${kind}`, { count: names[kind].length, names: some(names[kind]) })}</p>
            ))}
            {movedHere.length > 0 && <p>{t("revert.movedHere", { count: movedHere.length, names: some(movedHere) })}</p>}
            {away.length > 0 && <p>{t("revert.movedAway", { count: away.length, names: some(away) })}</p>}
        </div>
        {unknown > 0 && <Notice icon="alert" kind="warning">{t("revert.unknown", { count: unknown })}</Notice>}
        {list.name !== name && <h3 dir="auto">{list.name}</h3>}
        <ImportPreview lists={[{ name: list.name, items }]} />
    </>;
}

function changedSettings({ list, listFields }: Reverted): string[] {
    const kind = t(`kind.${list.kind ?? "none"}`);
    const settings: string[] = [];
    if (listFields.includes("name")) settings.push(t("create.name"));
    if (listFields.includes("kind")) settings.push(`${t("kind.title")} (${kind})`);
    if (["servings", "note", "photo"].some((field) => listFields.includes(field))) settings.push(t("recipe.edit"));
    return settings;
}

type Answer = { preview?: Reverted; failure?: string };

/** Has neither a preview nor a failure until this very request is answered. */
function usePreview(model: Model, list: ID, request: RevertRequest): Answer {
    const key = JSON.stringify(request);
    const [answer, setAnswer] = useState<Answer & { key?: string }>({});
    useEffect(() => {
        let isWanted = true;
        model.previewRevert(list, request).then((preview) => isWanted && setAnswer({ key, preview }), (error: unknown) => {
            const isTooEarly = error instanceof ModelError && error.code === "invalid_field";
            if (isWanted) setAnswer({ key, failure: isTooEarly ? t("revert.tooEarly") : errorText(error) });
        });
        return () => { isWanted = false; };
    }, [model, list, key]);
    return answer.key === key ? answer : {};
}

function authors({ members }: ListContent, changes: readonly HistoryChange[]): { value: string; label: string }[] {
    const past = changes.map((change) => ({ user: change.byId, link: change.byLink, name: personOf(change) ?? t("history.former") }));
    const labels = new Map([["", t("revert.everybody")]]);
    for (const { user, link, name } of [...past, ...members]) {
        if (user) labels.set(user, name);
        if (link && !labels.has(link)) labels.set(link, t("revert.link", { name }));
    }
    return [...labels].map(([value, label]) => ({ value, label }));
}

function localTime(time: string): string {
    const date = new Date(time);
    return new Date(date.getTime() - 60_000 * date.getTimezoneOffset()).toISOString().slice(0, 19);
}
