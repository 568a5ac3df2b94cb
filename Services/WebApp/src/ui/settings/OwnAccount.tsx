// Another name for the person's account, and its end.
import { useState } from "react";
import { formatDate, t } from "../../i18n/i18n";
import type { Accounts, Model } from "../../model/types";
import { Button, Dialog, Field, toast } from "../kit";
import { useProof } from "./Proof";

/** `provider` names the identity provider if the account is linked with it. */
export function OwnAccount({ model, accounts, provider }: { model: Model; accounts: Accounts; provider: string | null }) {
    const [open, setOpen] = useState<"rename" | "delete" | null>(null);
    const close = () => setOpen(null);
    return (
        <>
            <div className="row">
                <Button label={t("account.rename")} onClick={() => setOpen("rename")} />
                <Button label={t("account.delete")} onClick={() => setOpen("delete")} />
            </div>
            {open === "rename" && <RenameAccount model={model} provider={provider} onClose={close} />}
            {open === "delete" && <DeleteAccount model={model} accounts={accounts} provider={provider} onClose={close} />}
        </>
    );
}

interface Change {
    model: Model;
    provider: string | null;
    onClose: () => void;
}

function RenameAccount({ model, provider, onClose }: Change) {
    const [username, setUsername] = useState(model.account.username);
    const { submit, busy, field, trouble } = useProof(async (password) => {
        await model.ask("PUT", "/v1/username", { username, password });
        await model.renewSession();
        location.reload();
    }, provider);
    return (
        <Dialog title={t("account.rename")} onClose={onClose} onSubmit={submit} footer={<>
            <Button label={t("common.cancel")} onClick={onClose} />
            <Button kind="primary" type="submit" busy={busy} label={t("common.save")} />
        </>}>
            <div className="stack">
                <Field label={t("login.username")} value={username} error={trouble} dir="ltr" autoComplete="username" autoCapitalize="none"
                    hint={t("login.usernameHint")} data-autofocus onChange={(event) => setUsername(event.target.value)} />
                {field}
                <p className="field-hint">{t("account.renameHint")}</p>
            </div>
        </Dialog>
    );
}

function DeleteAccount({ model, accounts, provider, onClose }: Change & { accounts: Accounts }) {
    const { submit, busy, field, trouble } = useProof(async (password) => {
        const { goneAt } = await model.ask<{ goneAt: string }>("POST", "/v1/deletion", { password });
        await accounts.logOut(false);
        tellDeleted(goneAt);
    }, provider);
    return (
        <Dialog title={t("account.delete")} onClose={onClose} onSubmit={submit} footer={<>
            <Button label={t("common.cancel")} onClick={onClose} />
            <Button kind="danger" type="submit" busy={busy} label={t("account.delete")} />
        </>}>
            <div className="stack">
                <p>{t("account.deleteHint")}</p>
                {fates(model).map(({ text, names }) => names.length > 0 && (
                    <p key={text}>{text} <strong><bdi>{names.join(", ")}</bdi></strong></p>
                ))}
                {field}
                {trouble && <p className="field-error" role="alert">{trouble}</p>}
            </div>
        </Dialog>
    );
}

export function tellDeleted(goneAt: string): void {
    toast({ text: t("account.deleted", { date: formatDate(Date.parse(goneAt), { dateStyle: "medium" }) }), stays: true });
}

/** What becomes of the person's lists. The server decides it by the same rules (`AccountKeeper`). */
function fates(model: Model): { text: string; names: string[] }[] {
    const names: Record<"deletesLists" | "passesLists" | "leavesLists", string[]> = { deletesLists: [], passesLists: [], leavesLists: [] };
    for (const { id, name, role } of model.lists.get()) {
        const others = model.peek(id)?.members.filter(({ isMe, link }) => !isMe && !link) ?? [];
        if (role === null) continue;
        names[others.length === 0 ? "deletesLists" : others.some((other) => other.role === "owner") ? "leavesLists" : "passesLists"].push(name);
    }
    return [
        { text: t("account.deletesLists"), names: names.deletesLists }, { text: t("account.passesLists"), names: names.passesLists },
        { text: t("account.leavesLists"), names: names.leavesLists },
    ];
}
