import ItemRules
import ListCRDT
import PlainText
import Testing
import TextReading

@Suite("Text that is added to a list")
struct TypedTextTests {
    private static let today = CivilDate(daysSince1970: 20_820)

    private func read(_ text: Text, on kind: ListKind = .shopping, _ corrections: LineCorrection...)
        -> PastedItems
    {
        var typed = TypedText(text)
        typed.corrections = corrections
        return LineReader(kind, today: Self.today).items(typed)
    }

    private func words(_ drafts: [ItemDraft]) -> [String] {
        drafts.map { [$0.said.amount?.words ?? "", $0.said.name].phrase.string }
    }

    @Test(
        "A unit may be left in the name, and a half may be spelled",
        arguments: [
            ("400g tin kidney beans", "1 tin kidney beans (400g)"),
            ("2 garlic cloves", "2 cloves garlic"),
            ("1 and a half lbs mince", "24 oz mince"), ("2 and a half lemons", "2½ lemons"),
        ] as [(Text, String)])
    func amounts(line: Text, expected: String) { #expect(words(read(line).drafts) == [expected]) }

    @Test("Twice a tin is two tins")
    func tins() {
        var typed = TypedText("Chili\nServes 2\n400g tin kidney beans\n1 tsp cumin")
        typed.wantedServings = 4
        let drafts = LineReader(.shopping, today: Self.today).items(typed).drafts
        #expect(words(drafts) == ["2 tins kidney beans (400g)", "2 tsp cumin"])
    }

    @Test("Two recipes of one name have the same id only if their amounts are the same")
    func recipeIDs() {
        let ids = ["2", "2", "3"].map { (count: Text) in
            var items = read("Pancakes\nServes 4\n" + count + " eggs\n1 cup milk")
            items.identifyRecipe(pastedBy: Author(ReplicaID(rawValue: 1 << 32), on: Self.today))
            return items.drafts[0].recipeID
        }
        #expect(ids[0] != nil && ids[0] == ids[1] && ids[0] != ids[2])
    }

    @Test("With a date from elsewhere, a heading is still a section")
    func ownDate() {
        let reader = LineReader(.tasks, today: Self.today)
        let drafts = reader.items(TypedText("Kitchen:\nbins tomorrow"), hasOwnDate: true).drafts
        #expect(drafts.map { [$0.name, $0.category] } == [["bins tomorrow", "Kitchen"]])
    }

    @Test("What is not stored is reported")
    func leftOut() {
        #expect(read("Empty:\nFruit:\napples\n---").leftOut(keptAs: nil) == ["Empty:"])
        let soup: Text = "![bowl](a.png)\nIngredients\n2 leeks\n1 l water\nMethod\nBoil them."
        #expect(
            read(soup).leftOut(keptAs: nil) == [
                "1 l water", "Boil them.", "![bowl](a.png)",
            ])
        #expect(read(soup, on: .recipe).leftOut(keptAs: "Soup") == ["![bowl](a.png)"])
        let named = read("Broth\nIngredients\n2 leeks", on: .recipe)
        #expect(named.leftOut(keptAs: "Soup") == ["Broth"] && named.leftOut(keptAs: "broth") == [])
    }

    @Test("Labels, edits and ticks decide what is added")
    func corrections() {
        let items = read(
            "Bring:\nhat\nthe warm one\nmap\nrope", on: .packing, LineCorrection(1, label: .item),
            LineCorrection(3, label: .note), LineCorrection(4, words: "2 maps"),
            LineCorrection(5, isWanted: false))
        #expect(words(items.drafts) == ["Bring", "hat", "2 maps"])
        #expect(items.drafts.map(\.note) == [nil, "the warm one", nil])
    }
}
