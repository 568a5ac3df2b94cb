package import ListCRDT
package import Ring

package struct FetchRequest: Sendable {
    package var document: DocumentID
    package var question: ReadPayload

    package init(document: DocumentID, question: ReadPayload) {
        self.document = document
        self.question = question
    }
}

/// How one question about a document is answered: which rows to read, and what they mean. Pure.
///
/// If the answer is `incomplete`, the log does not have everything that is missing as single
/// operations. Then make a second plan with what was found, which reads the whole document.
package struct FetchPlan: Sendable {
    /// If a reader lacks more operations than this, it gets the whole document instead.
    private static let operationsBeforeWholeMax: UInt64 = 5_000

    /// The rows to read.
    package enum Need: Sendable, Equatable {
        case nothing
        /// Head and members.
        case access
        /// Head, members and these entries.
        case entries([EntryKey])
        /// Head, members and the newest operations, at most this many.
        case history(limit: Int)
        /// The operations of the log with these dots, in their order.
        case operations(Context)
        /// The newest operations among these.
        case log(Context)
        /// All entries.
        case whole
    }

    package struct Rows: Sendable {
        package var entries: [EntryKey: Entry] = [:]
        package var operations: [LoggedOperation] = []
        /// Whether there are more operations than can be read at once.
        package var isCut = false
        /// The log lacks operations that were taken in before this time.
        package var horizonMilliseconds: UInt64 = 0

        package init() {}
    }

    package enum Answer: Sendable {
        case complete(ReadResult)
        case incomplete([LoggedOperation])
    }

    package let need: Need
    private let what: ReadPayload.What
    private let version: DocumentVersion
    private let isRefused: Bool
    /// What the first plan has found in the log.
    private let found: [LoggedOperation]

    /// - Parameter version: what the shard has of the document. Nil if it has nothing.
    package init(
        _ question: ReadPayload, _ version: DocumentVersion?, after found: [LoggedOperation]? = nil
    ) {
        what = question.what
        self.version = version ?? DocumentVersion(kind: question.kind, context: Context())
        self.found = found ?? []
        isRefused = self.version.kind != question.kind
        if version == nil || isRefused {
            need = .nothing
        } else {
            need = found == nil ? Self.need(of: question.what, self.version.context) : .whole
        }
    }

    /// Answers what can be answered without reading a row.
    package static func fromMemory(_ question: ReadPayload, _ version: DocumentVersion?)
        -> ReadResult?
    {
        guard let version, version.kind == question.kind else { return nil }
        let plan = FetchPlan(question, version)
        guard plan.need == .nothing, case .complete(let result) = plan.answer(Rows()) else {
            return nil
        }
        return result
    }

    /// The few rows that a question needs whatever the document's version is. Nil for other questions.
    static func fixedNeed(of what: ReadPayload.What) -> Need? {
        switch what {
        case .context, .listedWeight, .access, .entries: need(of: what, Context())
        case .history, .log, .missing, .operations: nil
        }
    }

    static func weight(ofFixed question: ReadPayload) -> Int {
        FetchPlan(question, DocumentVersion(kind: question.kind, context: Context())).weight
    }

    private static func need(of what: ReadPayload.What, _ context: Context) -> Need {
        switch what {
        case .context, .listedWeight: return .nothing
        case .access: return .access
        case .entries(let keys): return .entries(keys)
        case .history(let limit): return .history(limit: limit)
        case .log(let dots): return .log(dots)
        case .missing(let since):
            let missing = context.subtracting(since)
            if missing.isEmpty { return .nothing }
            let isMost = since.isEmpty || missing.dotCount > operationsBeforeWholeMax
            return isMost ? .whole : .operations(missing)
        case .operations(let since):
            let missing = context.subtracting(since)
            return missing.isEmpty ? .nothing : .operations(missing)
        }
    }

    /// How heavy the rows are if the whole document is read, otherwise 0.
    package var wholeWeight: Int { need == .whole ? version.weight : 0 }

    /// About how heavy the rows are that it reads.
    var weight: Int {
        let rows: UInt64 =
            switch need {
            case .nothing, .access, .whole: 0
            case .entries(let keys): UInt64(keys.count)
            case .operations(let dots), .log(let dots): dots.dotCount
            case .history: version.context.dotCount
            }
        return wholeWeight + Int(min(rows, Self.operationsBeforeWholeMax)) * ListLimits.usualWeight
    }

    package func answer(_ rows: Rows) -> Answer {
        if isRefused { return .complete(ReadResult(.refused)) }
        var result = ReadResult(.found, context: version.context, weight: version.weight)
        switch (need, what) {
        case (.nothing, .listedWeight): result.weight -= max(0, version.unlistedWeight)
        case (.nothing, _): break
        case (.access, _), (.entries, _): result.delta = part(rows.entries)
        case (.history(let limit), _):
            (result.delta, result.operations) = (part(rows.entries), rows.operations)
            let told = WritePayload(kind: version.kind, operations: rows.operations).dots
            if rows.operations.count < limit, !version.context.isSubset(of: told) {
                result.knownSinceMilliseconds = rows.horizonMilliseconds
            }
        case (.log, _):
            (result.operations, result.knownSinceMilliseconds) = (
                rows.operations, rows.horizonMilliseconds
            )
        case (.operations(let missing), .operations):
            let told = WritePayload(kind: version.kind, operations: rows.operations).dots
            guard rows.isCut || missing.isSubset(of: told) else {
                return .incomplete(rows.operations)
            }
            result.status = rows.isCut ? .partly : .found
            result.operations = rows.operations
        case (.operations(let missing), _):
            let delta = Delta(kind: version.kind, joining: rows.operations)
            if rows.isCut || !missing.isSubset(of: delta.covered) { return .incomplete([]) }
            result.delta = delta
        case (.whole, _):
            let document = Document(
                kind: version.kind, context: version.context, entries: rows.entries)
            result.operations = found
            if case .operations(let since) = what {
                result.delta = document.delta(since: since)
            } else {
                result.delta = document.asDelta
            }
        }
        return .complete(result)
    }

    /// A delta of some entries in their present state. Each covers only the dots of its visible
    /// versions.
    private func part(_ entries: [EntryKey: Entry]) -> Delta {
        let changes = entries.map { key, entry in
            (
                key,
                EntryDelta(covered: Context(), replaced: entry.replaced, versions: entry.versions)
            )
        }
        return Delta(kind: version.kind, entries: changes)
    }
}
