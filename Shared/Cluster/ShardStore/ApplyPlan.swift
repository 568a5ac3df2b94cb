package import ListCRDT
package import Ring

/// A write request for one document.
package struct ApplyRequest: Sendable {
    package var document: DocumentID
    package var payload: WritePayload
    /// True for a repair: operations that this shard missed, copied from another shard. Dots that
    /// are already known here are skipped unseen. In any other write they are compared with the
    /// log, because the sender is told that everything it sent is kept.
    package var isMend: Bool

    package init(document: DocumentID, payload: WritePayload, isMend: Bool = false) {
        self.document = document
        self.payload = payload
        self.isMend = isMend
    }
}

/// What a shard stores about a document as a whole, apart from its entries.
package struct DocumentVersion: Sendable, Equatable {
    package var kind: DocumentKind
    package var context: Context
    /// About how many bytes of memory all entries take. `ListLimits.weight` bounds it.
    package var weight: Int
    /// The part of `weight` that the entries of unlisted items take.
    package var unlistedWeight: Int

    package init(kind: DocumentKind, context: Context, weight: Int = 0, unlistedWeight: Int = 0) {
        self.kind = kind
        self.context = context
        self.weight = weight
        self.unlistedWeight = unlistedWeight
    }

    /// - Parameter times: 1 to add the entry's weight, -1 to take it off.
    fileprivate mutating func count(_ entry: Entry, at key: EntryKey, times: Int) {
        weight += times * entry.weight
        unlistedWeight += times * entry.unlistedWeight(at: key)
    }
}

