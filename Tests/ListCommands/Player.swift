import Crypto
import Foundation
import ItemRules
import ListCRDT
import ListCommands
import PlainText
import ReplicaCore
import ReplicaStore
import SyncProtocol
import Testing

/// Plays a transcript on two devices and a server that takes everything. README.md has the format.
struct Player {
    static let user = UserID(high: 0x1111_1111_1111_1111, low: 0x1111_1111_1111_1111)
    static let documents = [
        Shelf.document(of: user), DocumentID(high: 0, low: 1), DocumentID(high: 0, low: 2),
        DocumentID(high: 0, low: 3),
    ]
    private static let ids = [
        "user": user, "shelf": documents[0], "home": documents[1], "party": documents[2],
        "trip": documents[3],
    ]

    private let clock = TranscriptClock()
    private var devices: [any TranscriptHost] = []
    private var (undos, redos): ([[UndoStep]], [[UndoStep]]) = ([[], []], [[], []])
    private var server = [documents[0]: Document(kind: .shelf)]
    private var writes = SHA256()

    /// Returns the digest of all operations.
    static func play(_ lines: [String], on host: any TranscriptHost.Type) async throws -> String {
        var player = Player()
        for number: UInt32 in [1, 2] {
            player.devices.append(
                try await host.init(ReplicaID(of: user, random: number), player.clock))
        }
        for line in lines + ["A all sync", "B all sync"] { try await player.play(line) }
        return Data(player.writes.finalize()).base64EncodedString()
    }

    private mutating func play(_ line: String) async throws {
        let parts = line.split(separator: " ", maxSplits: 3).map(String.init) + ["{}"]
        let (who, call, given) = (
            parts[0] == "A" ? 0 : 1, parts[2], try JSON(parsing: Text(parts[3]))
        )
        let (device, lists) = (devices[who], Self.ids[parts[1]].map { [$0] } ?? Self.documents)
        if call == "sync" { return try await sync(device, lists) }
        clock.advance()
        let kind = try await device.kind(of: lists[0])
        let rows = ItemRow.all(
            try await device.wishes(in: lists[0]), today: clock.today, kind: kind)
        switch call {
        case "shows", "details":
            let shown = rows.map { call == "shows" ? Self.words($0) : Self.details($0) }
            #expect(shown == given.all.compactMap(\.string), "\(type(of: device)): \(line)")
        case "undo":
            redos[who].append(try await device.undo(undos[who].removeLast(), isRedo: false))
        case "redo":
            undos[who].append(try await device.undo(redos[who].removeLast(), isRedo: true))
        default:
            let text = String(
                repeating: given["text"].string ?? "", count: Int(given["times"].integer ?? 1))
            let named = try given["rows"].all.map { name in
                let row = rows.first { $0.name == name.text || Self.words($0) == name.string }
                return try #require(row, "\(line)")
            }
            let command: [JSON.Member] = [
                ("call", JSON(call)), ("list", JSON(lists[0].hex)),
                ("rows", given["rows"].isNull ? .null : .array(named.map { JSON(ids: $0.ids) })),
                ("text", given["text"].isNull ? .null : JSON(text)),
            ]
            let rest = (given.members ?? []).map { key, value in
                (key, Self.ids[value.string ?? ""].map { JSON($0.hex) } ?? value)
            }
            undos[who].append(try await device.run(.object(command + rest)))
        }
    }

    private static func words(_ row: ItemRow) -> String {
        let (amount, taken) = (row.counted, row.counted?.taken ?? 0)
        let isChosen = row.listKind != .unspecified && !row.details.isCategoryGuessed
        let chosen = isChosen ? row.details.category : nil
        let uneven = amount == nil ? row.amounts.map(\.words).joined(" + ").nonEmpty?.string : nil
        let head = [
            row.state == .open ? nil : "✓", amount.map { "\($0.target)" }, amount?.unit, uneven,
            row.name.string,
        ]
        return [
            head.compactMap(\.self).joined(separator: " "), taken == 0 ? nil : "\(taken) taken",
            row.details.note,
        ].compactMap(\.self).joined(separator: ", ") + (chosen.map { " #\($0)" } ?? "")
    }

    /// Also with a guessed aisle, the plan and the recipes.
    private static func details(_ row: ItemRow) -> String {
        let details = row.details
        let parts = [
            row.name.string, details.category.map { "#\($0)" }, details.due?.text,
            details.time?.text,
            details.repetition?.rule,
        ]
        return (parts.compactMap(\.self) + row.recipes.map { "for \($0)" }).joined(separator: " ")
    }

    private mutating func sync(_ device: any TranscriptHost, _ lists: [DocumentID]) async throws {
        for _ in 1...10 {
            for list in lists { try await exchange(device, list) }
            var unsent = 0
            for list in lists { unsent += try await device.outbox(of: list).count }
            if unsent == 0 { return }
        }
        Issue.record("A sync does not end.")
    }

    private mutating func exchange(_ device: any TranscriptHost, _ list: DocumentID) async throws {
        clock.advance()
        var machine = SyncMachine(.browser, seed: 1)
        machine.want([list], now: 0)
        guard case .exchange(let planned) = machine.next(now: 0) else { throw CancellationError() }
        let exchange = try await device.pack(planned)
        let part = try #require(exchange.request.documents.first)
        var document = server[list] ?? Document(kind: .list)
        let known = document.context.highest(of: exchange.request.replica)
        if let delta = part.delta { document.merge(delta) }
        for operation in try await device.outbox(of: list)
        where document.context.contains(operation.dot) {
            writes.update(data: operation.delta.encoded())
        }
        server[list] = document
        let answer = SyncResponse.Part(
            id: list, status: .ok, context: document.context,
            delta: document.delta(since: part.context), knownCounter: known)
        try await device.store(
            SyncResponse(serverTimeMilliseconds: clock.now, documents: [answer]), to: exchange)
    }
}
