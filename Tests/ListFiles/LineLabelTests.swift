import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import Testing
import TextReading

@Suite("Every line has a label, which a person can change")
struct LineLabelTests {
    private let corpus = "corpus/"

    private static func files() throws -> [String] {
        let endings = [".txt", ".md", ".csv", ".org", ".taskpaper", ".html", ".xlsx"]
        return try FileManager.default.subpathsOfDirectory(atPath: samples.path).sorted().filter {
            $0 != "README.md" && endings.contains(where: $0.hasSuffix)
        }
    }

    private func file(_ name: String, _ corrections: [LineCorrection] = []) throws -> FileReader {
        read(try sample(name), URL(filePath: name).lastPathComponent) {
            $0.corrections = corrections
        }
    }

    private func text(_ text: String, _ name: String, _ corrections: LineCorrection...)
        -> FileReader
    {
        read(Array(text.utf8), name) { $0.corrections = corrections }
    }

    private func labels(_ reader: FileReader) -> [String] {
        reader.source.numbers.map { reader.source.label(of: $0).word.string }
    }

    private func items(_ reader: FileReader) -> [String] {
        reader.lists.flatMap(\.drafts).map { draft in
            [
                draft.said.amount?.words ?? "", draft.said.name,
                Text(draft.category.map { "#" + $0 } ?? ""),
            ]
            .phrase.string
        }
    }

    /// The lines that are not left out, though none of their words is stored.
    private func lostLines(_ reader: FileReader) -> [String] {
        let stored = reader.lists.flatMap { list in
            [list.name, list.settings.note]
                + list.drafts.flatMap { [$0.name, $0.note, $0.category, $0.unit] }
        }
        let words = Set(stored.flatMap { Folding.words(Text($0 ?? "")) })
        let source = reader.source
        return source.numbers.filter { number in
            let own = Folding.words(source[number])
            switch source.label(of: number) {
            case .leftOut: return false
            case .servings: return reader.lists.allSatisfy { $0.settings.servings == nil }
            // The names of columns, and “Ingredients”, only say what the other lines are.
            case .heading where reader.layout == .table || reader.table != nil: return false
            case .heading where reader.lists[0].settings.kind == .recipe && own.count <= 3:
                return false
            case .note
            where source[number].contains("DEADLINE") || source[number].contains("SCHEDULED"):
                return !reader.lists.flatMap(\.drafts).contains { $0.due != nil }
            default: return !own.isEmpty && !own.contains(where: words.contains)
            }
        }.map { source[$0].string }
    }

    @Test(
        "The words of each line of a sample are stored, or the line is shown as left out",
        arguments: try files())
    func nothingIsLost(name: String) throws {
        let reader = try file(name)
        guard reader.problem == nil, !reader.source.texts.isEmpty else {
            #expect(["blank.csv", "open-quote.csv", "todoist.csv"].contains(name))
            return
        }
        #expect(lostLines(reader) == [])
        if let whole = String(bytes: try sample(name), encoding: .utf8), reader.table == nil,
            !name.hasSuffix(".html")
        {
            #expect(reader.source.numbers.count == Text(whole).lines.count { !$0.trimmed.isEmpty })
        }
    }

    @Test(
        "Any line can be left out or made an item, and no other item changes",
        arguments: try files())
    func anyLine(name: String) throws {
        let first = try file(name)
        let source = first.source
        let itemLines = Set(source.numbers.filter { source.label(of: $0) == .item })
        for number in source.numbers where Folding.words(source[number]).count > 0 {
            let label: LineLabel = itemLines.contains(number) ? .leftOut : .item
            let again = try file(name, [LineCorrection(number, label: label)])
            let now = again.source.numbers.filter { again.source.label(of: $0) == .item }
            #expect(Set(now) == itemLines.symmetricDifference([number]), "line \(number)")
        }
    }

