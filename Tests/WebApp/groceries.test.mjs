// The app's calls for groceries, and its suggestions. Tests/ItemRules has what the catalogue recognises.
import assert from "node:assert/strict";
import test from "node:test";
import { Catalogue } from "../../Services/WebApp/src/groceries/catalogue";
import { thingOf } from "../../Services/WebApp/src/core/things";
import { ListProducts } from "../../Services/WebApp/src/model/products/listProducts";
import * as suggestions from "../../Services/WebApp/src/model/products/suggestions";
import { useLanguages } from "./withPacks.mjs";
import "./withRules.mjs";

useLanguages("en", "pt", "de", "ar");
const [en, pt, de, ar] = ["en", "pt", "de", "ar"].map((language) => new Catalogue(language));
function categoryFor(catalogue, items, name, own) {
    useLanguages(catalogue.language, "en", "pt", "de", "ar");
    const [category] = catalogue.categories([name], items, null, { products: [null], elsewhere: [own] });
    useLanguages("en", "pt", "de", "ar");
    return category;
}
const items = (...pairs) => pairs.map(([name, category = null]) => ({ name, category }));

test("each language has its pictures and aisles", () => {
    const found = [[en, "apple"], [pt, "maçã"], [de, "Apfel"], [ar, "تفاحة"]]
        .map(([catalogue, name]) => catalogue.find(name).picture + catalogue.aisles[catalogue.find(name).aisle]);
    assert.deepEqual(found, ["🍎Fruit & vegetables", "🍎Fruta e legumes", "🍎Obst & Gemüse", "🍎فواكه وخضروات"]);
    assert.deepEqual(en.goods(["passport", "", "\ud83c", "figs"]).map((good) => good?.picture), [undefined, undefined, undefined, ""]);
});

/** Lists by name, each with its items and its products' names, categories and uses. */
function libraryOf(lists) {
    const made = Object.fromEntries(Object.entries(lists).map(([id, { names = [], products = [] }]) => [id, {
        items: items(...names.map((name) => [name])).map((item) => ({ ...item, thing: thingOf(item.name), updatedMilliseconds: 0, wishes: [{ wish: item }] })),
        products: new ListProducts(products.map((values, index) => [String(index).padStart(32, "0"), {
            fields: { registers: new Map([1, 3, 66, 67, 68].map((field, place) => [field, { value: values[place] ?? null }])) },
        }])),
    }]));
    const all = Object.keys(lists).map((id) => ({ id }));
    const itemsOf = (id) => made[id].items;
    const products = (id) => made[id].products;
    return { lists: { get: () => all }, items: itemsOf, wishes: itemsOf, products, mayEdit: () => true, settings: () => ({}) };
}

test("suggestions come from products, also of other lists, then from the catalogue", () => {
    const library = libraryOf({ list: { names: ["banana"] }, other: { products: [["Açúcar", "Despensa", 2], ["Açúcr", null, 9, null, true]] } });
    const suggest = (typed) => suggestions.suggest(library, "list", typed, 1).map(({ name, category }) => [name, category]);
    for (const typed of ["açú", "ACU"]) assert.deepEqual(suggest(typed), [["Açúcar", "Despensa"]]);
    assert.deepEqual(suggest("tom"), [["Tomatoes", "Fruit & vegetables"]]);
    assert.deepEqual(suggest("banan"), []);
});

test("all of the last trip is offered again, however rare, and a recipe's line only by its bare name", () => {
    const often = Array.from({ length: 80 }, (_, number) => [`thing ${number}`, null, 50, "2026-03-01"]);
    const library = libraryOf({ list: { names: ["salt, to taste"], products: [...often, ["capers", null, 1, "2026-03-08"]] } });
    assert.deepEqual(suggestions.usual(library, "list", "2026-03-15").filter(({ isRecent }) => isRecent).map(({ name }) => name), ["capers"]);
    const [salt] = suggestions.usual(libraryOf({ list: { names: ["salt, to taste"] } }), "list", "2026-03-15");
    assert.deepEqual([salt.name, salt.uses], ["salt", 0]);
});

test("a new item gets its aisle, unless the person has a word of their own for it or wants none", () => {
    assert.equal(categoryFor(en, [], "2% milk", null), "Dairy & eggs");
    assert.equal(categoryFor(en, [], "milk", "Fridge"), "Fridge");
    assert.equal(categoryFor(en, [], "milk", ""), null);
    assert.equal(categoryFor(en, [], "milk", "Drinks"), "Drinks");
    assert.equal(categoryFor(en, [], "passport", null), null);
});

test("a list has one heading for an aisle, in whichever language it came first", () => {
    const shared = items(["Milch", "Milchprodukte & Eier"], ["Äpfel", "Obst & Gemüse"]);
    assert.equal(categoryFor(en, shared, "yoghurt", null), "Milchprodukte & Eier");
    assert.equal(categoryFor(en, shared, "bread", null), "Brot & Gebäck");
    assert.equal(en.translate("Brot & Gebäck"), "Bread & pastries");
    assert.equal(categoryFor(en, items(["bread", "Bakery"]), "rolls", null), "Bakery");
    assert.equal(categoryFor(de, [], "Milch", "Dairy & eggs"), "Milchprodukte & Eier");
});

test("lists that are not for shopping, or are sorted in another way, are left alone", () => {
    const packing = items(["passport"], ["charger"], ["toothbrush"], ["socks"], ["tickets"]);
    assert.equal(en.isShopping(packing), false);
    assert.equal(categoryFor(en, packing, "sunscreen", null), null);
    assert.equal(en.isShopping(items(["kombucha"], ["something odd"])), true);
    assert.equal(categoryFor(en, items(["milk", "Monday"], ["bread", "Tuesday"]), "eggs", null), null);
});

test("categories are in the order of a shop, and unknown ones behind them by name", () => {
    assert.deepEqual(["Zoo", "Drinks", "Attic", "Fruit & vegetables"].sort(en.inShop((a, b) => (a < b ? -1 : 1))),
        ["Fruit & vegetables", "Drinks", "Attic", "Zoo"]);
});
