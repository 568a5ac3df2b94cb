// Tells that two people set the same field at once. It says whose value holds, and
// offers the other one.
import { t } from "../../../i18n/i18n";
import type { Conflict, ConflictSide, Shop } from "../../../model/types";
import { Button, Icon } from "../../kit";
import { dateWords } from "../../plan/words";
import { formatAmount } from "./format";
import { shopNames } from "../shopping/shopWords";
import { cut } from "../words";

interface ConflictNoteProps {
    conflict: Conflict;
    shops?: readonly Shop[];
    readOnly: boolean;
    onResolve: (chosen: ConflictSide) => void;
}

export function ConflictNote({ conflict, shops, readOnly, onResolve }: ConflictNoteProps) {
    const { field, standing, other } = conflict;
    const words = ({ value, unit, member }: ConflictSide) => {
        if (field === "checked") return t(value ? "list.conflict.checked" : "list.conflict.open");
        if (field === "shops") return cut(shopNames(String(value), shops), 60) || t("shops.any");
        if (!value) return t("list.conflict.nothing");
        if (field === "assignee") return cut(member ?? t("list.somebody"));
        return dateWords(field, value) ?? cut(typeof value === "number" ? formatAmount(value, unit) : String(value), 60);
    };
    const names = {
        standing: words(standing), other: words(other),
        by: cut(standing.by ?? t("list.somebody")), otherBy: cut(other.by ?? t("list.somebody")),
    };
    // 2 kg and 2000 g.
    if (field === "quantity" && names.standing === names.other) return null;
    const whose = standing.byMe ? (other.byMe ? "mine" : "mineTheirs") : other.byMe ? "theirsMine" : "theirs";
    return (
        <div className="conflict">
            <Icon name="people" size={20} />
            <p><b>{t(`list.field.${field}`)}</b> {t(`list.conflict.${whose}`, names)}</p>
            {!readOnly && <div className="conflict-actions">
                <Button kind="ghost" label={t("list.conflict.use", names)} onClick={() => onResolve(other)} />
                <Button kind="ghost" label={t("list.conflict.keep", names)} onClick={() => onResolve(standing)} />
            </div>}
        </div>
    );
}
