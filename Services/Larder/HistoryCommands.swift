import ArgumentParser
import ItemRules
import ListCRDT
import ReplicaStore

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who did what to a list, the newest first.",
        discussion:
            "What this device has done and the server has not confirmed comes first; the rest is the server's to tell."
    )
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String
    @Option(help: "At most so many changes.") var limit = 50

    func validate() throws {
        guard (1...1_000).contains(limit) else {
            throw ValidationError("--limit goes from 1 to 1000.")
        }
    }

    private struct Pending: Encodable {
        var item: String?
        var what: String
        var at: UInt64
    }

    private struct Report: Encodable {
        var pending: [Pending]
        var changes: [HistoryAnswer.Change]
        var knownSince: JSONTime?
    }

    func run() async throws {
        let copy = try await LocalCopy(device, pulling: .named([list]))
        let (store, id) = (copy.store, try await copy.list(named: list))
        let pending = try await store.pendingChanges(of: id).reversed().map {
            Pending(item: $0.item, what: IntentWords.say($0.intent), at: $0.at)
        }
        if !device.json {
            for change in pending {
                let what = "\(change.item.map { "\($0): " } ?? "")\(change.what)"
                Terminal.out(
                    "\(Terminal.date(change.at))  you  \(what)  \(Terminal.yellow("waiting"))")
            }
        }
        let told = try await store.history(of: id, limit: limit)
        guard !device.json else {
            let report = Report(
                pending: Array(pending), changes: told.changes, knownSince: told.knownSince)
            return Terminal.data(try JSONText.write(report))
        }
        let list = try await store.document(id)?.list
        for change in told.changes where !Self.isImplied(change, by: told.changes) {
            Terminal.out(Self.line(change, in: list))
        }
        if let since = told.knownSince {
            let date = Terminal.date(since.milliseconds)
            Terminal.out("Changes from before \(date) are no longer known.")
        }
    }

    /// An edit of a schedule writes several fields, some with the value that they had.
    private static func isImplied(_ change: HistoryAnswer.Change, by all: [HistoryAnswer.Change])
        -> Bool
    {
        let nearest = [Field.repetition.word, Field.weekdays.word]
        let planned = nearest + [Field.due.word, Field.rule.word, Field.time.word]
        guard planned.contains(change.field ?? ""), change.action == nil else { return false }
        if change.fromKnown != false, change.from?.words == change.to?.words { return true }
        return nearest.contains(change.field ?? "")
            && all.contains {
                $0.field == Field.rule.word && $0.to != nil && $0.item?.id == change.item?.id
                    && $0.at?.milliseconds == change.at?.milliseconds
            }
    }

    private static func line(_ change: HistoryAnswer.Change, in list: ListView?) -> TerminalText {
        let at = change.at.map { Terminal.date($0.milliseconds) } ?? ""
        // An invitation has no name.
        var subject = change.item.map { $0.name ?? $0.id } ?? ""
        if subject.isEmpty, change.item != nil, change.fromKnown == false { subject = "an item" }
        var what = subject.isEmpty ? "" : "\(subject): "
        what += words(change, in: list)
        if let returner = change.returnedBy { what += " (returned by \(returner))" }
        return "\(at)  \(change.by ?? "somebody")  \(what)"
    }

    private static func words(_ change: HistoryAnswer.Change, in list: ListView?) -> String {
        let field = change.field ?? ""
        guard field != Field.position.word else { return "placed in the order" }
        if let words = comingOrGoing(change) { return words }
        if let action = change.action, let to = change.to?.words {
            let isCompleted = ["done", "skipped"].contains(action)
            return isCompleted
                ? "\(action) for \(change.from?.words ?? "that day"), next on \(to)"
                : "\(action), due \(to)"
        }
        let text = { (value: JSONScalar) in
            switch field {
            case Field.role.word, Field.invitationRole.word, Field.linkRole.word: roleName(value)
            case Field.assignee.word:
                list?.name(of: UserID(hex: value.words)) ?? "somebody who has left"
            case Field.shops.word: list?.names(of: ShopSet(value.words)) ?? "a removed shop"
            case Field.rule.word: Repetition(rule: value.words)?.words ?? value.words
            case Field.turns.word:
                value.words.split(separator: " ").compactMap { UserID(hex: String($0)) }
                    .map { list?.name(of: $0) ?? "somebody who has left" }.joined(separator: ", ")
            default: value.words
            }
        }
        return
            "\(field) \(change.from.map { "\(text($0)) → " } ?? "")\(change.to.map(text) ?? "none")"
    }

    private static func comingOrGoing(_ change: HistoryAnswer.Change) -> String? {
        let recipe = change.recipe.map { "the recipe \($0)" } ?? "its recipe"
        let isRemoval = change.field == "removed"
        switch change.action {
        case "bought", "restored": return change.action
        case "completed": return "checked and removed"
        case "moved": return "moved to \(change.list?.name ?? "another list")"
        case "takenOff": return isRemoval ? "taken off with \(recipe)" : "no longer for \(recipe)"
        default: return isRemoval ? "removed" : nil
        }
    }

    private static func roleName(_ value: JSONScalar) -> String {
        guard case .number(let number) = value, let role = Int64(exactly: number).flatMap(Role.init)
        else {
            return value.words
        }
        return "\(role)"
    }
}

