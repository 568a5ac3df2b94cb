import ItemRules
import ListCRDT
import PlainText
import Testing

@Suite("What a list remembers of its products")
struct ProductTests {
    private static let photo = Identifier(high: 7, low: 7)
    private static let shop = ShopSet([EntryID(high: 3, low: 3)])

    /// Has bought 500 g of coffee with all its details, put it away, and given the product a note.
    private static func afterCoffee() -> Phone {
        var anna = Phone(1)
        anna.add("500 g coffee", category: "Drinks")
        anna.act(
            .change(details: [
                .set(.note, .string("beans")), .set(.shops, .string(shop?.text ?? "")),
                .set(.photo, .string(photo.hex)),
            ]))
        anna.buyAll()
        anna.remember { $0.change("coffee") { $0.details.note = "beans" } }
        return anna
    }

    @Test("A bare name brings all back on another device, and a new amount all but the old one")
    func recalled() {
        for (typed, shown) in [("Coffee", "500 g coffee"), ("1 kg coffee", "1 kg coffee")] {
            var ben = Phone(2)
            ben.hear(Self.afterCoffee())
            ben.add(typed)
            let details = ben.rows[0].details
            #expect(ben.shown == [shown] && details.note == "beans" && details.category == "Drinks")
            #expect(details.shops == Self.shop && details.photo == Self.photo)
            ben.add("250 g coffee")
            #expect(ben.rows.count == 1)
        }
    }

    @Test("Two who add it again count once, also if one still sees it ticked")
    func twins() {
        var (anna, ben) = (Phone(1), Phone(2))
        anna.add("6 eggs")
        anna.tick()
        meet(&anna, &ben)
        anna.act(.remove)
        for _ in 1...2 {
            anna.add("eggs")
            ben.add("eggs")
            meet(&anna, &ben)
            #expect(anna.shown == ["6 eggs"] && ben.shown == anna.shown)
            anna.buyAll()
            meet(&anna, &ben)
        }
        #expect(anna.names == ["eggs"] && anna.products.named("egg")?.uses == 3)
    }

    @Test("No typo, preparation, sum or spoonful is learnt")
    func notLearnt() {
        var anna = Phone(1)
        anna.add("cofee")
        anna.act(.remove)
        anna.add("salt, to taste\n2 tbsp butter\n2 onions, chopped\n3 onions")
        anna.buyAll()
        #expect(anna.names == ["butter", "onions", "salt"])
        anna.add("salt\nbutter\nonions")
        #expect(anna.shown == ["salt", "butter", "2 onions"])
    }

    @Test("What is taken off an item stays off. What a row only lacks is kept")
    func removed() {
        var anna = Self.afterCoffee()
        anna.edit(EntryID(high: 9, low: 9), ItemDraft(name: "coffee").changes)
        anna.buyAll()
        anna.add("coffee")
        #expect(anna.shown == ["500 g coffee"] && anna.rows[0].details.note == "beans")
        let none = [Field.note, .shops, .photo, .category].map { FieldChange.set($0, .null) }
        anna.act(.change(amount: .typed(Amount(0, nil)), details: none))
        anna.buyAll()
        let drafts = Aisles.sorting([ItemDraft(name: "coffee")], beside: [], knowing: anna.products)
        anna.add("coffee")
        #expect(drafts[0].category == nil && anna.rows[0].details == ItemDraft(name: "coffee"))
    }

    @Test(
        "An edit of a product outlasts the item that was listed, whether cleared or replaced",
        arguments: [true, false])
    func edited(isCleared: Bool) {
        var anna = Self.afterCoffee()
        anna.add("1 kg coffee")
        anna.act(.change(details: [.set(.note, .string("for the party"))]))
        anna.tick()
        var products = anna.products
        let new = ItemDraft(name: "coffee", target: 250, unit: "g", note: "decaf")
        let following = products.edit("coffee", to: new, listed: anna.wishes)
        anna.apply(following + products.edits)
        if isCleared { anna.act(.remove) }
        anna.add("coffee")
        #expect(anna.shown == ["250 g coffee"] && anna.rows[0].details.note == "decaf")
        anna.act(.change(amount: .typed(Amount(750, "g"))))
        anna.buyAll()
        #expect(anna.products.named("coffee")?.details.target == 750)
    }

    @Test("Concurrent amounts end at one of them, with its unit")
    func amounts() {
        var (anna, ben) = (Phone(1), Phone(2, now: 9_000))
        anna.add("2 kg apples")
        ben.add("6 apples")
        anna.buyAll()
        ben.buyAll()
        meet(&anna, &ben)
        anna.add("apples")
        #expect(anna.shown == ["6 apples"] && anna.products.all.count == 1)
    }

