internal import ReplicaStore
internal import SyncProtocol

extension LarderStore {
    /// How far this device's edits have come.
    public struct Status: Hashable, Sendable {
        /// An edit that the server has refused. It is no longer on the list.
        public struct Refusal: Hashable, Sendable {
            /// The list that was edited.
            public let list: List.ID
            /// The item's name, or nil if the edit was of the list itself.
            public let item: String?
            /// The server's reason, such as `forbidden` or `invalid`.
            public let code: String
        }

        /// A list that the server refuses, or of which it has lost a part. This device keeps its copy.
        public struct Problem: Hashable, Sendable {
            /// The list that has the problem.
            public let list: List.ID
            /// `forbidden`, `gone`, `invalid`, or `not_confirmed` if only a part is lost.
            public let code: String
            /// What the person can do, in English: after a restore, ask an owner to accept the copy.
            public let advice: String
        }

        /// How many operations are only on this device. An edit has one or more.
        public let pending: Int
        /// All since the last ``forgetRefusals()``, the oldest first.
        public let refusals: [Refusal]
        /// Sorted by the name of the list. Each ends with the sync that finds it solved.
        public let problems: [Problem]
    }

    /// Sends this device's edits, and fetches everybody else's. Throws if it cannot finish.
    ///
    /// An error with the code `update_required` means that the server needs a newer LarderKit. The
    /// edits stay in the folder, and the updated program sends them.
    ///
    /// - Parameter patience: how long it tries again while nothing gets through.
    /// - Returns: the status afterwards. Edits still wait if their list is no longer shared with
    ///   this account, or no longer on the server.
    @discardableResult
    public func sync(patience: Duration = .seconds(5)) async throws(LarderError) -> Status {
        try await LarderError.catching {
            try await SyncEngine(replica).run(.everything, patience: patience).outcome.check()
        }
        return try await status()
    }

    /// What waits and what was refused, without the network.
    public func status() async throws(LarderError) -> Status {
        let status = try await LarderError.catching { try await replica.status() }
        return Status(
            pending: status.waiting.reduce(0) { $0 + $1.operations },
            refusals: status.refused.map {
                Status.Refusal(list: List.ID($0.list), item: $0.item, code: $0.status.name)
            },
            problems: status.troubles.map {
                Status.Problem(list: List.ID($0.list), code: $0.status.name, advice: $0.advice)
            })
    }

    /// Empties ``Status/refusals``. Call it when the person has seen them.
    public func forgetRefusals() async throws(LarderError) {
        try await LarderError.catching { try await replica.forgetRefused() }
    }
}
