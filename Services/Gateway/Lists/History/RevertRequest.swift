internal import Bus
internal import Foundation
internal import GatewayHTTP
internal import ListCRDT
internal import Ring

/// Which operations are to be taken back, from a body or a query. `openapi.json` describes the fields.
struct RevertRequest: Decodable, Sendable {
    var since, by, version, undo: String?

    func selection(in log: ListLog) throws -> (LoggedOperation) -> Bool {
        if let undo {
            guard since == nil, by == nil else {
                throw APIError(.invalidField, "`undo` goes without `since` and `by`.")
            }
            let dots = try Self.context(undo, "undo")
            guard log.operations.contains(where: { dots.contains($0.dot) && $0.atMilliseconds > 0 })
            else {
                throw APIError(.invalidField, "`undo` names nothing in this list's history.")
            }
            return { dots.contains($0.dot) }
        }
        guard let time = since.flatMap(milliseconds(ofTime:)) else {
            throw APIError(.invalidField, "`since` is a time such as 2027-01-31T14:05:00Z.")
        }
        try log.requireKnown(since: time)
        let (authors, seen) = (
            try by.map(log.people.meant), try version.map { try Self.context($0, "version") }
        )
        return {
            $0.atMilliseconds >= time && !$0.isUpkeep && authors?.contains($0.author) != false
                && seen?.contains($0.dot) != false
        }
    }

    /// The entries with returned edits in the chosen time that may be the chosen person's.
    func doubtful(in log: ListLog) throws -> [EntryKey] {
        guard by != nil else { return [] }
        let isInTime = try RevertRequest(since: since, version: version).selection(in: log)
        return log.operations.filter {
            $0.isReturned && $0.author == .unknownMaker && isInTime($0)
                && [.head, .items].contains($0.key.collection)
        }.map(\.key)
    }

    private static func context(_ text: String, _ field: String) throws -> Context {
        guard let bytes = Data(base64Encoded: text),
            let context = try? Context(decoding: Array(bytes))
        else {
            throw APIError(.invalidField, "`\(field)` is not as an answer had it.")
        }
        return context
    }
}
