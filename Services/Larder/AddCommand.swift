import ArgumentParser
import ItemRules
import LarderKit
import ListCRDT
import PlainText
import ReplicaStore

struct AddCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add items at the end of a list.",
        discussion: """
            Amounts and dates may be typed with the names: larder add Groceries "2 kg apples" "eggs 12" "cake tomorrow". \
            A list of tasks reads dates, times and @people, and the other kinds read amounts. \
            An argument with several lines is read as a pasted recipe. Amounts add up with what is on the list. A name \
            without one is listed once, beside any amount of it, and what was checked off is open again.
            """)
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The items.") var items: [String] = []
    @Option(help: "How many of each are wanted. Names are taken as they are then.") var target:
        Int64?
    @Option(help: "What one of them is: kg, bags.") var unit: String?
    @Option(help: "A note.") var note: String?
    @Option(help: "A category or section.") var category: String?
    @Option(
        help:
            "The recipe that the items are for. Empty: they are for none. Without items: a kept recipe, whose ingredients are added."
    )
    var recipe: String?
    @Option(help: "For how many a kept recipe is added.") var servings: Int64?
    @OptionGroup var language: LanguageOption
    @OptionGroup var plan: PlanOptions
    @OptionGroup var shops: ShopOptions

    func validate() throws {
        if items.isEmpty, recipe ?? "" == "" { throw ValidationError("Name at least one item.") }
        if servings != nil, !items.isEmpty {
            throw ValidationError("--servings goes with --recipe, in place of items.")
        }
        if let target, target < 0 { throw ValidationError("A target is not negative.") }
    }

    func run() async throws {
        let kept = items.isEmpty ? recipe : nil
        let copy = try await options.open(pulling: .named([list] + [kept].compactMap(\.self)))
        let command = self
        let (list, (added, leftOut)) = try await copy.choosing(list) { choice in
            try await copy.kit.add(to: choice) { writer, list in
                let reader = try writer.reader(for: list)
                var texts =
                    try kept.map {
                        [
                            try writer.ingredients(
                                of: writer.list(named: $0), servings: command.servings, for: list)
                        ]
                    }
                    ?? command.items.map { text in
                        try Language.typing(in: command.language.chosen) {
                            try command.read(text, with: reader)
                        }
                    }
                var given = ItemDraft(name: "")
                given.assignee = try command.plan.assignee(in: list, writer)
                given.turns = try command.plan.turns(in: list, writer)
                given.shops = try command.shops.chosen(in: list, writer)
                for index in texts.indices {
                    texts[index].drafts = texts[index].drafts.map { command.completed($0, given) }
                }
                return texts
            }
        }
        let showsDates =
            try await added.contains { $0.draft.due != nil }
            ? copy.store.document(list)?.listKind == .tasks : false
        try await copy.finish(
            list, items: added.map(\.item),
            added.map {
                Self.words($0.outcome, $0.draft) + (showsDates ? Self.dates(of: $0.draft) : "")
            } + leftOut.map { "left out: \($0)" })
    }

    private func read(_ text: String, with reader: LineReader) throws -> PastedItems {
        guard target == nil, unit == nil else {
            return PastedItems([
                ItemDraft(
                    name: try ReplicaWriter.checked(text, of: "item"), target: target, unit: unit)
            ])
        }
        let read = try reader.checkedItems(
            text, isRecipe: text.contains(where: \.isNewline) ? recipe.map { !$0.isEmpty } : nil)
        let hasTwoDates = plan.due != nil && read.drafts.count == 1 && read.drafts[0].due != nil
        return hasTwoDates ? PastedItems([reader.item(Text(text), hasOwnDate: true)]) : read
    }

    /// Options go before what a line says.
    private func completed(_ line: ItemDraft, _ given: ItemDraft) -> ItemDraft {
        var draft = line
        draft.language = line.language ?? language.chosen?.itemTag
        (draft.note, draft.category, draft.shops) = (
            note ?? line.note, category ?? line.category, given.shops
        )
        (draft.assignee, draft.turns) = (given.assignee ?? line.assignee, given.turns ?? line.turns)
        (draft.time, draft.repetition) = (
            plan.timeOfDay ?? line.time, plan.repetition ?? line.repetition
        )
        draft.due =
            plan.date ?? plan.date(inPlaceOf: line.due) ?? line.due
            ?? draft.time.map { _ in .today }
        if let recipe, !recipe.isEmpty, !items.isEmpty { draft.recipe = recipe }
        return draft
    }

    private static func dates(of task: ItemDraft) -> String {
        [
            task.due.map { ", due \($0.text)" }, task.time.map { " \($0.text)" },
            task.repetition.map { ", \($0.words)" },
        ].compactMap(\.self).joined()
    }

    private static func words(_ outcome: Adding.Outcome, _ item: ItemDraft) -> String {
        let words =
            [item.target.map(String.init), item.unit, item.name].compactMap(\.self).joined(
                separator: " ") + (item.recipe.map { " (for \($0))" } ?? "")
        return switch outcome {
        case .added, .joined: "added \(words)"
        case .reopened: "opened again: \(words)"
        case .there: "on the list already: \(words)"
        }
    }
}
