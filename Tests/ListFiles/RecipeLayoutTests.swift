import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("The ways in which people write recipes")
struct RecipeLayoutTests {
    private func recipe(_ text: String, named name: String = "a.md") throws -> FileList {
        let list = try #require(read(Array(text.utf8), name).lists.first)
        try #require(list.settings.kind == .recipe)
        return list
    }

    private func notices(_ text: String) -> [String] {
        read(Array(text.utf8), "a.md").notices.map(\.code.rawValue)
    }

    private func said(_ draft: ItemDraft) -> String {
        [draft.said.amount?.words ?? "", draft.said.name].phrase.string
    }

    @Test(
        "A name, servings and ingredients are found in front matter, tables and labels",
        arguments: [
            "---\ntitle: Soup\nrecipeYield: 4\ningredientList:\n  - 2 leeks\n  - 1 tbsp oil\n---",
            "---\ndescription: Good when cold\namounts_for: 4 people\n---\n# Soup\n- 2 leeks\n- 1 tbsp oil",
            "+++\ntitle = \"Soup\"\nservings = 4\ningredients = [\"2 leeks\", \"1 tbsp oil\"]\n+++",
            "---\n{\"title\": \"Soup\", \"servings\": 4,\n\"ingredients\": [\"2 leeks\", \"1 tbsp oil\",], }\n---",
            "# Name\nSoup\n\nServes 4\n| Ingredient | Amount |\n| leeks | 2 |\n| oil | 1 tbsp |",
            "# Soup\n| Unit | For 4 people | Ingredient |\n|--|--|--|\n| | 2 | leeks |\n| tbsp | 1 | oil |",
            "Soup\nYield: one pot, 4 servings\nIngredients: 2 leeks, 1 tbsp oil",
            "# Soup\n## Ingredients\nFor four glasses (1 l)\n<table><tr>\n<td>\n- 2 leeks\n-\n- 1 tbsp oil</td>",
            "# Soup\n[Source](https://soup.example)\n\n16 pieces (4 people)\n\n- 2 leeks\n- 1 tbsp oil",
            "---\ntitle: Soup\namount: 4 bowls\ningredients:\n  - leeks: 2\n  - oil: 1 tbsp\n---",
            "---\ntitle: Soup\nserves: 4\ningredients:\n  - { id: 7, name: leeks, amount: 2 }\n  - [\"oil\", 1, \"tbsp\"]\n---",
            "---\ntitle: Soup\nserves: 4\ningredients:\n  - { name: leeks, qty: 2, category: produce }\n  - 1 tbsp oil\n---",
            "# Soup\nServes 4\n<table>\n<tr>\n<td>2</td>\n<td>leeks</td>\n</tr>\n<tr><td>1 tbsp</td><td>oil</td></tr>",
            "# Soup\n## Ingredients for 4 people\n    * 2 leeks[^1]\n    * 1 tbsp oil\n\n## Our equipment\n- 1 pot\n## Method",
            "~ Soup ~\nA light meal for four.\n\n>> Ingredients\n🥬 2 leeks\n🫒 1 tbsp oil",
            "How good it is on a cold day, with a little bread and butter beside it.\n\nSoup\n\nServes 4\nIngredients: - 2 leeks\n- 1 tbsp oil",
            "## Soup\nServes 4\n## Ingredients\n* Vegetables\n  - 2 leeks\n  - 1 tbsp oil\nCOOKING INSTRUCTIONS",
            "+++\ntitle = \"Soup\"\nservings = 4\ningredients = [\n  \"2 leeks\",\n  \"1 tbsp oil\",\n]\n+++",
            "---\n{\"title\": \"Soup\", \"ingredients\": [{\"title\": \"For 4 bowls\", \"list\": [\"2 leeks\", \"1 tbsp oil\"]}]}\n---",
            "---\ntitle: Soup\nsize: one pot (4 people)\n---\n> [!tip]\n\n[Ingredients]\n2 leeks\n1 tbsp oil",
            "# Soup\nServes 4\n## Ingredients\n- 2 leeks\n### Assembly\n- 1 tbsp oil\n## Method",
            "# Soup\nServes 4\n\n- 2 leeks\n- 1 tbsp oil\n## Equipment\n- a pot\n\n---",
            "## Soup\n<!--\nName: a cook\n-->\nServes 4\nIngredients: 2 leeks\n1 tbsp oil",
            "# Soup\nServes 4\n## Ingredients\n- BASE\n-2 leeks\n- 1 tbsp oil",
            "# Soup\nServes 4\n## Ingredients\n- 2 leeks\n## Method\nWash them.\n## Simple dressing\n- 1 tbsp oil\n## Method",
        ])
    func layouts(opening: String) throws {
        let soup = try recipe(opening + "\n\n1. Fry the leeks.\n2. Simmer for 20 minutes.")
        #expect(soup.name == "Soup")
        #expect(soup.settings.servings == 4)
        #expect(soup.drafts.map(said) == ["2 leeks", "1 tbsp oil"])
        #expect(soup.settings.note?.contains("2. Simmer for 20 minutes.") == true)
    }

