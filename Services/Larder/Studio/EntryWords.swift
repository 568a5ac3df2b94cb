import Bus
import Foundation
package import ListCRDT
import ReplicaStore
import Ring
import ShardStore

/// Decodes an entry for operators. No password hash or token gets into its words.
package struct EntryWords: Encodable, Equatable, Sendable {
    package struct Pair: Encodable, Equatable, Sendable {
        package let name, value: String
    }

    /// Of an account's documents only these are shown, so that a new field is hidden at first.
    private static let harmless: Set<Field> = [
        .name, .username, .userID, .createdMilliseconds, .administrator, .locked, .registration,
        .identity, .seenMilliseconds, .device, .address, .endedMilliseconds, .sessionsDocument,
    ]
    private static let ids: Set<Field> = [
        .assignee, .invitedBy, .userID, .identity, .sessionsDocument,
    ]
    private static let times: Set<Field> = [
        .createdMilliseconds, .expiresMilliseconds, .seenMilliseconds, .endedMilliseconds,
    ]
    /// For fields that only the servers read, and that have no word elsewhere.
    private static let names: [Field: String] = [
        .invitedBy: "invited by", .userID: "user", .tokenGeneration: "token generation",
        .usedToken: "used token", .issuedTokens: "issued tokens", .seenMilliseconds: "seen",
        .device: "device", .address: "address", .endedMilliseconds: "ended",
        .sessionsDocument: "sessions", .receipt: "receipt", .subscription: "subscription",
        .readOnly: "read-only", .lists: "lists", .departed: "removed",
        .storedBytes: "stored bytes", .jobData: "job",
    ]

    /// The name of the item, list or person.
    package let title: String?
    package let fields: [Pair]

    /// - Parameter kind: that of the entry's document. Nil if it is not known.
    package init(state: [UInt8], kind: DocumentKind?) {
        let entry: Entry
        do { entry = try Entry(decoding: state) } catch {
            (title, fields) = (nil, [Pair(name: "damaged", value: "\(error)")])
            return
        }
        let shown = entry.shown
        func pair(_ field: Field, _ value: @autoclosure () -> String) -> Pair {
            let isShown = kind == .list || kind == .shelf || Self.harmless.contains(field)
            return Pair(
                name: Self.names[field] ?? field.word, value: isShown ? value() : "(hidden)")
        }
        let dots = entry.versions.map { Self.words($0.dot) }.joined(separator: " ")
        title = (shown[.name] ?? shown[.memberName] ?? shown[.username])?.text
        var pairs = shown.registers.map { pair($0.field, Self.words($0.field, $0.content.value)) }
        for slot in shown.counters where slot.field != .edits {
            pairs.append(pair(slot.field, "\(slot.content.acquired) of \(slot.content.target)"))
        }
        if entry.isVisible, !entry.isListed { pairs.append(Pair(name: "listed", value: "no")) }
        fields = pairs + [Pair(name: "versions", value: dots.isEmpty ? "none" : dots)]
    }

    var text: String { fields.map { "\($0.name): \($0.value)" }.joined(separator: " · ") }

    private static func words(_ field: Field, _ value: Value) -> String {
        if ids.contains(field), let id = value.user { return id.hex }
        if times.contains(field), let time = value.integer { return date(UInt64(clamping: time)) }
        if field == .role || field == .invitationRole,
            let role = value.integer.flatMap(Role.init(rawValue:))
        {
            return "\(role)"
        }
        return value.data.map { "(\($0.count) bytes)" } ?? value.text ?? ChangeWords.text(of: value)
    }

    static func words(_ dot: Dot) -> String { "\(dot.replica.hex):\(dot.counter)" }

    /// In UTC, as the services' logs have it.
    static func date(_ milliseconds: UInt64) -> String {
        Date(timeIntervalSince1970: Double(milliseconds / 1_000)).formatted(.iso8601)
    }
}

extension ShardInspector.DocumentRow {
    var kindWord: String { kind.map { "\($0)" } ?? "unknown" }
    var title: String? { head.flatMap { EntryWords(state: $0, kind: kind).title } }
    /// Nil if the row is damaged.
    var seen: Context? { try? Context(decoding: context) }
}

extension ShardInspector.OperationRow {
    /// As the stream `larder:changes` has told it.
    var words: String {
        if delta.isEmpty { return "part of a later operation" }
        guard let kind else { return "of a document that is missing" }
        do {
            return ChangeWords.describe(
                Delta(kind: kind, entries: [(key, try EntryDelta(decoding: delta))]))
        } catch { return "damaged: \(error)" }
    }
}
