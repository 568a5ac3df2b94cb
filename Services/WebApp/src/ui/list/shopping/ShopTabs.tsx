// The tabs above a list that has several shops. That of a shop hides what is to be bought elsewhere.
import { useEffect, useMemo } from "react";
import type { ReactElement } from "react";
import { traitsOf } from "../../../core/kinds";
import { isForElsewhere } from "../../../core/shops";
import { t } from "../../../i18n/i18n";
import type { ID, ListContent, Model } from "../../../model/types";
import { IconButton, Segmented } from "../../kit";
import { showOverlay } from "../../overlay";
import { done } from "../../run";
import { rowsWithout } from "../rows/rows";
import type { Row } from "../rows/rows";
import { shopName } from "./shopWords";
import { usePreference } from "../usePreference";

export interface ShopFilter {
    rows: readonly Row[];
    /** Whether any row is hidden. */
    hides: boolean;
    tab: "all" | "shop";
    setTab(tab: "all" | "shop"): void;
}

/**
 * Completed rows are never hidden, because “Clear completed” removes them all. A search covers every
 * shop. If the `added` item is for elsewhere, all are shown again.
 */
export function useShopFilter(content: ListContent, all: readonly Row[], isSearching: boolean, added: ID | undefined): ShopFilter {
    const [tab, setTab] = usePreference(`shopTab.${content.id}`, ["all", "shop"]);
    const filters = tab === "shop" && !isSearching && content.shops.length > 1 && traitsOf(content).products;
    const hidden = useMemo(() => new Set(
        filters ? all.flatMap((row) => row.kind === "item" && !row.completed && isForElsewhere(row.item, content) ? [row.key] : []) : [],
    ), [filters, all, content]);
    const rows = useMemo(() => hidden.size > 0 ? rowsWithout(all, ({ id }) => hidden.has(id)) : all, [all, hidden]);
    const isThere = added !== undefined && all.some((row) => row.key === added && row.kind === "item" && !row.completed);
    useEffect(() => {
        if (isThere && hidden.has(added)) setTab("all");
    }, [added, isThere]);
    return { rows, hides: hidden.size > 0, tab, setTab };
}

interface ShopTabsProps {
    model: Model;
    content: ListContent;
    filter: ShopFilter;
    readOnly: boolean;
}

export function ShopTabs({ model, content: { id: list, shops, shop }, filter, readOnly }: ShopTabsProps): ReactElement | null {
    if (shops.length < 2) return null;
    const choose = async (chosen: string) => {
        if (chosen === "all") filter.setTab("all");
        else if (await done(model.chooseShop(list, chosen))) filter.setTab("shop");
    };
    return (
        <div className="shops shop-tabs">
            <Segmented label={t("aisles.shop")} value={filter.tab === "all" ? "all" : shop.id} onChange={(chosen) => void choose(chosen)}
                options={[{ value: "all", label: t("shops.all") }, ...shops.map((each) => ({ value: each.id, label: shopName(each) }))]} />
            {!readOnly && <IconButton icon="shop" label={t("shops.title")} onClick={() => showOverlay({ kind: "shops", list })} />}
        </div>
    );
}
