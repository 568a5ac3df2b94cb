import Bus
import Foundation
import Redis
import Ring

extension StreamEntry {
    static func list(_ reply: RedisValue?) -> [StreamEntry] {
        (reply?.array ?? []).compactMap { item in
            guard let pair = item.array, pair.count == 2, let id = pair[0].string,
                let flat = pair[1].array
            else {
                return nil
            }
            let fields = stride(from: 0, to: flat.count - 1, by: 2).map { index in
                (name: flat[index].string ?? "", value: flat[index + 1].bytes ?? [])
            }
            return StreamEntry(id: id, fields: fields)
        }
    }

    /// A number made of the milliseconds and the sequence number of the id, by which entries of
    /// several streams are sorted.
    var order: UInt64 {
        let parts = id.split(separator: "-").compactMap { UInt64($0) }
        return (parts.first ?? 0) << 16 | min(parts.last ?? 0, 0xFFFF)
    }

    /// When Redis added it, since 1970.
    var milliseconds: UInt64 { order >> 16 }

    /// The entry's time of day in UTC: `23:04:50.060`.
    var time: String {
        let seconds = milliseconds / 1000 % 86_400
        return String(
            format: "%02d:%02d:%02d.%03d", seconds / 3600, seconds / 60 % 60, seconds % 60,
            milliseconds % 1000)
    }
}

extension Envelope {
    /// Of messages that carry a `WritePayload`. One that cannot be read has none.
    var operationCount: Int {
        parts.reduce(0) { $0 + ((try? WritePayload.operationCount(in: $1.payload)) ?? 0) }
    }
}

/// A consumer group of a stream.
struct StreamGroup: Encodable {
    let name: String
    let consumers: Int64
    /// Entries that were read and not acknowledged.
    let pending: Int64
    /// Entries that nobody has read. Redis before 7 does not tell.
    private(set) var lag: Int64?
    private let lastDelivered: String

    private enum CodingKeys: CodingKey { case name, consumers, pending, lag }

    /// The groups of each stream. One that does not exist yet has none.
    static func of(_ streams: [String], _ redis: RedisClient) async throws -> [[StreamGroup]] {
        var all = try await redis.pipeline(
            streams.map { RedisCommand("XINFO", "GROUPS", .string($0)) }
        )
        .map { ($0.array ?? []).map { StreamGroup($0.array ?? []) } }
        // After a failover or a restart, Redis 7.0 may count entries as unread that were read.
        for (place, stream) in streams.enumerated() {
            for (index, group) in all[place].enumerated() where group.lag ?? 0 > 0 {
                let unread = try await redis.send(
                    RedisCommand(
                        "XRANGE", .string(stream), .string("(\(group.lastDelivered)"), "+", "COUNT",
                        1))
                if unread.array?.isEmpty == true { all[place][index].lag = 0 }
            }
        }
        return all
    }

    private init(_ pairs: [RedisValue]) {
        func value(_ name: String) -> RedisValue? {
            stride(from: 0, to: pairs.count - 1, by: 2).first { pairs[$0].string == name }
                .map { pairs[$0 + 1] }
        }
        name = value("name")?.string ?? ""
        (consumers, pending) = (value("consumers")?.int ?? 0, value("pending")?.int ?? 0)
        lag = value("lag")?.int
        lastDelivered = value("last-delivered-id")?.string ?? "0-0"
    }
}
