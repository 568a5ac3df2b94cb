// The dialogs that any screen, menu or key can open. Only one is open at a time.
import type { ID } from "../model/types";
import { createStore } from "./kit/store";

export type Overlay =
    | { kind: "create"; template?: boolean; isRecipe?: boolean }
    | { kind: "rename" | "copy" | "saveTemplate" | "useTemplate" | "share"; list: ID }
    /** Arranges the categories of a list as its shop has them. */
    | { kind: "aisles"; list: ID }
    | { kind: "shops" | "products" | "kind" | "readAgain"; list: ID }
    /** Adds the ingredients of recipes to a shopping list. */
    | { kind: "recipes"; lists: readonly ID[]; onDone?: () => void }
    | { kind: "photo"; photo: ID; name: string }
    | { kind: "notifications"; list: ID }
    /** Moves or copies items of a list to another. */
    | { kind: "transfer"; list: ID; items: readonly ID[]; onDone?: () => void }
    /** Exports one list, or all lists if none is given. */
    | { kind: "export"; list?: ID }
    /** Imports into the given list. Without one the person chooses. */
    | { kind: "import"; list?: ID; recipeText?: string }
    /** The only one that also opens before the log-in. */
    | { kind: "guide"; atPassword?: boolean }
    | { kind: "sync" }
    | { kind: "logout" }
    | { kind: "keys" };

export const overlay = createStore<Overlay | null>(null);

export function showOverlay(shown: Overlay): void {
    overlay.set(shown);
}

export function closeOverlay(): void {
    overlay.set(null);
}