    @Test("Merged names lead to one product, also renamed back, and are forgotten together")
    func merged() {
        var anna = Self.afterCoffee()
        anna.add("cofee\nkofi")
        anna.buyAll()
        anna.remember { $0.rename("kofi", to: "cofee") }
        anna.remember { $0.rename("cofee", to: "coffee") }
        #expect(anna.names == ["coffee"] && anna.products.named("kofi")?.uses == 3)
        anna.add("cofee")
        #expect(anna.shown == ["cofee"] && anna.rows[0].details.note == "beans")
        anna.buyAll()
        anna.remember { $0.rename("coffee", to: "Kofi") }
        #expect(anna.names == ["Kofi"] && anna.products.named("coffee")?.uses == 4)
        anna.remember { $0.forget("cofee") }
        #expect(anna.products.named("cofee") == nil && anna.products.named("coffee")?.uses == 4)
        anna.remember { $0.forget("Kofi") }
        #expect(!anna.document.entries.keys.contains { $0.collection == .products })
    }

    @Test("Listed wishes follow a new name, so that adding it does not ask for them twice")
    func followed() {
        var anna = Phone(1)
        anna.add("2 onions")
        anna.buyAll()
        anna.add("onions\n1 onion, chopped")
        var products = anna.products
        let edits = products.rename("onion", to: "shallots", listed: anna.wishes, by: anna.hand)
        anna.apply(edits + products.edits)
        anna.add("shallots")
        #expect(anna.shown == ["2 shallots", "1 onion, chopped"])
    }

    @Test("Two who add a shop of one name make one, and a renamed one keeps its place")
    func shopIDs() {
        let first = [ShopView]().id(forNew: "Lidl")
        #expect([ShopView]().id(forNew: " lidl ") == first)
        #expect([ShopView]().id(forNew: "Aldi") != first)
        #expect([ShopView(id: first, name: "Aldi", aisles: [])].id(forNew: "Lidl") != first)
    }

    @Test("Two who merge in opposite directions lose neither")
    func circle() {
        var (anna, ben) = (Phone(1), Phone(2))
        anna.add("tea\nchai")
        anna.buyAll()
        meet(&anna, &ben)
        anna.remember { $0.rename("tea", to: "chai") }
        ben.remember { $0.rename("chai", to: "tea") }
        meet(&anna, &ben)
        #expect(anna.names == ["chai", "tea"])
    }

    @Test("Entries whose names have become the same thing are read as one")
    func grouped() {
        var anna = Phone(1)
        for (number, name) in ["banana", "Bananas"].enumerated() {
            anna.edit(
                EntryID(high: 1, low: UInt64(number)),
                [.set(.name, .string(name)), .set(.uses, .int(.max))], in: .products)
        }
        anna.add("banana")
        anna.buyAll()
        #expect(anna.products.all.map(\.entries.count) == [1])
    }

    @Test("A full list forgets the least used")
    func bounded() {
        var anna = Phone(1)
        anna.remember { products in
            for number in 1...Products.countMax + 5 {
                var product = Product(name: "thing \(number)")
                product.uses = number == 7 ? 1 : 2
                products.adopt(product)
            }
        }
        anna.add("tea")
        anna.buyAll()
        #expect(anna.products.all.count == Products.countMax)
        #expect(anna.products.named("tea") != nil && anna.products.named("thing 7") == nil)
    }

    @Test("An undo takes back what was learnt, and leaves what another has changed since")
    func undone() throws {
        var anna = Self.afterCoffee()
        let learnt = try #require(anna.products.named("coffee"))
        #expect(Product.undoing(before: nil, after: learnt, now: learnt).map(\.changes) == [nil])
        anna.remember { $0.change("coffee") { $0.details.note = "ground" } }
        anna.apply(Product.undoing(before: nil, after: learnt, now: anna.products.named("coffee")))
        let left = try #require(anna.products.named("coffee"))
        #expect(left.uses == 0 && left.details == ItemDraft(name: "coffee", note: "ground"))
    }
}

extension Phone {
    fileprivate var names: [String] { products.all.map(\.product.details.name).sorted() }

    fileprivate mutating func buyAll() {
        while let open = rows.firstIndex(where: { $0.state == .open }) { tick(open) }
        while !rows.isEmpty { act(.remove) }
    }
}
