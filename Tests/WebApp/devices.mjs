// Two devices of one person, with the app's real commands and replica over a database in memory.
// In place of a server they exchange their operations through an array.
import "./withPage.mjs";
import "./withRules.mjs";
import { today } from "../../Services/WebApp/src/core/dates";
import { joinDeltas } from "../../Services/WebApp/src/core/listModule";
import { rules } from "../../Services/WebApp/src/core/rules";
import { PersonalModel } from "../../Services/WebApp/src/model/personalModel";
import { MemoryDatabase } from "../../Services/WebApp/src/model/storage/database";
import { Replica } from "../../Services/WebApp/src/model/storage/replica";
import { randomReplica } from "../../Services/WebApp/src/model/storage/replicaWriter";
import { finishSync } from "../../Services/WebApp/src/model/sync/finishSync";
import { patchOf } from "../../Services/WebApp/src/ui/list/editor/itemDraft";

const [user, shelf] = ["a".repeat(32), `${"c".repeat(28)}5e1f`];

// Each edit is later than the one before, however fast the test runs.
let now = Date.now();
Date.now = () => now += 1;

class Device {
    /** The id of the list that the other methods act on. */
    list = "";
    /** The lists of which it gets no news. */
    withheld = [];
    #received = new Set();

    constructor(replica, log) {
        Object.assign(this, { replica, log, model: new PersonalModel(replica, {}, null) });
    }

    static async open(log) {
        const database = new MemoryDatabase();
        const row = { one: 1, user, username: "anna", shelf, replica: randomReplica(user), stamp: 0n, clockOffset: 0, revision: 0, sequence: 0 };
        await database.run("readwrite", (transaction) => transaction.put("device", row));
        return new Device(await Replica.open(database), log);
    }

    row = (name) => this.model.peek(this.list).items.find((item) => item.name === name);
    add = (...lines) => this.model.addItems(this.list, lines.map((line) => rules.line(line, today())));
    /** Saves the item's editor with this text in its fields. */
    edit = (name, typed) => this.model.editItem(this.list, this.row(name).id, patchOf(this.row(name), { ...typed, wasOpen: true }));
    pressPlus = (name) => this.model.step(this.list, this.row(name).id, 1);
    tick = (name) => this.model.setChecked(this.list, [this.row(name).id], true);
    remove = (name) => this.model.removeItems(this.list, [this.row(name).id]);
    takeOffRecipe = () =>
        this.model.takeOffRecipe(this.list, this.model.peek(this.list).wishes.flatMap(({ id, recipe }) => recipe ? id : []));
    takeOne = (name) => this.model.take(this.list, this.row(name).id, 1);

    /** Answers the row's conflict with its "standing" or its "other" value. */
    resolve(name, side) {
        const [conflict] = this.row(name).conflicts;
        return this.model.resolveConflict(this.list, conflict, conflict[side]);
    }

    /** Opens the same database again, as a new page would. */
    async reload() {
        this.replica = await Replica.open(this.replica.database);
        this.model = new PersonalModel(this.replica, {}, null);
    }

    /** As with a server's answer, the others' edits are joined while this device's are still in the outbox. */
    exchange() {
        return this.replica.write(async (writer) => {
            const missing = this.log.filter((operation) => !this.#received.has(operation) && !this.withheld.includes(operation.document));
            for (const id of new Set(missing.map(({ document }) => document))) {
                const deltas = missing.filter(({ document }) => document === id).map(({ delta }) => delta);
                await writer.join(id, joinDeltas(deltas));
            }
            const sent = await writer.transaction.all("operation");
            for (const operation of sent) writer.deleteOperations([operation]);
            for (const operation of [...missing, ...sent]) this.#received.add(operation);
            this.log.push(...sent);
            const answered = [...new Set(sent.map(({ document }) => document))];
            for (const id of answered) (await writer.open(id)).acknowledged = (await writer.row(id)).context;
            await finishSync(writer, answered);
        });
    }
}

export const oneDevice = () => Device.open([]);

/** Syncs the devices in this order, until each has everything. */
export async function sync(...devices) {
    const [{ log }] = devices;
    const isWaiting = ({ replica: { library } }) => library.ids.some((id) => library.hasPending(id));
    for (let before = -1; before < log.length || devices.some(isWaiting);) {
        before = log.length;
        for (const device of devices) await device.exchange();
    }
}

/** Both have a list with these lines. Nothing more reaches the other one until `sync`. */
export async function twoDevices(...lines) {
    const log = [];
    const [laptop, phone] = [await Device.open(log), await Device.open(log)];
    laptop.list = phone.list = await laptop.model.createList("Groceries");
    for (const line of lines) await laptop.add(line);
    await sync(laptop, phone);
    return [laptop, phone];
}
