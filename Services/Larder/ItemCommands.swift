internal import ListCommands
import ArgumentParser
import ItemRules
import LarderKit
import ListCRDT
import PlainText
import ReplicaStore

/// The arguments of commands that take a list and some of its items.
struct ItemOptions: ParsableArguments {
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The items.") var items: [String] = []

    /// Runs a command on the named items, and reports it.
    ///
    /// - Parameter done: which is meant if a thing is both open and done.
    func run(
        _ word: String, done: Bool = false, to purpose: NameChoice.Purpose = .use,
        _ command: @escaping @Sendable ([ShownRow]) -> ListCommand,
        requiring check: @escaping @Sendable (ItemRow) throws -> Void = { _ in }
    ) async throws {
        guard !items.isEmpty else {
            throw DeviceError(.usage, "no_item", "Name at least one item.")
        }
        let copy = try await options.open(pulling: .named([list]))
        let items = items
        let (list, (rows, result)) = try await copy.edit(list, to: purpose) { writer, list in
            let rows = try writer.rows(named: items, in: list, done: done, to: purpose)
            try rows.forEach(check)
            return (rows, try writer.run(command(rows.map(ShownRow.init)), on: list))
        }
        var names = rows.map(\.name.string)
        for case (let index, let date?) in result.nextDates.enumerated() {
            names[index] += " (due again on \(date.text))"
        }
        try await copy.finish(
            list, items: rows.map(\.id), ["\(word) " + names.joined(separator: ", ")])
    }

    /// Acts on the entries that an option has selected, in place of named items.
    func run(
        _ word: String, to purpose: NameChoice.Purpose,
        _ command: @escaping @Sendable ([ShownRow]) -> ListCommand,
        narrowing narrow: @escaping @Sendable ([Wish], UserID) throws -> [Wish] = { all, _ in all },
        where isMeant: @escaping @Sendable (ItemDraft, ListKind) -> Bool
    ) async throws {
        guard items.isEmpty else {
            throw DeviceError(.usage, "usage", "This option goes in place of items.")
        }
        let copy = try await options.open(pulling: .named([list]))
        let (list, (rows, notes)) = try await copy.edit(list, to: purpose) { writer, list in
            let all = try writer.rows(of: list)
            let found = all.flatMap { row in row.wishes.filter { isMeant($0.draft, row.listKind) } }
            let meant = Set(try narrow(found, writer.user).map(\.id))
            let rows = all.compactMap { row in
                ItemRow(seen: row.wishes.filter { meant.contains($0.id) })
            }
            let result = try writer.run(command(rows.map(ShownRow.init)), on: list)
            let ofRecipes = Set(found.filter(\.isOpenForRecipe).map(\.id))
            let staying = try writer.rows(of: list).flatMap(\.wishes).filter {
                ofRecipes.contains($0.id)
            }
            return (rows, Self.notes(on: staying, after: result))
        }
        let lines = ["\(word) \(counted(rows.count, "item"))"] + notes
        try await copy.finish(list, items: rows.map(\.id), lines)
    }

    /// Says what is left of a recipe that was taken off.
    private static func notes(on staying: [Wish], after result: ListCommandResult) -> [String] {
        var notes: [String] = []
        if result.keptRaises > 0 {
            notes.append(
                "What was added to the amount of \(counted(result.keptRaises, "item")) stays on the list."
            )
        }
        let kept = staying.filter { $0.isWithdrawn && $0.isKept && $0.draft.said.amount == nil }
        if !kept.isEmpty {
            notes.append(
                "Kept for a note, name or photo: \(kept.map(\.draft.name).joined(separator: ", "))")
        }
        return notes
    }
}

struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check", abstract: "Check items off.",
        discussion:
            """
            An item that repeats is due again on its next date. Checking it again changes nothing until then, \
            or on a list of tasks until tomorrow. After a late tick that date may be today.
            """
    )
    @OptionGroup var items: ItemOptions

    func run() async throws {
        try await items.run("checked") { .tick($0) }
    }
}

struct UncheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uncheck", abstract: "Open checked items again.",
        discussion: "If all of an item was taken, all of it is wanted again.")
    @OptionGroup var items: ItemOptions
    @Flag(help: "All of them, to start again. Nothing counts as taken any more.") var all = false

    func run() async throws {
        if all {
            return try await items.run("unchecked", to: .destroy, ListCommand.startAgain) {
                $0.checked || $0.acquired != 0 || $0.isResting(on: .today, kind: $1)
            }
        }
        try await items.run("unchecked", done: true) { .untick($0) }
    }
}

struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rm", abstract: "Remove items.",
        discussion: "The list remembers those that were checked off. See: larder products")
    @OptionGroup var items: ItemOptions
    @Option(
        help: "All that is open for the recipe of this name. Of several with that name, your own.")
    var recipe: String?

    func run() async throws {
        if let recipe {
            return try await items.run(
                "removed", to: .remove, ListCommand.takeOffRecipe,
                narrowing: { try Self.wishes(among: $0, ofRecipe: recipe, for: $1) }
            ) { item, _ in !item.checked }
        }
        try await items.run("removed", to: .remove) { .remove($0) }
    }

    /// A recipe that was renamed has wishes with its old name too.
    private static func wishes(among all: [Wish], ofRecipe name: String, for user: UserID) throws
        -> [Wish]
    {
        let named = all.filter { $0.draft.recipe.map { Text($0).caseless } == Text(name).caseless }
        guard !named.isEmpty else {
            let hint = NameChoice.hint(for: name, among: all.compactMap(\.draft.recipe))
            throw DeviceError.refused("unknown_item", "Nothing is open for “\(name)”." + hint)
        }
        let meant = try ofOneRecipe(named, for: user)
        let ids = Set(meant.compactMap(\.draft.recipeID))
        return meant + all.filter { $0.draft.recipeID.map(ids.contains) == true }
    }

    /// Of several recipes with one name, a person means their own.
    private static func ofOneRecipe(_ wishes: [Wish], for user: UserID) throws -> [Wish] {
        guard Set(wishes.compactMap(\.draft.recipeID)).count > 1 else { return wishes }
        let own = wishes.filter { $0.author.belongs(to: user) }
        guard !own.isEmpty else {
            throw DeviceError.refused(
                "ambiguous_recipe",
                "Others have added several recipes of that name. Name the items to remove.")
        }
        return own
    }
}

