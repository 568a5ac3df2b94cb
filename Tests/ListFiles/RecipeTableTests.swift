import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing

@Suite("The columns of a recipe's tables")
struct RecipeTableTests {
    private func file(_ table: String) -> FileReader {
        read(Array("# Tea\n## Ingredients\n\(table)\n\n## Method\nBoil it.".utf8), "a.md")
    }

    private func lines(_ reader: FileReader) -> [String] {
        reader.lists.flatMap(\.drafts).map { draft in
            [draft.said.amount?.words ?? "", draft.said.name].phrase.string
        }
    }

    @Test("A column “Prep” does not make a table of times", arguments: ["Ingredient", "Item"])
    func preparation(title: String) {
        let table =
            "| \(title) | Amount | Prep |\n|-|-|-|\n| Apples | 400g | diced |\n| Honey | 1 tbsp | |"
        #expect(lines(file(table)) == ["400 g Apples, diced", "1 tbsp Honey"])
    }

    @Test("Rows may have bars only behind their cells")
    func barsBehind() {
        let reader = file("Cinnamon | 1 tbsp |   |\nSugar    | 20 g   |   |")
        #expect(lines(reader) == ["1 tbsp Cinnamon", "20 g Sugar"])
    }

    @Test("Calories are no amounts, and are left out with a notice")
    func calories() {
        let reader = file(
            "| Ingredient | Amount | kcal |\n|-|-|-|\n| rice | 50 g | 25 |\n| lettuce | | 35 |")
        #expect(lines(reader) == ["50 g rice", "lettuce"])
        #expect(reader.notices.filter { $0.code == .columnLeftOut }.map(\.value) == ["kcal"])
    }

    @Test("A cell may have a unit without a number")
    func impliedOne() {
        let table = "| Amount | Ingredient |\n|-|-|\n| 1 cup | Milk |\n| Small Pinch | Pepper |"
        #expect(lines(file(table)) == ["1 cup Milk", "1 pinch Pepper (Small)"])
    }
}
