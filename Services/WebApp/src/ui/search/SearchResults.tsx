// The lists and items that were found, grouped by list.
import { useDeferredValue, useEffect, useMemo } from "react";
import { addressOf } from "../../base";
import { plural, t } from "../../i18n/i18n";
import type { Model } from "../../model/types";
import { announce, Button, Empty, Icon, useStore } from "../kit";
import { Category } from "../list/rows/Category";
import { ItemLine } from "../list/rows/ItemLine";
import { Note } from "../list/rows/Note";
import { PlanNote } from "../plan/PlanNote";
import { Link } from "../router";
import { search } from "./search";

const shownMax = 50;

interface SearchResultsProps {
    model: Model;
    text: string;
    onEnd: () => void;
}

export function SearchResults({ model, text, onEnd }: SearchResultsProps) {
    const lists = useStore(model.lists);
    const sought = useDeferredValue(text);
    const { found, count, left } = useMemo(
        () => search(lists, (list) => model.peek(list)?.items ?? [], sought, shownMax, (list) => model.peek(list)?.note ?? ""),
        [model, lists, sought],
    );
    useEffect(() => announce(t("search.found", { count })), [count]);
    // Whoever comes back from a list finds the results again.
    const keep = () => history.replaceState(null, "", addressOf(`/?find=${encodeURIComponent(text)}`));
    if (found.length === 0) return <Empty icon="search" title={t("search.nothing")} action={<Button label={t("search.end")} onClick={onEnd} />} />;
    return (
        <div className="lines">
            {found.map(({ list, items }) => (
                <section key={list.id}>
                    <h2>
                        <Link to={`/list/${list.id}`} onClick={keep}><bdi>{list.name || t("dashboard.unnamed")}</bdi><Icon name="chevron" size={16} /></Link>
                        {list.archived && <Icon name="archive" size={16} />}
                        {list.template && <Icon name="template" size={16} />}
                    </h2>
                    <ul>
                        {items.map((item, index) => (
                            <ItemLine key={item.id} model={model} list={list} item={item} first={index === 0} last={index === items.length - 1} onOpen={keep}
                                details={<>
                                    <PlanNote item={item} />
                                    {item.note && <Note text={item.note} />}
                                    {item.category && <span className="chip"><Category name={item.category} /></span>}
                                </>} />
                        ))}
                    </ul>
                </section>
            ))}
            {left > 0 && <p className="field-hint">{plural("search.more", left)}</p>}
        </div>
    );
}
