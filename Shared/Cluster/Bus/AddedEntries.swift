internal import Redis

/// Limits how much of what this instance adds to a stream stays there, whether it was read or not.
/// The limits are in `StreamBounds`.
struct AddedEntries: Sendable {
    /// Streams whose size is counted. When there are more, all counts start again.
    private static let streamsMax = 10_000

    private var pasts: [String: StreamPast] = [:]

    /// Returns the commands that remove old entries, after `commands` were carried out with
    /// `replies`.
    mutating func removals(after commands: [RedisCommand], _ replies: [RedisValue])
        -> [RedisCommand]
    {
        zip(commands, replies).compactMap { command, reply in
            guard command.name == "XADD", reply.failure == nil,
                case .string(let stream)? = command.arguments.first
            else { return nil }
            if pasts[stream] == nil, pasts.count == Self.streamsMax { pasts = [:] }
            return pasts[stream, default: StreamPast(bytesMax: StreamBounds.bytesMax(of: stream))]
                .add(command.encodedSizeMax, before: reply.string).map { .trim(stream, before: $0) }
        }
    }
}
