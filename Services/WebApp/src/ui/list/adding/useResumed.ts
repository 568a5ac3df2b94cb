// Carries state of the open screen over a reload, also when a phone has discarded the tab meanwhile.
import { useLayoutEffect, useRef } from "react";
import { remember, remembered } from "../../../remember";

const readers = new Map<string, () => unknown>();
const [arrival] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
const saved = new Map<string, unknown>(arrival?.type === "navigate" ? [] : JSON.parse(remembered("screen", "sessionStorage") ?? "[]"));

function save(): void {
    remember("screen", JSON.stringify([...readers].map(([name, read]) => [name, read()])), "sessionStorage");
}
// What was saved may belong to somebody who has since logged out in another tab.
save();
addEventListener("pagehide", save);
document.addEventListener("visibilitychange", save);

/**
 * In the first render after a reload, returns what `read` returned before it. The value must survive
 * JSON, and needs a new name if its shape changes. Without a name, nothing is kept.
 */
export function useResumed<Value>(name: string | undefined, read: () => Value): Value | undefined {
    const latest = useRef(read);
    latest.current = read;
    useLayoutEffect(() => {
        if (name === undefined) return;
        saved.delete(name);
        readers.set(name, () => latest.current());
        return () => {
            readers.delete(name);
            save();
        };
    }, [name]);
    return name === undefined ? undefined : saved.get(name) as Value | undefined;
}
