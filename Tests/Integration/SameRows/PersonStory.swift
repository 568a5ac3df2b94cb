import Foundation
import ItemRules
import ListCRDT
import ListCommands
import MemoryStorage
import PlainText
import ReplicaCore
import TestSupport

/// What one person does to two lists, with the rows that they see after each step.
///
/// A story stays clear of what the clients' input cannot say alike: it gives no new amount to a row of
/// which something was taken, and chooses no category while both lists have products.
struct PersonStory: Codable {
    struct Step: Codable {
        enum Action: String, Codable, CaseIterable {
            case add, addIngredients, clear, startAgain, changeKind
            case tick, untick, take, setAmount, rename, setNote, setCategory, remove, move, copy
        }

        let action: Action
        let list: Int
        /// As `RowText` writes it.
        var row = ""
        var text = ""
        var rows: [[String]] = []
    }

    let seed: UInt64
    let today: String
    /// Empty for a list without a kind.
    let kinds: [String]
    var steps: [Step] = []
}

/// A row in words, which every client can write from what it is told.
enum RowText {
    static func make(
        _ words: String, isDone: Bool, remaining: String?, details: [String?], recipes: [String]
    ) -> String {
        let parts = [isDone ? "✓" : "", words, remaining ?? ""] + details.map { $0 ?? "" }
        return (parts + recipes).joined(separator: "|")
    }

    static func of(_ row: ItemRow) -> String {
        let remaining = row.counted.flatMap { $0.acquired > 0 ? "\($0.remaining)" : nil }
        let details = row.details
        return make(
            row.words.string, isDone: row.state != .open, remaining: remaining,
            details: [details.note, details.category, details.due?.text], recipes: row.recipes)
    }
}

/// Draws a story, and plays it with the list commands in memory to find its rows.
struct StoryWriter {
    private static let names = ["eggs", "milk", "sun cream", "toothpaste", "apples", "passport"]
    private static let lines = [
        "eggs", "6 eggs", "12 eggs", "2 l milk", "500 ml milk", "milk", "sun cream", "Toothpaste",
        "3 apples", "½ apple", "2 tbsp milk", "6 egs", "3 cans peaches", "passport tomorrow",
        "milk every Monday", "2 eggs\n1 l milk\ntoothpaste", "- [x] eggs\n- [ ] apples",
        "Pancakes\nServes 4\n3 eggs\n250 ml milk\n1 l water",
        "* 2 kg apples", "[x] milk", "1. milk", "☐ toothpaste", "• eggs\n• 2 garlic cloves",
        "Pancakes\nServes 4\n2 eggs\n100 ml milk",
        "# Omelette\n## Ingredients\n- 4 eggs\n- 400g tin beans\n## Method\nFry it.",
    ]
    private static let linesWithHeadings = [
        "Mia:\nsun cream\n2 apples", "Market:\neggs\nmilk", "## Mia\n- [ ] passport",
    ]
    private static let ids = [DocumentID(high: 0, low: 1), DocumentID(high: 0, low: 2)]

    private var random: SeededRandom
    private var store = MemoryStore(.zero, replica: ReplicaID(rawValue: 1 << 32), lists: ids)
    private let today: CivilDate
    private let choosesCategories: Bool

    static func story(seed: UInt64, today: CivilDate) throws -> PersonStory {
        var random = SeededRandom(seed: seed)
        let choosesCategories = Bool.random(using: &random)
        var writer = StoryWriter(random: random, today: today, choosesCategories: choosesCategories)
        let kinds = try writer.createLists()
        var story = PersonStory(seed: seed, today: today.text, kinds: kinds.map { $0.name ?? "" })
        while story.steps.count < 16 {
            if let step = try writer.step() { story.steps.append(step) }
        }
        return story
    }

    private init(random: SeededRandom, today: CivilDate, choosesCategories: Bool) {
        self.random = random
        self.today = today
        self.choosesCategories = choosesCategories
    }

    private mutating func pick<Value>(_ values: [Value]) -> Value {
        values[Int.random(in: values.indices, using: &random)]
    }

    private func rows(_ list: Int) -> [ItemRow] {
        ItemRow.all(editor().wishes(in: Self.ids[list]), today: today, kind: kind(list))
    }

    private func kind(_ list: Int) -> ListKind { store.document(Self.ids[list]).listKind }
    private func editor() -> ListEditor<MemoryStore> {
        ListEditor(store, by: Author(store.device.replica, on: today))
    }

