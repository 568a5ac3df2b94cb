// Everything about syncing: where the changes are, since when, what was refused, and what to do.
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { formatBytes, formatDate, formatRelative, t } from "../../i18n/i18n";
import type { Accounts, Model, SyncStatus } from "../../model/types";
import { Button } from "../kit/Button";
import { Dialog } from "../kit/Dialog";
import { useMinute } from "../kit/hooks";
import { Icon } from "../kit/Icon";
import type { IconName } from "../kit/Icon";
import { useStore } from "../kit/store";
import { asideWords } from "../list/history/historyWords";
import { closeOverlay, showOverlay } from "../overlay";
import { loginPath, navigate } from "../router";
import { problemText, run } from "../run";
import { phaseIcons, phaseWords } from "../shell/SyncBadge";
import { LostAccountForm } from "./LostAccountForm";
import { OfferedCopies } from "./OfferedCopies";
import { PolicySelect } from "./PolicySelect";

export function SyncDialog({ model, accounts }: { model: Model; accounts: Accounts }) {
    const status = useStore(model.sync);
    const isWhole = useStore(model.lists).every(({ trouble }) => trouble !== "gone");
    useMinute();
    const { phase, problem } = status;
    const hasLinkEnded = phase === "signed-out" && Boolean(model.account.guestOf);
    const isAnswering = phase === "synced" || phase === "syncing" || phase === "waiting";
    return (
        <Dialog title={t("sync.title")} onClose={closeOverlay} footer={phase === "signed-out"
            ? !hasLinkEnded && <Button kind="primary" label={t("login.submit")} onClick={() => { closeOverlay(); navigate(loginPath()); }} />
            : <Button kind="primary" icon="sync" busy={phase === "syncing"} label={t("sync.now")} onClick={() => void run(model.syncNow())} />}>
            <div className="stack">
                <div className={`sync-state sync-${phase}`} role="status">
                    <span className="empty-icon"><Icon name={phaseIcons[phase]} size={28} /></span>
                    <div><strong>{phaseWords(status)}</strong><p>{t(hasLinkEnded ? "error.link_ended" : `sync.${phase}.text`)}</p></div>
                </div>
                {problem && <p className="field-error">{problemText(problem)}</p>}
                {problem === "account_lost" && <LostAccountForm model={model} accounts={accounts} />}
                {isAnswering && !model.account.guestOf && <OfferedCopies model={model} />}
                <SetAside model={model} />
                <Facts status={status} isWhole={isWhole} />
                <PolicySelect model={model} />
            </div>
        </Dialog>
    );
}

function Facts({ status, isWhole }: { status: SyncStatus; isWhole: boolean }) {
    const pending = status.pending + status.setAside.filter(({ waitsForRoom }) => waitsForRoom).length;
    const { pendingSinceMilliseconds, syncedMilliseconds, live, phase } = status;
    // While changes arrive live, this device has everything that the server has.
    const syncedAt = live && phase === "synced" ? Date.now() : syncedMilliseconds;
    const here = pending ? t("sync.here", { count: pending }) : t(isWhole ? "sync.hereNone" : "trouble.gone");
    return (
        <ul className="facts">
            <Fact icon="device">
                {pending && pendingSinceMilliseconds !== null
                    ? t("sync.hereSince", { changes: here, time: formatRelative(pendingSinceMilliseconds) }) : here}
            </Fact>
            {syncedMilliseconds !== null && isWhole && (
                <Fact icon="cloudCheck">{t(phase === "unconfirmed" ? "sync.copiesUnknown" : pending ? "sync.copiesOthers" : "sync.copies")}</Fact>
            )}
            <Fact icon="history">
                {syncedAt === null ? t("sync.never")
                    : <span title={formatDate(syncedAt)}>{t("sync.last", { time: formatRelative(syncedAt) })}</span>}
            </Fact>
            <Fact icon="people">{t(live && phase !== "offline" ? "sync.liveOn" : "sync.liveOff")}</Fact>
        </ul>
    );
}

function Fact({ icon, children }: { icon: IconName; children: ReactNode }) {
    return <li><Icon name={icon} size={20} /><span>{children}</span></li>;
}

/** The account's quota in bytes if it is used up. Null also while the server cannot tell. */
function useFullQuota(model: Model, isSuspected: boolean): number | null {
    const [quota, setQuota] = useState<number | null>(null);
    useEffect(() => {
        if (!isSuspected || model.account.guestOf) return;
        model.ask<{ usedBytes: number; quotaBytes: number | null }>("GET", "/v1/storage")
            .then(({ usedBytes, quotaBytes }) => setQuota(quotaBytes && usedBytes >= quotaBytes ? quotaBytes : null), () => setQuota(null));
    }, [isSuspected]);
    return isSuspected ? quota : null;
}

function SetAside({ model }: { model: Model }) {
    const { setAside } = useStore(model.sync);
    const isFull = setAside.some(({ waitsForRoom }) => waitsForRoom);
    const quota = useFullQuota(model, setAside.some(({ reason }) => reason === "invalid"));
    if (!setAside.length) return null;
    return (
        <section className="set-aside">
            <h3>{t("sync.setAside", { count: setAside.length })}</h3>
            {quota ? <p className="field-error">{t("sync.accountFull", { quota: formatBytes(quota) })}</p>
                : <p className="field-hint">{t(isFull ? "sync.full" : "sync.setAsideText")}</p>}
            <ul>
                {setAside.map((change, index) => (
                    <li key={index}>
                        <strong dir="auto">{change.itemName ?? change.listName}</strong>
                        {change.itemName && <> · <span dir="auto">{change.listName}</span></>}
                        {asideWords(change).map((words) => <span key={words} className="set-aside-change" dir="auto">{words}</span>)}
                        <small>{reasonWords(change)} · {formatRelative(change.atMilliseconds)}</small>
                    </li>
                ))}
            </ul>
            <div className="row">
                <Button icon="download" label={t("storage.export")} onClick={() => showOverlay({ kind: "export" })} />
                <Button label={t(isFull ? "sync.discard" : "common.dismiss")} onClick={() => void run(model.dismissSetAside())} />
            </div>
        </section>
    );
}

function reasonWords({ waitsForRoom, isTrashed, reason }: SyncStatus["setAside"][number]): string {
    if (waitsForRoom) return t("sync.waitsForRoom");
    return t(isTrashed ? "transfer.trashed" : reason === "invalid" ? "sync.notTaken" : `trouble.${reason}`);
}
