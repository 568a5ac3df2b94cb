import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("Lines that would be bought by mistake")
struct RecipeNoticeTests {
    private func file(_ ingredients: String, below: String = "") -> FileReader {
        let text = "# Pie\n## Ingredients\n\(ingredients)\n## Method\nMix it all.\n\n\(below)"
        return read(Array(text.utf8), "a.md")
    }

    private func doubts(_ reader: FileReader) -> [String] {
        reader.notices.filter { $0.code == .ingredientInDoubt }.compactMap(\.value)
    }

    @Test(
        "A heading in HTML names a group",
        arguments: [
            "<table><tr><td colspan=\"2\">Cheese cream</td></tr>\n<tr><td>2</td><td>eggs</td></tr></table>",
            "<table><tr><td><b>Cheese cream</b></td><td></td></tr>\n<tr><td>2</td><td>eggs</td></tr></table>",
            "<li><strong>Cheese cream</strong></li>\n<li>2 eggs</li>",
        ])
    func group(html: String) throws {
        let drafts = try #require(file(html).lists.first).drafts
        #expect(drafts.map(\.name) == ["eggs"])
        #expect(drafts.map(\.category) == ["Cheese cream"])
    }

    @Test(
        "An ingredient that comes again below the steps gets a notice, unless it has another amount",
        arguments: [
            ("- 100 g unsalted butter", true), ("- soft butter", true),
            ("- 250 g unsalted butter", false),
        ])
    func repeated(line: String, isNamed: Bool) {
        let reader = file(line + "\n- 2 eggs", below: "## Frosting\n- 100 g butter\n- 50 g sugar")
        #expect(doubts(reader) == (isNamed ? ["100 g butter"] : []))
    }

    @Test(
        "Lines that have run together, and an amount without a name, get a notice",
        arguments: [
            "3 ears of corn 1 tbsp salt", "2 tbsp oil2 tablespoons butter", "½ cup for later",
        ])
    func unclear(line: String) {
        #expect(doubts(file("- 1 egg\n- \(line)\n- 1 leek")) == [line])
    }

    @Test("A list that begins again in nearly the same words gets a notice")
    func twice() {
        let first = "- 125 ml water\n- 250 g flour\n- 1 tsp salt\n"
        let again = "- 125 ml water (warm)\n- 250 g flour\n- 1 tsp salt"
        #expect(doubts(file(first + again)) == ["1 tsp salt"])
    }

    @Test("A title without an amount is an ingredient where other titles have one")
    func titles() throws {
        let text =
            "---\ntitle: Rice\ningredients:\n- title: onions\n  amount: 2\n- title: salt\n---\n## Method\nFry."
        let drafts = try #require(read(Array(text.utf8), "a.md").lists.first).drafts
        #expect(drafts.map(\.name) == ["onions", "salt"])
    }

    @Test("The mark of a footnote does not hide a unit")
    func footnote() throws {
        let draft = try #require(file("- 750 ml bone broth**").lists.first?.drafts.first)
        #expect(draft.said.amount?.words == "750 ml")
    }

    @Test("A quoted title loses the escapes of YAML")
    func escaped() {
        let text =
            "---\ntitle: \"The \\\"best\\\" pie\"\n---\n## Ingredients\n- 1 egg\n## Method\nMix."
        #expect(read(Array(text.utf8), "a.md").lists.first?.name == "The \"best\" pie")
    }

    @Test(
        "An amount that may mean something else gets a notice",
        arguments: [
            "Salt ¼ cup olive oil", "2/3 tomatoes", "3/4 garlic cloves", "3 m rice",
            "200 tomato paste", "salmon (~200 g.?)",
        ])
    func otherMeaning(line: String) {
        #expect(doubts(file("- 1 egg\n- \(line)\n- 1 leek")).count == 1)
    }

    @Test(
        "The same forms get none where they are clear",
        arguments: ["Butter 20 g for the tin", "2/3 cup tomatoes", "3/4 lemon", "≈400 g rice"])
    func clearMeaning(line: String) {
        #expect(doubts(file("- 1 egg\n- \(line)\n- 1 leek")).isEmpty)
    }

    @Test("A step in a column beside an ingredient gets a notice")
    func secondColumn() {
        let reader = file("1 egg\n30 g butter\t\tInto the pot\n1 leek")
        #expect(doubts(reader).count == 1)
    }

    @Test("A list that begins again with other amounts gets a notice")
    func halfBatch() {
        let whole = "- 2 l stock\n- 2 onions\n- 4 carrots\n- 2 leeks\n"
        let half = "- 1 l stock\n- 1 onions\n- 2 carrots\n- 1 leeks"
        #expect(doubts(file(whole + half)) == ["1 leeks"])
    }

    @Test("Cooking that is told in sentences may be a recipe, and an errand is none")
    func prose() {
        let cooking = told("Take flour, milk, and butter. Mix it up. Fry it.", "a.txt")
        #expect(cooking.contains("!may_be_recipe"))
        let errand = told("Get flour, milk, and butter on the way back from the school.", "a.txt")
        #expect(!errand.contains("!may_be_recipe"))
    }
}
