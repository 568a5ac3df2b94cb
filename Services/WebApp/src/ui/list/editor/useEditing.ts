// Keeps track of the item that is being edited, also if somebody else removes it meanwhile.
import { useRef, useState } from "react";
import type { Item } from "../../../model/types";
import { follow } from "../gestures/follow";
import type { Typed } from "./itemDraft";

export interface Editing {
    /** The item as it is now, or as it was last if it is gone. Null if none is being edited. */
    item: Item | null;
    /** Stays the same while the editor is open, even if the item gets another id. */
    key: string | undefined;
    /** Whether the edited item is no longer in the list. */
    gone: boolean;
    /** What was typed before, if saving it failed. */
    typed: Typed;
    edit(item: Item | null, typed?: Typed): void;
}

export function useEditing(items: readonly Item[]): Editing {
    const [{ opened, typed }, set] = useState<{ opened: Item | null; typed: Typed }>({ opened: null, typed: {} });
    const last = useRef({ opened, item: opened });
    const known = last.current.opened === opened ? last.current.item : opened;
    const now = known && follow(items, known);
    last.current = { opened, item: now ?? known };
    return { item: last.current.item, key: opened?.id, gone: opened !== null && !now, typed, edit: (opened, typed = {}) => set({ opened, typed }) };
}
