// On a desktop the app begins with the list that was open last. The way back leads to all lists.
import { useEffect, useLayoutEffect } from "react";
import { pathOf } from "../../base";
import type { Model } from "../../model/types";
import { sectionOf } from "../dashboard/Dashboard";
import { remember, remembered } from "../../remember";
import { navigate } from "../router";
import type { Route } from "../router";

/**
 * Whether the app was just opened, and at no special address. Who loads the overview again wants to
 * see the overview.
 */
let isBeginning = pathOf(location) + location.search === "/"
    && (performance.getEntriesByType("navigation")[0] as PerformanceNavigationTiming | undefined)?.type === "navigate";

export function useLastList(model: Model, route: Route): void {
    const key = `last.${model.account.user}`;
    useLayoutEffect(() => {
        const last = model.lists.get().find(({ id }) => id === remembered(key));
        const isWide = matchMedia("(width >= 56.25em)").matches;
        if (isBeginning && isWide && last && last.role !== null && sectionOf(last) === "lists") navigate(`/list/${last.id}`);
        isBeginning = false;
    }, []);
    const open = route.name === "list" ? route.id : null;
    useEffect(() => {
        if (open) remember(key, open);
    }, [open]);
}