    @Test(
        "An ingredient's amount is read in more spellings than an item's",
        arguments: [
            ("One shallot", "1 shallot"), ("two or three yams", "2–3 yams"),
            ("250G sugar", "250 g sugar"), ("2 Tb butter", "2 tbsp butter"),
            ("1\\2 tsp salt", "½ tsp salt"), ("1 / 2 tsp salt", "½ tsp salt"),
            ("~ 1 cup milk", "1 cup milk"), ("800g-1200g tomatoes", "800–1200 g tomatoes"),
            ("2 tbsp, 28 g butter", "2 tbsp butter"), ("8 St Äpfel", "8 Äpfel"),
            ("0.33333334 cup oil", "⅓ cup oil"), ("200/250 g cheese", "200–250 g cheese"),
            ("2 - onions", "2 onions"), ("12 ounces 340g squash", "12 oz squash"),
            ("2 star anise", "2 star anise"), ("2 inches of ginger", "2 inch ginger"),
        ])
    func amounts(line: String, expected: String) throws {
        let dish = try recipe("# Dish\n## Ingredients\n- \(line)\n## Method\nFry.")
        #expect(dish.drafts.map(said) == [expected])
        #expect(dish.drafts.allSatisfy { $0.said.amount != nil })
    }

    @Test(
        "A number that is part of a name is no amount",
        arguments: ["a little salt", "half and half", "5 spice powder", "9 inch pie crust"])
    func names(line: String) throws {
        let dish = try recipe("# Dish\n## Ingredients\n- 1 egg\n- \(line)\n## Method\nFry.")
        #expect(dish.drafts.last?.name == line)
        #expect(dish.drafts.last?.said.amount == nil)
    }

    @Test(
        "The servings are told from the other numbers of their line",
        arguments: [
            ("Cook time 15 minutes, makes 6-8 servings.", 6), ("Serves: 5 dozen cookies", 60),
            ("**3 trays** / **90 cookies**", 90), ("For 2 trays (4 pizzas)", 4),
            ("Prep 140 min Yield 20 servings", 20), ("4 servings / 12 pieces", 4),
            ("Ingredients for one person", 1), ("Makes 12 rolls (serves 4)", 4),
            ("Makes 12 rolls\nServes 4", 4), ("Serves 4.5", 4),
        ] as [(String, Int64)])
    func servings(line: String, expected: Int64) throws {
        let cake = try recipe("# Cake\n\(line)\n- 200 g flour\n- 2 eggs\n## Method\nBake.")
        #expect(cake.settings.servings == expected)
        #expect(cake.drafts.count == 2)
    }

    @Test(
        "A tray, a size or a time is no number of servings",
        arguments: [
            "**1 tray**", "Ingredients (for about 22×30 cm)",
            "Rest it for 20 minutes before serving.", "Yields 2 baking sheets",
            "Makes a 9\" pie", "Heat the oven to 400ºF", "Portion out 35 grams at a time.",
        ])
    func noServings(line: String) throws {
        let cake = try recipe("# Cake\n\(line)\n- 200 g flour\n- 2 eggs\n## Method\nBake.")
        #expect(cake.settings.servings == nil)
    }

    @Test("A text of more than 1,000 lines is a list")
    func longText() {
        let text = "# Stock\n## Ingredients\n" + (1...1_000).map { "- \($0) g salt\n" }.joined()
        #expect(read(Array(text.utf8), "a.md").lists.map(\.settings.kind) == [.unspecified])
    }

    @Test("A text of more than 64 KiB is a list, however few lines it has")
    func longLines() {
        let line = "- 1 g salt" + String(repeating: " and more", count: 40) + "\n"
        func kinds(lines: Int) -> [ListKind] {
            let text = "# Stock\n## Ingredients\n" + String(repeating: line, count: lines)
            return read(Array(text.utf8), "a.md").lists.map(\.settings.kind)
        }
        #expect(kinds(lines: 2) == [.recipe])
        #expect(kinds(lines: 200) == [.unspecified])
    }

