// The data and the commands of one person, as the screens use them. When a command's promise
// resolves, its changes are on disk.
import { track } from "../activity";
import { AddCommands } from "./commands/addCommands";
import type { Gateway } from "./account/gateway";
import { today } from "../core/dates";
import { ItemCommands } from "./commands/itemCommands";
import { ListCommands } from "./commands/listCommands";
import { MemberCommands } from "./commands/memberCommands";
import { ProductCommands } from "./commands/productCommands";
import * as suggestions from "./products/suggestions";
import { ShopCommands } from "./commands/shopCommands";
import type { Replica } from "./storage/replica";
import { Steps } from "./commands/steps";
import type { Syncer } from "./sync/syncer";
import { transferItems } from "./commands/transferCommands";
import type {
    Account, ID, ListContent, ListSummary, Model, RemoteChange, StorageStatus, Store, SyncPolicy, SyncStatus, UndoStep,
} from "./types";

export class PersonalModel implements Model {
    readonly lists: Store<readonly ListSummary[]>;
    readonly sync: Store<SyncStatus>;
    readonly storage: Store<StorageStatus>;
    readonly undoable: Store<UndoStep | null>;
    readonly redoable: Store<UndoStep | null>;
    readonly nameQuestion: Model["nameQuestion"];
    readonly photoArrivals: Store<number>;
    private readonly steps: Steps;
    private readonly listCommands: ListCommands;
    private readonly addCommands: AddCommands;
    private readonly itemCommands: ItemCommands;
    private readonly memberCommands: MemberCommands;
    private readonly shopCommands: ShopCommands;
    private readonly productCommands: ProductCommands;
    private hasAsked = false;

    constructor(private readonly replica: Replica, private readonly syncer: Syncer, private readonly gateway: Gateway) {
        this.steps = new Steps(replica, () => this.askToPersist());
        this.listCommands = new ListCommands(this.steps);
        this.addCommands = new AddCommands(this.steps);
        this.itemCommands = new ItemCommands(this.steps);
        this.memberCommands = new MemberCommands(this.steps, syncer, gateway);
        this.shopCommands = new ShopCommands(this.steps);
        this.productCommands = new ProductCommands(this.steps);
        this.lists = replica.library.lists;
        this.sync = syncer.status;
        this.storage = replica.storage;
        this.undoable = this.steps.undoable;
        this.redoable = this.steps.redoable;
        this.nameQuestion = this.steps.naming.question;
        this.photoArrivals = replica.photos.arrivals;
        void this.measureStorage();
    }

    get account(): Account {
        const { device: { user, guest }, username } = this.replica.library;
        return { user, username, signedIn: this.sync.get().phase !== "signed-out", guestOf: guest?.list };
    }

    list(id: ID): Store<ListContent | null> {
        return this.replica.library.content(id);
    }

    peek(id: ID): ListContent | null {
        return this.replica.library.peek(id);
    }

    onRemoteChange(listener: (change: RemoteChange) => void): () => void {
        return this.replica.onRemoteChange(listener);
    }

    // Commands

    readonly createList: Model["createList"] = (...given) => this.listCommands.createList(...given);
    readonly createLists: Model["createLists"] = (...given) => this.listCommands.createLists(...given);
    readonly renameList: Model["renameList"] = (...given) => this.listCommands.renameList(...given);
    readonly setPinned: Model["setPinned"] = (...given) => this.listCommands.setPinned(...given);
    readonly setArchived: Model["setArchived"] = (...given) => this.listCommands.setArchived(...given);
    readonly setTemplate: Model["setTemplate"] = (...given) => this.listCommands.setTemplate(...given);
    readonly setTrashed: Model["setTrashed"] = (...given) => this.listCommands.setTrashed(...given);
    readonly duplicateList: Model["duplicateList"] = (...given) => this.listCommands.duplicateList(...given);

    readonly addItems: Model["addItems"] = (...given) => this.addCommands.addItems(...given);
    readonly addItemsOf: Model["addItemsOf"] = (...given) => this.addCommands.addItemsOf(...given);
    readonly editItem: Model["editItem"] = (...given) => this.itemCommands.editItem(...given);
    readonly editItems: Model["editItems"] = (...given) => this.itemCommands.editItems(...given);
    readonly editWish: Model["editWish"] = (...given) => this.itemCommands.editWish(...given);
    readonly setChecked: Model["setChecked"] = (...given) => this.itemCommands.setChecked(...given);
    readonly step: Model["step"] = (...given) => this.itemCommands.step(...given);
    readonly take: Model["take"] = (...given) => this.itemCommands.take(...given);
    readonly removeItems: Model["removeItems"] = (...given) => this.itemCommands.removeItems(...given);
    readonly removeWish: Model["removeWish"] = (...given) => this.itemCommands.removeWish(...given);
    readonly clearCompleted: Model["clearCompleted"] = (...given) => this.itemCommands.clearCompleted(...given);
    readonly transferItems: Model["transferItems"] = (...given) => transferItems(this.steps, ...given);
    readonly moveItems: Model["moveItems"] = (...given) => this.itemCommands.moveItems(...given);
    readonly resolveConflict: Model["resolveConflict"] = (...given) => this.itemCommands.resolveConflict(...given);

