// Notices above the screen about what needs the person's attention: data at risk, a session that
// has ended, changes that were refused, or that the server had lost.
import { useEffect, useRef } from "react";
import { plural, t } from "../../i18n/i18n";
import type { Accounts, Model } from "../../model/types";
import { KeptGuest } from "../guests/KeptGuest";
import { Button } from "../kit/Button";
import { Notice } from "../kit/Show";
import { useStore } from "../kit/store";
import { toast } from "../kit/Toasts";
import { cut } from "../list/words";
import { PlainHttpNotice } from "./PlainHttpNotice";
import { ReturnedNotice } from "./ReturnedNotice";
import { onDemand } from "../onDemand";
import { showOverlay } from "../overlay";
import { ProxyLogin } from "../ProxyLogin";
import { problemText } from "../run";
import { Link, loginPath } from "../router";

const LinkEnded = onDemand("LinkEnded");

export function Banners({ model, accounts }: { model: Model; accounts: Accounts }) {
    const { failure } = useStore(model.storage);
    const { phase, problem, photoProblem, setAside, returned, syncedMilliseconds } = useStore(model.sync);
    const { guestOf } = model.account;
    useToldBelow(setAside.length);
    const details = <Button label={t("sync.details")} onClick={() => showOverlay({ kind: "sync" })} />;
    const interrupted = useStore(model.largeWrites.interrupted);
    const storage = failure && (
        <Notice icon="alert" kind="danger" action={<>
            <Button icon="download" label={t("storage.export")} onClick={() => showOverlay({ kind: "export" })} />
            <Button icon="sync" label={t("common.reload")} onClick={() => location.reload()} />
        </>}>
            <strong>{t(`storage.${failure}.title`)}</strong> {t(`storage.${failure}.text`)}
        </Notice>
    );
    // Without a database all else fails too, and its advice would be wrong.
    if (failure === "evicted" || failure === "blocked") return <div className="banners">{storage}</div>;
    return (
        <div className="banners">
            {storage}
            {interrupted && (
                <Notice icon="alert" kind="danger" action={<Button label={t("common.dismiss")} onClick={() => model.largeWrites.dismiss()} />}>
                    {t("storage.interrupted", { items: plural("items", interrupted.count), name: cut(interrupted.name) })}
                </Notice>
            )}
            {phase === "signed-out" && guestOf && <LinkEnded model={model} list={guestOf} />}
            {phase === "signed-out" && !guestOf && (
                <Notice icon="cloudOff" action={<Link className="button button-primary" to={loginPath()}>{t("login.submit")}</Link>}>
                    {t("sync.signed-out.text")}
                </Notice>
            )}
            {problem === "proxy_login" && <ProxyLogin isKept={!failure} syncedMilliseconds={syncedMilliseconds ?? 0} />}
            {phase === "refused" && problem !== `storage_${failure}` && (
                <Notice icon="alert" kind="warning" action={details}>{problemText(problem ?? "internal")}</Notice>
            )}
            {photoProblem && <Notice icon="alert" kind="warning">{problemText(photoProblem)}</Notice>}
            {setAside.length > 0 && <Notice icon="alert" kind="warning" action={details}>{t("sync.setAside", { count: setAside.length })}</Notice>}
            <KeptGuest accounts={accounts} />
            {returned > 0 && <ReturnedNotice model={model} />}
            <PlainHttpNotice />
        </div>
    );
}

/** Who has scrolled down does not see the banner about refused changes. */
function useToldBelow(count: number): void {
    const told = useRef(count);
    useEffect(() => {
        const action = { label: t("sync.details"), onSelect: () => showOverlay({ kind: "sync" }) };
        if (count > told.current && scrollY > 0) toast({ text: t("sync.setAside", { count }), kind: "error", action });
        told.current = count;
    }, [count]);
}
