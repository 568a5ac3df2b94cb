// Shows a long preview one page at a time.
import { useState } from "react";
import type { ReactNode } from "react";
import { t } from "../../i18n/i18n";
import { Select } from "../kit";

const pageLines = 100;

/** `choice` is null if all fit on one page. */
export function usePages<Line>(all: readonly Line[]): { shown: readonly Line[]; choice: ReactNode } {
    const [chosen, setChosen] = useState(0);
    const start = chosen < all.length ? chosen : 0;
    const pages = Array.from({ length: Math.ceil(all.length / pageLines) }, (_, page) => page * pageLines)
        .map((first) => ({ value: String(first), label: t("list.pasteRange", { first: first + 1, last: Math.min(first + pageLines, all.length) }) }));
    return {
        shown: all.slice(start, start + pageLines),
        choice: pages.length > 1 && <Select label={t("list.pasteLines")} value={String(start)} options={pages} onChange={(first) => setChosen(Number(first))} />,
    };
}
