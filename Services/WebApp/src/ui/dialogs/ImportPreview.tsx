// The lists and items that an import would make of a file without lines, such as another app's export.
import { useState } from "react";
import type { ReactNode } from "react";
import { plural, t } from "../../i18n/i18n";
import type { ListDraft } from "../../model/types";
import { Button } from "../kit/Button";
import { Note } from "../list/rows/Note";
import { ReadItem } from "../reading/ReadItem";

/** How many more are shown at each press. */
const step = 100;

/** With the preview of the lines as `children`, it only counts them. */
export function ImportPreview({ lists, children }: { lists: readonly ListDraft[]; children?: ReactNode }) {
    const items = (list: ListDraft, first: number) => <Some all={list.items} first={first} show={(item) => <ReadItem item={item} />} />;
    return (
        <section className="import-preview">
            <h3 aria-live="polite">{plural("items", lists.reduce((sum, list) => sum + list.items.length, 0))}</h3>
            {lists.length === 1 && lists[0].servings && <p>{t("recipe.serves", { count: lists[0].servings })}</p>}
            {children || (lists.length === 1 ? items(lists[0], lists[0].kind === "recipe" ? step : 6) : (
                <Some all={lists} first={5} show={(list) => <>
                    <h4><bdi>{list.name}</bdi> <small>{[plural("items", list.items.length), placeOf(list)].filter(Boolean).join(" · ")}</small></h4>
                    {items(list, 3)}
                </>} />
            ))}
            {!children && lists.length === 1 && lists[0].note && <><h4>{t("recipe.method")}</h4><Note text={lists[0].note} /></>}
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
