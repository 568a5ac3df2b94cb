import ArgumentParser
import Bus
import Foundation
import ListCRDT
import ReplicaStore
import TimeZones

struct RevertCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revert",
        abstract: "Put a list back as it was, or take back what one person or link has done.",
        discussion: """
            For owners. It makes ordinary edits, and prints how to undo them. Members, links and the trash stay as \
            they are, and an item that was moved stays on the list that has it now. \
            Example: larder revert Party --since "2027-01-31 14:05" --by Gil --dry-run
            """)

    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String
    @Option(
        help: ArgumentHelp(
            "Take back the changes from then on: as larder history shows it, or 14:05, or in RFC 3339.",
            valueName: "time"))
    var since: String?
    @Option(
        help: ArgumentHelp(
            "Only those of this person, or of the guests of the link with this id.",
            valueName: "who"))
    var by: String?
    @Flag(help: "Show the list as it would be, and change nothing.") var dryRun = false
    @Option(help: ArgumentHelp("Take back an earlier revert.", valueName: "token")) var undo:
        String?

    func validate() throws {
        guard undo == nil ? since != nil : since == nil && by == nil && !dryRun else {
            throw ValidationError("Give --since, or --undo alone.")
        }
        guard since == nil || time != nil else {
            throw ValidationError(
                "--since is a time such as 14:05, 2027-01-31 or \"2027-01-31 14:05:30\".")
        }
    }

    func run() async throws {
        let copy = try await LocalCopy(device, pulling: .named([list]))
        let id = try await copy.list(named: list, to: .destroy)
        // The server can take back only what it has.
        try await copy.store.sync(.only([id]), patience: .seconds(5)).outcome.check()
        let fields = ["since": time.map(timeText), "by": by, "undo": undo].compactMapValues(\.self)
        let answer = try await copy.store.revert(id, fields, isPreview: dryRun)
        if !dryRun { try await copy.pullAgain([id]) }
        try device.write(answer, lines(answer).joined(separator: "\n"))
        guard answer.unknown > 0, !dryRun else { return }
        throw DeviceError.refused("history_incomplete", "Not everything was taken back.")
    }

    /// In milliseconds since 1970, as `history --json` has it.
    private var time: UInt64? {
        guard let since else { return nil }
        if let exact = milliseconds(ofTime: since) ?? (since.count == 13 ? UInt64(since) : nil) {
            return exact
        }
        guard !since.isEmpty,
            let parts = since.wholeMatch(
                of: /(\d{4}-\d\d-\d\d)?(?:[ T]?([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?)?/),
            let day = CivilDate(parts.1.map(String.init) ?? CivilDate.today.text)
        else { return nil }
        let clock = [parts.2, parts.3, parts.4].map { Int($0 ?? "0") ?? 0 }
        let shown = 86_400 * day.daysSince1970 + 3_600 * clock[0] + 60 * clock[1] + clock[2]
        return UInt64(exactly: 1_000 * SystemTimeZone.current.instant(showing: shown))
    }

    private func lines(_ answer: RevertAnswer) -> [TerminalText] {
        var lines =
            dryRun ? [Terminal.bold(answer.list.name)] + answer.list.rows.map(Self.line) : []
        let listChanges = answer.listFields.map { Self.words(for: $0, of: answer.list) }
        if !listChanges.isEmpty {
            lines.append("the list \(dryRun ? "would get" : "got") back \(listChanges.listed)")
        }
        let changedItems = Array(answer.changed.dropFirst(listChanges.isEmpty ? 0 : 1))
        for (word, names) in [
            ("restored", answer.restored), ("changed back", changedItems),
            ("removed", answer.removed),
        ]
        where !names.isEmpty {
            lines.append(
                "\(counted(names.count, "item")) \(dryRun ? "would be " : "")\(word): \(names.listed)"
            )
        }
        if !answer.movedHere.isEmpty {
            lines.append("moved here from another list, and staying: \(answer.movedHere.listed)")
        }
        if !answer.movedAway.isEmpty {
            let names = answer.movedAway.map { "\($0.item) (\($0.list))" }
            lines.append("moved to another list, and staying there: \(names.listed)")
        }
        if answer.edits == 0, answer.undo != nil {
            lines.append("the changes are taken back")
        } else if answer.edits == 0 {
            let isAhead = Double(time ?? 0) > Date().timeIntervalSince1970 * 1_000
            lines.append("nothing to take back\(isAhead ? ": that time is still to come" : "")")
        }
        if answer.unknown > 0 {
            lines.append(
                Terminal.yellow(
                    "The history no longer has the earlier state of \(counted(answer.unknown, "item")), or who changed it."
                ))
        }
        if let token = answer.undo {
            lines.append(
                Terminal.dim(
                    "on 2 of 3 shards · to undo: larder revert \(answer.list.id) --undo \(token)"))
        }
        return lines + (dryRun ? [Terminal.dim("nothing was changed")] : [])
    }

    private static func words(for field: String, of list: RevertAnswer.List) -> String {
        switch field {
        case "name": "its name (\(list.name))"
        case "kind": "its kind (\(list.kind ?? "none"))"
        case "servings": "its servings (\(list.servings.map(String.init) ?? "none"))"
        case "note": "its method"
        default: "its \(field)"
        }
    }

    private static func line(_ row: RevertAnswer.Row) -> TerminalText {
        let details = [
            row.category.map { " #\($0)" }, row.due.map { ", due \($0)" },
            row.note.map { " – \($0)" },
        ]
        return "  \(row.checked ? "✓" : "○") \(row.text)\(details.compactMap(\.self).joined())"
    }
}
