// The part of the administrator's page that checks the server. What is wrong comes first.
import { useState } from "react";
import type { ReactElement } from "react";
import { has, t } from "../../i18n/i18n";
import type { Model } from "../../model/types";
import { Button, confirmDialog, Icon } from "../kit";
import { done } from "../run";
import { checkServer } from "./checks";
import type { Check } from "./checks";
import { Section } from "./Section";

const rank = ({ state }: Check): number => ["fault", "warning", "ok"].indexOf(state);

export function ServerChecks({ model }: { model: Model }): ReactElement {
    const [checks, setChecks] = useState<readonly Check[]>([]);
    const [busy, setBusy] = useState(false);
    const check = async () => {
        setBusy(true);
        setChecks([]);
        setChecks((await checkServer(model)).sort((left, right) => rank(left) - rank(right)));
        setBusy(false);
    };
    const confirm = async () => {
        if (!await confirmDialog({ title: t("checks.rollback"), text: t("checks.rollbackWarning"), confirm: t("guest.continue"), danger: true })) return;
        if (!await done(model.ask("POST", "/v1/admin/rollback"))) return;
        await done(model.syncNow());
        await check();
    };
    return (
        <Section icon="cloudCheck" title={t("checks.title")}>
            <p role="status">{checks.length > 0 ? summary(checks) : t("checks.hint")}</p>
            <div className="row"><Button icon="sync" label={t("checks.run")} busy={busy} onClick={() => void check()} /></div>
            {checks.length > 0 && (
                <ul className="facts checks" aria-label={t("checks.title")}>
                    {checks.map((each, index) => <Finding key={index} check={each} onConfirm={() => void confirm()} />)}
                </ul>
            )}
        </Section>
    );
}

function summary(checks: readonly Check[]): string {
    const [faults, warnings] = ["fault", "warning"].map((wanted) => checks.filter(({ state }) => state === wanted).length);
    return faults + warnings > 0 ? t("checks.summary", { faults, warnings }) : t("checks.fine");
}

/** A newer server may make checks that this app has no title for. */
function Finding({ check: { name, state, finding, advice, lang }, onConfirm }: { check: Check; onConfirm: () => void }): ReactElement {
    const title = `checks.name.${name}`;
    const told = { lang, dir: lang && "ltr" };
    return (
        <li className={`check-${state}`}>
            <Icon name={state === "ok" ? "check" : "alert"} size={20} />
            <div>
                <h3>{has(title) ? t(title) : <bdi lang={lang}>{name}</bdi>}: <span>{t(`checks.state.${state}`)}</span></h3>
                <p {...told}>{finding}</p>
                {advice && <p {...told} className="check-advice">{advice}</p>}
                {name === "rollback" && <Button label={t("checks.rollback")} onClick={onConfirm} />}
            </div>
        </li>
    );
}
