import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import TestSupport
import Testing

@Suite("Files of any content")
struct PropertyTests {
    /// Pieces that mean something in one format or another.
    private static let pieces = [
        "tea", "Käse", "خبز", "🍎", "7", "2 kg", "½", "(1 of 2)", "#x", "@y", "–",
        ", due 2027-01-01", ", every week", "\\",
        "\"", "'", "=1+1", ",", ";", "|", "[x]", "-", "#", "Item", "total", "x", "due:2027-01-01",
        "{", "sep=;", "n/a", "📅", "**b**", "~~s~~", "[a](b)", "(x)", "✓", "30 l", "bags", "كيلو",
        "list", "Dairy:", "https://a.example",
    ]

    private func words(_ random: inout SeededRandom) -> String {
        (0..<Int.random(in: 1...3, using: &random)).compactMap { _ in
            Self.pieces.randomElement(using: &random)
        }
        .joined(separator: " ")
    }

    private func draft(_ number: Int, _ random: inout SeededRandom) -> ItemDraft {
        var draft = ItemDraft(
            name: Bool.random(using: &random)
                ? "\(words(&random)) n\(number)" : "n\(number) \(words(&random))")
        if Bool.random(using: &random) {
            (draft.target, draft.acquired) = (
                .random(in: 1...999, using: &random), .random(in: 0...1, using: &random)
            )
            draft.unit = ["kg", "g", "small tins", nil].randomElement(using: &random) ?? nil
        }
        if Bool.random(using: &random) {
            draft.note = (0..<Int.random(in: 1...3, using: &random)).map { _ in words(&random) }
                .joined(separator: "\n")
        }
        if Bool.random(using: &random) { draft.category = words(&random) }
        if Bool.random(using: &random) {
            draft.due = today.adding(days: .random(in: -99...999, using: &random))
        }
        if Bool.random(using: &random) {
            draft.repetition = Repetition(every: .random(in: 1...3, using: &random), .week)
        }
        draft.checked = Bool.random(using: &random)
        return draft
    }

    @Test("A line says nothing of an amount that was cleared", arguments: [nil, "kg"])
    func cleared(unit: String?) {
        let list = FileList(
            name: "Shop", wishes: [Wish(ItemDraft(name: "flour", target: 0, unit: unit))])
        for style in [FileWriter.Style.commandLine, .app] {
            for format in [FileFormat.text, .markdown] {
                let text = FileWriter(style, today: today).write([list], as: format)
                #expect(text.string.hasSuffix("[ ] flour\n"))
            }
        }
    }

    @Test(
        "An export is imported as the same list, in every format", arguments: SeededRandom.some(60))
    func roundTrip(seed: SeededRandom) {
        var random = seed
        let drafts = (0..<Int.random(in: 1...6, using: &random)).map { draft($0, &random) }
        var list = FileList(name: words(&random), wishes: drafts.map { Wish($0) })
        let user = UserID(high: 1, low: 1)
        list.members = [
            .init(
                user: user, name: Bool.random(using: &random) ? "ada_b" : "Gil B (guest)",
                role: "editor")
        ]
        list.wishes[0].draft.assignee = Bool.random(using: &random) ? user : nil
        for style in [FileWriter.Style.commandLine, .app] {
            for (format, ending) in zip(FileFormat.allCases, ["json", "csv", "txt", "md"]) {
                // The app's text is for people. It has neither name nor categories, and “@ada” is only words there.
                let isBare = style == .app && format == .text
                let written = isBare ? FileList(name: list.name, wishes: list.wishes) : list
                let text = FileWriter(style, today: today).write([written], as: format)
                let lists = read(Array(text.bytes), "a.\(ending)").lists
                let wanted = list.drafts.map { draft in
                    var draft = draft
                    if format == .text || format == .markdown { draft.assignee = nil }
                    if isBare { draft.category = nil }
                    return draft
                }
                let found = lists.flatMap(\.drafts)
                let isSorted = style == .app && format == .markdown
                #expect(
                    isSorted ? Set(found) == Set(wanted) : found == wanted,
                    "\(seed): \(text.string)")
                #expect(
                    lists.map(\.name) == [isBare || format == .csv ? nil : list.name],
                    "\(seed): \(text.string)")
            }
        }
    }

    /// LARDER_TEST_FUZZ is the number of rounds for each file, for a longer campaign.
    @Test("A damaged file is read or refused", arguments: SeededRandom.some(2))
    func fuzz(seed: SeededRandom) throws {
        var random = seed
        let rounds =
            ProcessInfo.processInfo.environment["LARDER_TEST_FUZZ"].flatMap { Int($0) } ?? 100
        let odd =
            Self.pieces + [
                "\n", "\r", "\t", "99999999999", "e99", "/", ".", ":", "<", ">", "\\u", "0", "  ",
            ]
        for name in try FileManager.default.subpathsOfDirectory(atPath: samples.path).sorted()
        where !["corpus", "handmade", "outlines", "recipes"].contains(name) {
            let original = Array(try sample(name).prefix(5_000))
            for _ in 0..<rounds {
                var bytes = original
                for _ in 0..<Int.random(in: 1...6, using: &random) {
                    let start = Int.random(in: 0...bytes.count, using: &random)
                    let end = min(bytes.count, start + .random(in: 0...3, using: &random))
                    let noise = (start..<end).map { _ in UInt8.random(in: 0...255, using: &random) }
                    let piece = Array((odd.randomElement(using: &random) ?? "").utf8)
                    bytes.replaceSubrange(
                        start..<end,
                        with: Int.random(in: 0..<4, using: &random) == 0 || name == "week.xlsx"
                            ? noise : piece)
                }
                let reader = read(bytes, name)
                #expect(reader.lists.isEmpty == (reader.problem != nil), "\(seed): \(name)")
                let isNamed = reader.lists.flatMap(\.drafts).allSatisfy {
                    !Text($0.name).trimmed.isEmpty
                }
                #expect(isNamed, "\(seed): \(String(decoding: bytes, as: UTF8.self))")
            }
        }
    }
}
