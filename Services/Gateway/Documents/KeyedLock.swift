internal import GatewayHTTP
package import ListCRDT
internal import Synchronization

/// Makes edits of the same entry run one after the other, so that each sees the result of the one
/// before. Edits of different entries do not wait for each other.
package final class KeyedLock: Sendable {
    package struct Key: Hashable, Sendable {
        package let document: DocumentID
        package let entry: EntryKey

        package init(document: DocumentID, entry: EntryKey) {
            self.document = document
            self.entry = entry
        }
    }

    /// The callers that wait for each lock, in order. A key is present while somebody holds its
    /// lock.
    private let lines = Mutex<[Key: [CheckedContinuation<Bool, Never>]]>([:])

    package init() {}

    /// Throws `busy` if too many callers are waiting for this lock already.
    package func withLock<Output>(_ key: Key, _ body: () async throws -> Output) async throws
        -> Output
    {
        try await withLocks([key], body)
    }

    /// The keys are of one document. All callers take them in the same order, so none waits forever.
    func withLocks<Output>(_ keys: [Key], _ body: () async throws -> Output) async throws -> Output
    {
        var held: [Key] = []
        defer { for key in held { leave(key) } }
        for key in keys.sorted(by: { $0.entry < $1.entry }) where key != held.last {
            guard await enter(key) else {
                throw APIError(.busy, "Too many edit this at this moment. Try again in a moment.")
            }
            held.append(key)
        }
        return try await body()
    }

    private func enter(_ key: Key) async -> Bool {
        await withCheckedContinuation { continuation in
            let isFirst = lines.withLock { lines -> Bool? in
                guard let line = lines[key] else {
                    lines[key] = []
                    return true
                }
                guard line.count < GatewayLimits.editsWaitingMax else { return false }
                lines[key]?.append(continuation)
                return nil
            }
            if let isFirst { continuation.resume(returning: isFirst) }
        }
    }

    private func leave(_ key: Key) {
        let next = lines.withLock { lines -> CheckedContinuation<Bool, Never>? in
            guard lines[key]?.isEmpty == false else {
                lines[key] = nil
                return nil
            }
            return lines[key]?.removeFirst()
        }
        next?.resume(returning: true)
    }
}
