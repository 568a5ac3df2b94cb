import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("Recipes in files")
struct RecipeFileTests {
    private func lines(_ list: FileList) -> [String] {
        list.drafts.map { draft in
            let section = draft.category.map { Text("#" + $0) } ?? ""
            return [draft.said.amount?.words ?? "", draft.said.name, section].phrase.string
        }
    }

    private func notices(_ reader: FileReader) -> [String] {
        reader.notices.map { "\($0.code.rawValue) \($0.value ?? "")" }
    }

    @Test(
        "Steps are the method, whatever their heading says",
        arguments: [
            "# Soup\nServes 2\n## You need\n- 2 leeks\n- 1 tbsp oil\n## At the stove\n- Fry.\n- Simmer.",
            "Soup\n====\n\n(from a neighbour)\n\n- 2 leeks\n- 1 tbsp oil\n\n1. Fry.\n2. Simmer.",
            "---\ntitle: Soup\n---\n## Ingredients\n| Amount | Name |\n|--|--|\n| 2 | leeks |\n| 1 tbsp | oil |\n## Method\nFry.\nSimmer.",
            "# Soup\n|Servings|Prep|\n|--|--|\n|2|5 minutes|\n\n* | 2 | leeks\n* | 1 tbsp | oil\n\n1. Fry.\n1. Simmer.",
            "## Soup\n*dinner, quick*\n# Base:\n- *2* leeks\n- *1 tbsp* oil\n\nOne pot, 2 servings.\n\n1. Fry.\n2. Simmer.",
            "Soup\n\nIngredients:\n2 leeks,\n1 tbsp oil\n\nMethod:\nFry.\nSimmer.",
            "Soup\n2 servings\ngood when cold\n\n2 leeks\n1 tbsp oil\n\nWash them\n\nFry.\n\nSimmer.",
            "# Soup\nWash well and cut into rings:\n- 2 leeks\n\nFry. Then add, a little at a time:\n- 1 tbsp oil\n\nSimmer.",
            "Soup\nIngredients\n2\nleeks\n1\ntbsp oil ~~butter~~\nMethod\nPrepare the ingredients:\n- Wash them\nFry.\nSimmer.",
            "PRINT RECIPE\nSoup\n\nFor a pot of 20 cm\n- BASE:\n- 2 leeks\n- 1 tbsp oil\n\n1. Fry.\n2. Simmer.",
            "# Soup\n/__/ /__/ /__/\n\nFOR THE BASE\n2 leeks\n1 tbsp oil\n\n1. Fry.\n2. Simmer.",
        ])
    func method(text: String) throws {
        let list = try #require(read(Array(text.utf8), "soup.md").lists.first)
        #expect(list.name == "Soup" && list.settings.kind == .recipe)
        #expect(list.drafts.map(\.name) == ["leeks", "oil"])
        #expect(list.drafts.map(\.target) == [2, 1])
        #expect(list.settings.note?.contains("Fry.") == true)
        #expect(list.settings.note?.hasSuffix("Simmer.") == true)
    }

    @Test(
        "Servings are found where people write them",
        arguments: [
            "# Soup for 6 people\n## Ingredients",
            "# Soup\nMakes about 6 to 8 servings of soup.\n## Ingredients",
            "# Soup\n## Ingredients (6 dumplings)", "# Soup\n**6 dumplings**\n## Ingredients",
            "# Soup for 6 - 8 people\n## Ingredients",
            "Soup\nA pot is 6 to 8 servings, and keeps well.\nIngredients",
        ])
    func servings(opening: String) {
        let text = opening + "\n- leeks\n## Method\nFry."
        #expect(read(Array(text.utf8), "soup.md").lists.map(\.settings.servings) == [6])
    }