struct WhyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "why",
        abstract: "Show an item's concurrent versions, and whose value stands in each field.")
    @OptionGroup var options: ListOptions
    @Argument(help: "The list.") var list: String
    @Argument(help: "The item.") var item: String

    private struct Report: Encodable {
        struct Value: Encodable {
            var field, value, replica: String
            var at: UInt64
            var stands: Bool
        }
        struct Version: Encodable {
            var dot: String
            var values: [Value]
        }
        var item: String
        var versions: [Version]
    }

    func run() async throws {
        let copy = try await options.open(pulling: .named([list]))
        let (store, id) = (copy.store, try await copy.list(named: list))
        let item = try await copy.find(in: [list]) {
            try await store.item(named: self.item, in: id, exactly: copy.exact)
        }
        guard let document = try await store.document(id),
            let entry = document.entries[EntryKey(.items, item)]
        else { return }
        let report = Self.report(item, entry, in: document.list)
        let own = try await store.status().replica
        try await copy.write(report, Self.lines(report, own: own).joined(separator: "\n"))
    }

    private static func report(_ item: EntryID, _ entry: Entry, in list: ListView) -> Report {
        let shown = entry.shown
        let versions = entry.versions.map { version in
            let registers = version.fields.registers.filter {
                $0.field != .position && !$0.field.isBookkeeping
            }.map { slot in
                let assignee = slot.field == .assignee ? slot.content.value.user : nil
                let shops = slot.field == .shops ? slot.content.value.text : nil
                return Report.Value(
                    field: slot.field.word,
                    value: list.name(of: assignee) ?? list.names(of: shops.flatMap { ShopSet($0) })
                        ?? IntentWords.say(slot.content.value),
                    replica: slot.content.stamp.replica.hex, at: slot.content.stamp.milliseconds,
                    stands: shown.register(slot.field) == slot.content)
            }
            let counters = version.fields.toldCounters.map { slot in
                Report.Value(
                    field: slot.field.word,
                    value: "\(slot.content.acquired) of \(slot.content.target)",
                    replica: slot.content.epoch.replica.hex, at: slot.content.epoch.milliseconds,
                    stands: shown.counter(slot.field)?.epoch == slot.content.epoch)
            }
            return Report.Version(
                dot: "\(version.dot.replica.hex)/\(version.dot.counter)",
                values: registers + counters)
        }
        return Report(item: item.hex, versions: versions)
    }

    private static func lines(_ report: Report, own: ReplicaID) -> [TerminalText] {
        let count = report.versions.count
        var lines: [TerminalText] = [
            count == 1
                ? "One version: nothing concurrent stands."
                : "\(count) versions were made without knowing of one another:"
        ]
        for version in report.versions {
            lines.append(Terminal.bold("version \(version.dot)"))
            lines += version.values.map { value in
                let who = value.replica == own.hex ? "this device" : "replica \(value.replica)"
                let mark =
                    value.stands
                    ? Terminal.green("stands") : Terminal.dim("overridden by a later one")
                return
                    "  \(value.field): \(value.value)  by \(who), \(Terminal.date(value.at))  \(mark)"
            }
        }
        return lines
    }
}
