// The rows of one list. They are made when they are first asked for. After a change only those for
// the same things are made again, and a row that has not changed stays the same object.
import { traitsOf } from "../core/kinds";
import { type Row, rules, type Wish } from "../core/rules";
import { hasAmount, learnThings, thingOf } from "../core/things";
import { type Entries, itemOf } from "./commands/rowItems";
import type { ID, Item, Kind } from "./types";
import { wishOf } from "./storage/wishes";

/** The wishes for one thing, and the rows that the rules made of them, as JSON by their ids. */
interface Group {
    wishes: Map<ID, Wish>;
    rows?: ReadonlyMap<ID, string>;
}

export class ListRows {
    private readonly wishes = new Map<ID, Wish>();
    private readonly groups = new Map<string, Group>();
    /** The row of each wish. */
    private readonly items = new Map<ID, Item>();
    private readonly changed = new Set<ID>();
    private inOrder: { items: readonly Item[]; wishes: readonly Wish[] } | null = null;
    private day = "";
    private kind?: Kind | null;

    constructor(private readonly entries: Entries, private readonly compare: (left: ID, right: ID) => number) {}

    /** Notes that an entry is new or gone, or that something about it has changed. */
    touch(id: ID): void {
        this.changed.add(id);
    }

    /** Has to be called before the rows are read. `me` is the name of this person. */
    update(today: string, me: string, kind?: Kind | null): this {
        const things = this.regroup();
        if (today !== this.day) for (const [thing, { rows }] of this.groups) if (rows) things.add(thing);
        if (kind !== this.kind) for (const thing of this.groups.keys()) things.add(thing);
        [this.day, this.kind] = [today, kind];
        if (things.size > 0) this.remake(things, me);
        this.changed.clear();
        return this;
    }

    /** The row that has a wish. */
    of(wish: ID): Item | undefined {
        return this.items.get(wish);
    }

    /** The wishes for these things, in their order. */
    for(things: readonly string[]): Wish[] {
        return things.flatMap((thing) => [...this.groups.get(thing)?.wishes.values() ?? []]).sort((left, right) => this.compare(left.id, right.id));
    }

    /** Saves sorting where the order does not matter. */
    forEach(body: (item: Item) => void): void {
        this.items.forEach((item, id) => item.id === id && body(item));
    }

    /** A row stands where its first wish does. */
    get all(): { items: readonly Item[]; wishes: readonly Wish[] } {
        if (this.inOrder) return this.inOrder;
        const [items, wishes] = [[] as Item[], [] as Wish[]];
        for (const id of this.entries.ordered) {
            const item = this.items.get(id)!;
            if (item.id === id) items.push(item);
            wishes.push(item.id === id ? item.wishes[0].wish : this.wishes.get(id)!);
        }
        return this.inOrder = { items, wishes };
    }

    /** Reads the changed entries, and returns the things that they were and are for. */
    private regroup(): Set<string> {
        const things = new Set<string>();
        const read: Wish[] = [];
        for (const id of this.changed) {
            const [before, view] = [this.items.get(id), this.entries.entry(id)];
            if (view) read.push(wishOf(id, view));
            if (!before) continue;
            things.add(before.thing);
            this.groups.get(before.thing)!.wishes.delete(id);
            this.wishes.delete(id);
            this.items.delete(id);
        }
        learnThings(read);
        for (const wish of read) {
            const thing = thingOf(wish.name);
            const group = this.groups.get(thing) ?? { wishes: new Map() };
            this.groups.set(thing, group);
            group.wishes.set(wish.id, wish);
            this.wishes.set(wish.id, wish);
            things.add(thing);
        }
        return things;
    }

    private remake(things: ReadonlySet<string>, me: string): void {
        this.inOrder = null;
        const asked: Wish[][] = [];
        for (const thing of things) {
            const wishes = this.for([thing]);
            const [first] = wishes;
            if (!first) this.groups.delete(thing);
            else if (wishes.length > 1 || this.needsRules(first)) asked.push(wishes);
            else {
                const wasOwnRow = !this.groups.get(thing)!.rows && this.items.has(first.id);
                if (!wasOwnRow) this.items.set(first.id, itemOf(first, thing, wishes, this.entries, me));
                this.groups.get(thing)!.rows = undefined;
            }
        }
        if (asked.length > 0) this.keep(rules.rows(asked.flat(), this.day, this.kind), me);
    }

    /** Whether the row of a single wish says something else than the wish. */
    private needsRules({ name, series, progress, rule, turns, guessed }: Wish): boolean {
        const hidesAisle = guessed && traitsOf({ kind: this.kind }).sections;
        return Boolean(series || progress || rule || turns || hidesAisle || hasAmount(name));
    }

    private keep(rows: readonly Row[], me: string): void {
        const made = new Map<string, Map<ID, string>>();
        for (const row of rows) {
            const wishes = row.wishes.map((id) => this.wishes.get(id)!);
            const [thing, json] = [thingOf(wishes[0].name), JSON.stringify(row)];
            made.set(thing, (made.get(thing) ?? new Map()).set(row.id, json));
            if (this.groups.get(thing)!.rows?.get(row.id) === json && !row.wishes.some((id) => this.changed.has(id))) continue;
            const item = itemOf(row, thing, wishes, this.entries, me);
            for (const id of row.wishes) this.items.set(id, item);
        }
        for (const [thing, rows] of made) this.groups.get(thing)!.rows = rows;
    }
}
