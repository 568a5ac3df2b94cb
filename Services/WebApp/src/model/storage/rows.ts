// The rows of the tables in database.ts, and what an entry shows.
import type { Fields, Key, Value } from "../../core/forms";
import { statuses } from "../../core/generated";
import type { Standing, StoredDevice } from "../../core/syncMachine";
import type { Conflict, Role, SetAside, SyncPolicy, Tick } from "../types";

/** The troubles of a document. */
export { statuses };

/** What people are told when a document has `trouble`. */
export const troubles: Record<number, SetAside["reason"]> = {
    [statuses.forbidden]: "forbidden", [statuses.gone]: "gone", [statuses.notConfirmed]: "gone", [statuses.invalid]: "invalid",
};

/** The one row that says whose database this is and which replica id its operations get. */
export interface DeviceRow extends StoredDevice {
    one: 1;
    user: string;
    username: string;
    shelf: string;
    /** Grows by one with each transaction. A tab that misses a number reads everything again. */
    revision: number;
    /** Grows whenever the answers that are on their way become outdated. Missing at first. */
    round?: number;
    /** Place of the last operation in the outbox. */
    sequence: number;
    accessToken: string | null;
    refreshToken: string | null;
    syncedAt: number | null;
    policy: SyncPolicy;
    /** See `SyncStatus.returned`. */
    returned?: number;
    returnedSince?: number;
    /** The items that wait for the next `followUp`, such as `SyncFollowUp.unresolved`. */
    strays?: [list: string, id: string][];
    /** The addresses of the links for anyone that this device has made, by the links' ids. */
    linkAddresses?: Record<string, string>;
    guest?: Guest;
    /** The id of the last large write that was committed; see largeWrites.ts. */
    largeWrite?: string;
    /** New lists that are still to be shared with the members of another; see lateSharing.ts. */
    unshared?: Record<string, { source: string; isRefused?: boolean }>;
    /** Photos that this device has given to a list, until the server has them. */
    unsentPhotos?: { list: string; photo: string; at: number }[];
}

/** What a link gives to somebody without an account. */
export interface Guest {
    list: string;
    listName: string;
    role: Role;
    /** The name that they have typed, until the server has it. */
    name?: string;
}

/** What is stored about a document, apart from its entries. */
export interface DocumentRow extends Standing {
    /** Of a list: the shop that was chosen on this device, and what was ticked off since. */
    shop?: string;
    trip?: Tick[];
    /** Of a list: the items that were moved here, and are still hidden on their own list. */
    arrivals?: Arrival[];
    /** Of a list: whether it has ever had a `StoredRecord`. */
    hasTraces?: boolean;
    /** Of a list: whether its entries can be read after the app has opened; see recipeLoader.ts. */
    isRecipe?: boolean;
}

/** The entries of one row on another list, and the operations that make their copies. */
export interface Arrival {
    source: string;
    ids: readonly string[];
    /** Whether it is a late edit of what has moved before. */
    follows?: boolean;
    /** The state of the entry as it left. 0.3.0 has not kept it. */
    left?: Uint8Array;
    /** Tells this move from a later one of the same entries. */
    since: number;
    copies: Pick<OperationRow, "sequence" | "replica" | "counter">[];
}

export interface EntryRow {
    /** Its document's id, or `unlistedOf` that. */
    document: string;
    collection: number;
    id: string;
    state: Uint8Array;
    /** Null if it is not listed, or is kept only for the replaced operations that it remembers. */
    view: EntryView | null;
    /** Takes the place of `view` while the item is on its way to another list; see moveRows.ts. */
    away?: { view: EntryView; since: number };
}

/**
 * What an entry shows. Entries are items, heads of lists, members, invitations, and
 * lists on a shelf.
 */
export interface EntryView {
    fields: Fields;
    /** When the entry was changed last, in milliseconds, and by which replica. */
    updated: number;
    updatedBy: string;
    clashes: Clash[];
}

/** Two values that were set for one field without knowing of each other. */
export interface Clash {
    field: Conflict["field"];
    standing: ClashSide;
    other: ClashSide;
}

export interface ClashSide {
    value: string | boolean | number | null;
    /** Of an amount. Releases up to 0.3.0 have not stored it. */
    unit?: string | null;
    by: string;
    at: number;
}

export interface OperationRow {
    document: string;
    sequence: number;
    replica: string;
    counter: number;
    collection: number;
    entry: string;
    intent: Uint8Array;
    delta: Uint8Array;
    stamp: bigint;
    at: number;
}

export interface AsideRow extends SetAside {
    sequence: number;
    /** Kept while it waits for room. */
    edit?: Key & { intent: Uint8Array };
}

export const text = (view: EntryView | undefined | null, field: number): string | null => as(view, field, "string");
export const truth = (view: EntryView | undefined | null, field: number): boolean => as<boolean>(view, field, "boolean") ?? false;
export const integer = (view: EntryView | undefined | null, field: number): number | null => as(view, field, "number");

export function bytes(view: EntryView | undefined | null, field: number): Uint8Array {
    const value = view?.fields.registers.get(field)?.value;
    return value instanceof Uint8Array ? value : new Uint8Array();
}

function as<Kind extends Value>(view: EntryView | undefined | null, field: number, type: string): Kind | null {
    const value = view?.fields.registers.get(field)?.value;
    return typeof value === type ? value as Kind : null;
}
