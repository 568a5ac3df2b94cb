import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("What stands around a recipe")
struct RecipeSurroundingsTests {
    private func file(_ text: String, named name: String = "a.txt") -> FileReader {
        read(Array(text.utf8), name)
    }

    private func ingredients(_ reader: FileReader) -> [String] {
        reader.lists.flatMap(\.drafts).map {
            [$0.said.amount?.words ?? "", $0.said.name].phrase.string
        }
    }

    @Test("A letter's closing is no step, and “To serve” is a group")
    func letter() throws {
        let reader = file(
            """
            Hi Sam,

            Tomato soup
            Serves 4

            1 kg tomatoes
            2 onions

            To serve
            basil
            sour cream

            Fry the onions, and add the tomatoes.
            Simmer for 20 minutes.

            Love,
            Mum
            """)
        let list = try #require(reader.lists.first)
        #expect(list.drafts.map(\.category) == [nil, nil, "To serve", "To serve"])
        let method = """
            Hi Sam,

            1. Fry the onions, and add the tomatoes.
            2. Simmer for 20 minutes.

            Love,
            Mum
            """
        #expect(list.settings.note == method)
    }

    @Test("Ingredients may be a quotation, and their names may be bold")
    func setOff() {
        let quoted = file(
            "# Biscuits\n\n> 4 eggs\n>\n> 200 g sugar\n>\n> Vanilla\n\nMix, and bake for 20 minutes.",
            named: "a.md")
        #expect(ingredients(quoted) == ["4 eggs", "200 g sugar", "Vanilla"])
        let bold = file(
            "# Dip\n## Ingredients\n- 2 **cucumbers**\n- **garlic**\n- salt\n## Method\nBlend.",
            named: "a.md")
        #expect(ingredients(bold) == ["2 cucumbers", "garlic", "salt"])
    }

