import ItemRules
import ListCRDT
import ListCommands
import PlainText
import TestSupport
import Testing
import TextReading

@Suite("Cooking from recipes, and shopping for them")
struct RecipeTests {
    private static let lines: [(name: String, unit: String, most: Int64)] = [
        ("eggs", "", 9), ("onions", "", 3), ("lemons", "", 2), ("flour", "g", 500),
        ("milk", "ml", 750), ("butter", "g", 250),
    ]

    func phone(_ number: UInt64 = 1, _ kind: String = "shopping") -> Phone {
        var phone = Phone(number)
        phone.run(.changeSettings([.text(.kind, kind)]))
        return phone
    }

    func recipe(_ text: String, id: UInt64 = 1) -> Recipe {
        var recipe = RecipeText(Text(text)).recipe
        recipe.id = Identifier(high: 9, low: id)
        return recipe
    }

    func shop(for recipe: Recipe, servings: Int64, on phone: inout Phone) {
        let drafts = PastedItems(recipe, servings: servings, for: .shopping).drafts
        phone.run(.add(NewItems(.drafts(drafts))))
    }

    func takeOff(_ id: Identifier?, on phone: inout Phone) {
        let rows = phone.rows.compactMap { row in
            ItemRow(seen: row.wishes.filter { $0.draft.recipeID == id })
        }
        phone.run(.takeOffRecipe(rows.map(ShownRow.init)))
    }

    @Test("A recipe keeps two lines of one thing, and the shop gets one row")
    func twoLines() {
        let text = "200 g butter, softened\n1 egg\n20 g butter, melted\n1 egg"
        var kept = phone(1, "recipe")
        kept.run(.add(NewItems(text: Text(text))))
        #expect(kept.rows.map(\.name) == ["butter, softened", "egg", "butter, melted", "egg"])
        var list = phone()
        shop(for: recipe(text), servings: 1, on: &list)
        #expect(list.shown == ["220 g butter", "2 egg"])
    }

