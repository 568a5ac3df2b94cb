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

    func show(_ stream: String, _ entry: StreamEntry) {
        let traces = words(entry, "trace")
        let documents = words(entry, "document")
        if let trace, !traces.contains(trace) { return }
        if let document, !documents.contains(where: { $0.hasPrefix(document) }) { return }
        let arrow = Terminal.paint(arrow(stream, entry).padding(49), colour(stream))
        Terminal.out(
            "\(entry.time) \(arrow) \(what(stream, entry).padding(48)) \(brief(documents, 8)) \(brief(traces, 16))"
        )
    }

    private func words(_ entry: StreamEntry, _ field: String) -> [String] {
        (entry.text(field) ?? "").split(separator: " ").map(String.init)
    }

    private func brief(_ words: [String], _ length: Int) -> String {
        let shown = words.prefix(3).map { String($0.prefix(length)) }
        return (shown + (words.count > 3 ? ["+\(words.count - 3)"] : [])).joined(separator: " ")
    }

    /// The sender and the receiver: `ring-router-4f3a → shard s2`.
    private func arrow(_ stream: String, _ entry: StreamEntry) -> String {
        let target = stream.replacing("larder:shard:", with: "shard ").replacing(
            "larder:reply:", with: ""
        )
        .replacing("larder:", with: "")
        let source = entry.text("from") ?? entry.text("by") ?? ""
        return "\(source) → \(target)"
    }

    private func colour(_ stream: String) -> Int {
        switch stream {
        case Keys.changes: 32
        case Keys.events: 33
        case Keys.dead: 31
        case Keys.ring: 36
        default: stream.hasPrefix("larder:shard:") ? 35 : 34
        }
    }

    private func what(_ stream: String, _ entry: StreamEntry) -> String {
        if stream == Keys.changes { return entry.text("what") ?? "" }
        if let envelope = try? Envelope(entry) { return Self.what(envelope) }
        let facts = entry.fields.filter {
            !["kind", "from", "document", "trace", "body"].contains($0.name)
        }
        let shown = facts.map { "\($0.name) \(String(decoding: $0.value, as: UTF8.self))" }
        return ([entry.text("kind") ?? ""] + shown).joined(separator: " ")
    }

    private static func what(_ envelope: Envelope) -> String {
        let parts = envelope.parts
        switch envelope.kind {
        case .write, .apply, .mend:
            let operations = parts.reduce(0) {
                $0 + ((try? WritePayload(decoding: $1.payload))?.operations.count ?? 0)
            }
            return "\(envelope.kind): \(operations) \(operations == 1 ? "operation" : "operations")"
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
        case .history: "the history"
        case .context: "the context"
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

extension StreamEntry {
    static func list(_ reply: RedisValue?) -> [StreamEntry] {
        (reply?.array ?? []).compactMap { item in
            guard let pair = item.array, pair.count == 2, let id = pair[0].string,
                let flat = pair[1].array
            else {
                return nil
            }
            let fields = stride(from: 0, to: flat.count - 1, by: 2).map { index in
                (name: flat[index].string ?? "", value: flat[index + 1].bytes ?? [])
            }
            return StreamEntry(id: id, fields: fields)
        }
    }

    /// A number made of the milliseconds and the sequence number of the id, by which entries of
    /// several streams are sorted.
    var order: UInt64 {
        let parts = id.split(separator: "-").compactMap { UInt64($0) }
        return (parts.first ?? 0) << 16 | min(parts.last ?? 0, 0xFFFF)
    }

    /// The entry's time of day in UTC: `23:04:50.060`.
    var time: String {
        let milliseconds = UInt64(id.split(separator: "-").first ?? "") ?? 0
        let seconds = milliseconds / 1000 % 86_400
        return String(
            format: "%02d:%02d:%02d.%03d", seconds / 3600, seconds / 60 % 60, seconds % 60,
            milliseconds % 1000)
    }
}
