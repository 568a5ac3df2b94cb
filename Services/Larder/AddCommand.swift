import ArgumentParser
import ItemRules
import LarderKit
import ListCRDT
import ListCommands
import ListFiles
import PlainText
import ReplicaStore
import TextReading

struct AddCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add items at the end of a list.",
        discussion: """
            Amounts and dates may be typed with the names: larder add Groceries "2 kg apples" "eggs 12" "cake tomorrow". \
            A list of tasks reads dates, times and @people, and the other kinds read amounts. \
            Except on lists for tasks or packing, an argument with several lines may be a pasted recipe. \
            Amounts add up with what is on the list. A name \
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
        let (list, result) = try await copy.edit(list) { writer, list in
            var items = NewItems(try command.source(writer))
            items.details = try command.details(in: list, writer)
            return try Language.typing(in: command.language.chosen ?? command.languageOfPastedText)
            {
                try writer.add(items, to: list)
            }
        }
        let added = result.added
        let showsDates =
            try await added.contains { $0.draft.due != nil }
            ? copy.store.document(list)?.listKind == .tasks : false
        if added.isEmpty { return try await copy.finish(list, ["kept as the recipe's source"]) }
        try await copy.finish(
            list, items: added.map(\.item),
            added.map {
                Self.words($0.outcome, $0.draft) + (showsDates ? Self.dates(of: $0.draft) : "")
            } + result.leftOut.map { "left out: \($0)" })
    }

    /// Several lines tell their language, as an imported file does.
    private var languageOfPastedText: Language? {
        let pasted = items.filter { $0.contains(where: \.isNewline) }
        let found = FileReader.language(of: Text("\n" + pasted.joined(separator: "\n")))
        return found == .english ? nil : found
    }

    private func source(_ writer: ReplicaWriter) throws -> NewItems.Source {
        if items.isEmpty, let recipe {
            return .ingredients(of: try writer.list(named: recipe), servings: servings)
        }
        guard target == nil, unit == nil else {
            return .drafts(try items.map { try ReplicaWriter.checked(ItemDraft(name: $0)) })
        }
        return .texts(
            items.map { text in
                let isRecipe = text.contains(where: \.isNewline) ? recipe.map { !$0.isEmpty } : nil
                return TypedText(Text(text), isRecipe: isRecipe)
            })
    }

    private func details(in list: DocumentID, _ writer: ReplicaWriter) throws -> GivenDetails {
        var details = GivenDetails()
        details.target = target
        details.unit = unit
        details.note = note
        details.category = category
        details.shops = try shops.chosen(in: list, writer)
        details.assignee = try plan.assignee(in: list, writer)
        details.turns = try plan.turns(in: list, writer)
        details.due = plan.date ?? plan.dateOfNamedDays
        details.time = plan.timeOfDay
        details.repetition = plan.repetition
        if let recipe, !recipe.isEmpty, !items.isEmpty { details.recipe = recipe }
        return details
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
