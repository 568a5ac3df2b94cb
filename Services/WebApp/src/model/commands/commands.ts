// What the screens can do: the accounts of this browser, and the commands of a replica.
import type { Place } from "../../core/commands";
import type { TypedText } from "../../core/rules";
import type { History, Reverted, RevertRequest } from "../history";
import type { LargeWrite, StorageStatus, SyncPolicy, SyncStatus } from "../status";
import type {
    Account, Conflict, ID, Invitation, ItemDraft, ItemPatch, LinkOptions, ListContent,
    ListDraft, ListSettings, ListSummary, Product, ProductDraft, RemoteChange, Role, RowPatch, Store, Suggestion, UndoStep,
} from "../types";

/** The accounts that were used in this browser. Their data is kept apart. */
export interface Accounts {
    /** All accounts of this browser, the current one first. */
    readonly known: Store<readonly Account[]>;
    /** The account that is open; null if there is none. */
    readonly current: Store<Model | null>;
    /** The server's identity provider, if it has one, and whether that is the only way in. */
    provider(): Promise<{ name?: string; only?: boolean }>;
    /** Whether the server lacks an administrator, and if so, who may register without the set-up link. */
    setupState(): Promise<{ needed: boolean; registration?: string }>;
    /** Registers or logs in with the token of the set-up link, and becomes the administrator. */
    setUp(token: string, username: string, password: string): Promise<void>;
    /** Some servers want an invitation to a list, by its token. It still has to be accepted. */
    register(username: string, password: string, invitation: string | null): Promise<void>;
    logIn(username: string, password: string): Promise<void>;
    /**
     * Logs in somebody whom the identity provider has just sent back. A new account gets this name,
     * or else the provider's. With the token of the set-up link, they become the administrator.
     */
    signOn(username?: string, setup?: string): Promise<void>;
    /** Sets a new password with the token of an administrator's link, and logs in. */
    reset(token: string, password: string): Promise<void>;
    /**
     * Brings back the current account, which the server has lost (`account_lost`), with this
     * password. It gets another name only if somebody else has taken its own (`username_taken`).
     */
    bringBack(username: string, password: string): Promise<void>;
    /**
     * Follows a link for anyone, and returns its list. Who is logged in joins the list; others become
     * its guest. A guest who logs in or registers takes the list and their edits along.
     */
    openLink(token: string): Promise<ID>;
    /** Opens another account of this browser. This needs no network. */
    open(user: ID): Promise<void>;
    /**
     * Ends the session, and removes from this browser what the server has too, unless `keepsLists`
     * is set. Throws `unsynced` if changes wait and the browser would not keep them.
     */
    logOut(keepsLists: boolean): Promise<void>;
    /**
     * Whether a newer version of the app is installed. It is used once the page is loaded again.
     */
    readonly updateReady: Store<boolean>;
    /** The guest whose list the open account could not take over. */
    readonly keptGuest: Store<ID | null> & { set(guest: null): void };
}

/**
 * One person's replica on this device. When the promise of a command resolves, the change is on
 * disk, with or without a network.
 */
export interface Model {
    readonly account: Account;
    /**
     * Pinned lists first, then in the order in which they were made. Includes archived and trashed
     * lists, and templates.
     */
    readonly lists: Store<readonly ListSummary[]>;
    /** Recipes join `lists` a moment after the app has opened. Following this has them read at once. */
    readonly hasAllLists: Store<boolean>;
    readonly sync: Store<SyncStatus>;
    readonly storage: Store<StorageStatus>;
    /** The one that is not on disk yet, and one that was lost because its page was closed. */
    readonly largeWrites: { running: Store<LargeWrite | null>; interrupted: Store<LargeWrite | null>; dismiss(): void };
    /** Set while a guest's first edit waits for their name. It takes the name, or null to drop the edit. */
    readonly nameQuestion: Store<((name: string | null) => void) | null>;
    /**
     * The content of a list; null while it loads. If the list is not on this device, `role` is
     * null. Others see that this person has the list open as long as somebody subscribes.
     */
    list(id: ID): Store<ListContent | null>;
    /** The present content of a list, without counting as having it open. */
    peek(id: ID): ListContent | null;
    /** The text in which a recipe is searched. */
    words(id: ID): string;
    onRemoteChange(listener: (change: RemoteChange) => void): () => void;

