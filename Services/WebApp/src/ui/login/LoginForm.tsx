// The form for username and password. An error is shown at the field that it is about, which
// also gets the focus.
import { useEffect, useRef, useState } from "react";
import type { FormEvent } from "react";
import { t } from "../../i18n/i18n";
import { ModelError } from "../../model/types";
import type { Accounts } from "../../model/types";
import { Button, IconButton } from "../kit/Button";
import { Field } from "../kit/Field";
import { Notice } from "../kit/Show";
import { fetchParts } from "../later";
import { ProxyLogin } from "../ProxyLogin";
import { acceptInvitation, currentRoute, invitation, navigateIn } from "../router";
import { errorText } from "../run";

interface Wrong {
    at: "username" | "password" | "form" | "proxy";
    text: string;
}

const places: Record<string, Wrong["at"]> = {
    username_taken: "username", invalid_username: "username", weak_password: "password", wrong_credentials: "password",
    proxy_login: "proxy",
};

export function LoginForm({ accounts, registering, username: known, keepsName, proxyAsks, action }: {
    accounts: Pick<Accounts, "register" | "logIn">;
    registering: boolean;
    username: string;
    keepsName?: boolean;
    /** A proxy in front of the server is known to want its own log-in first. */
    proxyAsks?: boolean;
    /** The label of the button, if it is not the usual one. */
    action?: string;
}) {
    const [username, setUsername] = useState(known);
    const [password, setPassword] = useState("");
    const [visible, setVisible] = useState(false);
    const [busy, setBusy] = useState(false);
    const [wrong, setWrong] = useState<Wrong | null>(null);
    const fields = { username: useRef<HTMLInputElement>(null), password: useRef<HTMLInputElement>(null) };
    useEffect(() => {
        // The page shows the form before this script comes, so something may be typed already.
        setUsername((name) => fields.username.current?.value || name);
        setPassword(fields.password.current?.value ?? "");
        const isElsewhere = document.activeElement !== document.body;
        if (!isElsewhere && matchMedia("(pointer: fine)").matches) (known ? fields.password : fields.username).current?.focus();
    }, []);
    useEffect(() => {
        if (wrong?.at === "username" || wrong?.at === "password") fields[wrong.at].current?.focus();
    }, [wrong]);

    const submit = async (event: FormEvent) => {
        event.preventDefault();
        const name = username.trim();
        if (!name) return setWrong({ at: "username", text: t("login.usernameMissing") });
        if (!password) return setWrong({ at: "password", text: t("login.passwordMissing") });
        setBusy(true);
        setWrong(null);
        acceptInvitation();
        try {
            await fetchParts();
            await (registering ? accounts.register(name, password, invitation()) : accounts.logIn(name, password));
            if (currentRoute().name === "login") navigateIn();
        } catch (error) {
            setWrong({ at: error instanceof ModelError ? places[error.code] ?? "form" : "form", text: errorText(error) });
            setBusy(false);
        }
    };
    const reveal = (
        <IconButton icon={visible ? "eyeOff" : "eye"} label={t(visible ? "login.hide" : "login.show")} onClick={() => setVisible(!visible)} />
    );
    const errorAt = (at: Wrong["at"]) => wrong?.at === at ? wrong.text : null;
    return (
        <form className="stack" onSubmit={(event) => void submit(event)} noValidate>
            {(proxyAsks || errorAt("proxy")) && <ProxyLogin />}
            {errorAt("form") && <Notice icon="alert" kind="danger">{errorAt("form")}</Notice>}
            <Field ref={fields.username} label={t("login.username")} name="username" value={username} error={errorAt("username")} maxLength={32}
                readOnly={keepsName} autoComplete="username" autoCapitalize="none" autoCorrect="off" spellCheck={false} dir="ltr" required
                hint={registering ? t("login.usernameHint") : undefined} onChange={(event) => setUsername(event.target.value)} />
            <Field ref={fields.password} label={t("login.password")} name="password" type={visible ? "text" : "password"} value={password}
                error={errorAt("password")} maxLength={200} autoComplete={registering ? "new-password" : "current-password"} dir="ltr" required
                hint={registering ? t("login.passwordHint") : undefined} onChange={(event) => setPassword(event.target.value)} after={reveal} />
            <Button kind="primary" type="submit" busy={busy} label={action ?? t(registering ? "login.register" : "login.submit")} />
        </form>
    );
}
