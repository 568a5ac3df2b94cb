import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("Recipes in the JSON-LD of saved pages")
struct RecipePageTests {
    private func recipe(_ text: String, named name: String) throws -> FileList {
        try #require(read(Array(text.utf8), name).lists.first)
    }

    private func said(_ draft: ItemDraft) -> String {
        [draft.said.amount?.words ?? "", draft.said.name].phrase.string
    }

    private func page(steps: String, nodes: String = "") -> FileReader {
        let recipe =
            #"{"name": "Pie", "recipeIngredient": ["1 egg"], "recipeInstructions": \#(steps)}"#
        return read(Array(#"{"@graph": [\#(recipe)\#(nodes)]}"#.utf8), "pie.json")
    }

    @Test(
        "No step is lost or out of order, however the page writes it",
        arguments: [
            #"[{"text": "Bake.", "position": 2}, {"text": "Mix.", "position": "1"}]"#,
            #"[{"text": "Mix.", "position": 1}, {"text": "Bake.", "position": 1}]"#,
            #"[{"ItemListElement": [{"Text": "Mix."}, {"description": "Bake."}]}]"#,
            #"{"itemListElement": [{"item": {"text": "Mix."}}, {"@value": "Bake."}]}"#,
            #"[{"@type": "HowToStep", "step": "Mix."}, {"type": "HowToStep", "step": "Bake."}]"#,
            #"[{"@id": "b"}, {"@id": "a"}]"#,
        ])
    func steps(steps: String) {
        let nodes =
            #", {"@id": "a", "text": "Mix.", "position": 1}, {"@id": "b", "text": "Bake.", "position": 2}"#
        let file = page(steps: steps, nodes: nodes)
        #expect(file.lists.first?.settings.note == "Mix.\nBake.")
        #expect(file.notices.isEmpty)
    }

    @Test("A reference that leads nowhere, or back to itself, is named", arguments: ["a", "b"])
    func brokenReference(target: String) {
        let section = #", {"@id": "a", "itemListElement": ["Mix.", {"@id": "\#(target)"}]}"#
        let file = page(steps: #"[{"@id": "a"}]"#, nodes: section)
        #expect(file.lists.first?.settings.note == "Mix.")
        #expect(file.notices.map(\.code) == [.partLeftOut])
        #expect(file.notices.map(\.value) == [target])
    }

    @Test("One text of a saved page may have several ingredients, or one over two lines")
    func pageLines() throws {
        let json = #"{"name": "Pie", "recipeIngredient": ["2 eggs\n1 leek", "200 g\nflour"]}"#
        let pie = try recipe(json, named: "pie.json")
        #expect(pie.drafts.map(said) == ["2 eggs", "1 leek", "200 g flour"])
    }

    @Test("A saved page may have headings among its ingredients, and zeros in its text")
    func page() throws {
        let json = #"{"name": "Pie", "recipeIngredient": ["For the crust:", "200 g flour"]}"#
        let html = "<html>\0\0<script type=\"application/ld+json\">\(json)</script>"
        let pie = try recipe(html, named: "pie.html")
        #expect(pie.drafts.map(said) == ["200 g flour"])
        #expect(pie.drafts.map(\.category) == ["For the crust"])
    }

    @Test("A page may have plain headings among its ingredients")
    func plainHeadings() throws {
        let page = """
            {"@type": "Recipe", "name": "Pasta", "recipeInstructions": "Cook it.",
             "recipeIngredient": ["Chicken", "2 chicken breasts", "Soy sauce", "1 leek", "Pasta & Sauce", "500 g rotini"]}
            """
        let drafts = try #require(read(Array(page.utf8), "pasta.json").lists.first).drafts
        #expect(drafts.map(\.name) == ["chicken breasts", "Soy sauce", "leek", "rotini"])
        #expect(drafts.map(\.category) == ["Chicken", "Chicken", "Chicken", "Pasta & Sauce"])
    }

    @Test("An ingredient's unit may be a code")
    func unitCode() throws {
        let page = """
            {"@type": "Recipe", "name": "Cake", "recipeInstructions": "Bake it.",
             "recipeIngredient": [{"@type": "PropertyValue", "value": "3/4", "name": "sugar", "unitCode": "G21"}]}
            """
        let sugar = try #require(read(Array(page.utf8), "cake.json").lists.first?.drafts.first)
        #expect(sugar.said.amount?.words == "¾ cup")
    }

    @Test(
        "A page that is copied whole loses its menus and what follows the recipe",
        arguments: ["Servings\n4", "Servings\n−\n4\n+", "4\nservings"])
    func copiedWhole(servings: String) throws {
        let page = """
            Skip to content
            Our kitchen
            Desserts
            Home » Dinner » Soups
            Creamy leek soup
            4.9 from 312 votes
            \(servings)
            Ingredients
            2 leeks
            1 tbsp oil
            Instructions
            Prep time
            10 mins
            STEP 1
            Fry the leeks.
            STEP 2
            Simmer them.
            You may also like
            5 Ingredient Pasta
            20 chicken dinners
            """
        let file = read(Array(page.utf8), "a.txt")
        let soup = try #require(file.lists.first)
        #expect(soup.name == "Creamy leek soup")
        #expect(soup.settings.servings == 4)
        #expect(soup.drafts.map(\.name) == ["leeks", "oil"])
        #expect(
            soup.settings.note
                == "4.9 from 312 votes\nPrep time: 10 mins\n\n1. Fry the leeks.\n2. Simmer them.")
        #expect(file.source.leftOut.first == 1)
    }

    @Test(
        "The name of a step is kept if it says more than the text",
        arguments: [
            (#""name": "Grate the potato.", "text": "10 min""#, "Grate the potato. 10 min"),
            (#""name": "Step 1", "text": "Grate it.""#, "Grate it."),
            (#""name": "Grate it.", "text": "Grate it.""#, "Grate it."),
        ])
    func nameOfStep(members: String, expected: String) {
        #expect(page(steps: "[{\(members)}]").lists.first?.settings.note == expected)
    }

    @Test("HTML that was split at its commas is read by its own lines")
    func splitHTML() throws {
        let json = """
            {"name": "Soup", "recipeIngredient": ["<p>2 leeks", "sliced<br />salt", "to taste</p>"],
            "recipeInstructions": ["<ol><li>Wash", "then cut.</li><li>Boil.</li></ol>"]}
            """
        let soup = try recipe(json, named: "soup.json")
        #expect(soup.drafts.map(said) == ["2 leeks, sliced", "salt, to taste"])
        #expect(soup.settings.note == "Wash, then cut.\nBoil.")
    }
}