    createList(name: string, template?: boolean, kind?: ListSettings["kind"]): Promise<ID>;
    /** Changes those that are given. */
    changeSettings(list: ID, settings: ListSettings): Promise<void>;
    /** The person is not asked again what the list is for, on any device. */
    declineKind(list: ID): Promise<void>;
    /** Creates lists with their items, either all of them or none. */
    createLists(lists: readonly ListDraft[]): Promise<readonly ID[]>;
    /**
     * Gives new lists the members of another, with the same roles, as soon as the server has them. The person has to own all.
     */
    shareAlike(lists: readonly ID[], source: ID): Promise<void>;
    /** Chooses the list whose members get this person's new lists, on all their devices. Null for nobody. */
    setHousehold(list: ID | null): Promise<void>;
    renameList(list: ID, name: string): Promise<void>;
    setPinned(list: ID, pinned: boolean): Promise<void>;
    setArchived(list: ID, archived: boolean): Promise<void>;
    setTemplate(list: ID, template: boolean): Promise<void>;
    setTrashed(list: ID, trashed: boolean): Promise<void>;
    /**
     * Creates a list of the person's own with the same items. They are unchecked and nothing of
     * them is acquired, unless `keepProgress` is set.
     */
    duplicateList(list: ID, name: string, options?: { keepProgress?: boolean; template?: boolean }): Promise<ID>;

    /**
     * Adds wishes at the end, as one undo step, and returns the row of each. A wish for something
     * that is on the list joins its row, or takes the place of a ticked one. If `category` is left
     * out, it is that of the row, or the one that `categoryOf` tells; null means none. A list that is a recipe
     * keeps the servings and the method of `recipe`.
     */
    addItems(list: ID, drafts: readonly ItemDraft[], photos?: readonly Uint8Array[], recipe?: ListSettings): Promise<readonly ID[]>;
    /** The same for typed or pasted text, which is read as by the API and the command line. */
    addText(list: ID, typed: TypedText, place?: Place): Promise<readonly ID[]>;
    /** Replaces a recipe's ingredients and method by those of the text, as one undo step. */
    replaceRecipe(list: ID, typed: TypedText): Promise<readonly ID[]>;
    /**
     * Adds the items of another list, such as a template. A row that asks for as much already stays
     * as it is.
     */
    addItemsOf(source: ID, list: ID): Promise<void>;
    editItem(list: ID, item: ID, patch: RowPatch): Promise<void>;
    /** Makes the same change to several items, as one undo step. */
    editItems(list: ID, items: readonly ID[], patch: RowPatch): Promise<void>;
    /** Sets fields of one wish as they are stored, and leaves the others of its row alone. */
    editWish(list: ID, wish: ID, patch: ItemPatch): Promise<void>;
    /** Ticks items or unticks them. One that repeats rests until its next date. */
    setChecked(list: ID, items: readonly ID[], checked: boolean): Promise<void>;
    /** Passes over the open occurrence of an item that repeats. */
    skip(list: ID, item: ID): Promise<void>;
    /** Unticks all items, and nothing of them counts as taken any more. */
    startAgain(list: ID): Promise<void>;
    /** A press of plus or minus. Quick ones add up. */
    step(list: ID, item: ID, by: 1 | -1): Promise<void>;
    /**
     * Adds `amount` to what is acquired, within 0 and the target. It may be negative. An item of which
     * everything is acquired is ticked in the same step.
     */
    take(list: ID, item: ID, amount: number): Promise<void>;
    removeItems(list: ID, items: readonly ID[]): Promise<void>;
    removeWish(list: ID, wish: ID): Promise<void>;
    /** Takes off a recipe's share of these wishes. What people have added, ticked, noted or renamed stays. */
    takeOffRecipe(list: ID, wishes: readonly ID[]): Promise<void>;
    /**
     * Moves items behind `after`, in the given order; null moves them to the top. With `category`
     * they get that category in the same step.
     */
    moveItems(list: ID, items: readonly ID[], after: ID | null, category?: string | null): Promise<void>;
    /**
     * Moves or copies items to the end of another list. If the server does not take them there, moved
     * ones come back, and `SyncStatus.setAside` tells so.
     */
    transferItems(list: ID, items: readonly ID[], target: ID, isCopy: boolean): Promise<void>;
    /** Puts the ticked items away, and remembers them as products. Resting items stay. */
    clearCompleted(list: ID): Promise<void>;
    /** Ends a conflict by setting the value that shall hold. */
    resolveConflict(list: ID, conflict: Conflict, chosen: Conflict["standing"]): Promise<void>;

