// The app's calls for groceries, and its suggestions. Tests/ItemRules has what the catalogue recognises.
import assert from "node:assert/strict";
import test from "node:test";
import { Catalogue } from "../../Services/WebApp/src/groceries/catalogue";
import * as habits from "../../Services/WebApp/src/model/habits";
import "./withRules.mjs";

const [en, pt, de, ar] = ["en", "pt", "de", "ar"].map((language) => new Catalogue(language));
const categoryFor = (catalogue, items, name, own) => catalogue.categoriser(items)(name, own);
const items = (...pairs) => pairs.map(([name, category = null]) => ({ name, category }));

test("each language has its pictures and aisles", () => {
    const found = [[en, "apple"], [pt, "maçã"], [de, "Apfel"], [ar, "تفاحة"]]
        .map(([catalogue, name]) => catalogue.find(name).picture + catalogue.aisles[catalogue.find(name).aisle]);
    assert.deepEqual(found, ["🍎Fruit & vegetables", "🍎Fruta e legumes", "🍎Obst & Gemüse", "🍎فواكه وخضروات"]);
    assert.deepEqual(en.goods(["passport", "", "\ud83c", "figs"]).map((good) => good?.picture), [undefined, undefined, undefined, ""]);
});

test("suggestions come from rows as any release stored them, then from the catalogue", () => {
    const row = { name: "açúcar", shown: "Açúcar", category: "Despensa", count: 2, at: 1, lists: [] };
    const replica = { habits: new Map([[row.name, row]]), library: { items: () => items(["banana"]) } };
    const suggest = (typed) => habits.suggest(replica, "list", typed, 1).map(({ name, category }) => [name, category]);
    for (const typed of ["açú", "ACU"]) assert.deepEqual(suggest(typed), [["Açúcar", "Despensa"]]);
    assert.deepEqual(suggest("tom"), [["Tomatoes", "Fruit & vegetables"]]);
    assert.deepEqual(suggest("banan"), []);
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
    assert.equal(categoryFor(en, shared, "bread", null), "Bread & pastries");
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
