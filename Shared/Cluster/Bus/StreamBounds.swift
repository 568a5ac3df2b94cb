internal import Synchronization

/// How many bytes a stream may hold from each sender, and how large one entry may be.
///
/// Requests and answers are removed soon after they were read. Their limit matters only when nobody
/// reads them, because a shard has no owner or a service hangs. What is then removed unread is
/// lost, and whoever waits for it learns so at its deadline.
package enum StreamBounds {
    /// For streams of requests to the ring or to a shard, and of answers.
    package static let carriedBytesMax = 32 << 20
    /// How much of those streams stays after it was read, for people who follow a trace.
    package static var readBytesMax: Int { fitted(768 << 10) }
    /// For the stream `larder:changes`.
    package static var changesBytesMax: Int { fitted(16 << 20) }
    /// For each of the streams `larder:events`, `larder:access` and `larder:dead`.
    package static var newsBytesMax: Int { fitted(4 << 20) }
    /// Entries in the stream `larder:presence`. The largest has 17 kB.
    package static let presenceEntriesMax = 1_000
    /// Messages in one entry.
    package static let partsPerEntryMax = 256
    /// Payload bytes in one entry. A single message may be larger, up to the size of a push.
    package static let entryBytesMax = 1 << 19
    /// How many seconds a reply stream remains after its reader has gone.
    package static let replySecondsToLive = 60

    /// In a Redis with less memory than this, what is kept for readers shrinks in proportion.
    private static let ampleMegabytes = 256
    private static let megabytes = Atomic(ampleMegabytes)

    /// To be called before any stream is used. 0 means ample memory.
    static func fit(toMegabytes size: Int) {
        megabytes.store(size == 0 ? ampleMegabytes : min(size, ampleMegabytes), ordering: .relaxed)
    }

    static var isFitted: Bool { megabytes.load(ordering: .relaxed) < ampleMegabytes }

    private static func fitted(_ bytes: Int) -> Int {
        bytes * megabytes.load(ordering: .relaxed) / ampleMegabytes
    }

    package static func bytesMax(of stream: String) -> Int {
        switch stream {
        case Keys.changes: changesBytesMax
        case Keys.access, Keys.events, Keys.dead: newsBytesMax
        // Each of three primaries has two parts.
        default: Keys.ringParts.contains(stream) ? carriedBytesMax / 2 : carriedBytesMax
        }
    }
}