/// Computes which rows a batch of writes changes. Create it with the rows that the batch touches,
/// pass what the log already has of the batch to `note`, then call `apply` for each request in
/// order. Afterwards it holds the rows to write.
///
/// It is a pure value, without connection or clock. The same operations lead to the same rows, in
/// any order and however often they are applied.
package struct ApplyPlan {
    package struct EntryPlace: Hashable, Sendable {
        package var document: DocumentID
        package var key: EntryKey

        package init(_ document: DocumentID, _ key: EntryKey) {
            self.document = document
            self.key = key
        }
    }

    package private(set) var versions: [DocumentID: DocumentVersion]
    package private(set) var entries: [EntryPlace: Entry]
    /// Operations to add to the log: those that their documents had not seen before this batch.
    package private(set) var operations: [(document: DocumentID, operation: LoggedOperation)] = []
    /// What devices have returned, as operations for the history.
    package private(set) var returned: [(document: DocumentID, operation: LoggedOperation)] = []
    package private(set) var touchedDocuments: [DocumentID] = []
    package private(set) var touchedEntries: [EntryPlace] = []
    /// Kept operations, with which repeated dots are compared: those of the log that were passed to
    /// `note`, and the first `keptOfBatch` of `operations`.
    private var kept: [DocumentID: [Dot: LoggedOperation]] = [:]
    private var keptOfBatch = 0
    /// What each touched document was before the batch; nil for one that had no row.
    private var former: [DocumentID: DocumentVersion?] = [:]
    /// Whether each touched entry had a row before the batch.
    private var hadEntryRow: [EntryPlace: Bool] = [:]

    package init(versions: [DocumentID: DocumentVersion], entries: [EntryPlace: Entry]) {
        self.versions = versions
        self.entries = entries
        former.reserveCapacity(versions.count)
        hadEntryRow.reserveCapacity(entries.count)
    }

    /// Documents into which a state with loose dots is joined. All their entries have to be read,
    /// since those name operations that were replaced or removed, and not in which entry.
    package static func joined(in requests: [ApplyRequest]) -> Set<DocumentID> {
        Set(requests.lazy.filter { $0.payload.state?.loose.isEmpty == false }.map(\.document))
    }

    /// The entries that a batch touches, each once, in the order of the batch.
    package static func places(of requests: [ApplyRequest]) -> [EntryPlace] {
        var seen = Set<EntryPlace>(minimumCapacity: requests.count)
        var places: [EntryPlace] = []
        for request in requests {
            for operation in request.payload.operations {
                let place = EntryPlace(request.document, operation.key)
                if seen.insert(place).inserted { places.append(place) }
            }
            guard let state = request.payload.state, state.loose.isEmpty else { continue }
            for (key, _) in state.entries {
                let place = EntryPlace(request.document, key)
                if seen.insert(place).inserted { places.append(place) }
            }
        }
        return places
    }

    /// Operations of the batch whose dots their documents have already seen, usually none. Look
    /// them up in the log and pass those that are there to `note`.
    package func repeated(in requests: [ApplyRequest]) -> [(
        document: DocumentID, operation: LoggedOperation
    )] {
        requests.flatMap { request -> [(document: DocumentID, operation: LoggedOperation)] in
            guard !request.isMend, let context = versions[request.document]?.context else {
                return []
            }
            return request.payload.operations.filter { context.contains($0.dot) }.map {
                (request.document, $0)
            }
        }
    }

    /// Remembers operations that the log contains exactly as given.
    package mutating func note(_ logged: [(document: DocumentID, operation: LoggedOperation)]) {
        for (document, operation) in logged {
            kept[document, default: [:]][operation.dot] = operation
        }
    }

    /// Applies one request as a whole or not at all. Returns `refused` if the document is of
    /// another kind than the request says, and `staleReplica` if one of the request's dots names a
    /// different operation here.
    package mutating func apply(_ request: ApplyRequest) -> WriteResult.Status {
        let known = versions[request.document]
        if let known, known.kind != request.payload.kind { return .refused }
        var version = known ?? DocumentVersion(kind: request.payload.kind, context: Context())
        guard let news = news(in: request, since: version.context) else { return .staleReplica }
        for operation in news {
            merge(operation, into: request.document, &version)
            version.context.formUnion(operation.delta.covered)
            version.context.insert(operation.dot)
            operations.append((request.document, operation))
        }
        if let state = request.payload.state {
            join(state, returnedBy: request.payload.returned, into: request.document, &version)
        }
        versions[request.document] = version
        if former[request.document] == nil {
            former[request.document] = .some(known)
            touchedDocuments.append(request.document)
        }
        return .committed
    }

    /// Joins a part of the document's state. Only a return is added to the log.
    private mutating func join(
        _ state: Delta, returnedBy returner: WritePayload.Return?, into id: DocumentID,
        _ version: inout DocumentVersion
    ) {
        let before = entries.filter { $0.key.document == id }
        var document = Document(
            kind: version.kind, context: version.context,
            entries: Dictionary(uniqueKeysWithValues: before.map { ($0.key.key, $0.value) }))
        returned += returner?.operations(joining: state, into: document).map { (id, $0) } ?? []
        document.merge(state)
        version.context = document.context
        let after = [document.entries, document.hidden].lazy.flatMap { $0 }
        let present = Dictionary(uniqueKeysWithValues: after.map { ($0.key, $0.value) })
        for key in Set(before.keys.map(\.key)).union(present.keys).sorted() {
            let place = EntryPlace(id, key)
            let (old, new) = (before[place] ?? Entry(), present[key] ?? Entry())
            guard old != new else { continue }
            touch(place)
            entries[place] = new
            version.count(old, at: key, times: -1)
            version.count(new, at: key, times: 1)
        }
    }

    /// Returns the operations that the document lacks, each once: a device may have sent one twice
    /// while it waited. Returns nil if a dot names two different operations.
    private mutating func news(in request: ApplyRequest, since context: Context)
        -> [LoggedOperation]?
    {
        let given = request.payload.operations
        if given.count == 1, !context.contains(given[0].dot) { return given }
        var news: [LoggedOperation] = []
        var places: [Dot: Int] = [:]
        var covered = Context()
        for operation in given {
            if !context.contains(operation.dot), !covered.contains(operation.dot) {
                places[operation.dot] = news.count
                news.append(operation)
                covered.formUnion(operation.delta.covered)
            } else if !request.isMend {
                let isSame = places[operation.dot].map { news[$0].isSame(as: operation) }
                guard isSame ?? isKept(operation, in: request.document) else { return nil }
            }
        }
        return news
    }

    private mutating func isKept(_ operation: LoggedOperation, in document: DocumentID) -> Bool {
        note(Array(operations[keptOfBatch...]))
        keptOfBatch = operations.count
        return kept[document]?[operation.dot]?.isSame(as: operation) ?? false
    }

    private mutating func merge(
        _ operation: LoggedOperation, into document: DocumentID, _ version: inout DocumentVersion
    ) {
        let place = EntryPlace(document, operation.key)
        touch(place)
        entries[place, default: Entry()].merge(operation, weighingIn: &version)
    }

    private mutating func touch(_ place: EntryPlace) {
        guard hadEntryRow[place] == nil else { return }
        hadEntryRow[place] = entries[place]?.isEmpty == false
        touchedEntries.append(place)
    }

    package func hadRow(_ document: DocumentID) -> Bool { (former[document] ?? nil) != nil }

    package func hadRow(_ place: EntryPlace) -> Bool { hadEntryRow[place] ?? false }

    /// By how much the batch changes the sums of partitions.
    package var sumChanges: [SumChange] {
        touchedDocuments.map { id in
            let before = (former[id] ?? nil).map { DocumentMark.hash(id, $0.context) } ?? 0
            let after = versions[id].map { DocumentMark.hash(id, $0.context) } ?? 0
            return SumChange(partition: Partition(of: id), difference: after &- before)
        }
    }
}

extension LoggedOperation {
    fileprivate func isSame(as other: LoggedOperation) -> Bool {
        key == other.key && encodedDelta == other.encodedDelta
    }
}

extension Entry {
    fileprivate mutating func merge(
        _ operation: LoggedOperation, weighingIn version: inout DocumentVersion
    ) {
        version.count(self, at: operation.key, times: -1)
        merge(operation.delta, seen: version.context)
        version.count(self, at: operation.key, times: 1)
    }
}
