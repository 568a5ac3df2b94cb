package import Logging
package import Redis
import ServiceLifecycle

/// A stream that a service follows for as long as it runs.
package struct FollowedStream: Sendable {
    let name: String
    let start: StreamTail.Start
    let onGap: @Sendable () -> Void
    let take: @Sendable ([StreamEntry]) -> Void

    /// - Parameter onGap: called when entries may have been missed: once reading has begun, and
    ///   whenever Redis refuses it.
    package init(
        _ name: String, from start: StreamTail.Start, onGap: @escaping @Sendable () -> Void = {},
        take: @escaping @Sendable ([StreamEntry]) -> Void
    ) {
        self.name = name
        self.start = start
        self.onGap = onGap
        self.take = take
    }
}

/// Follows streams, over one connection where it can, since hosted servers allow few.
package struct NewsTail: Service {
    /// With these errors, one stream would keep the others from being read.
    private static let errorsOfOneStream: Set = ["NOPERM", "WRONGTYPE", "CROSSSLOT"]

    private let redis: RedisClient
    private let streams: [FollowedStream]
    private let logger: Logger

    package init(_ redis: RedisClient, _ streams: [FollowedStream], logger: Logger) {
        self.redis = redis
        self.streams = streams
        self.logger = logger
    }

    package func run() async {
        await cancelWhenGracefulShutdown { await follow() }
    }

    /// Runs until cancelled.
    func follow() async {
        if !redis.isCluster, await follow(streams) { return }
        await withDiscardingTaskGroup { group in
            for stream in streams { group.addTask { _ = await follow([stream]) } }
        }
    }

    /// Returns false if these streams cannot be read together.
    private func follow(_ streams: [FollowedStream]) async -> Bool {
        while true {
            do throws(RedisError) {
                try await read(streams)
                return true
            } catch  where streams.count > 1 && Self.errorsOfOneStream.contains(error.code ?? "") {
                return false
            } catch {
                logger.warning(
                    "A stream cannot be followed",
                    metadata: ["stream": "\(streams.map(\.name).listed)", "error": "\(error)"])
                for stream in streams { stream.onGap() }
                guard (try? await Task.sleep(for: .seconds(1))) != nil else { return true }
            }
        }
    }

    private func read(_ streams: [FollowedStream]) async throws(RedisError) {
        let tail = StreamTail(redis, streams: streams.map { ($0.name, $0.start) })
        try await tail.prepare()
        for stream in streams { stream.onGap() }
        while let news = try await tail.nextOfEach() {
            for (stream, entries) in zip(streams, news) where !entries.isEmpty {
                stream.take(entries)
            }
        }
    }
}
