import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("Markup within the lines of a recipe")
struct RecipeDetailTests {
    private func file(_ ingredients: String) -> FileReader {
        let text = "# Pie\n## Ingredients\n\(ingredients)\n## Method\nMix it all."
        return read(Array(text.utf8), "a.md")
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

    @Test("A title without an amount is an ingredient where other titles have one")
    func titles() throws {
        let text =
            "---\ntitle: Rice\ningredients:\n- title: onions\n  amount: 2\n- title: salt\n---\n## Method\nFry."
        let drafts = try #require(read(Array(text.utf8), "a.md").lists.first).drafts
        #expect(drafts.map(\.name) == ["onions", "salt"])
    }

    @Test("A quoted title loses the escapes of YAML")
    func escaped() {
        let text =
            "---\ntitle: \"The \\\"best\\\" pie\"\n---\n## Ingredients\n- 1 egg\n## Method\nMix."
        #expect(read(Array(text.utf8), "a.md").lists.first?.name == "The \"best\" pie")
    }
}
