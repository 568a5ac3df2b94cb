package import GatewayHTTP
package import ListCRDT
package import Ring

/// Reads and writes documents on the storage shards. The gateway has no other way to them.
package protocol DocumentStore: Sendable {
    func read(_ document: DocumentID, _ question: ReadPayload, trace: UInt64) async -> ReadResult

    /// Writes, and calls `then` once with the result of each write, in order. That may happen
    /// before this returns. `then` must not block.
    func write(_ submission: Submission, then: @escaping @Sendable ([WriteResult]) -> Void)

    /// The store for one sync if that is bulk, which may wait for smaller ones. Nil if it is not.
    ///
    /// - Parameter size: the number of its documents and changed entries.
    func bulkStore(size: Int, username: String) -> (any DocumentStore)?
}

extension DocumentStore {
    package func bulkStore(size: Int, username: String) -> (any DocumentStore)? { nil }

    /// Writes, and returns the result of each write, in order.
    package func write(_ submission: Submission) async -> [WriteResult] {
        await withCheckedContinuation { continuation in
            write(submission) { continuation.resume(returning: $0) }
        }
    }

    /// Asks the shards whether they take back what they have lost of a document, by writing
    /// nothing. If most of them have lost nothing, nothing may be written to the others either,
    /// because it would spread from there. Returns nil if too few have answered.
    package func takesReturns(of document: DocumentID, _ kind: DocumentKind, from caller: Caller)
        async
        -> Bool?
    {
        let question = Submission(
            author: caller.user, username: caller.username, replica: ReplicaID(rawValue: 0),
            trace: caller.trace,
            writes: [.init(document: document, delta: Delta(kind: kind), isReturn: true)])
        return switch await write(question).first?.status {
        case .committed: true
        case .refused: false
        default: nil
        }
    }
}

/// Operations that one person made on one replica, in one or more documents.
package struct Submission: Sendable {
    package struct Write: Sendable {
        package var document: DocumentID
        package var delta: Delta
        /// Whether `delta` is a part of the document that a device returns, because the shards have
        /// lost it. Shards refuse it unless they were restored.
        package var isReturn: Bool
        /// If not, the shards merge `delta` as a part of the state, and nobody is told of it.
        package var isLogged: Bool

        package init(
            document: DocumentID, delta: Delta, isReturn: Bool = false, isLogged: Bool = true
        ) {
            self.document = document
            self.delta = delta
            self.isReturn = isReturn
            self.isLogged = isLogged
        }
    }

    package var author: UserID
    package var username: String
    package var replica: ReplicaID
    package var trace: UInt64
    package var writes: [Write]

    package init(
        author: UserID, username: String, replica: ReplicaID, trace: UInt64, writes: [Write]
    ) {
        self.author = author
        self.username = username
        self.replica = replica
        self.trace = trace
        self.writes = writes
    }

    /// What the shards are to store. This form of an edit goes unchanged from the gateway to them.
    package func payload(of write: Write, atMilliseconds now: UInt64) -> WritePayload {
        if write.isReturn || !write.isLogged {
            return WritePayload(
                kind: write.delta.kind, operations: [], state: write.delta,
                returned: write.isReturn ? .init(by: author, atMilliseconds: now) : nil)
        }
        return WritePayload(
            kind: write.delta.kind,
            operations: LoggedOperation.operations(
                of: replica, in: write.delta, author: author, atMilliseconds: now))
    }
}
