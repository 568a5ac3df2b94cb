// The personal tokens of this account, and the form for a new one.
import { useEffect, useState } from "react";
import type { FormEvent } from "react";
import { addressOf } from "../../base";
import { formatDuration, language, t } from "../../i18n/i18n";
import type { ListSummary, Model } from "../../model/types";
import { copyText } from "../clipboard";
import { Button } from "../kit/Button";
import { confirmDialog } from "../kit/Confirm";
import { Dialog } from "../kit/Dialog";
import { Checkbox, Field, Select } from "../kit/Field";
import { useStore } from "../kit/store";
import { done, errorText } from "../run";
import { facts } from "./tokens";
import type { Token } from "./tokens";

const path = "/v1/tokens";

/** With `forTaskApp` it also shows what to enter into a CalDAV client. */
export function TokensDialog({ model, forTaskApp, onClose }: { model: Model; forTaskApp: boolean; onClose: () => void }) {
    const lists = useStore(model.lists);
    const [tokens, setTokens] = useState<readonly Token[]>([]);
    const [made, setMade] = useState("");
    const [trouble, setTrouble] = useState("");
    const load = () => model.ask<{ tokens: Token[] }>("GET", path).then((told) => {
        setTokens(told.tokens);
        setTrouble("");
    }, (error: unknown) => setTrouble(errorText(error)));
    useEffect(() => void load(), [model, made]);
    const revoke = async ({ id, name }: Token) => {
        if (!await confirmDialog({ title: name, text: t("tokens.revoke"), confirm: t("share.revoke"), danger: true })) return;
        await done(model.ask("DELETE", `${path}/${id}`));
        setMade("");
        await load();
    };
    return (
        <Dialog title={t(forTaskApp ? "caldav.title" : "tokens.title")} onClose={onClose}>
            <div className="stack">
                <p className="field-hint">{t(forTaskApp ? "caldav.text" : "tokens.text")}</p>
                {forTaskApp && <Field label={t("caldav.address")} value={addressOf("/v1/caldav/")} readOnly dir="ltr" onFocus={(event) => event.target.select()} />}
                {made ? <Made token={made} onDone={() => setMade("")} /> : <NewToken model={model} lists={lists} forTaskApp={forTaskApp} onMade={setMade} />}
                {trouble && <p className="field-hint">{trouble}</p>}
                <ul className="people">
                    {tokens.map((token) => (
                        <li key={token.id}>
                            <span className="people-name"><bdi>{token.name}</bdi><small>{facts(token, lists).join(" · ")}</small></span>
                            <Button kind="ghost" label={t("share.revoke")} aria-label={`${t("share.revoke")}: ${token.name}`}
                                onClick={() => void revoke(token)} />
                        </li>
                    ))}
                </ul>
            </div>
        </Dialog>
    );
}

function NewToken({ model, lists, forTaskApp, onMade }: { model: Model; lists: readonly ListSummary[]; forTaskApp: boolean; onMade: (token: string) => void }) {
    const [name, setName] = useState("");
    const [readOnly, setReadOnly] = useState(false);
    const [chosen, setChosen] = useState<readonly string[] | null>(null);
    const [days, setDays] = useState("0");
    const [busy, setBusy] = useState(false);
    const [wrong, setWrong] = useState("");
    const submit = async (event: FormEvent) => {
        event.preventDefault();
        setBusy(true);
        try {
            const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
            const locale = { timeZone, ...(forTaskApp && { language: language.get() }) };
            const wanted = { ...locale, name, readOnly, lists: chosen, expiresInSeconds: Number(days) * 86_400 || null };
            onMade((await model.ask<{ token: string }>("POST", path, wanted)).token);
        } catch (error) {
            setWrong(errorText(error));
        }
        setBusy(false);
    };
    const ends = [[0, t("share.noEnd")], [7, t("share.expiry.week")], [30, t("share.expiry.month")], [365, formatDuration(1, "year")]] as const;
    return (
        <form className="stack" onSubmit={(event) => void submit(event)}>
            <Field label={t("tokens.name")} value={name} required maxLength={100} onChange={(event) => setName(event.target.value)} />
            <Select label={t("share.expiry")} value={days} onChange={setDays} options={ends.map(([value, label]) => ({ value: `${value}`, label }))} />
            <div>
                <Checkbox label={t("tokens.readOnly")} checked={readOnly} onChange={setReadOnly} />
                <Checkbox label={t("tokens.all")} checked={!chosen} onChange={(isAll) => setChosen(isAll ? null : [])} />
                {chosen && lists.filter((list) => !list.trashed).map(({ id, name }) => (
                    <Checkbox key={id} label={name} checked={chosen.includes(id)}
                        onChange={(isIn) => setChosen(isIn ? [...chosen, id] : chosen.filter((other) => other !== id))} />
                ))}
            </div>
            {wrong && <p className="field-error" role="alert">{wrong}</p>}
            <Button kind="primary" type="submit" busy={busy} disabled={chosen?.length === 0} label={t("tokens.make")} />
        </form>
    );
}

function Made({ token, onDone }: { token: string; onDone: () => void }) {
    const [isCopied, setCopied] = useState(false);
    return <>
        <Field label={t("tokens.yours")} hint={t("tokens.once")} value={token} readOnly autoFocus dir="ltr" onFocus={(event) => event.target.select()} />
        <div className="row">
            <Button kind="primary" icon={isCopied ? "check" : "copy"} label={t(isCopied ? "export.copied" : "tokens.copy")}
                onClick={() => void done(copyText(token)).then(setCopied)} />
            <Button label={t("tokens.another")} onClick={onDone} />
        </div>
    </>;
}
