// The changes that the server knows of a list, as the screens show them.
import type { Kind } from "../core/kinds";
import type { ID } from "./types";

export interface HistoryChange {
    by: string;
    byId: ID | null;
    /** The link whose guest the author is. */
    byLink: ID | null;
    /** Whose device returned the change, after the server had lost it. */
    returnedBy: string | null;
    at: string;
    item: ID | null;
    itemName: string | null;
    field: string;
    from: unknown;
    /** False if nobody knows any more what was there before. */
    fromKnown: boolean;
    to: unknown;
    /** What was done to an occurrence if `field` is its date, or how an item has left or come back. */
    action?: "done" | "skipped" | "postponed" | "reopened" | "bought" | "completed" | "moved" | "takenOff" | "restored";
    /** The items of a row that have left together. */
    wishes?: ID[];
    /** Where they have moved, if this person may read that list. */
    list?: { id: ID; name: string };
    /** The name of the recipe that was taken off. */
    recipe?: string;
}

export interface History {
    /** The newest first. */
    changes: readonly HistoryChange[];
    /** Set if the server no longer knows older changes than this. */
    knownSince: string | null;
}

/** Selects the changes from a time on: all, or those of a person or a link. */
export type RevertRequest = { since: string; by?: ID };

/** The answer of `/v1/lists/{list}/revert`. */
export interface Reverted {
    list: {
        name: string;
        kind?: Kind | null;
        version: string;
        rows: { text: string; checked: boolean; category: string | null; note: string | null; due: string | null }[];
    };
    /** Those of the list's own fields that go back. If any does, `changed` begins with the list's name. */
    listFields: string[];
    /** Items with their amounts, shops, and the list's name. */
    restored: string[];
    changed: string[];
    removed: string[];
    /** Items that stay where a move has taken them. */
    movedHere: string[];
    movedAway: { item: string; list: string }[];
    edits: number;
    unknown: number;
    undo: string | null;
}
