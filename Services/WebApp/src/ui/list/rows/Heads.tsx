// The headings among the items: one for each category, and one for the completed items with a
// button that shows or hides them.
import { groceries } from "../../../groceries/catalogue";
import { formatNumber, plural, t } from "../../../i18n/i18n";
import { Button, Icon, IconButton } from "../../kit";
import { Category } from "./Category";
import type { Row } from "./rows";

interface Place {
    position: number;
    count: number;
}

interface GroupHeadProps extends Place {
    row: Row & { kind: "group" };
    /** Opens the sheet that arranges the categories; not given to those who may not. */
    onArrange?: () => void;
    arrangeTitle?: string;
    onAdd?: (category: string) => void;
}

export function GroupHead({ row, position, count, onArrange, arrangeTitle, onAdd }: GroupHeadProps) {
    const name = row.category === null ? <bdi>{t(row.due ? `due.${row.due}` : "list.noCategory")}</bdi> : <Category name={row.category} />;
    return (
        <div role="listitem" className="group-head" data-key={row.key} aria-posinset={position} aria-setsize={count}>
            <h2>{onArrange ? <button type="button" tabIndex={-1} title={arrangeTitle} onClick={onArrange}>{name}</button> : name}</h2>
            <span className="count" aria-label={plural("items", row.count)}>{formatNumber(row.count)}</span>
            {onAdd && row.category && <IconButton icon="plus" tabIndex={-1} label={t("list.addUnder", { name: groceries.get().translate(row.category) })} onClick={() => onAdd(row.category!)} />}
        </div>
    );
}

interface CompletedHeadProps extends Place {
    row: Row & { kind: "completed" };
    expanded: boolean;
    current: boolean;
    onExpand: (expanded: boolean) => void;
    /** Null if this person may not clear the completed items. */
    onClear: (() => void) | null;
}

export function CompletedHead({ row, position, count, expanded, current, onExpand, onClear }: CompletedHeadProps) {
    return (
        <div role="listitem" className="completed-head" data-key={row.key} aria-posinset={position} aria-setsize={count}>
            <h2>
                <button type="button" className="completed-toggle" data-col="check" tabIndex={current ? 0 : -1} aria-expanded={expanded}
                    onClick={() => onExpand(!expanded)}>
                    <Icon name="chevron" size={20} />
                    <span>{plural("list.completed", row.count)}</span>
                </button>
            </h2>
            {onClear && <Button kind="ghost" label={t("list.clearCompleted")} data-col="name" tabIndex={current ? 0 : -1} onClick={onClear} />}
        </div>
    );
}
