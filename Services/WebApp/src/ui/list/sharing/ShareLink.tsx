// The link that invites people to a list. It is there as soon as the sheet opens; who may do what
// with it, and for how long, is folded away.
import { useEffect, useRef, useState } from "react";
import { formatDate, t } from "../../../i18n/i18n";
import { ModelError } from "../../../model/types";
import type { InvitationLink, LinkOptions, ListContent, Model, Role } from "../../../model/types";
import { Button, Icon, Select, useStore } from "../../kit";
import { problemText } from "../../run";
import { MadeLink } from "./MadeLink";
import { Invitations } from "./Members";
import { PreviewChoice } from "../adding/Preview";
import { roleOptions } from "./roles";

const daySeconds = 86_400;
const expiries = { day: daySeconds, week: 7 * daySeconds, month: 30 * daySeconds };

/** `isAway` is set while the server cannot be asked. */
export function ShareLink({ model, content, isAway }: { model: Model; content: ListContent; isAway: boolean }) {
    const { id, name } = content;
    const [link, setLink] = useState<InvitationLink | null>(null);
    const [options, setOptions] = useState<LinkOptions>({ role: "editor", expiresInSeconds: expiries.week });
    const [problem, setProblem] = useState<string | null>(null);
    const [isRevoked, setRevoked] = useState(false);
    const { syncedMilliseconds } = useStore(model.sync);
    const asked = useRef(0);
    const syncedWhenAsked = useRef(syncedMilliseconds);
    const ask = async (wanted?: LinkOptions) => {
        const mine = ++asked.current;
        syncedWhenAsked.current = syncedMilliseconds;
        setLink(null);
        setProblem(null);
        setRevoked(false);
        if (wanted) setOptions(wanted);
        const made = await model.link(id, wanted).catch((error: unknown) => (error instanceof ModelError ? error.code : "internal"));
        if (mine !== asked.current) return;
        if (typeof made === "string") return setProblem(made);
        setLink(made);
        setOptions(made);
    };
    useEffect(() => {
        if (!link && !isRevoked) void ask();
    }, [isAway]);
    // The request for a link may fail while no sync does, so that `isAway` never changes.
    useEffect(() => {
        if (problem === "offline" && syncedMilliseconds !== syncedWhenAsked.current) void ask(options);
    }, [problem, syncedMilliseconds]);
    const revoked = (invitation: string) => {
        if (invitation !== link?.id) return;
        setLink(null);
        setRevoked(true);
    };
    const { role, expiresInSeconds } = options;
    return (
        <section>
            {link
                ? <MadeLink url={link.url} title={name} message={t("share.message", { name }).replace(/[\u2068\u2069]/g, "")}
                    onSend={() => model.noteSent(id, link.id)} hint={t(`share.gives.${link.role}`, { date: formatDate(link.expiresMilliseconds) })} />
                : <div className="made-link made-link-none" role="status">
                    {problem && <p>{problem === "offline" ? t("share.offline") : problemText(problem)}</p>}
                    {isRevoked || problem && !isAway
                        ? <Button icon="link" label={t("share.make")} onClick={() => void ask(options)} />
                        : !problem && <span className="spinner" />}
                </div>}
            <details className="share-options">
                <summary><Icon name="chevron" size={20} />{t("share.options")}</summary>
                <div className="invite">
                    <Select label={t("share.role")} value={role} hint={t(`share.roleHint.${role}`)} disabled={isAway}
                        options={roleOptions()} onChange={(role) => void ask({ expiresInSeconds, role: role as Role })} />
                    <Select label={t("share.expiry")} value={String(expiresInSeconds)} hint={t("share.changeHint")} disabled={isAway}
                        options={Object.entries(expiries).map(([name, seconds]) => ({ value: String(seconds), label: t(`share.expiry.${name}`) }))}
                        onChange={(seconds) => void ask({ role, expiresInSeconds: Number(seconds) })} />
                </div>
                <Invitations model={model} content={content} disabled={isAway} onRevoked={revoked} />
                <PreviewChoice model={model} content={content} />
            </details>
        </section>
    );
}
