internal import Accounts
internal import Crypto
internal import GatewayHTTP
package import JobQueue
internal import ListCRDT

/// The jobs of the queue `membership` that have to outlast Redis. Each has a copy on the ring until it
/// is done.
package struct Duties: Sendable {
    /// A job may be queued before the write that it follows.
    package static let delayMilliseconds: UInt64 = 5_000

    private let documents: UnloggedStore

    init(library: Library) { documents = UnloggedStore(library: library) }

    private static func key(_ data: String) -> EntryKey {
        EntryKey(
            .items, EntryID(bytes: Array(SHA256.hash(data: Array(data.utf8)).prefix(16))) ?? .zero)
    }

    package func keep(_ job: NewJob) async throws {
        let values: [(field: Field, value: Value)] = [
            (.name, .string(job.name)), (.jobData, .string(job.data)),
            (.createdMilliseconds, .int(Int64(clamping: documents.library.now()))),
        ]
        let content: EntryContent = (Self.key(job.data), values)
        guard await documents.replace([content], over: Document(kind: .account), in: .duties) else {
            throw APIError.notConfirmed
        }
    }

    package func end(_ job: Job) async throws {
        let key = Self.key(job.data)
        guard let duties = await documents.read(.duties, entries: [key]),
            await documents.replace(
                duties.entries[key] == nil ? [] : [(key, [])], over: duties, in: .duties)
        else { throw APIError.notConfirmed }
    }

    /// Each as a job that was added when the duty was.
    package func due() async throws -> [Job] {
        guard let duties = await documents.read(.duties, entries: nil) else {
            throw APIError.notConfirmed
        }
        let now = documents.library.now()
        return duties.entries.compactMap { key, entry in
            let fields = entry.shown
            let since = UInt64(clamping: fields[.createdMilliseconds]?.integer ?? 0)
            guard max(now, since) - min(now, since) >= Self.delayMilliseconds else { return nil }
            return Job(
                id: key.id.hex,
                values: [fields[.name]?.text, fields[.jobData]?.text, nil, "\(since)"])
        }
    }
}
