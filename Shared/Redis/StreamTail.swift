internal import ServiceLifecycle
internal import Synchronization

/// Reads a stream from a given point on, without a consumer group, so every reader sees every
/// entry. It is for one caller at a time.
///
/// After a lost connection it continues behind the last entry that it returned, unless what
/// followed has been removed from the stream meanwhile. If the stream has gone back to before that
/// entry, as after a failover, it begins again with the oldest.
package final class StreamTail: Sendable {
    package enum Start: Sendable {
        /// Entries added after the first call of `next()` or `prepare()`.
        case now
        /// Entries after this id; `0` is the beginning.
        case after(String)
    }

    private let connection: DedicatedConnection
    private let stream: String
    private let batchMax: Int
    private let lastID: Mutex<String?>
    private let past: Mutex<StreamPast?>

    /// `batchMax` is the most entries returned at once. `pastBytesMax` is for a stream that only
    /// this reader reads: see `commandsForRemoval(of:)`.
    package init(
        _ client: RedisClient, stream: String, from start: Start, batchMax: Int = 256,
        pastBytesMax: Int? = nil
    ) {
        connection = client.dedicatedConnection(named: "tail:\(stream)")
        self.stream = stream
        self.batchMax = batchMax
        let known: String? = if case .after(let id) = start { id } else { nil }
        lastID = Mutex(known)
        past = Mutex(pastBytesMax.map(StreamPast.init))
    }

    /// Fixes the position that `.now` stands for.
    package func prepare() async throws(RedisError) {
        _ = try await position()
    }

    /// Returns the next entries, at least one, and waits for them, even while Redis is away. Nil
    /// means that the task is cancelled, its service shuts down, or the client is stopped. Throws
    /// only server errors that waiting does not cure.
    package func next() async throws(RedisError) -> [StreamEntry]? {
        var block = StreamWait.firstBlock
        var wasCutOff = false
        while !StreamWait.isOver {
            do throws(RedisError) {
                if wasCutOff { try await rewindIfAhead() }
                wasCutOff = false
                let reply = StreamReply(ofRead: try await read(after: try await position(), block))
                block = StreamWait.laterBlock
                guard let last = reply.lastID else { continue }
                lastID.withLock { $0 = last }
                return reply.entries
            } catch {
                wasCutOff = true
                guard try await StreamWait.mayGoOn(after: error) else { return nil }
            }
        }
        return nil
    }

    /// Commands to send once `entries` are processed: they remove entries after which about
    /// `pastBytesMax` further bytes have been read.
    package func commandsForRemoval(of entries: [StreamEntry]) -> [RedisCommand] {
        let bytes = entries.reduce(0) { $0 + $1.byteCount }
        let old = past.withLock {
            $0?.add(bytes, before: entries.last.map { StreamEntry.successor(of: $0.id) })
        }
        return old.map { [.trim(stream, before: $0)] } ?? []
    }

    private func position() async throws(RedisError) -> String {
        if let known = lastID.withLock({ $0 }) { return known }
        let newest = try await connection.send(
            RedisCommand("XREVRANGE", .string(stream), "+", "-", "COUNT", 1))
        let id = StreamReply(newest).lastID ?? "0-0"
        lastID.withLock { $0 = id }
        return id
    }

    /// A server whose clock is behind its predecessor's gives ids that this reader has passed.
    private func rewindIfAhead() async throws(RedisError) {
        guard let before = lastID.withLock({ $0 }).flatMap(StreamEntry.predecessor) else { return }
        let found = try await connection.send(
            RedisCommand("XREAD", "COUNT", 1, "STREAMS", .string(stream), .string(before)))
        if found.isNull { lastID.withLock { $0 = "0-0" } }
    }

    private func read(after id: String, _ block: Duration) async throws(RedisError) -> RedisValue {
        let command = RedisCommand(
            "XREAD", "COUNT", .int(Int64(batchMax)), "BLOCK", .int(block.wholeMilliseconds),
            "STREAMS", .string(stream), .string(id))
        return try await connection.blocking(command, upTo: block)
    }
}

/// How the readers of streams wait for entries and for Redis.
enum StreamWait {
    /// A dead connection is noticed only after a read. That matters less when nothing comes anyway.
    static let (firstBlock, laterBlock) = (Duration.seconds(5), Duration.seconds(15))
    private static let pauseAfterTrouble = Duration.milliseconds(100)

    static var isOver: Bool { Task.isCancelled || Task.isShuttingDownGracefully }

    /// Pauses before another attempt. False if the client is stopped. Throws errors that waiting
    /// does not cure.
    static func mayGoOn(after error: RedisError) async throws(RedisError) -> Bool {
        switch error {
        case .closed: return false
        case .server where !["LOADING", "UNBLOCKED"].contains(error.code): throw error
        case .notSent, .indefinite, .refused, .writesRefused, .server:
            if !isOver { try? await Task.sleep(for: pauseAfterTrouble) }
            return true
        }
    }
}