    @Test("A recipe's lines have their labels, and it keeps its text")
    func recipe() {
        let pie =
            "---\ntitle: Pie\ntags: cold\n---\n![a](b.png)\nServes 4\n## Ingredients\nFor the top:\n- 2 eggs\n\n## Method\nBake it."
        let reader = text(pie, "a.md")
        #expect(
            labels(reader) == [
                "left out", "name", "left out", "left out", "left out", "servings", "heading",
                "heading",
                "item", "heading", "note",
            ])
        #expect(reader.lists.first?.settings.original == pie)
        #expect(reader.notices.isEmpty)
    }

    @Test("A table's row that is no ingredient is stored as written, in its place")
    func falseIngredient() throws {
        let reader = try file(
            corpus + "roast.md", [16, 17].map { LineCorrection($0, label: .note) })
        #expect(items(reader) == ["4 Carrots", "2 Beetroot"])
        #expect(
            reader.lists.first?.settings.note
                == "1. Cutting:\nCarrots | 2 × 2 × 5\nBeetroot | in wedges\n2. Cooking:\n1. Roast for 45 minutes."
        )
    }

    @Test("A wrong heading, a missed one and a wrong name take one label each")
    func wrongGuesses() throws {
        let flapjack = try file(corpus + "flapjack.md", [LineCorrection(5, label: .note)])
        #expect(
            items(flapjack) == ["150 g butter", "120 g coconut oil", "300 g oats", "3 tbsp honey"])
        let pie = try file(corpus + "pie.md", [3, 13].map { LineCorrection($0, label: .heading) })
        #expect(
            pie.lists[0].drafts.compactMap(\.category).map { $0.prefix(7) } == [
                "Part I:", "Part I:", "Part II", "Part II",
            ])
        let soup = "From my aunt\nLeek soup\n4\n\nIngredients\n2 leeks\nMethod\nBoil them."
        let named = text(
            soup, "", LineCorrection(2, label: .name), LineCorrection(3, label: .servings))
        #expect(named.lists.map(\.name) == ["Leek soup"] && named.lists[0].settings.servings == 4)
        #expect(named.lists[0].settings.note == "From my aunt\n\n1. Boil them.")
    }

    @Test("Lines that were joined are read by themselves once one of them is corrected")
    func joined() {
        let pie =
            "# Pie\n## Ingredients\n2 onions, peeled and\nsaffron threads x\n## Method\nBake it."
        #expect(items(text(pie, "a.md")).count == 1)
        #expect(
            items(text(pie, "a.md", LineCorrection(4, label: .leftOut))) == ["2 onions, peeled and"]
        )
    }

    @Test("An edit replaces its line in a text, a table, a workbook and a page")
    func edits() throws {
        let edit = { LineCorrection($0, label: .item, words: $1) }
        #expect(items(text("tea\njam", "a.txt", edit(2, "2 kg plums"))) == ["tea", "2 kg plums"])
        #expect(
            items(text("Item;Qty\n\"a\nb\";1\njam;1", "a.csv", edit(3, "plums;2 kg"))) == [
                "1 a b", "2 kg plums",
            ])
        let week = try file("week.xlsx")
        let last = try #require(week.source.numbers.last)
        let row = week.source[last].replacing("leeks", with: "plums")
        #expect(items(try file("week.xlsx", [edit(last, row)])) == ["500 g lentils", "3 plums"])
        let page =
            #"{"name": "Soup", "recipeIngredient": ["2 leeks"], "recipeInstructions": "Boil."}"#
        let soup = text(page, "a.json", edit(3, "3 leeks"))
        #expect(items(soup) == ["3 leeks"] && labels(soup) == ["name", "item", "note"])
        #expect(soup.lists[0].settings.original?.contains("3 leeks") == true)
    }

    @Test("A list's lines and a table's rows take every label")
    func listLabels() {
        let chosen: [LineLabel] = [.name, .heading, .item, .note, .leftOut]
        let corrections = chosen.indices.map { LineCorrection($0 + 1, label: chosen[$0]) }
        for (name, content) in [
            ("a.txt", "trip\nkit\nhat\nwool\nsum"), ("a.csv", "trip,\nkit,\nhat,2\nwool,\nsum,3"),
        ] {
            let reader = read(Array(content.utf8), name) { $0.corrections = corrections }
            #expect(labels(reader) == chosen.map(\.word.string))
            #expect(reader.lists.map(\.name) == ["trip"])
            #expect(
                reader.lists[0].drafts.map { [$0.name, $0.category, $0.note] } == [
                    ["hat", "kit", "wool"]
                ])
        }
    }

    @Test("A heading that no item gets is shown as left out")
    func unusedHeading() {
        let table = text(
            "Item,Aisle\nbread,Bakery\nsoap,Home", "a.csv", LineCorrection(2, label: .heading))
        #expect(labels(table) == ["heading", "left out", "item"])
        #expect(
            labels(text("# Shed\nKit\n  Tools\n    spade\n    rake", "a.txt")) == [
                "name", "left out", "heading", "item", "item",
            ])
    }

    @Test("The heading of a column without items is named as left out")
    func emptyColumn() {
        let table = text("Dairy,Ask about cake,Bakery\nmilk,,bread\ncheese,,rolls", "a.csv")
        #expect(items(table) == ["milk #Dairy", "cheese #Dairy", "bread #Bakery", "rolls #Bakery"])
        #expect(table.notices.map(\.code) == [.partLeftOut, .columnsGuessed])
    }

    @Test("Choosing the columns of a Markdown table keeps its rows")
    func markdownColumns() throws {
        let reader = read(try sample(corpus + "jobs.md"), "jobs.md") {
            $0.columns = [.name, .note]
            $0.headings = true
        }
        #expect(items(reader) == ["Sweep yard", "Feed hens", "Wash car"])
        #expect(reader.lists.first?.drafts.map(\.note) == ["3", "1", "5"])
    }

    @Test(
        "The amount is found in its line",
        arguments: [
            ("2. 200 g flour", "200 g"), ("- flour 405, 1½ cups", "1½ cups"),
            ("1.5 kg plums", "1.5 kg"),
            ("two onions", "two"), ("coffee x2", "2"), ("salt", nil), ("- *200 g* butter", "200 g"),
            ("400g tin beans", "400g"),
        ] as [(Text, Text?)])
    func amountMark(line: Text, amount: Text?) {
        let parts = AmountMark.parts(
            of: line, readAs: Recipe.ingredient(InlineMarkdown(MarkedLine(line).text).text))
        #expect(parts?[1] == amount && parts?.joined("") ?? line == line)
    }
}
