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

const keyOf = (model: Model): string => `last.${model.account.user}`;

/** The id of the list that was open last on this device. */
export const lastList = (model: Model): string | null => remembered(keyOf(model));

export function useLastList(model: Model, route: Route): void {
    useLayoutEffect(() => {
        const last = model.lists.get().find(({ id }) => id === lastList(model));
        const isWide = matchMedia("(width >= 56.25em)").matches;
        if (isBeginning && isWide && last && last.role !== null && sectionOf(last) === "lists") navigate(`/list/${last.id}`);
        isBeginning = false;
    }, []);
    const open = route.name === "list" ? route.id : null;
    useEffect(() => {
        if (open) remember(keyOf(model), open);
    }, [open]);
}