    /** Sets the order of the categories in the chosen shop. */
    arrangeAisles(list: ID, aisles: readonly string[]): Promise<void>;
    /**
     * Ends the trip, and keeps the order of its shop that it has taught, if any. This is no step
     * to undo.
     */
    endTrip(list: ID, aisles: readonly string[] | null): Promise<void>;
    /** Adds a shop that begins with the order of the chosen one, and chooses it. */
    addShop(list: ID, name: string): Promise<void>;
    renameShop(list: ID, shop: ID, name: string): Promise<void>;
    removeShop(list: ID, shop: ID): Promise<void>;
    /** The choice stays on this device. */
    chooseShop(list: ID, shop: ID): Promise<void>;

    /** The newest step that can be undone; null if there is none. */
    readonly undoable: Store<UndoStep | null>;
    /** False if others have left nothing of the step to take back. */
    undo(): Promise<boolean>;
    readonly redoable: Store<UndoStep | null>;
    redo(): Promise<boolean>;

    /**
     * Suggests names used before that contain `text`, then groceries, the best first, at most
     * `limit`.
     */
    suggest(list: ID, text: string, limit: number): readonly Suggestion[];
    /** A forgotten name is not suggested, even if it is bought again. */
    setForgotten(list: ID, name: string, isForgotten: boolean): Promise<void>;
    /** What the person may want to buy again, the most usual first. */
    usual(list: ID): readonly Suggestion[];
    /** The category that an item of this name gets by itself; null if none is certain. */
    categoryOf(list: ID, name: string): string | null;
    /** The categories in use, those of the list first. Those of a shop follow. */
    categories(list: ID): readonly string[];

    /** The same array until a product changes, which those who follow the list are told. */
    products(list: ID): readonly Product[];
    editProduct(list: ID, name: string, draft: ProductDraft): Promise<void>;
    forgetProduct(list: ID, name: string): Promise<void>;

    /** Stores a JPEG, and returns the id by which an edit gives it to an item or a product. */
    keepPhoto(jpeg: Uint8Array): Promise<ID>;
    /** Undefined until it has reached this device. */
    photo(id: ID): Promise<Uint8Array | undefined>;
    /** Changes whenever one has. */
    readonly photoArrivals: Store<number>;

    syncNow(): Promise<void>;
    setPolicy(policy: SyncPolicy): Promise<void>;
    dismissSetAside(): Promise<void>;
    dismissReturned(): Promise<void>;
    requestPersistence(): Promise<boolean>;

    // These commands need the server. Without it they throw a ModelError with the code `offline`.
    /** Any request of the HTTP API, for screens that show only what the server knows. */
    ask<Answer>(method: string, path: string, body?: object): Promise<Answer>;
    /** Gets new tokens, with which the server tells the name that the account has by now. A guest whose link works again syncs again. */
    renewSession(): Promise<void>;
    /** Makes an invitation with a token that this device has drawn. May be repeated. */
    invite(list: ID, token: string, options: LinkOptions): Promise<Invitation>;
    revokeInvitation(list: ID, invitation: ID): Promise<void>;
    setRole(list: ID, user: ID, role: Role): Promise<void>;
    removeMember(list: ID, user: ID): Promise<void>;
    leave(list: ID): Promise<void>;
    /** Deletes a list in the trash for all members. Returns when the server will have forgotten it, or null if the person had lost it already. */
    deleteForGood(list: ID): Promise<string | null>;
    join(token: string): Promise<ID>;
    /** Makes one of `ListContent.links`. */
    shareWithAnyone(list: ID, options: { role: Role; expiresInSeconds?: number }): Promise<void>;
    revokeLink(list: ID, link: ID): Promise<void>;
    joinByLink(token: string): Promise<ID>;
    /** The changes of the whole list or of one wish. */
    history(list: ID, options?: { item?: ID; limit?: number }): Promise<History>;
    /** What `revert` would make of the list. */
    previewRevert(list: ID, request: RevertRequest): Promise<Reverted>;
    /** Takes back changes, as one undo step. Those that came after the `version` of the preview stay. */
    revert(list: ID, request: RevertRequest & { version: string }): Promise<void>;
}
