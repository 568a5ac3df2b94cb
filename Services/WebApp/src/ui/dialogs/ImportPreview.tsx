// The lists and items that an import would make.
import { useState } from "react";
import type { ReactNode } from "react";
import { rules } from "../../core/rules";
import { groceries } from "../../groceries/catalogue";
import { formatDate, plural, t } from "../../i18n/i18n";
import type { ItemDraft, ListDraft } from "../../model/types";
import { Button } from "../kit/Button";
import { Icon } from "../kit/Icon";
import { formatSaid } from "../list/rows/format";
import { Note } from "../list/rows/Note";
import { repeatWords } from "../plan/words";

/** How many more are shown at each press. */
const step = 100;

export function ImportPreview({ lists }: { lists: readonly ListDraft[] }) {
    const items = (list: ListDraft, first: number) => <Some all={list.items} first={first} show={(item) => <Line item={item} />} />;
    return (
        <section className="import-preview">
            <h3 aria-live="polite">{plural("items", lists.reduce((sum, list) => sum + list.items.length, 0))}</h3>
            {lists.length === 1 && lists[0].servings && <p>{t("recipe.serves", { count: lists[0].servings })}</p>}
            {lists.length === 1 ? items(lists[0], lists[0].kind === "recipe" ? step : 6) : (
                <Some all={lists} first={5} show={(list) => <>
                    <h4><bdi>{list.name}</bdi> <small>{[plural("items", list.items.length), placeOf(list)].filter(Boolean).join(" · ")}</small></h4>
                    {items(list, 3)}
                </>} />
            )}
            {lists.length === 1 && lists[0].note && <><h4>{t("recipe.method")}</h4><Note text={lists[0].note} /></>}
        </section>
    );
}

/** Where a list will be, unless that is among the others. */
function placeOf({ trashed, archived, template }: ListDraft): string | null {
    return trashed ? t("dashboard.trash") : archived ? t("dashboard.archive") : template ? t("dashboard.templates") : null;
}

function Some<Thing>({ all, first, show }: { all: readonly Thing[]; first: number; show: (thing: Thing) => ReactNode }) {
    const [count, setCount] = useState(first);
    return <>
        <ul>{all.slice(0, count).map((thing, index) => <li key={index}>{show(thing)}</li>)}</ul>
        {all.length > count && <Button kind="ghost" label={t("import.more", { count: all.length - count })} onClick={() => setCount(count + step)} />}
    </>;
}

function Line({ item }: { item: ItemDraft }) {
    const { name, amount } = rules.said(item);
    // The whole date, so that day and month can be checked.
    const due = item.due && formatDate(Date.parse(item.due), { dateStyle: "long", timeZone: "UTC" });
    const details = [item.category && groceries.get().translate(item.category), due, item.time, item.repeat && repeatWords(item.repeat), item.note].filter(Boolean);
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
