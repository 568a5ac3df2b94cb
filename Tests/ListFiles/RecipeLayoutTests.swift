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
            "# Soup:stew:\n| Unit | For 4 people | Ingredient |\n|--|--|--|\n| | 2 | leeks |\n| tbsp | 1 | oil |",
            "Soup\nYield: one pot, 4 servings\nIngredients: 2 leeks, 1 tbsp oil",
            "# Soup\n## Ingredients\nFor four glasses (1 l)\n<table><tr>\n<td>\n- 2 leeks\n-\n- 1 tbsp oil</td>",
            "# Soup\n[Source](https://soup.example)\n\n16 pieces (4 people)\n\n- 2 leeks\n- 1 tbsp oil",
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
        "A tray, a size or a time is no number of servings",
        arguments: [
            "**1 tray**", "Ingredients (for about 22×30 cm)",
            "Rest it for 20 minutes before serving.",
        ])
    func noServings(line: String) throws {
        let cake = try recipe("# Cake\n\(line)\n- 200 g flour\n- 2 eggs\n## Method\nBake.")
        #expect(cake.settings.servings == nil)
    }

    @Test(
        "What is guessed is told",
        arguments: [
            ("# Dish\n## Ingredients\n- 1 egg\n- bay, one leaf", "ingredient_in_doubt"),
            ("# Dish\n## Ingredients\n- 1 egg\n- a mat for rolling", "ingredient_in_doubt"),
            (
                "# Dish\n2 loaves in 70 minutes\n## Ingredients\n- 1 egg",
                "servings_in_doubt"
            ),
            ("From my aunt\nEgg dish\nQuick supper\n\nIngredients\n- 1 egg", "name_guessed"),
        ])
    func guesses(opening: String, notice: String) {
        #expect(notices(opening + "\n## Method\nFry.") == [notice])
    }

    @Test("A text of more than 1,000 lines is a list")
    func longText() {
        let text = "# Stock\n## Ingredients\n" + (1...1_000).map { "- \($0) g salt\n" }.joined()
        #expect(read(Array(text.utf8), "a.md").lists.map(\.settings.kind) == [.unspecified])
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

    @Test("A saved page may have headings among its ingredients, and zeros in its text")
    func page() throws {
        let json = #"{"name": "Pie", "recipeIngredient": ["For the crust:", "200 g flour"]}"#
        let html = "<html>\0\0<script type=\"application/ld+json\">\(json)</script>"
        let pie = try recipe(html, named: "pie.html")
        #expect(pie.drafts.map(said) == ["200 g flour"])
        #expect(pie.drafts.map(\.category) == ["For the crust"])
    }
}