    private mutating func run(_ command: ListCommand, on list: Int) throws {
        store.wallClock += 10
        let editor = editor()
        try editor.run(command, on: Self.ids[list])
        editor.commit()
        store = editor.store
    }

    private mutating func createLists() throws -> [ListKind] {
        let others: [ListKind] = [.tasks, .packing, .recipe]
        let first = pick([ListKind.shopping, .shopping, .unspecified])
        let kinds = [first, pick(choosesCategories ? others : others + [.shopping])]
        for (list, kind) in kinds.enumerated() {
            try run(
                .changeSettings([.text(.name, "List \(list)"), .text(.kind, kind.name)]), on: list)
        }
        return kinds
    }

    /// Nil if the action that was drawn is not possible.
    private mutating func step() throws -> PersonStory.Step? {
        let action = pick([.add, .add, .add, .tick, .tick] + PersonStory.Step.Action.allCases)
        var step = PersonStory.Step(action: action, list: pick([0, 0, 1]))
        guard let command = listCommand(for: &step) ?? rowCommand(for: &step) else { return nil }
        try run(command, on: step.list)
        step.rows = [0, 1].map { rows($0).map(RowText.of).sorted() }
        return step
    }

    private mutating func listCommand(for step: inout PersonStory.Step) -> ListCommand? {
        let listed = rows(step.list)
        let other = 1 - step.list
        switch step.action {
        case .add:
            step.text = pick(Self.lines + (choosesCategories ? Self.linesWithHeadings : []))
            return .add(NewItems(text: Text(step.text)))
        case .addIngredients where kind(step.list).has(.takesRecipes) && kind(other) == .recipe:
            guard rows(other).contains(where: { $0.name != "water" }) else { return nil }
            return .add(NewItems(.ingredients(of: Self.ids[other], servings: 2)))
        case .clear where !kind(step.list).has(.keepsTicked):
            return listed.contains { $0.state == .checked } ? .clearTicked(nil) : nil
        case .startAgain where !listed.isEmpty: return .startAgain(listed.map(ShownRow.init))
        case .changeKind:
            let new = pick([ListKind.shopping, .tasks, .packing, .recipe])
            let bothHaveProducts = new.has(.products) && kind(other).has(.products)
            if new == kind(step.list) || choosesCategories && bothHaveProducts { return nil }
            step.text = new.name ?? ""
            return .changeSettings([.text(.kind, new.name)])
        default: return nil
        }
    }

    private mutating func rowCommand(for step: inout PersonStory.Step) -> ListCommand? {
        let texts = rows(step.list).map(RowText.of)
        let distinct = rows(step.list).filter { row in texts.count { $0 == RowText.of(row) } == 1 }
        guard !distinct.isEmpty else { return nil }
        let row = pick(distinct)
        let shown = [ShownRow(row)]
        let counted = row.counted
        step.row = RowText.of(row)
        switch step.action {
        case .tick where row.state == .open: return .tick(shown)
        case .untick where row.state != .open: return .untick(shown)
        case .take where row.state == .open && counted?.unit == nil && counted?.remaining ?? 0 > 0:
            return .take(shown, count: 1)
        case .remove: return .remove(shown)
        case .move, .copy:
            return .transfer(shown, to: Self.ids[1 - step.list], isCopy: step.action == .copy)
        default: return edit(for: &step, of: row).map { .edit(shown, $0) }
        }
    }

    private mutating func edit(for step: inout PersonStory.Step, of row: ItemRow) -> RowEdit? {
        switch step.action {
        case .setAmount where row.wishes.allSatisfy { $0.draft.acquired == 0 }:
            // In LarderKit, a bare number keeps the row's unit.
            step.text = row.amounts.allSatisfy(\.unit.isEmpty) ? pick(["4", "20"]) : "300 ml"
            return Amount(field: Text(step.text)).map { RowEdit(amount: .typed($0)) }
        case .rename:
            step.text = pick(Self.names)
            return row.name.string == step.text ? nil : RowEdit(name: Text(step.text))
        case .setNote:
            step.text = row.details.note == nil ? "organic" : ""
            return RowEdit(details: [.text(.note, step.text.isEmpty ? nil : step.text)])
        case .setCategory where choosesCategories:
            step.text = row.details.category == "Mia" ? "Market" : "Mia"
            return RowEdit(details: [.text(.category, step.text)])
        default: return nil
        }
    }
}
