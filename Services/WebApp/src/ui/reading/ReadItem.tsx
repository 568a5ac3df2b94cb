// An item as it would be stored.
import type { ReactElement } from "react";
import { rules } from "../../core/rules";
import { groceries } from "../../groceries/catalogue";
import { formatDate, t } from "../../i18n/i18n";
import type { ItemDraft } from "../../model/types";
import { Icon } from "../kit/Icon";
import { formatSaid } from "../list/rows/format";
import { repeatWords } from "../plan/words";

export function detailsOf({ category, due, time, repeat, note }: ItemDraft): string[] {
    // The whole date, so that day and month can be checked.
    const date = due && formatDate(Date.parse(due), { dateStyle: "long", timeZone: "UTC" });
    return [category && groceries.get().translate(category), date, time, repeat && repeatWords(repeat), note].flatMap((detail) => detail || []);
}

export function ReadItem({ item }: { item: ItemDraft }): ReactElement {
    const { name, amount } = rules.said(item);
    const details = detailsOf(item);
    return (
        <div className="import-item">
            <Icon name={item.checked ? "select" : "square"} size={16} />
            <div>
                {item.checked && <span className="sr-only">{t("import.column.checked")}: </span>}
                {amount && <><strong><bdi>{formatSaid(amount)}</bdi></strong> </>}
                <bdi>{name}</bdi>
                {details.length > 0 && <small>{details.map((detail, index) => <span key={index}>{index > 0 && " · "}<bdi>{detail}</bdi></span>)}</small>}
            </div>
        </div>
    );
}
