import ListCRDT
package import Logging
import Metrics
import Observability
import Ring
import ServiceLifecycle
import Synchronization
package import ZeroMQ

/// Knows which sessions follow which documents, and passes each change on to them. At intervals it
/// also sends them the current context of their documents, after checking that they may still
/// follow them.
package final class LiveHub: Service {
    /// Bytes that may wait for all devices together. Beyond this, devices with more than
    /// `bytesSpared` waiting are disconnected. They sync when they connect again.
    package static let bytesWaitingMax = 32 << 20
    package static let bytesSpared = 64 << 10
    private static let digestInterval = Duration.seconds(20)
    /// Documents whose current state is read at the same time.
    private static let digestsAtOnceMax = 16

    private struct Follows {
        var sessions: [DocumentID: [ObjectIdentifier: LiveSession]] = [:]
        /// How many followed documents each partition has.
        var partitions: [Partition: Int] = [:]
    }

    let access: LiveAccess
    let presence: PresenceExchange
    package let connected = ConnectedSessions()
    /// Whether tokens can be checked by the clock that all services share.
    let isClockSet: @Sendable () -> Bool
    private let subscriber: ZeroMQSubscriber
    private let logger: Logger
    private let follows = Mutex(Follows())
    private let bytesWaiting = Atomic(0)

    package init(
        subscriber: ZeroMQSubscriber, access: LiveAccess, presence: PresenceExchange,
        logger: Logger, isClockSet: @escaping @Sendable () -> Bool = { true }
    ) {
        self.isClockSet = isClockSet
        self.subscriber = subscriber
        self.access = access
        self.presence = presence
        self.logger = logger
    }

    func follow(_ document: DocumentID, _ session: LiveSession) {
        let partition = Partition(of: document)
        let isFirst = follows.withLock { follows in
            if follows.sessions[document] == nil {
                follows.partitions[partition, default: 0] += 1
                presence.follow(document)
            }
            follows.sessions[document, default: [:]][ObjectIdentifier(session)] = session
            return follows.partitions[partition] == 1
        }
        if isFirst, !subscriber.subscribe(prefix: LiveChange.topic(of: partition)) {
            logger.error(
                "Not subscribed: too many subscriptions", metadata: ["partition": "\(partition)"])
        }
    }

    func unfollow(_ document: DocumentID, _ session: LiveSession) {
        let partition = Partition(of: document)
        let isLast = follows.withLock { follows in
            guard follows.sessions[document]?.removeValue(forKey: ObjectIdentifier(session)) != nil,
                follows.sessions[document]?.isEmpty == true
            else { return false }
            follows.sessions[document] = nil
            presence.unfollow(document)
            let left = (follows.partitions[partition] ?? 1) - 1
            follows.partitions[partition] = left == 0 ? nil : left
            return left == 0
        }
        if isLast { subscriber.unsubscribe(prefix: LiveChange.topic(of: partition)) }
    }

    /// Whether a device has to be disconnected because too much is waiting for all devices
    /// together, and much of it for this one.
    ///
    /// - Parameter bytes: what is waiting for this device.
    /// - Parameter more: how much that has changed since the last call for this device.
    func isTooMuch(_ bytes: Int, more: Int) -> Bool {
        let all = bytesWaiting.wrappingAdd(more, ordering: .relaxed).newValue
        return all > Self.bytesWaitingMax && bytes > Self.bytesSpared
    }

    private func followers(of document: DocumentID) -> [LiveSession] {
        follows.withLock { $0.sessions[document].map { Array($0.values) } ?? [] }
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { tasks in
                tasks.addTask { await self.tellDigests() }
                tasks.addTask { await self.tellPresence() }
                for await frames in self.subscriber.messages { self.pass(frames, in: &tasks) }
                tasks.cancelAll()
            }
        }
    }

    private func pass(_ frames: [[UInt8]], in tasks: inout DiscardingTaskGroup) {
        do throws(DecodingFailure) {
            let change = try LiveChange(frames: frames)
            let sessions = followers(of: change.document)
            let size = frames.reduce(0) { $0 + $1.count }
            let text = ChangeText(change)
            for session in sessions { session.pass(change, text, size: size) }
            // Loose dots may end the versions of a member.
            let touchesMembers = change.delta.touches(.members) || !change.delta.loose.isEmpty
            if !sessions.isEmpty, touchesMembers {
                tasks.addTask { await self.authoriseAgain(change.document) }
            }
            Counter(label: "larder_live_changes_passed_total").increment(by: sessions.count)
        } catch { logger.warning("A change cannot be decoded", metadata: ["error": "\(error)"]) }
    }

    /// Checks the followers again after a list's members have changed. If the list cannot be read,
    /// all of them have to follow it anew: that is better than sending changes to someone who was
    /// removed.
    private func authoriseAgain(_ document: DocumentID) async {
        let lookup = await access.lookup(document)
        for session in followers(of: document) { session.authoriseAgain(document, lookup) }
    }

    private func tellPresence() async {
        while let tells = await presence.nextTells() {
            for tell in tells {
                let text = LiveFrames.presence(tell.list, tell.people)
                for session in followers(of: tell.list) {
                    session.tellPresence(of: tell.list, text)
                }
            }
            guard (try? await ServiceThread.shared.sleep(for: PresenceExchange.pause)) != nil else {
                return
            }
        }
    }

    /// Sends digests. Each document is read only once, however many devices follow it.
    private func tellDigests() async {
        while (try? await Task.sleep(for: Self.digestInterval)) != nil {
            let followed = follows.withLock { Array($0.sessions.keys) }
            await withTaskGroup(of: Void.self) { tasks in
                for (number, document) in followed.enumerated() {
                    if number >= Self.digestsAtOnceMax { await tasks.next() }
                    tasks.addTask { await self.tellDigest(of: document) }
                }
            }
        }
    }

    private func tellDigest(of document: DocumentID) async {
        let lookup = await access.lookup(document)
        // The document cannot be read at the moment. Its followers keep their access until it can.
        if case .unreachable = lookup { return }
        for session in followers(of: document) where session.authoriseAgain(document, lookup) {
            guard case .found(let access) = lookup else { continue }
            session.say(LiveFrames.digest(document, access.context))
        }
    }
}