struct EditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Change an item's quantity, note, category, shops, or who does it and when.",
        discussion: "Without an item it changes the list's --kind, --servings or --note.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The item.") var item: String?
    @OptionGroup var kind: KindOptions
    @Option(help: "How many are wanted. What is taken stays. Of 2.5 l, both 3 and 3000 make 3 l.")
    var target: Int64?
    @Option(help: "What one of them is. Empty: none.") var unit: String?
    @Option(help: "A note. Empty: none.") var note: String?
    @Option(help: "A category. Empty: none.") var category: String?
    @OptionGroup var plan: PlanOptions
    @OptionGroup var shops: ShopOptions

    func validate() throws {
        if let target, target < 0 { throw ValidationError("A target is not negative.") }
        let changesItem =
            target != nil || unit != nil || category != nil || !plan.isEmpty || !shops.shop.isEmpty
        if item == nil ? changesItem || kind.isEmpty && note == nil : !kind.isEmpty {
            throw ValidationError(
                "Name an item, or change only the list's --kind, --servings or --note.")
        }
        if item != nil, !changesItem, note == nil {
            throw ValidationError(
                "Say what to change: --target, --unit, --note, --category, --shop, --assign, --due or --every."
            )
        }
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        guard let item else {
            let changes = kind.changes(note: note)
            let (list, name) = try await copy.edit(list, to: .destroy) { writer, list in
                try writer.changeHead(of: list, changes)
                return try writer.name(of: list)
            }
            return try await copy.finish(list, ["changed \(name)"])
        }
        var changes: [FieldChange] = []
        if let note { changes.append(.set(.note, note.isEmpty ? .null : .string(note))) }
        if let category {
            changes.append(.set(.category, category.isEmpty ? .null : .string(category)))
        }
        let (plan, others) = (plan, changes)
        let (target, unit, shops) = (target, unit, shops)
        let (list, before) = try await copy.edit(list, to: .destroy) { writer, list in
            let row = try writer.rows(named: [item], in: list, to: .destroy)[0]
            let details =
                try others + plan.changes(of: row, in: list, writer)
                + shops.changes(in: list, writer)
            let amount = try Self.amount(of: row, target: target, unit: unit)
            try writer.run(
                .edit([ShownRow(row)], RowEdit(amount: amount, details: details)), on: list)
            return row
        }
        // With several units, a bare number does not say what it has become.
        let isUnclear =
            target != nil && Set(before.wishes.map(\.draft.unit)).count > 1
            || (target != nil || unit != nil) && before.counted?.spoken.scale ?? 1 > 1
        let hasNewAmount = target != nil || unit != nil
        let rows = hasNewAmount ? try await copy.store.document(list)?.list.rows ?? [] : []
        let now = rows.first { row in row.wishes.contains { $0.id == before.id } }
        var words = "changed \(before.name.string)"
        if let now, isUnclear { words += " to \(now.words.string)" }
        if before.state == .checked, now?.state == .open { words += ", which is open again" }
        if before.state == .open, now?.state == .checked { words += ", which is checked off" }
        let hadEnd = before.details.repetition?.exact?.hasEnd == true
        if hadEnd, plan.repetition?.recurrence.hasEnd == false {
            words += ", which now repeats without an end"
        }
        try await copy.finish(list, items: [before.id], [words])
    }

    private static func amount(of row: ItemRow, target: Int64?, unit: String?) throws -> NewAmount {
        guard row.amounts.count == 1, let now = row.amounts.first, row.counted?.givenScale != 1,
            (target == nil) != (unit == nil)
        else { return .stored(target: target, unit: unit.map { $0.isEmpty ? nil : $0 }) }
        if let target { return .stored(target: target, unit: .some(now.unit(ofTarget: target))) }
        guard let amount = now.replacing(number: nil, unit: unit) else {
            throw DeviceError.refused(
                "invalid_amount",
                "This unit does not go with \(now.words.string). Give --target too.")
        }
        return .typed(amount)
    }
}

struct MoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mv", abstract: "Move an item within its list.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The item.") var item: String
    @Option(help: "The item that it comes after. (default: to the top)") var after: String?

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let (item, after) = (item, after)
        let (list, (id, names)) = try await copy.edit(list, to: .remove) { writer, list in
            let named = [item] + (after.map { [$0] } ?? [])
            let rows = try writer.rows(named: named, in: list, to: .remove)
            let placement: ItemPlacement = rows.count > 1 ? .after(rows[1].id) : .top
            try writer.run(.reorder([ShownRow(rows[0])], to: placement), on: list)
            return (rows[0].id, rows.map(\.name.string))
        }
        let place = names.dropFirst().first.map { "after \($0)" } ?? "to the top"
        try await copy.finish(list, items: [id], ["moved \(names[0]) \(place)"])
    }
}
