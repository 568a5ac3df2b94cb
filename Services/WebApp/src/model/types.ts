// The interface between the screens and the replica: the data that the screens show, and the
// commands. The screens import nothing else of the model.
import type { Kind, ListSettings } from "../core/kinds";
import type { Product, ProductDraft } from "../core/products";
import type { Draft, Said, Wish } from "../core/rules";

export type { Kind, ListSettings, Product, ProductDraft, Said, Wish };
export type { Accounts, Model } from "./commands/commands";
export type { History, HistoryChange, Reverted, RevertRequest } from "./history";
export type { LargeWrite, SetAside, StorageStatus, SyncPolicy, SyncStatus } from "./status";

/** 32 hexadecimal digits. */
export type ID = string;
export type Role = "owner" | "editor" | "viewer";

/**
 * A value that changes over time; React reads it through `useStore`. `get` returns the same object
 * until something changes.
 */
export interface Store<Value> {
    get(): Value;
    subscribe(onChange: () => void): () => void;
}

export interface Account {
    user: ID;
    username: string;
    /**
     * False if the session has ended. The lists are still here, but do not sync until
     * the next log-in.
     */
    signedIn: boolean;
    /** The one list of somebody who uses it by its link, without an account. */
    guestOf?: ID;
}

export interface Quantity {
    target: number;
    /** At most the target, though concurrent takes can store more. */
    acquired: number;
    /** max(0, target − acquired) */
    remaining: number;
}

/**
 * Two people set a field without having seen each other's value. The conflict ends when the item
 * is edited again.
 */
export interface Conflict {
    /** `unit` only in conflicts that a release up to 0.3.0 has stored. */
    field: "name" | "note" | "category" | "checked" | "quantity" | "unit" | "assignee" | "due" | "time" | "repeat" | "shops";
    /** The wishes that are disputed. */
    wishes: readonly ID[];
    /**
     * The value that holds, and the one that does not. They are text, a boolean for `checked`, or
     * the wanted number for `quantity`.
     */
    standing: ConflictSide;
    other: ConflictSide;
}

export interface ConflictSide {
    value: string | boolean | number | null;
    /** For the field `quantity`: what `value` counts. */
    unit: string | null;
    /** For the field `assignee`: the name of the member whose id `value` is, if it is known here. */
    member?: string | null;
    /** Name of the person; null if it is not known here. */
    by: string | null;
    byMe: boolean;
    atMilliseconds: number;
}

/** A row of a list: the wishes for one thing, seen as one. */
export interface Item {
    /** That of its first wish. */
    id: ID;
    name: string;
    /** What the name means: the same for "banana" and "Bananas". */
    thing: string;
    /** With the name of the member who added each; null if that is not known here. */
    wishes: readonly { wish: Wish; by: string | null; isMine: boolean }[];
    note: string | null;
    category: string | null;
    /** Where it is to be bought; see core/shops.ts. */
    shops: string | null;
    photo: ID | null;
    /** Whether it is done, for good or because it is `resting`. */
    checked: boolean;
    /** It repeats, was ticked or `skipped`, and looks done for now. */
    resting: boolean;
    skipped?: boolean;
    /** The scheduled date of an occurrence that was put off. */
    putOffFrom?: string;
    /** The date of the occurrence that was ticked last, unless the open one was put off. */
    ticked?: string;
    quantity: Quantity | null;
    unit: string | null;
    /** In the place of `quantity`, if that is no whole number of one unit: "1½ cups", or "1 kg" and "2 tbsp". */
    amounts: readonly Said[];
    /** Who does it in turns, beginning with the one whose turn it is. */
    turns: readonly ID[];
    /**
     * The name is that of the assignee, or else of the first of `turns`, or of all if it does not repeat.
     * It is null if they have left the list.
     */
    assignee: ID | null;
    assigneeName: string | null;
    /** A date such as "2026-03-01". */
    due: string | null;
    time: string | null;
    /** How often it is to be done: "P2W" or "P1W:MO,TH"; see `parseRepeat`. */
    repeat: string | null;
    updatedMilliseconds: number;
    /** Who edited the item last; null if that is not known here. */
    updatedBy: string | null;
    updatedByMe: boolean;
    conflicts: readonly Conflict[];
    /** Whether an edit of the item waits for the server. */
    pending: boolean;
}

/** "Clear completed" keeps what will be due again. */
export const isClearable = ({ checked, resting }: Item): boolean => checked && !resting;

/** Whether starting the list again changes the row. */
export const hasProgress = ({ checked, wishes }: Item): boolean => checked || wishes.some(({ wish }) => Boolean(wish.acquired));

/** A shop, with the categories in the order in which one walks past them. */
export interface Shop {
    id: ID;
    /** Null for the usual shop of a list, as long as nobody has named it. */
    name: string | null;
    aisles: readonly string[];
}

/** The usual shop needs no entry until it has a name or an order. */
export const isStored = ({ name, aisles }: Shop): boolean => name !== null || aisles.length > 0;

/** An item that this person has ticked off, by itself, on this device. */
export interface Tick {
    item: ID;
    category: string;
    shop: ID;
    atMilliseconds: number;
}

export interface Member {
    user: ID;
    name: string;
    role: Role;
    isMe: boolean;
    /** The owner who has added the person without an invitation; null if they came by one. */
    addedBy: string | null;
    /** The link whose guest the person is; null if they have an account. */
    link: ID | null;
}

export interface Invitation {
    id: ID;
    role: Role;
    expiresMilliseconds: number | null;
}

/** A link with which anyone may use a list. */
export interface AnyoneLink extends Invitation {
    createdMilliseconds: number;
    /** It admits nobody new; see ListLink.swift. */
    isClosed: boolean;
    /** Only the device that has made the link knows it. */
    url: string | null;
}

