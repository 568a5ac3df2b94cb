import ArgumentParser
import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaStore

struct TakeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take",
        abstract: "Take some of an item's wanted quantity.",
        discussion: """
            Two people who each take one of three leave one. Taking the last checks the item off, and no more \
            than that is counted. To put some back, write: larder take LIST ITEM -- -1
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The item.") var item: String
    @Argument(help: "How many.") var count: Int64 = 1
    @Option(
        help:
            "Which amount of an item such as “2 kg + 6 apples”: kg, or pcs. Without it, the first.")
    var unit: String?

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let (list, (id, lines)) = try await copy.edit(list) { [item, count, unit] writer, list in
            let row = try writer.rows(named: [item], in: list)[0]
            let given = try unit.map { try Self.storedUnit(named: $0, in: row) }
            let part = row.part(measuredIn: given)
            let asked = part.counted.map { Self.count(count, in: given, of: $0) } ?? count
            let result = try writer.run(.take([ShownRow(part)], count: asked), on: list)

            var lines = [Self.words(taking: asked, of: part)]
            if result.hasTicked { lines.append("checked \(part.words.string)") }
            if given == nil, row.amounts.count > 1 {
                lines.append("It is \(row.words.string). To take from another amount, give --unit.")
            }
            return (part.id, lines)
        }
        try await copy.finish(list, items: [id], lines)
    }

    /// Throws unless one of the row's wishes counts in it.
    private static func storedUnit(named name: String, in row: ItemRow) throws -> ItemUnit {
        let unit = ItemUnit(stored: Text(name))
        let isUsed = row.wishes.contains { wish in
            wish.draft.target != nil
                && ItemUnit(stored: Text(wish.draft.unit ?? "")).counts(as: unit)
        }
        guard isUsed else {
            throw DeviceError.refused(
                "unknown_unit", "\(row.words.string) has no amount in \(name).")
        }
        return unit
    }

    /// In the unit of the sum, which is grams for “1 kg” and “500 g”.
    private static func count(_ number: Int64, in unit: ItemUnit?, of whole: Counted) -> Int64 {
        guard let unit else { return whole.count(taking: number) }
        return unit.converting(number, to: ItemUnit(stored: Text(whole.unit ?? "")))
    }

    private static func words(taking asked: Int64, of row: ItemRow) -> String {
        let verb = asked < 0 ? "put back" : "took"
        guard var before = row.counted else {
            return "\(verb) \(asked.magnitude) of \(row.name.string)"
        }
        let isAllTaken =
            asked < 0 ? row.isDone(on: .today) : row.hasFinishedOccurrence(on: .today)
        if isAllTaken { before.acquired = before.target }
        let after = before.taking(asked)
        let difference = before.remaining - after.remaining
        return "\(verb) \(difference.magnitude) of \(row.name.string), \(after.remaining) left"
            + (before.unit.map { " (counted in \($0))" } ?? "")
    }
}
