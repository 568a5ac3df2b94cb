public import Foundation
internal import ReplicaStore

extension LarderStore {
    /// Something that has happened to a list. The store's rows show it already.
    public struct Change: Hashable, Sendable {
        /// What has happened to an item.
        public enum Kind: Hashable, Sendable {
            case added, removed, checked, unchecked
            /// Anything else, and every change of the list itself or of its members.
            case other
        }

        /// What has happened.
        public let kind: Kind
        /// The same in English, such as “checked” or “renamed to “oat milk””.
        public let summary: String
        /// The item's name before the change, or nil if the change is of no item.
        public let item: String?
        /// The author's username, or nil if the server has not told it.
        public let author: String?
        /// When it was made or, if that is not known, when it arrived.
        public let date: Date

        init(_ line: ListWatch.Line) {
            let kinds: [String: Kind] = [
                "added": .added, "removed": .removed, "checked": .checked, "unchecked": .unchecked,
            ]
            (kind, summary) = (kinds[line.what] ?? .other, line.what)
            (item, author) = (line.item, line.by)
            date = Date(timeIntervalSince1970: Double(line.at) / 1_000)
        }
    }

    /// The changes of a list, for one loop.
    public struct Changes: AsyncSequence, Sendable {
        let stream: AsyncStream<Result<Change, LarderError>>

        /// Waits for the next change.
        public struct AsyncIterator: AsyncIteratorProtocol {
            var base: AsyncStream<Result<Change, LarderError>>.Iterator

            /// Nil after the task was cancelled.
            public mutating func next(isolation actor: isolated (any Actor)?)
                async throws(LarderError) -> Change?
            {
                try await base.next(isolation: actor)?.get()
            }
        }

        /// Iterators share the changes: each change goes to one of them.
        public func makeAsyncIterator() -> AsyncIterator {
            AsyncIterator(base: stream.makeAsyncIterator())
        }
    }

    /// Follows a list live, and keeps this device's copy up to date, until the sequence is released
    /// or its loop is cancelled.
    ///
    /// It tells all that differs from the rows at the time of this call, also this device's own
    /// edits. It waits out a server that is away, and throws only if the session ends, the list is
    /// no longer shared, the folder cannot be used, or the server needs a newer LarderKit.
    public func changes(of list: List.ID) async throws(LarderError) -> Changes {
        let follower = try await LarderError.catching {
            _ = try await document(list)
            // With a connection of its own it notices this store's edits like another process's.
            return try await ListFollower(replica.reopened(), list.document)
        }
        let (stream, told) = AsyncStream<Result<Change, LarderError>>.makeStream()
        let fail: @Sendable (any Error) -> Void = { error in
            told.yield(.failure(LarderError(error)))
            told.finish()
        }
        let following = Task {
            do {
                try await follower.run { event in
                    switch event {
                    case .changed(let lines):
                        for line in lines { told.yield(.success(Change(line))) }
                    case .trouble(let error) where ["logged_out", "forbidden"].contains(error.code):
                        fail(DeviceError.refused(error.code, error.description))
                    case .trouble, .live, .synced: break
                    }
                }
            } catch { fail(error) }
        }
        told.onTermination = { _ in following.cancel() }
        return Changes(stream: stream)
    }
}
