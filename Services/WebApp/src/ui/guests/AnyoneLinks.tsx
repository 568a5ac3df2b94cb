// The part of the sheet for sharing in which an owner lets anyone with a link use the list.
import { useEffect, useState } from "react";
import type { ReactElement } from "react";
import { today } from "../../core/dates";
import { formatDate, t } from "../../i18n/i18n";
import type { AnyoneLink, ListContent, Model, Role } from "../../model/types";
import { Button, confirmDialog, Field, Icon, Select } from "../kit";
import { MadeLink } from "../list/sharing/MadeLink";
import { done, run } from "../run";

interface LinksProps {
    model: Model;
    content: ListContent;
    /** Set while the server cannot be asked. */
    isAway: boolean;
}

/** As `GatewayLimits.linkSeconds`. */
const secondsMax = 3_650 * 86_400;

const isCurrent = ({ expiresMilliseconds }: AnyoneLink): boolean => (expiresMilliseconds ?? Infinity) > Date.now();

export function AnyoneLinks(props: LinksProps): ReactElement {
    const { model, content, isAway } = props;
    const [isAllowed, setAllowed] = useState(true);
    useEffect(() => {
        // If this cannot be told now, as of a list that is not synced yet, making a link tells it.
        if (!isAway) model.ask<{ allowed: boolean }>("GET", `/v1/lists/${content.id}/links`).then(({ allowed }) => setAllowed(allowed), () => setAllowed(true));
    }, [isAway]);
    const links = content.links.filter(isCurrent).sort((left, right) => left.createdMilliseconds - right.createdMilliseconds);
    return (
        <section>
            {!isAllowed && <p className="field-error">{t("error.links_off")}</p>}
            {links.map((link) => <OneLink key={link.id} {...props} link={link} />)}
            {isAllowed && (links.length === 0 ? <><p>{t("anyone.off")}</p><NewLink {...props} label={t("anyone.turnOn")} /></> : (
                <details key={links.length} className="share-options">
                    <summary><Icon name="chevron" size={20} />{t("anyone.another")}</summary>
                    <div className="stack"><NewLink {...props} label={t("share.make")} /></div>
                </details>
            ))}
        </section>
    );
}

function OneLink({ model, content, isAway, link }: LinksProps & { link: AnyoneLink }): ReactElement {
    const { id, role, url, isClosed, createdMilliseconds, expiresMilliseconds } = link;
    const revoke = async (): Promise<void> => {
        const question = { title: t("anyone.revokeTitle"), text: t("anyone.revokeText"), confirm: t("share.revoke"), danger: true };
        if (await confirmDialog(question)) await run(model.revokeLink(content.id, id));
    };
    const facts = [
        t("anyone.made", { date: formatDate(createdMilliseconds) }), expiresMilliseconds && t("share.until", { date: formatDate(expiresMilliseconds) }),
        t("anyone.guests", { count: content.members.filter(({ link }) => link === id).length }),
    ];
    return (
        <>
            <ul className="people">
                <li>
                    <span className="people-icon"><Icon name="link" size={20} /></span>
                    <span className="people-name">
                        {isClosed ? <>{t("share.link")}: {t(`role.${role}`)}</> : t(`anyone.${role}`)}
                        <small>{facts.filter(Boolean).join(" · ")}</small>
                    </span>
                    <Button kind="ghost" label={t("share.revoke")} disabled={isAway} onClick={() => void revoke()} />
                </li>
            </ul>
            {isClosed && <ClosedLink model={model} content={content} isAway={isAway} link={link} />}
            {!isClosed && (url ? <MadeLink url={url} title={content.name} hint={t("anyone.hint")} /> : <p className="field-hint">{t("anyone.elsewhere")}</p>)}
        </>
    );
}

/** Offers a link with the same role and end, unless an open one has that role. */
function ClosedLink({ model, content, isAway, link: { role, expiresMilliseconds } }: LinksProps & { link: AnyoneLink }): ReactElement {
    const [busy, setBusy] = useState(false);
    const isReplaced = content.links.some((other) => other.role === role && !other.isClosed && isCurrent(other));
    const replace = async (): Promise<void> => {
        const expiresInSeconds = expiresMilliseconds === null ? undefined : Math.ceil((expiresMilliseconds - Date.now()) / 1000);
        setBusy(true);
        await done(model.shareWithAnyone(content.id, { role, expiresInSeconds }));
        setBusy(false);
    };
    return (
        <>
            <p>{t("anyone.closed")}</p>
            {!isReplaced && <Button kind="primary" icon="link" label={t("anyone.replace")} busy={busy} disabled={isAway} onClick={() => void replace()} />}
        </>
    );
}

function NewLink({ model, content, isAway, label }: LinksProps & { label: string }): ReactElement {
    const [role, setRole] = useState<Role>("editor");
    const [date, setDate] = useState("");
    const [busy, setBusy] = useState(false);
    const expiresInSeconds = date ? Math.round((new Date(`${date}T23:59:30`).getTime() - Date.now()) / 1000) : undefined;
    const isWrong = expiresInSeconds !== undefined && !(expiresInSeconds > 0 && expiresInSeconds <= secondsMax);
    const make = async (): Promise<void> => {
        setBusy(true);
        await done(model.shareWithAnyone(content.id, { role, expiresInSeconds }));
        setBusy(false);
    };
    return (
        <>
            <div className="invite">
                <Select label={t("share.role")} value={role} hint={t(`share.roleHint.${role}`)} onChange={(value) => setRole(value as Role)}
                    options={(["viewer", "editor"] as const).map((value) => ({ value, label: t(`role.${value}`) }))} />
                <Field label={t("anyone.lastDay")} type="date" min={today()} value={date} hint={t("anyone.lastDayHint")}
                    error={isWrong ? t("anyone.lastDayWrong") : null} onChange={(event) => setDate(event.target.value)} />
            </div>
            {isAway && <p className="field-hint">{t("share.withAway")}</p>}
            <Button kind="primary" icon="link" label={label} busy={busy} disabled={isAway || isWrong} onClick={() => void make()} />
        </>
    );
}