    @Test("A plain recipe has no notice")
    func plain() {
        #expect(
            notices("# Dish\nServes 2\n## Ingredients\n- 1 egg\n- salt\n## Method\nFry.").isEmpty)
    }

    @Test("A recipe needs no amounts, and may have more ingredients under another heading")
    func withoutAmounts() throws {
        let text =
            "# Rice\n## Ingredients\n- rice\n## Also\n- honey\n- salt\n## Then\nBoil it for 20 minutes."
        #expect(try recipe(text).drafts.map(\.name) == ["rice", "honey", "salt"])
    }

    @Test("A remark that is indented below an ingredient is its note")
    func indentedRemark() throws {
        let text =
            "# Pie\n## Ingredients\n- 200 g butter\n  - must be really cold, or it will not work\n- 1 egg"
        let pie = try recipe(text)
        #expect(pie.drafts.map(said) == ["200 g butter", "1 egg"])
        #expect(pie.drafts[0].note == "must be really cold, or it will not work")
    }

    @Test("Only five lines become an ingredient's note, and further ones are kept")
    func manyRemarks() throws {
        let remarks = (1...40).map { "  - stir it well, round \($0)\n" }.joined()
        let pie = try recipe("# Pie\n## Ingredients\n- 200 g butter\n" + remarks)
        #expect(pie.drafts[0].note?.split(separator: "\n").count == 5)
        #expect(pie.settings.note?.contains("round 40") == true)
    }

    @Test("Ingredients may share a line, and a bracket may go on in the next")
    func sharedLines() throws {
        let text =
            "# Pie\n## Ingredients\nflour 250 g, milk 1 l, sugar 20 g\n1 egg (large,\nor two small)"
        let expected = ["250 g flour", "1 l milk", "20 g sugar", "1 egg (large, or two small)"]
        #expect(try recipe(text).drafts.map(said) == expected)
    }

    @Test("A step that begins with “cook” and has a time is a step")
    func stepWithTime() throws {
        let step = "cook the sausage in a skillet, add the onions, and stew for 15 minutes."
        #expect(try recipe("- 1 lb sausage\n- 2 cups onions\n\n" + step).settings.note == step)
    }

    @Test(
        "An ingredient without an amount is no heading",
        arguments: [
            "---\ntitle: Soup\ningredients:\n  - item: salt\n    amount: \"\"\n  - item: leeks\n    amount: 2\n---",
            "# Soup\n## Ingredients\n- **salt**\n- **2** **leeks**\n## Method",
        ])
    func withoutAmount(opening: String) throws {
        #expect(
            try recipe(opening + "\n1. Fry the leeks.").drafts.map(said) == ["salt", "2 leeks"])
    }

    @Test("Amounts that stand below their names stay with them")
    func belowNames() throws {
        let text = "Risotto\n\nIngredients\nrice\n250 g\nonion\n1\nwine\n10 cl\n\nMethod\nStir it."
        #expect(try recipe(text).drafts.map(said) == ["250 g rice", "1 onion", "10 cl wine"])
    }

    @Test("Each part of a dish may have a table of its own, below the steps of another")
    func tables() throws {
        let table = "| Ingredient | Amount | Remark |\n|--|--|--|\n"
        let text = """
            # Bars
            \(table)| sugar | 100 g | |

            **Method:**
            1. Boil it.

            \(table)| milk | 75 g | keeps it moist. |

            **Method:**
            1. Stir it in.
            """
        #expect(try recipe(text).drafts.map(\.target) == [100, 75])
    }

    @Test("A checklist with a recipe's headings is a recipe, unless something is ticked")
    func checklist() throws {
        let text =
            "# Cake\n## Ingredients\n- [ ] 2 eggs\n- [ ] 100 g flour\n## Method\n- [ ] Bake it"
        #expect(try recipe(text).drafts.map(said) == ["2 eggs", "100 g flour"])
        let ticked = read(Array((text + "\n- [x] Heat the oven").utf8), "a.md")
        #expect(ticked.lists.first?.drafts.map(\.checked) == [false, false, false, true])
    }

    @Test("An Arabic heading is known with its article")
    func arabicHeading() throws {
        let dish = try recipe(
            "كبسة\nالمكونات:\n- 2 بصل\n- 1 كوب أرز\nطريقة التحضير:\n1. اقلي البصل.")
        #expect(dish.drafts.count == 2)
        #expect(dish.settings.note == "1. اقلي البصل.")
    }

    @Test(
        "Equipment among the ingredients goes to the method, and a copied summary gives the servings"
    )
    func equipment() throws {
        let text =
            "# Rolls\n- 20 m 8 servings 158 cals\n## Ingredients\n- rice paper\n- paper towels\n- 2 carrots"
        let rolls = try recipe(text + "\n## Method\nRoll them.")
        #expect(rolls.drafts.map(said) == ["rice paper", "2 carrots"])
        #expect(rolls.settings.servings == 8)
        #expect(rolls.settings.note?.contains("paper towels") == true)
    }
}
