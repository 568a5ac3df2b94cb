internal import Logging
internal import ServiceLifecycle
internal import Synchronization

/// A member of a consumer group, which gets each entry at least once.
///
/// It reads first the entries that it was given before and has not acknowledged, then those that a
/// dead consumer left, then new ones. The same object does not return an entry again while that is
/// unacknowledged, so slow work is not done twice.
package final class StreamConsumer: Sendable {
    private enum Position {
        /// Its own pending entries after this id.
        case own(after: String)
        /// Pending entries of consumers that are gone, from this id on.
        case left(from: String)
        case new
    }

    private struct State {
        var position = Position.own(after: "0")
        /// Entries returned and not yet acknowledged: id → size in bytes.
        var inHand: [String: Int] = [:]
        var past: StreamPast?
        var claimDue = ContinuousClock.now
        /// When entries were last read, or may have been.
        var activeAt = ContinuousClock.now
    }

    /// Further reads in flight to a distant server. They wait there one after the other.
    private static let readsAhead = 7
    private static let standbyInterval = Duration.milliseconds(200)

    private let client: RedisClient
    private let connection: DedicatedConnection
    private let stream: String
    private let group: String
    private let consumer: String
    private let batchMax: Int
    private let claimAfter: Duration
    private let isOnlyMember: Bool
    private let standsBy: @Sendable () -> Bool
    private let state: Mutex<State>
    /// How many further reads run.
    private let ahead = Atomic(0)

    /// - `consumer` is this worker's name in the group. A worker that keeps its name over a restart
    ///   finds its own pending entries at once.
    /// - `batchMax` is the most entries returned at once.
    /// - `claimAfter` is how long an entry may be pending with another member before it is taken
    ///   over.
    /// - `isOnlyMember` says that no other member leaves entries, so an idle consumer looks for none.
    /// - `pastBytesMax` is about how many acknowledged bytes may stay in the stream; nil removes
    ///   nothing. Older entries are removed even if another member has not finished them yet.
    /// - While `standsBy` is true it does not wait at the server, so members that do get new entries
    ///   first. It asks several times a second for those that they leave.
    package init(
        _ client: RedisClient, stream: String, group: String, consumer: String,
        batchMax: Int = 256, claimAfter: Duration = .seconds(30), isOnlyMember: Bool = false,
        pastBytesMax: Int? = nil, standsBy: @escaping @Sendable () -> Bool = { false }
    ) {
        self.client = client
        connection = client.dedicatedConnection(named: "group:\(group)")
        self.stream = stream
        self.group = group
        self.consumer = consumer
        self.batchMax = batchMax
        self.claimAfter = claimAfter
        self.isOnlyMember = isOnlyMember
        self.standsBy = standsBy
        state = Mutex(State(past: pastBytesMax.map(StreamPast.init)))
    }

    /// Passes all entries to `take`, until `next()` would return nil or throw.
    ///
    /// After each answer, a single read leaves the stream unwatched for a round trip. So several are
    /// kept in flight while the server is distant.
    package func read(_ take: @escaping @Sendable ([StreamEntry]) -> Void) async throws(RedisError)
    {
        let failure: RedisError? = await withDiscardingTaskGroup { group in
            defer { group.cancelAll() }
            do throws(RedisError) {
                while let entries = try await next() {
                    take(entries)
                    while needsReadsAhead, ahead.load(ordering: .relaxed) < Self.readsAhead {
                        ahead.add(1, ordering: .relaxed)
                        group.addTask {
                            await self.readWhileDistant(take)
                            self.ahead.subtract(1, ordering: .relaxed)
                        }
                    }
                }
                return nil
            } catch { return error }
        }
        if let failure { throw failure }
    }

    /// An error that waiting does not cure reaches the first read too, which reports it.
    private func readWhileDistant(_ take: ([StreamEntry]) -> Void) async {
        while let entries = try? await next(while: { needsReadsAhead }) { take(entries) }
    }

    private var needsReadsAhead: Bool { client.distance != nil && !standsBy() }

    /// Returns the next entries, at least one, and waits for them, even while Redis is away or
    /// after it has lost its data. Nil means that the task is cancelled, its service shuts down, or
    /// the client is stopped. Throws only server errors that waiting does not cure.
    package func next() async throws(RedisError) -> [StreamEntry]? {
        try await next { true }
    }

    private func next(while isWanted: () -> Bool) async throws(RedisError) -> [StreamEntry]? {
        let began = ContinuousClock.now
        while !StreamWait.isOver, isWanted() {
            do throws(RedisError) {
                let entries = handOut(try await read(isIdle: .now - began >= StreamWait.firstBlock))
                if !entries.isEmpty { return entries }
            } catch  where ["NOGROUP", "UNBLOCKED"].contains(error.code) {
                guard try await foundGroup() else { return nil }
            } catch {
                // Entries in a lost answer are already pending for this consumer, so read those
                // first.
                state.withLock { state in
                    state.position = .own(after: "0")
                    state.activeAt = .now
                }
                guard try await StreamWait.mayGoOn(after: error) else { return nil }
            }
        }
        return nil
    }

    package func ack(_ ids: [String]) async throws(RedisError) {
        for command in commandsForAck(ids) { _ = try await client.send(command) }
    }

    /// The commands that acknowledge entries and remove old ones, to be sent together with others.
    /// If they are lost, the entries are delivered again after `claimAfter`.
    package func commandsForAck(_ ids: [String]) -> [RedisCommand] {
        if ids.isEmpty { return [] }
        let old = state.withLock { state in
            let bytes = ids.reduce(0) { $0 + (state.inHand.removeValue(forKey: $1) ?? 0) }
            return state.past?.add(
                bytes,
                before: state.inHand.keys.min(by: StreamEntry.isEarlier)
                    ?? ids.last.map(StreamEntry.successor))
        }
        return [
            RedisCommand(
                "XACK",
                arguments: [.string(stream), .string(group)] + ids.map(RedisArgument.string))
        ]
            + (old.map { [.trim(stream, before: $0)] } ?? [])
    }
}

