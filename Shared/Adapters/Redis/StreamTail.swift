internal import ServiceLifecycle
internal import Synchronization

/// Reads streams from a given point on, without a consumer group, so every reader sees every
/// entry. It is for one caller at a time, and has one connection for all its streams.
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
    private let streams: [String]
    private let storedNames: [String]
    private let batchMax: Int
    /// In the order of `streams`.
    private let lastIDs: Mutex<[String?]>

    /// - Parameter streams: in a cluster, they must share a slot.
    /// - Parameter batchMax: the most entries of one stream that are returned at once.
    package init(
        _ client: RedisClient, streams: [(name: String, start: Start)], batchMax: Int = 256
    ) {
        let names = streams.map(\.name)
        connection = client.dedicatedConnection(named: "tail:\(names.joined(separator: ","))")
        self.streams = names
        storedNames = names.map(client.storedName)
        self.batchMax = batchMax
        lastIDs = Mutex(streams.map { if case .after(let id) = $0.start { id } else { nil } })
    }

    package convenience init(
        _ client: RedisClient, stream: String, from start: Start, batchMax: Int = 256
    ) {
        self.init(client, streams: [(stream, start)], batchMax: batchMax)
    }

    /// Fixes the positions that `.now` stands for. It waits for Redis, and throws, as `next()` does.
    package func prepare() async throws(RedisError) {
        while !StreamWait.isOver {
            do throws(RedisError) {
                _ = try await positions()
                return
            } catch {
                guard try await StreamWait.mayGoOn(after: error) else { return }
            }
        }
    }

    /// Returns the next entries, at least one, and waits for them, even while Redis is away. Nil
    /// means that the task is cancelled, its service shuts down, or the client is stopped. Throws
    /// only server errors that waiting does not cure.
    package func next() async throws(RedisError) -> [StreamEntry]? {
        try await nextOfEach()?.flatMap(\.self)
    }

    /// The same with a list for each stream, in their order.
    package func nextOfEach() async throws(RedisError) -> [[StreamEntry]]? {
        var block = StreamWait.firstBlock
        var wasCutOff = false
        while !StreamWait.isOver {
            do throws(RedisError) {
                if wasCutOff { try await rewindIfAhead() }
                wasCutOff = false
                let replies = try await read(after: try await positions(), block)
                block = StreamWait.laterBlock
                guard replies.contains(where: { $0.lastID != nil }) else { continue }
                lastIDs.withLock { ids in ids = zip(replies, ids).map { $0.lastID ?? $1 } }
                return replies.map(\.entries)
            } catch {
                wasCutOff = true
                guard try await StreamWait.mayGoOn(after: error) else { return nil }
            }
        }
        return nil
    }

    private func positions() async throws(RedisError) -> [String] {
        for index in streams.indices where lastIDs.withLock({ $0[index] }) == nil {
            let newest = try await connection.send(
                RedisCommand("XREVRANGE", .string(streams[index]), "+", "-", "COUNT", 1))
            lastIDs.withLock { $0[index] = StreamReply(newest).lastID ?? "0-0" }
        }
        return lastIDs.withLock { $0.compactMap(\.self) }
    }

    /// A server whose clock is behind its predecessor's gives ids that this reader has passed.
    private func rewindIfAhead() async throws(RedisError) {
        for (index, stream) in streams.enumerated() {
            guard let last = lastIDs.withLock({ $0[index] }),
                let before = StreamEntry.predecessor(of: last)
            else { continue }
            let found = try await connection.send(
                RedisCommand("XREAD", "COUNT", 1, "STREAMS", .string(stream), .string(before)))
            if found.isNull { lastIDs.withLock { $0[index] = "0-0" } }
        }
    }

    private func read(after ids: [String], _ block: Duration) async throws(RedisError)
        -> [StreamReply]
    {
        let options: [RedisArgument] = [
            "COUNT", .int(Int64(batchMax)), "BLOCK", .int(block.wholeMilliseconds), "STREAMS",
        ]
        let command = RedisCommand(
            "XREAD", arguments: options + (streams + ids).map(RedisArgument.string))
        let found = try await connection.blocking(command, upTo: block).array ?? []
        return storedNames.map { name in
            StreamReply(found.first { $0.array?.first?.string == name }?.array?.last)
        }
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