    @Test("Recipes are added up, and then rounded up")
    func roundedUp() {
        let cake = recipe("Serves 8\n9 eggs\n1 onion, chopped\njuice of 1 lemon")
        var list = phone()
        shop(for: cake, servings: 6, on: &list)
        #expect(list.shown == ["7 eggs", "1 onion", "1 lemon"])
        shop(for: recipe("Serves 4\n1 onion, sliced", id: 2), servings: 1, on: &list)
        #expect(list.shown == ["7 eggs", "1 onion", "1 lemon"])
        #expect(
            cake.ingredients(for: 4).map { [$0.said.amount?.words ?? "", $0.said.name].phrase } == [
                "4½ eggs", "½ onion, chopped", "juice of ½ lemon",
            ])
    }

    @Test("A second amount in a line is scaled too, and a size is not")
    func secondAmount() {
        let text = "Serves 2\n2 eggs + 2 yolks\n3 tbsp butter or 2 tbsp oil\n2 steaks (8 oz)"
        let names = recipe(text).ingredients(for: 4).map(\.name)
        #expect(names == ["eggs + 4 yolks", "butter or 4 tbsp oil", "steaks (8 oz)"])
    }

    @Test("A measure in brackets is scaled, and halves of fruit are understood")
    func restated() {
        let cake = recipe("Serves 2\n½ cup butter (100 g)\njuice of a half lemon")
        let names = cake.ingredients(for: 4).map(\.name)
        #expect(names == ["butter (200 g)", "juice of 1 lemon"])
        var list = phone()
        shop(for: cake, servings: 4, on: &list)
        #expect(list.shown == ["1 cup butter", "1 lemon"])
    }

    @Test(
        "A scaled name agrees with its count, if only one word has to change",
        arguments: [
            ("1 large onion, chopped", 4, "2 large onions, chopped"), ("2 Eggs", 1, "1 Egg"),
            ("juice of 1 lemon", 4, "juice of 2 lemons"), ("1 tomato", 4, "2 tomatoes"),
            ("bones from 1 chicken", 6, "bones from 3 chicken"), ("2 cups peas", 1, "1 cup peas"),
            ("1 dip for carrot", 4, "2 dip for carrot"),
            ("2 eggs, plus 1 for brushing", 4, "4 eggs, plus 2 for brushing"),
        ] as [(String, Int64, String)])
    func plural(line: String, servings: Int64, expected: String) {
        let scaled = recipe("Serves 2\nIngredients\n- " + line).ingredients(for: servings)
        let shown = scaled.map { [$0.said.amount?.words ?? "", $0.said.name].phrase.string }
        #expect(shown == [expected])
    }

    @Test(
        "What a line needs is bought whole, however its amount is spelled",
        arguments: [
            ("2 tbsp oil, plus 2 tsp", "16 tsp oil"),
            ("whites of 3 leeks", "6 leeks"), ("pinch of salt", "2 pinches salt"),
            ("flour, 1,000 g", "2 kg flour"), ("2 eggs, plus 1 for brushing", "6 eggs"),
            ("2 and a half limes", "5 limes"), ("2 sausages a head", "8 sausages"),
            ("6 tbsp butter, melted, plus 2 tbsp softened", "16 tbsp butter"),
            ("feta, 2 x 200 g", "4 200 g feta"), ("beans: 2 x 400g tins", "4 tins beans (400g)"),
            ("one and a half cups stock", "3 cups stock"),
            ("1 bun per guest", "4 bun"), ("80 g rice/person", "320 g rice"),
            ("100 g Nudeln p. P.", "400 g Nudeln"), ("pro Person 1 Lachsfilet", "4 Lachsfilet"),
            ("anderthalb Gurken", "3 Gurken"),
            ("2 cups cake or bread flour", "4 cups cake or bread flour"),
        ])
    func wholeNeed(line: String, doubled: String) {
        let dish = recipe("Serves 2\nIngredients\n- " + line)
        let bought = PastedItems(dish, servings: 4, for: .shopping).drafts
        #expect(
            bought.map { [$0.said.amount?.words ?? "", $0.said.name].phrase.string } == [doubled])
    }

    @Test(
        "A quantity that cannot be scaled gets the factor as a note",
        arguments: ["a couple of tomatoes", "mango, one, sliced", "ملعقتين زيت"])
    func factor(line: String) {
        let dish = recipe("Serves 2\nIngredients\n- 1 egg\n- " + line)
        #expect(dish.ingredients(for: 4).map(\.note) == [nil, "× 2"])
    }

    @Test("An amount that is not understood is bought for each recipe")
    func unread() {
        var list = phone()
        shop(for: recipe("Serves 4\n7/5 lb beef"), servings: 4, on: &list)
        shop(for: recipe("Serves 4\n7/5 lb beef", id: 2), servings: 6, on: &list)
        #expect(list.rows.map(\.name) == ["7/5 lb beef"])
        #expect(list.rows.map { $0.counted?.target } == [3])
    }

    @Test(
        "An amount in two units, or with three digits after a mark, is one amount",
        arguments: [
            ("1 kg 500 flour", "3 kg"), ("1 kg 250 g flour", "2.5 kg"), ("1.000 g flour", "2 kg"),
            ("1 000 g flour", "2 kg"), ("1.125 kg flour", "2.25 kg"), ("1 lb 2 oz flour", "36 oz"),
            ("1 lb and 2 oz flour", "36 oz"), ("217.75 g flour", "436 g"),
        ])
    func compound(line: String, doubled: String) {
        let bread = recipe("Serves 4\n" + line)
        let said = { (draft: ItemDraft) in [draft.said.amount?.words ?? "", draft.said.name].phrase
        }
        #expect(bread.ingredients(for: 4).map(said) == [Text(line)])
        #expect(bread.ingredients(for: 8).map(said) == [Text(doubled + " flour")])
        #expect(
            PastedItems(bread, servings: 8, for: .shopping).drafts.map(said) == [
                Text(doubled + " flour")
            ])
    }

    @Test(
        "A sum of two amounts is bought whole",
        arguments: [
            ("150 g + 300 g sugar", "450 g sugar"),
            ("½ cup plus 1 tbsp sugar", "½ cup + 1 tbsp sugar"),
            ("½ cup (1 stick) plus 2 tbsp butter", "½ cup + 2 tbsp butter"),
        ])
    func sum(line: String, bought: String) {
        var list = phone()
        shop(for: recipe("Serves 4\n" + line), servings: 4, on: &list)
        #expect(list.shown == [bought])
    }

    @Test("Unknown words that are pasted into a recipe are ingredients")
    func unknownWords() {
        var kept = phone(1, "recipe")
        kept.run(.add(NewItems(text: "xylitol\nasafoetida\namchoor")))
        #expect(kept.rows.map(\.name) == ["xylitol", "asafoetida", "amchoor"])
    }

    @Test("An amount for each person stays when cooking, and is bought for all")
    func perPerson() {
        let dinner = recipe("Serves 4\n100 g rice per person\n1 egg (per serving)")
        #expect(dinner.ingredients(for: 6).map(\.target) == [100, 1])
        var list = phone()
        shop(for: dinner, servings: 4, on: &list)
        shop(for: recipe("Serves 2\n50 g rice, per person", id: 2), servings: 3, on: &list)
        #expect(list.shown == ["550 g rice", "4 egg"])
    }

    @Test("A lowered row keeps its amount until the last recipe is taken off", arguments: [1, 2])
    func lowered(first: UInt64) {
        var list = phone()
        shop(for: recipe("Serves 4\n300 g flour", id: 1), servings: 4, on: &list)
        shop(for: recipe("Serves 4\n100 g flour", id: 2), servings: 4, on: &list)
        list.run(.edit([ShownRow(list.rows[0])], RowEdit(amount: .typed(Amount(200, "g")))))
        takeOff(Identifier(high: 9, low: first), on: &list)
        #expect(list.shown == ["200 g flour"])
        takeOff(Identifier(high: 9, low: 3 - first), on: &list)
        #expect(list.shown.isEmpty)
    }

    @Test("What is in the trolley stays there when a recipe is taken off", arguments: [1, 2])
    func trolley(id: UInt64) {
        var list = phone()
        for each: UInt64 in [1, 2] {
            shop(for: recipe("Serves 4\n300 g flour", id: each), servings: 4, on: &list)
        }
        list.run(.take([ShownRow(list.rows[0])], count: 200))
        takeOff(Identifier(high: 9, low: id), on: &list)
        #expect(list.rows.map { $0.counted?.target } == [300])
        #expect(list.rows.map { $0.counted?.acquired } == [200])
    }

    @Test(
        "Rounding adds at most a quarter to what a cook measures",
        arguments: [
            ("1 g saffron", 3, "250 mg saffron"), ("⅓ cup sugar", 6, "⅙ cup sugar"),
            ("⅛ tsp salt", 6, "0.07 tsp salt"),
            ("9 g salt", 6, "5 g salt"), ("1 vaso de leche", 6, "½ vaso leche"),
        ] as [(String, Int64, String)])
    func smallAmounts(line: String, servings: Int64, expected: String) {
        let dish = Language.typing(in: Language.named("es")) { recipe("Serves 12\n" + line) }
        let shown = dish.ingredients(for: servings).map {
            [$0.said.amount?.words ?? "", $0.said.name].phrase.string
        }
        #expect(shown == [expected])
    }

    @Test(
        "A template keeps each recipe's share, and adds nothing to the list from which it was saved"
    )
    func template() {
        var list = phone()
        list.add("4 pears\n6 eggs")
        var empty = phone(2)
        shop(for: recipe("Serves 4\n1 onion\n4 eggs\n500 g carrots"), servings: 2, on: &list)
        shop(for: recipe("Serves 4\n1 onion\n2 eggs", id: 2), servings: 2, on: &list)
        let before = list.shown
        let side = Transfer.Side(.zero, shops: [], members: [], kind: .shopping)
        let lines = Transfer(from: side, to: side).lines(ofTemplate: list.wishes, today: list.today)
        list.run(.add(NewItems(.drafts(lines))))
        empty.run(.add(NewItems(.drafts(lines))))
        for var used in [list, empty] {
            #expect(used.shown == before)
            takeOff(Identifier(high: 9, low: 1), on: &used)
            #expect(used.shown == ["4 pears", "7 eggs", "1 onion"])
            takeOff(Identifier(high: 9, low: 2), on: &used)
            #expect(used.shown == ["4 pears", "6 eggs"])
        }
    }

    @Test("Of two recipes without a title, one is taken off")
    func untitled() throws {
        var mine = phone(1)
        var theirs = Phone(2)
        meet(&mine, &theirs)
        mine.run(.add(NewItems(text: "Serves 2\n2 eggs\n1 tbsp oil")))
        theirs.run(.add(NewItems(text: "Serves 2\n3 eggs\n1 leek")))
        let id = try #require(mine.wishes.first?.draft.recipeID)
        meet(&mine, &theirs)
        takeOff(id, on: &mine)
        #expect(mine.shown.sorted() == ["1 leek", "3 eggs"])
    }

    @Test(
        "In any order of adding and taking off, the list asks for enough, and ends as it was",
        arguments: SeededRandom.some(200))
    func anyOrder(seeded: SeededRandom) throws {
        var random = seeded
        var phones = [phone(1), Phone(2)]
        phones[0].add("2 eggs\nmilk\n100 g butter\ntea")
        phones[1].hear(phones[0])
        let before = phones[0].shown
        // In 840ths, which every number of servings up to 8 divides.
        var needs: [UInt64: [Int64]] = [:]
        for id in (Array(1...5) + Array(1...5) as [UInt64]).shuffled(using: &random) {
            let who = Int.random(in: 0...1, using: &random)
            if needs.removeValue(forKey: id) != nil {
                takeOff(Identifier(high: 9, low: id), on: &phones[who])
            } else {
                let own = Int64.random(in: 1...8, using: &random)
                let wanted = Int64.random(in: 1...12, using: &random)
                let amounts = Self.lines.map { Int64.random(in: 0...$0.most, using: &random) }
                let written = zip(amounts, Self.lines).filter { $0.0 > 0 }
                let text = written.map { "\($0) \($1.unit) \($1.name)" }.joined(separator: "\n")
                let cooked = recipe("Serves \(own)\n" + text, id: id)
                shop(for: cooked, servings: wanted, on: &phones[who])
                needs[id] = amounts.map { $0 * wanted * 840 / own }
            }
            phones[1 - who].hear(phones[who])
            for (index, line) in Self.lines.enumerated() {
                let typed: Int64 = ["eggs": 2, "butter": 100][line.name] ?? 0
                let need = needs.values.reduce(typed * 840) { $0 + $1[index] }
                let rows = phones[1 - who].rows.filter { $0.name.string == line.name }
                let asked = try rows.flatMap(\.amounts).reduce(0) { sum, amount in
                    sum + (try #require(amount.whole, "\(amount.words)")).fine.target
                }
                #expect(asked * 840 >= need, "\(line.name)")
                #expect(asked * 840 < need + 840 * Int64(max(2, needs.count)), "\(line.name)")
            }
        }
        #expect(phones.map(\.shown) == [before, before])
    }
}
