// Learns the order of a shop from what this person ticks off there, once the trip is over.
import { useEffect } from "react";
import { traitsOf } from "../../../core/kinds";
import { isForElsewhere } from "../../../core/shops";
import type { ListContent, Model } from "../../../model/types";
import { isPutOff } from "../../plan/words";
import { run } from "../../run";
import { aislesOf, learn, tickedCategories } from "./aisles";
import { usualOrder } from "./usualOrder";

/**
 * A trip is over when nobody has ticked anything off for so long, so that the categories do not
 * move while somebody shops. It is over at once when all for this shop is done, or another is chosen.
 */
const quietMilliseconds = 20 * 60_000;

export function useTrip(model: Model, content: ListContent, readOnly: boolean): void {
    const { id, items, shops, shop, trip } = content;
    useEffect(() => {
        const last = trip.at(-1);
        if (!last || readOnly) return;
        const end = (): void => {
            const there = shops.find((shop) => shop.id === last.shop);
            const aisles = there && traitsOf(content).products ? aislesOf(content, there, usualOrder) : [];
            const learnt = learn(aisles, tickedCategories(trip, items));
            void run(model.endTrip(id, learnt.some((category, place) => category !== aisles[place]) ? learnt : null));
        };
        const isOver = last.shop !== shop.id || items.every((item) => item.checked || isPutOff(item) || isForElsewhere(item, content));
        const latest = items.reduce((latest, item) => item.checked ? Math.max(latest, item.updatedMilliseconds) : latest, last.atMilliseconds);
        const timer = setTimeout(end, isOver ? 0 : Math.max(0, latest + quietMilliseconds - Date.now()));
        return () => clearTimeout(timer);
    }, [model, content, readOnly]);
}
