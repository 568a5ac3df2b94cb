// The household's identity provider, through which people can log in.
import { useEffect, useState } from "react";
import type { FormEvent } from "react";
import { t } from "../../i18n/i18n";
import type { Model } from "../../model/types";
import { Button } from "../kit/Button";
import { Icon } from "../kit/Icon";
import { useStore } from "../kit/store";
import { useProof } from "./Proof";

export interface Provider {
    /** Null if there is none. */
    name: string | null;
    /** Whether the server takes no passwords. */
    only: boolean;
    /** Whether this person can log in through it. */
    linked: boolean;
}

export function useProvider(model: Model): Provider {
    const [provider, setProvider] = useState<Provider>({ name: null, only: false, linked: false });
    const signedOut = useStore(model.sync).phase === "signed-out";
    useEffect(() => {
        const load = async () => {
            const told = await model.ask<Provider>("GET", "/v1/oidc/provider");
            if (told.name) setProvider({ ...told, ...await model.ask<{ linked: boolean }>("GET", "/v1/oidc/links") });
        };
        // Without a network there is nothing to offer.
        if (!signedOut && !model.account.guestOf) load().catch(() => undefined);
    }, [model, signedOut]);
    return provider;
}

/** Lets somebody whose account has a password log in through the provider too. */
export function ProviderLink({ model, name, linked }: { model: Model; name: string; linked: boolean }) {
    const [isOpen, setOpen] = useState(false);
    const { submit, busy, field, trouble } = useProof(async (password) => {
        location.assign((await model.ask<{ url: string }>("POST", "/v1/oidc/links", { password })).url);
    });
    const label = t("login.with", { name });
    if (linked) return <p><Icon name="check" size={20} /> {label}</p>;
    if (!isOpen) return <div className="row"><Button label={label} onClick={() => setOpen(true)} /></div>;
    const send = (event: FormEvent) => {
        event.preventDefault();
        submit();
    };
    return (
        <form className="stack" onSubmit={send}>
            <input hidden readOnly autoComplete="username" value={model.account.username} />
            {field}
            {trouble && <p className="field-error" role="alert">{trouble}</p>}
            <Button kind="primary" type="submit" busy={busy} label={label} />
        </form>
    );
}
