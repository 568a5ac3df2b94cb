import Bus
import Foundation
import ListCRDT
import Redis
import ReplicaStore
import Ring

/// Filters stream entries and prints each as one line: time, sender, receiver, content, documents,
/// trace ids.
struct TailFilter: Sendable {
    let trace: String?
    let document: String?

    func admits(_ entry: StreamEntry) -> Bool {
        if let trace, !entry.words("trace").contains(trace) { return false }
        guard let document else { return true }
        return entry.words("document").contains { $0.hasPrefix(document) }
    }

    func show(_ stream: String, _ entry: StreamEntry) {
        guard admits(entry) else { return }
        let arrow = Terminal.paint(Self.arrow(stream, entry).padding(49), colour(stream))
        let (documents, traces) = (entry.words("document"), entry.words("trace"))
        Terminal.out(
            "\(entry.time) \(arrow) \(Self.what(stream, entry).padding(48)) \(brief(documents, 8)) \(brief(traces, 16))"
        )
    }

    private func brief(_ words: [String], _ length: Int) -> String {
        let shown = words.prefix(3).map { String($0.prefix(length)) }
        return (shown + (words.count > 3 ? ["+\(words.count - 3)"] : [])).joined(separator: " ")
    }

    /// The sender and the receiver: `ring-router-4f3a → shard s2`.
    static func arrow(_ stream: String, _ entry: StreamEntry) -> String {
        "\(entry.text("from") ?? entry.text("by") ?? "") → \(receiver(of: stream))"
    }

    static func receiver(of stream: String) -> String {
        stream.replacing("larder:shard:", with: "shard ").replacing("larder:reply:", with: "")
            .replacing("larder:", with: "")
    }

    private func colour(_ stream: String) -> Int {
        switch stream {
        case Keys.changes: 32
        case Keys.events: 33
        case Keys.dead: 31
        case _ where Keys.isRing(stream): 36
        default: stream.hasPrefix("larder:shard:") ? 35 : 34
        }
    }

    static func what(_ stream: String, _ entry: StreamEntry) -> String {
        if stream == Keys.changes { return entry.text("what") ?? "" }
        if stream == Keys.deliveries {
            let followers = Delivery.all(in: entry).map { Self.words(followers: $0.followers) }
            return "delivered: \(tally(followers))"
        }
        if let envelope = try? Envelope(entry) { return Self.what(envelope) }
        let facts = entry.fields.filter {
            !["kind", "from", "document", "trace", "body"].contains($0.name)
        }
        let shown = facts.map { "\($0.name) \(String(decoding: $0.value, as: UTF8.self))" }
        return ([entry.text("kind") ?? ""] + shown).joined(separator: " ")
    }

    static func words(followers: Int) -> String {
        "to \(counted(followers, "follower"))"
    }

    static func what(_ envelope: Envelope) -> String {
        let parts = envelope.parts
        switch envelope.kind {
        case .write, .apply, .mend:
            let operations = envelope.operationCount
            return "\(envelope.kind): \(counted(operations, "operation"))"
        case .read, .fetch:
            let questions = parts.compactMap { try? ReadPayload(decoding: $0.payload) }.map {
                name(of: $0.what)
            }
            return "\(envelope.kind): \(tally(questions))"
        case .written, .applied:
            return
                "\(envelope.kind): \(tally(parts.map { (try? WriteResult(decoding: $0.payload)).map { "\($0.status)" } ?? "?" }))"
        case .answer, .fetched:
            return
                "\(envelope.kind): \(tally(parts.map { (try? ReadResult(decoding: $0.payload)).map { "\($0.status)" } ?? "?" }))"
        case .survey:
            let questions = parts.compactMap { try? SurveyPayload(decoding: $0.payload) }
            return "survey: \(tally(questions.map(name)))"
        case .surveyed:
            let results = parts.compactMap { try? SurveyResult(decoding: $0.payload) }
            return "surveyed: \(tally(results.map(name)))"
        case .change:
            let orders = parts.compactMap { try? ChangePayload(decoding: $0.payload).order }
            return "change: \(tally(orders.map { String("\($0)".prefix { $0 != "(" }) }))"
        case .changed: return "changed"
        case .tend, .tended:
            let steps = parts.compactMap { try? UpkeepMessage(decoding: $0.payload).content }
            return "\(envelope.kind): \(tally(steps.map { String("\($0)".prefix { $0 != "(" }) }))"
        }
    }

    private static func name(of question: ReadPayload.What) -> String {
        switch question {
        case .missing(let since): since.isEmpty ? "the whole" : "what is missing"
        case .operations: "missing operations"
        case .access: "who may"
        case .entries(let keys): "\(keys.count) entries"
        case .history, .log: "the history"
        case .context: "the context"
        case .listedWeight: "the listed weight"
        }
    }

    private static func name(of question: SurveyPayload) -> String {
        switch question {
        case .sums: "the sums of all documents"
        case .marks(let partition, _): "the documents of partition \(partition)"
        case .whole(let partitions, _): "\(partitions.count) partitions are whole"
        case .takesReturns: "whether it takes returns"
        case .refilled: "it was refilled"
        }
    }

    private static func name(of result: SurveyResult) -> String {
        switch result {
        case .unknown: "unknown"
        case .sums: "sums"
        case .marks(let marks, _): "\(marks.count) documents"
        case .takesReturns(let isTaking): isTaking ? "takes returns" : "takes no returns"
        }
    }

    /// Counts equal words: `3 committed, 1 unconfirmed`.
    private static func tally(_ words: [String]) -> String {
        var counts: [(word: String, count: Int)] = []
        for word in words {
            if let index = counts.firstIndex(where: { $0.word == word }) {
                counts[index].count += 1
            } else {
                counts.append((word, 1))
            }
        }
        return counts.map { words.count == 1 ? $0.word : "\($0.count) \($0.word)" }.joined(
            separator: ", ")
    }
}
