// What an invitation says, with or without an account: who invites to which list.
import { useEffect, useState } from "react";
import { addressOf } from "../../base";
import { t } from "../../i18n/i18n";
import type { Role } from "../../model/types";
import { problemText } from "../run";

export interface Invited {
    /** Null until the server has told it, and if that person has left the list. */
    by: string | null;
    list: string | null;
    role: Role | null;
    /** The code of an error if nobody can join with this invitation any more. */
    problem: string | null;
}

const unknown: Invited = { by: null, list: null, role: null, problem: null };

/** Null if there is no invitation. Without a network its words stay general. */
export function useInvited(token: string | null): Invited | null {
    const [invited, setInvited] = useState<Invited | null>(null);
    useEffect(() => {
        if (token === null) return;
        void fetch(addressOf(`/v1/invitations/${encodeURIComponent(token)}`)).then(async (answer) => {
            const { list, invitedBy, role, error } = await answer.json();
            if (answer.ok) setInvited({ by: invitedBy, list, role, problem: null });
            else if (/^invitation_/.test(error?.code)) setInvited({ ...unknown, problem: error.code });
            else setInvited(unknown);
        }).catch(() => setInvited(unknown));
    }, [token]);
    return token === null ? null : invited ?? unknown;
}

export function InvitedWords({ invited: { by, list, role, problem } }: { invited: Invited }) {
    return (
        <>
            <h1>{list === null ? t("join.title") : by === null ? t("join.titleOf", { list }) : t("join.titleBy", { name: by, list })}</h1>
            {problem && <p className="field-error" role="alert">{problemText(problem)}</p>}
            {role && <p>{t(`join.as.${role}`)}</p>}
        </>
    );
}