    @Test("Nutrition in the front matter does not take the recipe for a remark")
    func nutrition() {
        let reader = file(
            """
            ---
            title: Smoothie
            nutrition:
              - 60 g sugar
            ---

            * 300 g strawberries
            * 50 g yogurt

            Blend until smooth.
            """, named: "a.md")
        #expect(ingredients(reader) == ["300 g strawberries", "50 g yogurt"])
        #expect(
            reader.lists.first?.settings.note
                == "1. Blend until smooth.\n\nnutrition:\n- 60 g sugar")
    }

    @Test("Ingredients of the front matter may be keys, with their groups among their fields")
    func keys() throws {
        let reader = file(
            """
            ---
            title: Soup
            ingredients:
              tomato paste:
                amount: 2 Tbsp
                group: Soup
              red pepper:
                amount:
                notes: chopped
                group: Optional
            caption: 2. Add the pepper, and let it simmer until it is soft.
            ---
            ## Method
            1. Fry the paste.
            """, named: "a.md")
        let list = try #require(reader.lists.first)
        #expect(ingredients(reader) == ["2 tbsp tomato paste", "red pepper, chopped"])
        #expect(list.drafts.map(\.category) == ["Soup", "Optional"])
        #expect(list.settings.note?.contains("2. Add the pepper") == true)
    }

    @Test("The method may stand above the ingredients, without headings")
    func methodFirst() {
        let reader = file(
            "Pea soup\n\nBoil the peas for 20 minutes.\nAdd the leek, and stir.\n\n300 g peas\n1 leek\n1 tsp salt"
        )
        #expect(reader.lists.first?.settings.kind == .recipe)
        #expect(ingredients(reader) == ["300 g peas", "1 leek", "1 tsp salt"])
    }

    @Test("A last ingredient may stand apart")
    func apart() {
        let last = file(
            "Cake\n\n100 g chocolate\n50 g butter\n\n70 g jam\n\nMelt it all, and bake for 20 minutes."
        )
        #expect(ingredients(last).last == "70 g jam")
    }

    @Test(
        "The name is not that of the page's menu",
        arguments: [
            "Home > Recipes > Pies\nLeek pie"
        ])
    func name(opening: String) {
        let text = opening + "\n\nIngredients\n1 leek\n200 g flour\n\nMethod\nBake."
        #expect(file(text, named: "best leek pie.txt").lists.first?.name == "Leek pie")
    }

    @Test("A pasted list with household goods is no recipe, though a line has a preparation")
    func pasted() {
        #expect(RecipeText("2 cups noodles\n1 ham, sliced\ncoffee").looksLikeRecipe)
        #expect(!RecipeText("2 cups noodles\n1 ham, sliced\ncoffee\nbin bags").looksLikeRecipe)
    }

    @Test("Prose about ingredients does not replace those of the front matter")
    func prose() {
        let reader = file(
            """
            ---
            title: Smoothie
            ingredients:
              - 1 cup berries
              - 1 banana
            instructions:
              - text: Blend until smooth.
                timer: 10
            ---

            ## Key ingredients

            Frozen fruit makes the drink thick and cold, so that you need no ice at all.
            """, named: "a.md")
        #expect(ingredients(reader) == ["1 cup berries", "1 banana"])
        #expect(
            reader.lists.first?.settings.note?.contains("Blend until smooth. (timer: 10)") == true)
    }

    @Test(
        "A recipe's own words tell its language, so that the app fetches its groceries",
        arguments: [
            ("\nالمكونات\nكوب عدس\nملح", "ar"), ("\nfarine\nlevure\noeuf", "fr"),
            ("4-5 porcji", "pl"), ("4 porzioni", "it"), ("4 raciones", "es"), ("4 porties", "nl"),
        ])
    func language(text: String, code: String) {
        #expect(FileReader.language(of: Text(text))?.code == Text(code))
    }

    @Test("A time before the servings is not taken for them")
    func summary() {
        let text =
            "# Stew\n#### 0:15 Prep -- 0:20 Cook -- 4 Servings\n## Ingredients\n- 1 leek\n## Method\nFry."
        #expect(file(text, named: "a.md").lists.first?.settings.servings == 4)
    }

    @Test(
        "Household goods and a party's tasks make no recipe",
        arguments: [
            "2 cups yogurt\n4 cloves garlic\nmilk\nbread\n1 cup olives\ntoilet paper",
            "12 bottles beer\n2 kg ice\n3 l juice\n\n1. Send the invitations\n2. Borrow chairs\n3. Make a playlist",
        ])
    func lists(text: String) throws {
        let list = try #require(file(text).lists.first)
        #expect(list.settings.kind != .recipe)
        #expect(list.drafts.count == 6)
        #expect(ListKind(proposedFor: list.drafts, named: "") != .recipe)
    }

    private func crepes(above: String) -> FileReader {
        let text = "# Crepes\n\n\(above)\n\n## Ingredients\n- 2 eggs\n## Method\nFry."
        return read(Array(text.utf8), "a.md")
    }

    @Test(
        "A yield may be dozens, or a number of the dish",
        arguments: [
            ("Makes half a dozen", 6), ("Makes a dozen", 12), ("5 crepes", 5),
            ("* 5 crepes\n* 20 minutes", 5),
        ])
    func yieldInWords(line: String, count: Int64) {
        #expect(crepes(above: line).lists.first?.settings.servings == count)
    }

    @Test("A title in capitals goes on below a conjunction")
    func titleOnTwoLines() {
        let text = "TOMATO AND\nLEEK SOUP\n\nIngredients\n2 leeks\n\nMethod\nBoil them."
        #expect(read(Array(text.utf8), "a.txt").lists.first?.name == "TOMATO AND LEEK SOUP")
    }

    @Test("A group ends at a step that introduces other ingredients")
    func endOfGroup() throws {
        let text =
            "# Mussels\n\nSauce:\n\n- 1 cup wine\n\nAdd and cover until they open:\n\n- 2 lb mussels"
        let list = try #require(read(Array(text.utf8), "a.md") { $0.kind = .recipe }.lists.first)
        #expect(list.drafts.map(\.category) == ["Sauce", nil])
    }
}
