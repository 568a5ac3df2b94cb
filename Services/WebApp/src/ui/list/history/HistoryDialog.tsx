// The changes of a list or of an item, newest first, with buttons that restore what
// was there before.
import { useEffect, useState } from "react";
import { formatDate, t } from "../../../i18n/i18n";
import type { History, HistoryChange, ID, Item, ListContent, Model } from "../../../model/types";
import { ModelError } from "../../../model/types";
import { Avatar, Button, Dialog, Empty, IconButton } from "../../kit";
import { done, errorText } from "../../run";
import { historyWords, personOf, withUnits, worthTelling } from "./historyWords";
import type { ToldChange } from "./historyWords";
import { draftBefore, isRestorable } from "./restoring";
import { RevertDialog } from "./RevertDialog";
import { Note } from "../rows/Note";
import { cut } from "../words";

const atFirst = 100;
const atMost = 1000;

interface HistoryDialogProps {
    model: Model;
    content: ListContent;
    /** If set, only the changes of this item are shown. */
    item: Item | undefined;
    onClose: () => void;
}

export function HistoryDialog({ model, content, item, onClose }: HistoryDialogProps) {
    const [limit, setLimit] = useState(atFirst);
    const [changes, setChanges] = useState<readonly ToldChange[] | null>(null);
    const [knownSince, setKnownSince] = useState<string | null>(null);
    const [failure, setFailure] = useState<unknown>(null);
    const [since, setSince] = useState<string | null>(null);
    const load = () => {
        let current = true;
        setFailure(null);
        historyOf(model, content.id, item, limit)
            .then((loaded) => {
                if (!current) return;
                setChanges(withUnits(worthTelling(loaded.changes), content.wishes));
                setKnownSince(loaded.knownSince);
            }, (error) => current && setFailure(error));
        return () => { current = false; };
    };
    useEffect(load, [model, content.id, item?.id, limit]);
    const restore = async (change: ToldChange) => {
        if (await done(goBack(model, content, change))) onClose();
    };
    const offline = failure instanceof ModelError && failure.code === "offline";
    const canEdit = content.role !== "viewer" && !content.trashed;
    if (since) return <RevertDialog model={model} content={content} changes={changes ?? []} since={since} onBack={() => setSince(null)} onDone={onClose} />;
    return (
        <Dialog wide title={item ? t("history.ofItem", { name: cut(item.name) }) : t("history.title")} onClose={onClose}>
            {failure !== null && <Empty icon={offline ? "cloudOff" : "alert"} title={t(offline ? "history.offline.title" : "history.failed")}
                text={offline ? t("history.offline.text") : errorText(failure)} action={<Button label={t("common.tryAgain")} onClick={load} />} />}
            {failure === null && changes === null && <div className="list-waiting"><span className="spinner" /></div>}
            {failure === null && changes?.length === 0 && !knownSince && <Empty icon="history" title={t("history.none")} />}
            {failure === null && changes && days(changes).map(({ day, changes }) => (
                <section key={day} className="history-day">
                    <h3>{day}</h3>
                    <ol>
                        {changes.map((change, index) => (
                            <Change key={`${change.at} ${index}`} change={change} content={content}
                                onRestore={canEdit && canGoBack(content, change) ? restore : null}
                                onLookBack={canEdit && !item && content.role === "owner" ? setSince : null} />
                        ))}
                    </ol>
                </section>
            ))}
            {failure === null && knownSince && <p><small>
                {t("history.since", { date: formatDate(Date.parse(knownSince), { dateStyle: "long" }) })}
            </small></p>}
            {changes && limit < atMost && changes.length > limit / 4 &&
                <Button kind="ghost" label={t("history.more")} onClick={() => setLimit(atMost)} />}
        </Dialog>
    );
}

/** The history of an item is that of all its wishes. */
async function historyOf(model: Model, list: ID, item: Item | undefined, limit: number): Promise<History> {
    if (!item) return model.history(list, { limit });
    const all = await Promise.all(item.wishes.map(({ wish }) => model.history(list, { item: wish.id, limit })));
    const changes = all.flatMap(({ changes }) => changes);
    if (all.length > 1) changes.sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
    return { changes, knownSince: all[0].knownSince };
}

function Change({ change, content, onRestore, onLookBack }: {
    change: ToldChange; content: ListContent; onRestore: ((change: ToldChange) => void) | null; onLookBack: ((since: string) => void) | null;
}) {
    const person = change.returnedBy && !change.byId ? t("list.somebody") : personOf(change);
    const method = change.item === null && change.field === "note" && typeof change.to === "string" && change.to;
    return (
        <li className="change">
            <Avatar name={person ?? "?"} size={28} />
            <p><b><bdi>{person ?? t("history.former")}</bdi></b> <span>{historyWords(change, content)}</span>
                {change.returnedBy && <small>{t("history.returned", { name: change.returnedBy })}</small>}</p>
            {onRestore && <IconButton icon="restore" label={t("history.restore")} onClick={() => onRestore(change)} />}
            {onLookBack && <IconButton icon="clock" label={t("revert.open")} onClick={() => onLookBack(change.at)} />}
            <time dateTime={change.at}>{formatDate(Date.parse(change.at), { timeStyle: "short" })}</time>
            {method && <details><summary>{t("recipe.method")}</summary><Note text={method} /></details>}
        </li>
    );
}

function days(changes: readonly ToldChange[]): { day: string; changes: ToldChange[] }[] {
    const result: { day: string; changes: ToldChange[] }[] = [];
    for (const change of changes) {
        const day = formatDate(Date.parse(change.at), { dateStyle: "full" });
        const last = result[result.length - 1];
        if (last?.day === day) last.changes.push(change);
        else result.push({ day, changes: [change] });
    }
    return result;
}

/**
 * Whether the change can be reversed. A removal can if the item is still gone, any other change if
 * the item is still there.
 */
function canGoBack(content: ListContent, change: HistoryChange): boolean {
    const exists = change.item === null || content.wishes.some(({ id }) => id === change.item);
    return isRestorable(change) && exists === (change.field !== "removed");
}

async function goBack(model: Model, content: ListContent, { item, wishes, field, from, at, units }: ToldChange): Promise<void> {
    const list = content.id;
    if (item === null) return model.renameList(list, String(from));
    if (field === "removed") {
        const gone = (wishes ?? [item]).filter((wish) => !content.wishes.some(({ id }) => id === wish));
        const pasts = await Promise.all(gone.map((wish) => model.history(list, { item: wish, limit: atMost })));
        return void await model.addItems(list, pasts.map(({ changes }) => draftBefore(changes, at, String(from))));
    }
    if (field === "checked") return model.setChecked(list, [item], from === true);
    return model.editWish(list, item, { [field]: from ?? null, ...units && { unit: units[0] } });
}