    readonly arrangeAisles: Model["arrangeAisles"] = (...given) => this.shopCommands.arrangeAisles(...given);
    readonly endTrip: Model["endTrip"] = (...given) => this.shopCommands.endTrip(...given);
    readonly addShop: Model["addShop"] = (...given) => this.shopCommands.addShop(...given);
    readonly renameShop: Model["renameShop"] = (...given) => this.shopCommands.renameShop(...given);
    readonly removeShop: Model["removeShop"] = (...given) => this.shopCommands.removeShop(...given);
    readonly chooseShop: Model["chooseShop"] = (...given) => this.shopCommands.chooseShop(...given);

    readonly link: Model["link"] = (...given) => this.memberCommands.link(...given);
    readonly noteSent: Model["noteSent"] = (...given) => this.memberCommands.noteSent(...given);
    readonly shareAlike: Model["shareAlike"] = (...given) => this.memberCommands.shareAlike(...given);
    readonly revokeInvitation: Model["revokeInvitation"] = (...given) => this.memberCommands.revokeInvitation(...given);
    readonly setRole: Model["setRole"] = (...given) => this.memberCommands.setRole(...given);
    readonly removeMember: Model["removeMember"] = (...given) => this.memberCommands.removeMember(...given);
    readonly leave: Model["leave"] = (...given) => this.memberCommands.leave(...given);
    readonly join: Model["join"] = (...given) => this.memberCommands.join(...given);
    readonly shareWithAnyone: Model["shareWithAnyone"] = (...given) => this.memberCommands.shareWithAnyone(...given);
    readonly revokeLink: Model["revokeLink"] = (...given) => this.memberCommands.revokeLink(...given);
    readonly joinByLink: Model["joinByLink"] = (...given) => this.memberCommands.joinByLink(...given);
    readonly history: Model["history"] = (...given) => this.memberCommands.history(...given);

    undo(): Promise<boolean> {
        return this.steps.undo();
    }

    redo(): Promise<boolean> {
        return this.steps.redo();
    }

    // Products, suggestions and photos

    readonly products: Model["products"] = (list) => this.replica.library.products(list).all;
    readonly editProduct: Model["editProduct"] = (...given) => this.productCommands.editProduct(...given);
    readonly forgetProduct: Model["forgetProduct"] = (...given) => this.productCommands.forgetProduct(...given);
    readonly setForgotten: Model["setForgotten"] = (...given) => this.productCommands.setForgotten(...given);
    readonly suggest: Model["suggest"] = (...given) => suggestions.suggest(this.replica.library, ...given);
    readonly usual: Model["usual"] = (list) => suggestions.usual(this.replica.library, list, today());
    readonly categoryOf: Model["categoryOf"] = (list, name) => suggestions.categoriser(this.replica.library, list)(name);
    readonly categories: Model["categories"] = (list) => suggestions.categories(this.replica.library, list);
    readonly keepPhoto: Model["keepPhoto"] = (jpeg) => track("writing", this.steps.keepPhoto(jpeg));
    readonly photo: Model["photo"] = (id) => this.replica.photos.get(id);

    ask<Answer>(method: string, path: string, body?: object): Promise<Answer> {
        return this.gateway.json(method, path, body);
    }

    async renewSession(): Promise<void> {
        await this.gateway.token((await this.gateway.load()).accessToken);
        if (!this.account.signedIn) this.syncer.signedIn();
    }

    // Sync and storage

    async syncNow(): Promise<void> {
        this.syncer.syncNow();
    }

    setPolicy(policy: SyncPolicy): Promise<void> {
        return this.syncer.setPolicy(policy);
    }

    dismissSetAside(): Promise<void> {
        return this.syncer.forgetSetAside();
    }

    dismissReturned(): Promise<void> {
        return this.replica.write(async ({ device }) => void (device.returned = device.returnedSince = 0));
    }

    /** Once there is data worth keeping, the browser is asked one time not to delete it. */
    private askToPersist(): void {
        if (this.storage.get().persistent === false && !this.hasAsked) void this.requestPersistence();
    }

    async requestPersistence(): Promise<boolean> {
        this.hasAsked = true;
        const isGranted = await navigator.storage?.persist?.() ?? false;
        await this.measureStorage();
        return isGranted;
    }

    private async measureStorage(): Promise<void> {
        const { storage } = navigator;
        const [persistent, estimate] = await Promise.all([storage?.persisted?.() ?? null, storage?.estimate?.() ?? null]).catch(() => [null, null]);
        const cell = this.replica.storage;
        cell.set({ ...cell.get(), persistent, usedBytes: estimate?.usage ?? null, quotaBytes: estimate?.quota ?? null });
    }
}
