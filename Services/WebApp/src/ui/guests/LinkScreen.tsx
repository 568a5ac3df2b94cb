// Where a link for anyone leads. It opens the list, or says why not. It also has a field for a link,
// because an installed app on iOS does not get those that are tapped elsewhere.
import { useEffect, useState } from "react";
import type { FormEvent, ReactElement } from "react";
import { t } from "../../i18n/i18n";
import { ModelError } from "../../model/types";
import type { Accounts } from "../../model/types";
import { Button, Field, Icon, Notice } from "../kit";
import { currentRoute, Link, navigate, useRoute } from "../router";
import { errorText } from "../run";
import { pastedLink } from "./pastedLink";

export function LinkScreen({ accounts }: { accounts: Accounts }): ReactElement {
    const route = useRoute();
    const [failure, setFailure] = useState<{ error: unknown } | null>(null);
    const token = route.name === "link" ? route.token : "";
    const open = (): void => {
        setFailure(null);
        if (!token) return;
        accounts.openLink(token).then(
            (list) => currentRoute() === route && navigate(`/list/${list}`, { replace: true }),
            (error: unknown) => setFailure({ error }));
    };
    useEffect(open, [route]);
    const isFinal = failure?.error instanceof ModelError && failure.error.code.startsWith("link");
    return (
        <div className="login">
            <header className="login-top"><Link className="back-link" to="/"><Icon name="back" /><span>{t("dashboard.lists")}</span></Link></header>
            {token && !failure ? <div className="list-waiting" role="status" aria-label={t("list.loading")}><span className="spinner" /></div> : (
                <main className="login-main">
                    <section className="login-pitch"><h1>{t("guest.openLink")}</h1></section>
                    <section className="card login-card">
                        {failure && (
                            <Notice icon="alert" kind="danger" action={!isFinal && <Button label={t("common.tryAgain")} onClick={open} />}>
                                {errorText(failure.error)}
                            </Notice>
                        )}
                        <PasteForm />
                    </section>
                </main>
            )}
        </div>
    );
}

function PasteForm(): ReactElement {
    const [text, setText] = useState("");
    const [isWrong, setWrong] = useState(false);
    const submit = (event: FormEvent): void => {
        event.preventDefault();
        const link = pastedLink(text, document.baseURI);
        setWrong(!link);
        if (link?.startsWith("/")) navigate(link, { replace: true });
        else if (link) location.assign(link);
    };
    return (
        <form className="stack" onSubmit={submit} noValidate>
            <Field label={t("share.link")} hint={t("guest.pasteHint")} error={isWrong ? t("guest.pasteWrong") : null} value={text} dir="ltr"
                inputMode="url" autoComplete="off" autoCapitalize="none" spellCheck={false} onChange={(event) => setText(event.target.value)} />
            <Button kind="primary" type="submit" label={t("guest.open")} />
        </form>
    );
}
