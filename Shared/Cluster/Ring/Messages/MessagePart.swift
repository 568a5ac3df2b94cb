package import ListCRDT

/// What a message asks for, or which question it answers. "The ring" stands for the ring-routers,
/// any of which may take a request.
package enum MessageKind: String, Sendable, CaseIterable {
    /// To the ring: store these operations. Payload: `WritePayload`. Answered by `written`.
    case write
    /// To the ring: read a document. Payload: `ReadPayload`. Answered by `answer`.
    case read
    /// To a shard: store these operations. Payload: `WritePayload`. Answered by `applied`.
    case apply
    /// To a shard that is behind: store those of these operations that you lack. Payload:
    /// `WritePayload`. Answered by `applied`.
    case mend
    /// To a shard: read your copy of a document. Payload: `ReadPayload`. Answered by `fetched`.
    case fetch
    /// To a shard: what is there of all documents? Payload: `SurveyPayload`. Answered by
    /// `surveyed`.
    case survey
    /// To a shard: a step of a change of the ring. Payload: `ChangePayload`. Answered by `changed`.
    case change
    /// Through the ring to one shard: a step of upkeep. Payload: `UpkeepMessage`. Answered by
    /// `tended`.
    case tend
    case written, applied, answer, fetched, surveyed, changed, tended
}

/// A message about one document. Several travel together in one entry of a Redis stream.
package struct MessagePart: Sendable, Equatable {
    /// No deadline is set further ahead than this.
    package static let waitMillisecondsMax: UInt64 = 60_000

    /// The correlation id that the asker chose. The answer repeats it.
    package var id: UInt64
    package var document: DocumentID
    /// Follows one request of a client through all services. 0 if no client asked.
    package var trace: UInt64
    /// After this time nobody waits for the answer, and the request is not carried out. 0 means
    /// that there is no deadline.
    package var deadlineMilliseconds: UInt64
    package var payload: [UInt8]

    package init(
        id: UInt64, document: DocumentID, trace: UInt64, deadlineMilliseconds: UInt64,
        payload: [UInt8]
    ) {
        self.id = id
        self.document = document
        self.trace = trace
        self.deadlineMilliseconds = deadlineMilliseconds
        self.payload = payload
    }

    package func isLate(now: UInt64) -> Bool {
        deadlineMilliseconds != 0 && deadlineMilliseconds <= now
    }

    /// A copy with another payload and, if given, another id.
    package func with(id: UInt64? = nil, payload: [UInt8]) -> MessagePart {
        MessagePart(
            id: id ?? self.id, document: document, trace: trace,
            deadlineMilliseconds: deadlineMilliseconds,
            payload: payload)
    }
}