/** What a new invitation link shall give, and for how long. */
export interface LinkOptions {
    role: Role;
    expiresInSeconds: number;
}

export interface ListSummary {
    kind: Kind | null;
    photo: ID | null;
    /** When this person chose that its members get their new lists too. */
    householdSince: number | null;
    /** Whether it was made for other people too, who have not got it yet. */
    awaitsSharing: boolean;
    id: ID;
    name: string;
    /** Null if the list was shared with this person but has not arrived on this device yet. */
    role: Role | null;
    itemCount: number;
    openCount: number;
    /** Its items on the person's agenda. Those that are done for good have no `date`. */
    due: readonly { id: ID; date?: string; isForMe: boolean }[];
    pinned: boolean;
    archived: boolean;
    template: boolean;
    trashed: boolean;
    /** How many members the list has, this person included. A private list has 1. */
    memberCount: number;
    /** The names of the other members, without guests. */
    others: readonly string[];
    updatedMilliseconds: number | null;
    /** How many operations wait for the server. */
    pending: number;
    /**
     * Why the server refuses this list's changes; null if it takes them. With `gone` the server has
     * lost the list, or a part of it.
     */
    trouble: "forbidden" | "gone" | "invalid" | null;
}

export interface ListContent extends Required<ListSettings> {
    /** Whether this person is to be asked what the list is for. */
    asksKind: boolean;
    id: ID;
    name: string;
    role: Role | null;
    trashed: boolean;
    /** As in `ListSummary`. */
    trouble: ListSummary["trouble"];
    /** In the order that people arranged. An item that did not change stays the same object. */
    items: readonly Item[];
    /** The entries of which the items are made, in their order. */
    wishes: readonly Wish[];
    members: readonly Member[];
    invitations: readonly Invitation[];
    links: readonly AnyoneLink[];
    /** The usual shop, which every list has, and the others by name. */
    shops: readonly Shop[];
    /** The shop that this person has chosen on this device. */
    shop: Shop;
    /** The ticks from which nothing has been learnt yet, in their order; see useTrip.ts. */
    trip: readonly Tick[];
    /** Names of other people who have the list open now. */
    present: readonly string[];
    /** A text that was written concurrently with `note` and lost, until the note is set again. */
    otherNote?: string;
}

export interface ListDraft extends ListSettings {
    name: string;
    template?: boolean;
    archived?: boolean;
    pinned?: boolean;
    trashed?: boolean;
    items: readonly ItemDraft[];
    shops?: readonly Shop[];
    products?: readonly Product[];
    /** The JPEGs that its items and products refer to, unless this device has them. */
    photos?: readonly Uint8Array[];
    /** Another app's picture of a recipe, in base64. It has to be made a `photo` before the list is created. */
    picture?: string;
}

/** Who does something, when, and how often, as in `Item`. */
export interface Plan {
    assignee?: ID | null;
    due?: string | null;
    time?: string | null;
    /** Ids with spaces between them. */
    turns?: string | null;
    repeat?: string | null;
}

export type ItemDraft = Draft;

/** Fields that are absent stay as they are. A `target` of null or 0 removes the quantity. */
export interface ItemPatch extends Plan {
    name?: string;
    target?: number | null;
    unit?: string | null;
    note?: string | null;
    category?: string | null;
    shops?: string | null;
    photo?: ID | null;
}

/** As `ListLimits.photoBytes`. */
export const photoBytesMax = 256 << 10;

/** An edit of a row. */
export interface RowPatch extends Omit<ItemPatch, "target" | "unit"> {
    /**
     * The text of an amount, "" for none, and the unit that applies if it names none. It replaces the
     * amounts of `wishes`, or of all. So what others add while somebody types is not lost. With `wasOpen`,
     * a tick that has come meanwhile settles only the earlier amount.
     */
    amount?: { text: string; unit: string | null; wishes?: readonly ID[]; wasOpen?: boolean };
    /** Whether `due` and `time` hold only for the open occurrence, if the row repeats. */
    postpones?: boolean;
}

/** A change that somebody else made, told when it arrives. */
export interface RemoteChange {
    list: ID;
    by: string | null;
    /** Ids of wishes. */
    items: readonly ID[];
    removed: readonly ID[];
}

/** A step that can be undone. `kind` and `params` select its text (messages `undo.<kind>`). */
export interface UndoStep {
    id: number;
    kind: "add" | "edit" | "check" | "uncheck" | "repeat" | "take" | "remove" | "move" | "clear" | "resolve"
        | "product" | "forget" | "transfer" | "copy" | "aisles" | "create" | "rename" | "trash" | "archive" | "pin" | "template" | "revert";
    /** `off`: the step took a list out of the trash or the archive, unpinned it, or made it no template. */
    params: { count?: number; name?: string; due?: string; to?: string; off?: boolean };
    list: ID;
}

export interface Suggestion {
    name: string;
    category: string | null;
    /** How often it was bought. Missing if only the catalogue knows it. */
    uses?: number;
    /** Whether it was bought in the week up to the list's last trip. */
    isRecent?: boolean;
    photo?: ID;
    /** Whether only the person's lists suggest it, so that it can be hidden. */
    isForgettable?: boolean;
}

/**
 * An error with a code: one of the server's, or `offline`, `proxy_login`, `storage_full`,
 * `storage_refused`, `forbidden`, `empty_name`, `too_long`, `too_many`, `name_needed`, `photo_unreadable`,
 * `photo_too_large`, `photo_blocked`, `photos_full`, `shop_exists`, or `unknown_account` for an account that is not on this device any more.
 */
export class ModelError extends Error {
    constructor(readonly code: string, message: string) {
        super(message);
    }
}
