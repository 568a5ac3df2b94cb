// The screen of one list: its items, or the reason why they cannot be shown.
import { useEffect, useMemo, useState } from "react";
import { t } from "../../i18n/i18n";
import type { ID, ListContent, Model, Store, SyncStatus } from "../../model/types";
import { Button, Empty, IconButton, Notice, useStore } from "../kit";
import { onDemand } from "../onDemand";
import { showOverlay } from "../overlay";
import { run } from "../run";
import { Link } from "../router";
import { ListBoard } from "./ListBoard";

const CookPage = onDemand("CookPage");

const patienceMilliseconds = 300;
const noStatus: Store<SyncStatus | null> = { get: () => null, subscribe: () => () => undefined };

export function ListScreen({ model, id, isEditing }: { model: Model; id: ID; isEditing: boolean }) {
    const content = useStore(useMemo(() => model.list(id), [model, id]));
    const summary = useStore(model.lists).find((list) => list.id === id);
    const { guestOf } = model.account;
    // Only a guest's screen depends on it, and every edit changes it.
    const phase = useStore(id === guestOf ? model.sync : noStatus)?.phase;
    const isComing = id === guestOf && !content?.role && (phase === "waiting" || phase === "syncing");
    const waiting = useDelayed(content === null || isComing);
    if (!content || isComing) return <div className="list-waiting" role="status" aria-label={t("list.loading")}>{waiting && <span className="spinner" />}</div>;
    // Somebody who was removed from a list keeps the copy that is on this device.
    if (!content.role && content.members.length === 0) return <NotHere content={content} isShelved={summary !== undefined} />;
    const readOnly = !content.role || content.role === "viewer" || content.trashed || content.trouble === "forbidden"
        || id === guestOf && phase === "signed-out";
    const Page = content.kind === "recipe" && (!isEditing || readOnly) ? CookPage : ListBoard;
    return <Page model={model} content={content} readOnly={readOnly} banner={<State model={model} content={content} />} />;
}

function NotHere({ content: { name, trouble }, isShelved }: { content: ListContent; isShelved: boolean }) {
    const kind = isShelved ? "notHere" : "unknown";
    return (
        <div className="list">
            <h1 className="list-title" dir="auto" tabIndex={-1}>{name || t("list.unknown.title")}</h1>
            <Empty icon={trouble ? "alert" : "cloud"} title={t(trouble ? `trouble.${trouble}` : `list.${kind}.title`)}
                text={t(trouble ? `trouble.${trouble}.text` : `list.${kind}.text`)}
                action={<Link className="button button-primary" to="/">{t("shell.home")}</Link>} />
        </div>
    );
}

/** Notices about the state of the list: in the trash, refused by the server, or read-only. */
function State({ model, content }: { model: Model; content: ListContent }) {
    const { trouble } = content;
    return (
        <>
            {trouble && (
                <Notice icon="alert" kind="warning">
                    <strong>{t(`trouble.${trouble}`)}</strong><br />{t(`trouble.${trouble}.text`)}<br />{t("trouble.restored")}
                </Notice>
            )}
            {content.trashed && trouble !== "forbidden" && !model.account.guestOf && (
                <Notice icon="trash" action={content.role === "owner" && (
                    <Button icon="restore" label={t("lists.restore")} onClick={() => void run(model.setTrashed(content.id, false))} />
                )}>{t("list.trashed")}</Notice>
            )}
            {content.asksKind && !content.trashed && !trouble && (
                <div className="kind-question">
                    <Button kind="ghost" label={t("kind.question")} onClick={() => showOverlay({ kind: "kind", list: content.id })} />
                    <IconButton icon="close" label={t("kind.decline")} onClick={() => void run(model.declineKind(content.id))} />
                </div>
            )}
            {content.role === "viewer" && !trouble && <Notice icon="info">{t("list.viewer")}</Notice>}
        </>
    );
}

/** Becomes true once `waits` has been true for a moment, so that short waits show no spinner. */
function useDelayed(waits: boolean): boolean {
    const [late, setLate] = useState(false);
    useEffect(() => {
        const timer = setTimeout(() => setLate(waits), patienceMilliseconds);
        return () => clearTimeout(timer);
    }, [waits]);
    return late && waits;
}