/// Commands that do not block use the shared connection, where they wait for no read in flight.
extension StreamConsumer {
    private func read(isIdle: Bool) async throws(RedisError) -> StreamReply {
        switch dueRead() {
        case .own(let after):
            let reply = StreamReply(
                ofRead: try await client.send(readGroup(block: nil, after: after)))
            state.withLock { $0.position = reply.lastID.map { .own(after: $0) } ?? .new }
            try await drop(reply.trimmed)
            return reply
        case .left(let from):
            return try await claim(from: from)
        case .new where standsBy():
            let reply = StreamReply(
                ofRead: try await client.send(readGroup(block: nil, after: ">")))
            // The caller notices a cancellation.
            if reply.entries.isEmpty { try? await Task.sleep(for: Self.standbyInterval) }
            return reply
        case .new:
            let untilClaim = state.withLock { ContinuousClock.now.duration(to: $0.claimDue) }
            let longest = isIdle ? StreamWait.laterBlock : StreamWait.firstBlock
            // Reads in flight begin at unknown times, so they cannot end when a claim is due.
            let endsForClaim = client.distance == nil && state.withLock { expectsLeftEntries($0) }
            let block = endsForClaim ? min(longest, max(.milliseconds(1), untilClaim)) : longest
            return StreamReply(
                ofRead: try await connection.blocking(
                    readGroup(block: block, after: ">"), upTo: block))
        }
    }

    /// The only member's own entries stay pending if their acknowledgement is lost.
    private func expectsLeftEntries(_ state: State) -> Bool {
        !isOnlyMember || .now - state.activeAt < claimAfter * 2
    }

    private func dueRead() -> Position {
        state.withLock { state in
            if case .new = state.position, state.claimDue <= .now, expectsLeftEntries(state) {
                state.claimDue = .now + claimAfter / 2
                state.position = .left(from: "0-0")
            }
            return state.position
        }
    }

    private func claim(from: String) async throws(RedisError) -> StreamReply {
        let command = RedisCommand(
            "XAUTOCLAIM", .string(stream), .string(group), .string(consumer),
            .int(claimAfter.wholeMilliseconds),
            .string(from), "COUNT", .int(Int64(batchMax)))
        let parts = try await client.send(command).array ?? []
        let cursor = parts.first?.string ?? "0-0"
        let reply = StreamReply(parts.dropFirst().first)
        state.withLock { $0.position = cursor == "0-0" ? .new : .left(from: cursor) }
        try await drop(reply.trimmed)
        return reply
    }

    private func readGroup(block: Duration?, after id: String) -> RedisCommand {
        var arguments: [RedisArgument] = [
            "GROUP", .string(group), .string(consumer), "COUNT", .int(Int64(batchMax)),
        ]
        if let block { arguments += ["BLOCK", .int(block.wholeMilliseconds)] }
        return RedisCommand(
            "XREADGROUP", arguments: arguments + ["STREAMS", .string(stream), .string(id)])
    }

    /// Leaves out entries that were returned before and are not yet acknowledged.
    private func handOut(_ reply: StreamReply) -> [StreamEntry] {
        state.withLock { state in
            if !reply.entries.isEmpty { state.activeAt = .now }
            if state.inHand.count > inHandMax { state.inHand = [:] }
            return reply.entries.filter {
                state.inHand.updateValue($0.byteCount, forKey: $0.id) == nil
            }
        }
    }

    /// Acknowledges entries that were removed from the stream while pending: their content is gone.
    private func drop(_ ids: [String]) async throws(RedisError) {
        if !ids.isEmpty { try await ack(ids) }
    }

    /// Creates the group, which does not exist if nobody has read before or Redis has lost its
    /// data. It begins with the oldest entry in the stream.
    private func foundGroup() async throws(RedisError) -> Bool {
        do throws(RedisError) {
            _ = try await client.send(
                RedisCommand("XGROUP", "CREATE", .string(stream), .string(group), "0", "MKSTREAM"))
        } catch  where error.code == "BUSYGROUP" {
            // Another member has created it already.
        } catch {
            guard try await StreamWait.mayGoOn(after: error) else { return false }
        }
        state.withLock { $0.position = .own(after: "0") }
        return true
    }
}

/// How many unacknowledged entries are remembered so that they are not returned twice. Beyond that
/// they may be.
private let inHandMax = 65_536

extension Duration {
    var wholeMilliseconds: Int64 {
        components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000
    }
}
