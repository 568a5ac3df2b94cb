// What people give to prove that an account is theirs before they change it: its password, or a new
// log-in through the identity provider, because such accounts may have no password.
import { useState } from "react";
import type { ReactNode } from "react";
import { addressOf } from "../../base";
import { t } from "../../i18n/i18n";
import { ModelError } from "../../model/types";
import { Field } from "../kit/Field";
import { errorText, problemText } from "../run";

interface Proof {
    submit: () => void;
    busy: boolean;
    /** Asks for the proof. */
    field: ReactNode;
    /** Why the command failed, if not for the proof. */
    trouble: string | null;
}

/**
 * A command that needs a proof. `provider` names the identity provider if the account is linked with
 * it; the password is undefined then.
 */
export function useProof(carryOut: (password?: string) => Promise<void>, provider?: string | null): Proof {
    const [password, setPassword] = useState("");
    const [busy, setBusy] = useState(false);
    const [wrong, setWrong] = useState<{ isProof: boolean; text: string } | null>(null);
    const submit = async () => {
        setBusy(true);
        setWrong(null);
        try {
            await carryOut(provider ? undefined : password);
        } catch (error) {
            const code = error instanceof ModelError ? error.code : "";
            const isProof = code === "forbidden";
            const text = isProof ? problemText("wrong_credentials")
                : code === "last_administrator" ? t("account.lastAdministrator") : errorText(error);
            setWrong({ isProof, text });
        }
        setBusy(false);
    };
    const field = !provider ? (
        <Field label={t("login.password")} type="password" value={password} error={wrong?.isProof ? wrong.text : null} dir="ltr"
            autoComplete="current-password" onChange={(event) => setPassword(event.target.value)} />
    ) : wrong?.isProof && <>
        <p className="field-error" role="alert">{t("account.proof")}</p>
        <a className="button button-plain" href={addressOf("/v1/oidc")}>{t("login.with", { name: provider })}</a>
    </>;
    return { submit: () => void submit(), busy, field, trouble: wrong?.isProof ? null : wrong?.text ?? null };
}