    @Test("A weight is no number of servings, and one text may have all ingredients")
    func looseLinkedData() throws {
        let json =
            #"{"recipeYield": "about 750 g", "recipeIngredient": "2 leeks\n1/2 teaspoon salt"}"#
        let list = try #require(read(Array(json.utf8), "a.json").lists.first)
        #expect(list.settings.servings == nil && list.settings.note == "about 750 g")
        #expect(lines(list) == ["2 leeks", "½ tsp salt"])
        #expect(list.drafts.map(\.note) == [nil, nil])
    }

    @Test("A method without its usual heading is a guess, and is told")
    func guess() {
        let text = "# Soup\nServes 2\n- 2 leeks\n## At the stove\nFry the leeks."
        #expect(told(text, "soup.md") == "Soup: leeks (0 of 2)")
    }

    @Test("A list with amounts and a remark is no recipe")
    func noRecipe() {
        let text = "# Trip\n- 2 shirts\n- 3 socks\n\nLock the door and water the plants on Sunday."
        #expect(read(Array(text.utf8), "trip.md").lists.map(\.settings.kind) == [.unspecified])
    }

    @Test(
        "A temperature is no amount, in any language",
        arguments: [
            "200 grados", "200 degrees", "200 Grad", "200 degrés", "200 gradi", "200 graden",
            "200 stopni", "200 graus", "200 درجة",
        ])
    func degrees(line: String) throws {
        let list = try #require(read(Array("- [ ] \(line)\n- [ ] tea".utf8), "a.md").lists.first)
        #expect(list.drafts.map(\.name) == [line, "tea"])
        #expect(list.drafts.map(\.target) == [nil, nil])
    }

    @Test("Paprika's collection moves in, and what is left out is named")
    func paprika() throws {
        let reader = read(try sample("recipes/three.paprikarecipes"), "three.paprikarecipes")
        try #require(reader.lists.map(\.name) == ["Shortbread", "Pfannkuchen"])
        let shortbread = reader.lists[0]
        #expect(
            lines(shortbread) == [
                "200 g butter, softened", "300 g flour", "20 g butter, melted #To finish",
            ])
        #expect(
            shortbread.settings.note
                == "Rub together.\nBake until pale.\nhttps://bakes.example/shortbread")
        #expect(reader.lists.map(\.settings.servings) == [8, 4])
        #expect(reader.lists.map { $0.picture != nil } == [true, false])
        #expect(reader.lists[1].drafts.map(\.name) == ["Eier", "Zucker", "Mehl"])
        #expect(notices(reader) == ["column_left_out nutrition", "recipe_left_out Cut off"])
    }

    @Test("Mealie's collection moves in, and none of its other files becomes a list")
    func mealie() throws {
        let reader = read(try sample("recipes/mealie.zip"), "mealie.zip")
        try #require(reader.lists.map(\.name) == ["Onion soup"])
        let soup = reader.lists[0]
        #expect(lines(soup) == ["3 onions, sliced", "⅓ cup wine", "100 g cheese, grated #Topping"])
        #expect(soup.settings.note == "Brown the onions.\nTopping:\nGrill.")
        #expect(soup.settings.servings == 4 && soup.picture != nil)
        #expect(
            notices(reader) == [
                "column_left_out rating", "recipe_left_out broken",
                "part_left_out recipes/onion-soup/assets/notes.txt",
            ])
    }

    @Test("A food that Mealie does not know is read from the line as it was written")
    func unknownFood() {
        let line =
            #"{"quantity": 3, "food": null, "note": "chopped", "originalText": "3 yams, chopped"}"#
        let json = #"{"name": "Mash", "slug": "mash", "recipeIngredient": [\#(line)]}"#
        #expect(read(Array(json.utf8), "a.json").lists.map(lines) == [["3 yams, chopped"]])
    }

    @Test("A backup of a Mealie server is refused")
    func backup() {
        let text = #"{"alembic_version": [{"version_num": "1"}], "recipes": [{"name": "Soup"}]}"#
        #expect(told(text, "database.json") == "mealie_backup 0")
    }
}
