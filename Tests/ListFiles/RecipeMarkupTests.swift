import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("Recipes from site generators and copied pages")
struct RecipeMarkupTests {
    private func recipe(_ text: String, named name: String = "a.md") throws -> FileList {
        let list = try #require(read(Array(text.utf8), name).lists.first)
        try #require(list.settings.kind == .recipe)
        return list
    }

    private func lines(_ list: FileList) -> [String] {
        list.drafts.map { [$0.said.amount?.words ?? "", $0.said.name].phrase.string }
    }

    @Test(
        "Markup is no part of an ingredient",
        arguments: [
            "## Ingredients\n<li><label><input type=\"checkbox\">2 leeks</label></li>\n<li>1 tbsp oil</li>",
            "## Ingredients\n- 2 [leeks][1] <!-- big -->\n- 1 tbsp [[oil]]{: .link }\n\n[1]: leeks.md",
            "## Ingredients\n- 2 leeks\n- Tip: young leeks\n- 1 tbsp oil",
            "::recipe-ingredients\n- 2 leeks\n- 1 tbsp oil\n::",
            "## Ingredients\n• 2 leeks , • 1 tbsp oil",
            "## Ingredients\n- 2 leeks\noil\n1 tbsp",
            "| 2 | leeks |\n| :-: | :--: |\n| 1 tbsp | oil |",
            "<table><tr><td>leeks</td><td>2</td></tr><tr><td>\n  oil\n</td><td>1 tbsp</td></tr></table>",
            "\\begin{ingredients}\n\\item 2 leeks\n\\item 1 tbsp oil\n\\end{ingredients}",
        ])
    func markup(ingredients: String) throws {
        let soup = try recipe("# Soup\n" + ingredients + "\n## Method\nFry the leeks.")
        #expect(lines(soup) == ["2 leeks", "1 tbsp oil"])
    }

    @Test(
        "Front matter may have brackets, wrapped lines and nested steps",
        arguments: [
            "ingredients:\n  [\n    { name: 'leeks', qty: 2 },\n    { name: 'oil', qty: '1 tbsp' },\n  ]\nsteps: ['Fry them, and simmer.']",
            "ingredients: {\n  \"soup\": [\"2 leeks\", \"1 tbsp oil\"],\n}\nsteps:\n  - Fry them, and\n    simmer.",
            "ingredients:\n  - qty: 2\n    name: leeks\n  - qty: 1 tbsp\n    name: oil\npreparationSteps:\n  - step: Fry them, and simmer.",
            "ingredients0: [2 leeks]\ningredients1:\n  - 1 tbsp oil\n  - name: ''\n    amount: 0\nsteps: ['Fry them, and simmer.']",
            "ingredients: [2 leeks, 1 tbsp oil]\nparts:\n- name: Soup\n  steps:\n  - Fry them, and simmer.",
        ])
    func frontMatter(fields: String) throws {
        let soup = try recipe("---\ntitle: Soup\n" + fields + "\n---")
        #expect(lines(soup) == ["2 leeks", "1 tbsp oil"])
        #expect(soup.settings.note?.contains("Fry them, and simmer.") == true)
    }

    @Test(
        "A title is the recipe's name",
        arguments: [
            ("# Winter warmer\n\nLeek soup", "Winter warmer"),
            ("# Leek soup - (https://soup.example)", "Leek soup"),
        ] as [(String, String?)])
    func names(opening: String, name: String?) throws {
        let text = opening + "\nIngredients\n- 2 leeks\n- 1 tbsp oil\n\nMethod\nFry."
        #expect(try recipe(text, named: "leek-soup.txt").name == name)
    }

    @Test("A serving of the nutrition table is not the recipe's servings")
    func nutrition() throws {
        let text =
            "# Soup\n## Ingredients\n- 2 leeks\n## Method\nFry.\n## Nutrition\n1 serving\n\nYield: 4"
        #expect(try recipe(text).settings.servings == 4)
    }

    @Test("Ingredients below the method count, unless the steps only repeat them")
    func belowMethod() throws {
        let cake = "# Cake\nIngredients\n- 200 g butter\n- 2 eggs\n\nMethod\n1. Beat:\n"
        let repeated = try recipe(cake + "   - 200 g butter\n   - 2 eggs\n2. Bake it.")
        #expect(lines(repeated) == ["200 g butter", "2 eggs"])
        let frosted = try recipe(cake + "2. Bake it.\n\nFrosting\n50 g butter\n100 g sugar")
        #expect(lines(frosted) == ["200 g butter", "2 eggs", "50 g butter", "100 g sugar"])
        #expect(frosted.drafts.last?.category == "Frosting")
    }

    @Test("Groceries are a recipe if something is cooked of them, and a list otherwise")
    func withoutAmounts() {
        let kinds = ["Whisk it all and fry.", "Get them before noon."].flatMap { remark in
            read(Array("flour\neggs\nmilk\n\n\(remark)".utf8), "a.txt").lists.map(\.settings.kind)
        }
        #expect(kinds == [.recipe, .unspecified])
    }

    @Test("A frosting counts also if it has as many eggs as its cake")
    func frosting() throws {
        let text =
            "# Cake\nIngredients\n2 eggs\nMethod\nBake it.\nFor the frosting:\n2 eggs\n9 g sugar"
        #expect(lines(try recipe(text)) == ["2 eggs", "2 eggs", "9 g sugar"])
    }

    @Test(
        "A shopping list keeps the things whose names begin with a verb",
        arguments: [
            "1. milk\n2. 2 cups noodles\n3. roast chicken\n4. bake at home rolls",
            "BBQ for 8 people\n16 sausages\n2 kg chicken\nGrill cleaner\nBring the cool box.",
            "milk\n2 kg potatoes\n1 cup yoghurt\nbread\nToilet paper\nPick up the prescription at the chemist.\nbatteries AA\nbirthday card for Tom",
            "milk\neggs\n1 can tomatoes\n3 cloves garlic\nstir fry veg\nroast chicken\nspread\nDon't forget the dog food!\ncoffee",
        ])
    func shoppingList(text: String) {
        #expect(read(Array(text.utf8), "a.txt").lists.map(\.settings.kind) == [.unspecified])
        #expect(!RecipeText(Text(text)).looksLikeRecipe)
    }

    @Test("A text without a recipe's headings is read as the kind that the person has chosen")
    func chosenKind() {
        let text = "2 tsp cumin\n1 cup rice\n\nroast chicken with lemon"
        let list = read(Array(text.utf8), "a.txt") { $0.kind = .shopping }.lists.first
        #expect(list?.drafts.map(\.name) == ["cumin", "rice", "roast chicken with lemon"])
    }
}
