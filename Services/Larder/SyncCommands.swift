import ArgumentParser
import Bus
import ListCRDT
import ReplicaCore
import ReplicaStore
import SyncProtocol

struct SyncCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sync", abstract: "Exchange everything with the server.")
    @OptionGroup var device: DeviceOptions
    @Option(help: "Seconds to go on trying without any progress.") var patience: Int64 = 5

    private struct Report: Encodable {
        var complete: Bool
        var acknowledged: Int
        var pending: Int
        var refused: Int
        var waitingForRoom: Int
        /// How many changes the server had lost and got back from this device, and when the oldest
        /// was made.
        var returned: UInt64
        var returnedSince: UInt64?
        /// The items that were to be moved, and stay on their list.
        var stayed: [String]?
        /// The lists of which the server lacks changes that it has once confirmed.
        var lost: [String]?
        var reason: String?
        /// True if the server needs a newer larder, and absent otherwise.
        var updateRequired: Bool?
    }

    func run() async throws {
        let store = try await device.open()
        let report = try await store.sync(.everything, patience: .seconds(max(0, patience)))
        let status = try await store.status()
        let held = status.refused.count(where: \.waitsForRoom)
        let lost = status.troubles.filter { TroubleWords.isLoss($0.status) }
        let obstacle = status.troubles.first { trouble in
            status.waiting.contains { $0.list == trouble.list }
        }
        .map { "\($0.name) is \(TroubleWords.short($0.status))" }
        let reason: String? =
            switch report.outcome {
            case .complete where !lost.isEmpty:
                "the server has lost changes of \(lost.map(\.name).listed) · see: larder status"
            case .complete:
                report.refusalWords
                    ?? (held > 0 ? "\(held) more wait for room · see: larder status" : nil)
                    ?? (report.pending > 0
                        ? "\(obstacle ?? "not taken for now") · see: larder status" : nil)
            case .unfinished(let why), .refused(let why), .updateRequired(let why): why
            case .signedOut:
                "Your session has ended. Log in again with: larder login \(store.username)"
            }
        let words =
            "\(counted(report.acknowledged, "operation")) confirmed on 2 of 3 shards, \(report.pending) waiting"
        try device.write(
            Report(
                complete: report.outcome == .complete && lost.isEmpty,
                acknowledged: report.acknowledged,
                pending: report.pending, refused: report.refused, waitingForRoom: held,
                returned: report.returned.count,
                returnedSince: report.returned.sinceMilliseconds,
                stayed: report.stayed.isEmpty ? nil : report.stayed,
                lost: lost.isEmpty ? nil : lost.map(\.list.hex), reason: reason,
                updateRequired: report.outcome.isUpdateRequired ? true : nil),
            reason.map { "\(words): \($0)" } ?? "\(words).")
        switch report.outcome {
        case .complete where !lost.isEmpty: throw ExitCode(ExitStatus.tryAgain)
        case .complete where report.refused == 0 && report.stayed.isEmpty:
            if report.pending + held > 0 { throw ExitCode(ExitStatus.tryAgain) }
        case .unfinished: throw ExitCode(ExitStatus.tryAgain)
        case .complete, .signedOut, .refused, .updateRequired: throw ExitCode(ExitStatus.refused)
        }
    }
}

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract:
            "Show what has reached the server, what waits and since when, and what was refused.")
    @OptionGroup var device: DeviceOptions
    @Flag(help: "Forget what was refused, after showing it.") var forget = false

    private struct Report: Encodable {
        struct Waiting: Encodable {
            var list, name: String
            var operations: Int
            var since: UInt64
        }
        struct Refused: Encodable {
            var list: String
            var item: String?
            var what, status: String
            var at: UInt64
            var waitsForRoom: Bool
        }
        struct Trouble: Encodable {
            var list, name, status: String
        }
        var username, server, replica: String
        var loggedIn: Bool
        var syncedAt: UInt64?
        /// How many operations of this device are durable; `shards` says on how many shards.
        var acknowledged: Int
        var shards = "2 of 3"
        var waiting: [Waiting]
        var refused: [Refused]
        var troubles: [Trouble]
    }

    func run() async throws {
        let store = try await device.open()
        let status = try await store.status()
        let report = Report(
            username: status.username, server: status.server, replica: status.replica.hex,
            loggedIn: status.loggedIn,
            syncedAt: status.syncedAtMilliseconds, acknowledged: status.acknowledged,
            waiting: status.waiting.map {
                .init(
                    list: $0.list.hex, name: $0.name, operations: $0.operations,
                    since: $0.sinceMilliseconds)
            },
            refused: status.refused.map {
                .init(
                    list: $0.list.hex, item: $0.item, what: IntentWords.say($0.intent),
                    status: $0.status.name,
                    at: $0.atMilliseconds, waitsForRoom: $0.waitsForRoom)
            },
            troubles: status.troubles.map {
                .init(list: $0.list.hex, name: $0.name, status: $0.status.name)
            })
        try device.write(report, Self.lines(status).joined(separator: "\n"))
        if forget { try await store.forgetRefused() }
    }

    private static func lines(_ status: DeviceStatus) -> [TerminalText] {
        var lines: [TerminalText] = [
            "\(Terminal.bold(status.username)) at \(status.server)\(status.loggedIn ? "" : " (session ended: log in)")"
        ]
        lines.append(
            status.syncedAtMilliseconds.map { "last complete sync \(Terminal.date($0))" }
                ?? "never completely synced")
        lines.append(
            "on 2 of 3 shards: \(counted(status.acknowledged, "operation")) of this device")
        lines += status.waiting.map {
            Terminal.yellow(
                "\($0.operations) waiting in \($0.name), since \(Terminal.date($0.sinceMilliseconds))"
            )
        }
        if status.waiting.isEmpty, !status.refused.contains(where: \.waitsForRoom) {
            lines.append(Terminal.green("nothing waits"))
        }
        lines += status.refused.map {
            Terminal.yellow(
                "refused (\($0.waitsForRoom ? "no room" : $0.status.name)) in \($0.listName): ")
                + "\($0.item.map { "\($0): " } ?? "")\(IntentWords.say($0.intent)), \(Terminal.date($0.atMilliseconds))"
        }
        if status.refused.contains(where: \.waitsForRoom) {
            lines.append(
                "Remove items to make room, and these are sent at the next sync. --forget drops them."
            )
        } else if status.refused.contains(where: { $0.status == .invalid }) {
            lines.append(
                "A full list or a full account takes nothing new. Remove items to make room, then add these again."
            )
        }
        lines += status.troubles.map {
            Terminal.yellow("\($0.name): \(TroubleWords.whole($0))")
        }
        return lines
    }
}
