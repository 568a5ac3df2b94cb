// Asks the rules about groceries and aisles (Shared/Manual/reference/catalogue.md), and remembers the answers.
import { traitsOf, type Kind } from "../core/kinds";
import { call, type Wish } from "../core/rules";
import { createStore } from "../store";
import { packs } from "./packs";

export interface Good {
    name: string;
    /** An emoji; empty if none fits. */
    picture: string;
    aisle: number;
    language: string;
    /** The same in all languages. Only if the name says no more: "milk", but not "milk for the cat". */
    key?: string;
}

interface Listed {
    name: string;
    category: string | null;
    checked?: boolean;
    wishes?: readonly { wish: { language?: string } }[];
}

export type GuessingWish = Pick<Wish, "id" | "name" | "category" | "guessed" | "language">;

/** A category is empty if there is to be none, and null if nobody has said. */
interface KnownCategories {
    products: readonly (string | null)[];
    elsewhere: readonly (string | null)[];
}

const tagOf = ({ wishes }: Listed): string => wishes?.[0].wish.language ?? "";

const capital = (name: string) => name.slice(0, 1).toUpperCase() + name.slice(1);

/** The catalogue for a reader of one language, who also sees English and the loaded ones. It may be made before the rules are loaded. */
export class Catalogue {
    /** The goods that names mean; null where that is not certain. */
    readonly goods = this.remembering<Good | null>("goods");
    /** The same for names that differ only by case, accents and number. */
    readonly keys = this.remembering<string>("keys");
    private readonly named = this.remembering<{ aisle?: number; headingIn?: string }>("named");
    private readonly byTag = new Map<string, Catalogue["goods"]>();
    private readonly last = new Map<string, { request: string; answer: unknown }>();

    constructor(readonly language: string) {}

    /** The headings of the aisles, in the usual order of a shop. */
    get aisles(): readonly string[] {
        return this.ask<{ headings: string[] }>("aisles").headings;
    }

    /** The names of the commonest goods. */
    get common(): string[] {
        return this.ask<string[]>("common").map(capital);
    }

    find(name: string): Good | null {
        return this.goods([name])[0];
    }

    /** Asks the item's own language first: French "raisins" are grapes. */
    findListed(item: Listed): Good | null {
        const tag = tagOf(item);
        if (!this.byTag.has(tag)) this.byTag.set(tag, this.remembering("goods", tag));
        return this.byTag.get(tag)!([item.name])[0];
    }

    /** The name of an open item that is the same good in another language. */
    listedAs(name: string, items: readonly Listed[]): string | undefined {
        const good = packs.loaded.size > 0 ? this.find(name) : null;
        return good?.key && items.find((item) => {
            const other = item.checked ? null : this.findListed(item);
            return other && other.key === good.key && other.language !== good.language;
        })?.name;
    }

    /** Has the languages of a list's items and headings downloaded. */
    requestLanguages(items: readonly Listed[]): void {
        const headings = this.named([...new Set(items.flatMap(({ category }) => category ?? []))]);
        new Set([...items.map(tagOf), ...headings.map(({ headingIn }) => headingIn ?? "")]).forEach((code) => packs.request(code));
    }

    key(name: string): string {
        return this.keys([name])[0];
    }

    /** The aisle that a category names, in any language; null if it names none. */
    aisleNamed(category: string): number | null {
        return this.named([category])[0].aisle ?? null;
    }

    /** Whether a category is called as the catalogue calls it, in any language. */
    isHeading(category: string): boolean {
        return this.named([category])[0].headingIn !== undefined;
    }

    /** A heading of the catalogue in the reader's language, and any other category as it is. */
    translate(category: string): string {
        return this.isHeading(category) ? this.aisles[this.aisleNamed(category)!] : category;
    }

    /** Sorts by the order of the shop. Categories that it does not have come behind, by `compare`. */
    inShop(compare: (a: string, b: string) => number): (a: string, b: string) => number {
        const place = (category: string) => this.aisleNamed(category) ?? Infinity;
        return (a, b) => (place(a) === place(b) ? compare(a, b) : place(a) - place(b));
    }

    /** Names with a word that begins as typed, the best first. */
    suggest(text: string): string[] {
        return this.ask<string[]>("suggestions", { text }).map(capital);
    }

    /** Whether the items are groceries. Only a list without a kind leaves that to a guess. */
    isShopping(items: readonly Listed[], kind?: Kind | null): boolean {
        if (kind) return traitsOf({ kind }).pictures;
        return this.ask("shopping", { items: items.slice(-this.latestMax).map(({ name, category }) => ({ name, category })) });
    }

    /** The categories that adding these names gives them. `known` has, for each, that of its product and that on other lists. */
    categories(names: readonly string[], wishes: readonly GuessingWish[], kind: Kind | null, known: KnownCategories): (string | null)[] {
        return this.ask("categories", { names, wishes, kind, ...known });
    }

    /** As `Aisles.latestMax`. */
    get latestMax(): number {
        return this.ask<{ latestMax: number }>("aisles").latestMax;
    }

    private call<Answer>(name: string, members: object): Answer {
        return call(name, { ...members, language: this.language, others: [...packs.loaded.keys()].sort() });
    }

    /** Does not ask the same twice in a row. */
    private ask<Answer>(name: string, members: object = {}): Answer {
        const request = JSON.stringify(members);
        if (this.last.get(name)?.request !== request) this.last.set(name, { request, answer: this.call(name, members) });
        return this.last.get(name)!.answer as Answer;
    }

    /** Asks in one call about those names that are new. */
    private remembering<Answer>(question: string, tag?: string): (names: readonly string[]) => Answer[] {
        const known = new Map<string, Answer>();
        return (all) => {
            const names = all.filter((name) => !known.has(name));
            if (names.length > 0) this.call<Answer[]>(question, { names, tag }).forEach((answer, index) => known.set(names[index], answer));
            return all.map((name) => known.get(name) as Answer);
        };
    }
}

/** The catalogue in the person's language, which `followLanguage` sets before any list is shown. */
export const groceries = createStore(new Catalogue("en"));
