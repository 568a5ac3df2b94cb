internal import ListCRDT
internal import Ring

extension RouterCore {
    /// A read, write, survey or stage of a change that the router is working on.
    ///
    /// It is a class because every response changes it, and a value in the dictionary would be
    /// copied each time. Only the core, which cannot be copied itself, refers to it.
    final class Operation {
        enum Course {
            case write(WriteQuorum), read(ReadQuorum), survey(Survey), change(Coordinator)
        }
        enum Asker {
            /// A service, by its name.
            case instance(String)
            /// The router itself: these shards have to become equal. A survey may wait for it.
            case join([ShardID], survey: UInt64?)
            case survey
        }
        var course: Course
        let kind: DocumentKind
        let part: MessagePart
        let asker: Asker
        /// Writes: the document's context on each shard that committed the write.
        var contexts: [Context] = []
        /// Reads: operations that some shard lacked.
        var missing: [LoggedOperation] = []
        /// Reads: what some shard lacked and no log has as single operations.
        var state: Delta?
        /// Reads: the long full answers, for which the quorum has an empty delta.
        var encodedAnswers: [ShardID: [UInt8]] = [:]
        /// Reads: the largest weight that a shard reported for the document.
        var weight = 0
        /// Reads: what a home holds that was asked and has no vote, since it is behind.
        var behind: Context?
        /// Reads: the history, if one was requested.
        var history: GatheredHistory?
        /// Refusals by shards. If they make a quorum impossible, the sender of the request is told
        /// the reason.
        var refusals: [(shard: ShardID, status: WriteResult.Status)] = []
        /// Whether a shard knows a newer placement table. The operation starts again when the
        /// router has it.
        var isStale = false
        var asks: [UInt64] = []

        var isJoin: Bool { if case .join = asker { true } else { false } }

        /// Reads: if so, the weights that shards report for other questions do not count.
        var asksListedWeight: Bool {
            part.payload.count == 2 && part.payload == ReadPayload(kind, .listedWeight).encoded
        }

        /// Reads: what the shards are asked whose context would do for the quorum.
        var questionToVoters: [UInt8] {
            history == nil && !asksListedWeight ? ReadPayload(kind, .context).encoded : part.payload
        }

        /// Reads: what the asker is told of the quorum's outcome.
        func result(_ context: Context, _ delta: Delta) -> ReadResult {
            var result = ReadResult(
                .found, context: context, weight: weight, delta: delta,
                operations: history?.operations ?? [])
            result.knownSinceMilliseconds = history?.knownSinceMilliseconds ?? 0
            guard case .read(let quorum) = course, let base = quorum.base,
                let bytes = encodedAnswers[base]
            else { return result }
            if delta.isEmpty {
                result.encodedDelta = bytes
            } else {
                guard var whole = try? Delta(decoding: bytes) else {
                    return ReadResult(.unreachable)
                }
                whole.merge(delta)
                result.delta = whole
            }
            return result
        }

        init(_ course: Course, _ kind: DocumentKind, _ part: MessagePart, _ asker: Asker) {
            (self.course, self.kind, self.part, self.asker) = (course, kind, part, asker)
            if case .read = course { history = GatheredHistory(askedBy: part.payload) }
        }
    }
}
