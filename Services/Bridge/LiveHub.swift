import Accounts
package import Bus
import ListCRDT
package import Logging
import Metrics
import Observability
import Ring
import ServiceLifecycle
import Synchronization
package import ZeroMQ

/// Knows which sessions follow which documents, and passes each change on to them. At intervals it
/// also sends them the context of their documents. It reads a document again only if there is news
/// of it or a reason for doubt, see `FollowedDocument`.
package final class LiveHub: Service {
    /// Bytes that may wait for all devices together. Beyond this, devices with more than
    /// `bytesSpared` waiting are disconnected. They sync when they connect again.
    package static let bytesWaitingMax = 32 << 20
    package static let bytesSpared = 64 << 10
    private static let digestInterval = Duration.seconds(20)
    /// Documents whose current state is read at the same time.
    private static let digestsAtOnceMax = 16

    /// How long changes may go on being lost after a sign of it, while connections are made anew.
    private static let doubtTime = Duration.seconds(5)

    private struct Follows {
        var documents: [DocumentID: FollowedDocument] = [:]
        var subscriptions: Subscriptions
        var doubtedUntil: ContinuousClock.Instant
        /// How many changes of lists have arrived.
        var arrivals = 0
    }

    private enum Check {
        /// Presence waits for the roles.
        case held(DocumentID)
        /// Changes wait at the document's gate.
        case gate(DocumentID)
    }

    let access: LiveAccess
    let items: ItemReader
    let presence: PresenceExchange
    package let connected = ConnectedSessions()
    /// Whether tokens can be checked by the clock that all services share.
    let isClockSet: @Sendable () -> Bool
    let now: @Sendable () -> ContinuousClock.Instant
    private let subscriber: ZeroMQSubscriber
    private let logger: Logger
    private let onDelivery: @Sendable (Delivery) -> Void
    private let follows: Mutex<Follows>
    private let checks = AsyncStream.makeStream(of: Check.self)
    private let received = Counter(label: "larder_live_changes_received_total")
    private let passed = Counter(label: "larder_live_changes_passed_total")
    private let rereads = Counter(label: "larder_live_rereads_total")
    private let bytesWaiting = Atomic(0)

    package init(
        subscriber: ZeroMQSubscriber, access: LiveAccess, presence: PresenceExchange,
        logger: Logger, isClockSet: @escaping @Sendable () -> Bool = { true },
        now: @escaping @Sendable () -> ContinuousClock.Instant = { .now },
        onDelivery: @escaping @Sendable (Delivery) -> Void = { _ in }
    ) {
        self.onDelivery = onDelivery
        self.now = now
        follows = Mutex(Follows(subscriptions: Subscriptions(subscriber), doubtedUntil: now()))
        self.isClockSet = isClockSet
        self.subscriber = subscriber
        self.access = access
        items = ItemReader(read: access.read)
        self.presence = presence
        self.logger = logger
    }

    /// Changes may have been lost, so the next digests are all read from the shards.
    package func doubt() { follows.withLock { $0.doubtedUntil = now() + Self.doubtTime } }

    func follow(_ document: DocumentID, _ session: LiveSession) {
        follows.withLock { follows in
            if follows.documents[document] == nil {
                follows.documents[document] = FollowedDocument(now: now())
                follows.subscriptions.add(document)
                presence.follow(document)
            }
            follows.documents[document]?.sessions[ObjectIdentifier(session)] = session
        }
    }

    func unfollow(_ document: DocumentID, _ session: LiveSession) {
        follows.withLock { follows in
            follows.documents[document]?.sessions[ObjectIdentifier(session)] = nil
            guard follows.documents[document]?.sessions.isEmpty == true else { return }
            follows.documents[document] = nil
            follows.subscriptions.remove(document)
            presence.unfollow(document)
        }
    }

    /// Notes the version in which a new follower has a role, so that no digest falls behind it. If
    /// nobody else follows, the next change then needs no read.
    func note(_ context: Context, of document: DocumentID, grantedTo session: LiveSession) {
        follows.withLock { follows in
            follows.documents[document]?.noteChange(context, now: now())
            let sessions = follows.documents[document]?.sessions ?? [:]
            guard sessions.count == 1, sessions[ObjectIdentifier(session)] != nil else { return }
            follows.documents[document]?.gate.noteAuthorised(at: context)
        }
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
        follows.withLock { $0.documents[document].map { Array($0.sessions.values) } ?? [] }
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { tasks in
                tasks.addTask {
                    while (try? await Task.sleep(for: Self.digestInterval)) != nil {
                        await self.tellDigests()
                    }
                }
                tasks.addTask { await self.tellPresence() }
                tasks.addTask { await self.runChecks() }
                for await frames in self.subscriber.messages { self.pass(frames) }
                tasks.cancelAll()
            }
        }
    }

    // MARK: - News

    /// Tells the followers of a document who has it open, at once if their roles were read lately,
    /// and otherwise after reading them. News of one document keeps its order.
    func tell(of document: DocumentID, size: Int, _ telling: @escaping FollowedDocument.Telling) {
        switch follows.withLock({ $0.documents[document]?.offer(telling, size: size, now: now()) })
        {
        case .tell(let sessions): telling(sessions)
        case .read: checks.continuation.yield(.held(document))
        case .wait, nil: break
        }
    }

    package func pass(_ frames: [[UInt8]]) {
        received.increment()
        do throws(DecodingFailure) {
            let change = try LiveChange(frames: frames)
            let size = frames.reduce(0) { $0 + $1.count }
            follows.withLock { $0.documents[change.document]?.noteChange(change.dots, now: now()) }
            // Nobody can lose their shelf.
            if change.document.isShelf { return pass(change, size: size) }
            follows.withLock { follows in
                follows.arrivals += 1
                let arrival = ChangeGate.Arrival(
                    change: change, size: size, number: follows.arrivals)
                follows.documents[change.document]?.gate.add(arrival)
            }
            passReady(of: change.document)
        } catch { logger.warning("A change cannot be decoded", metadata: ["error": "\(error)"]) }
    }

    /// Passes on the changes that the gate lets through, and has the others seen to.
    private func passReady(of document: DocumentID) {
        let ready = follows.withLock { follows in
            let ready = follows.documents[document]?.gate.takeReady() ?? []
            if follows.documents[document]?.beginAttending() == true {
                checks.continuation.yield(.gate(document))
            }
            return ready
        }
        for arrival in ready { pass(arrival.change, size: arrival.size) }
    }

    private func pass(_ change: LiveChange, size: Int) {
        let sessions = followers(of: change.document)
        let text = ChangeText(change)
        for session in sessions { session.pass(change, text, size: size) }
        passed.increment(by: sessions.count)
        onDelivery(Delivery(change, atMilliseconds: BusClock.now, followers: sessions.count))
    }

    private func tellPresence() async {
        while let tells = await presence.nextTells() {
            for open in tells {
                let text = LiveFrames.presence(open.list, open.people)
                tell(of: open.list, size: text.utf8.count) { sessions in
                    for session in sessions { session.tellPresence(of: open.list, text) }
                }
            }
            guard (try? await ServiceThread.shared.sleep(for: PresenceExchange.pause)) != nil else {
                return
            }
        }
    }

    // MARK: - Reading again

    /// Reads the roles that news waits for, until the task is cancelled.
    package func runChecks() async {
        await withDiscardingTaskGroup { tasks in
            for await check in checks.stream { tasks.addTask { await self.run(check) } }
        }
    }

    private func run(_ check: Check) async {
        switch check {
        case .held(let document):
            await reread(document)
            while let held = follows.withLock({ $0.documents[document]?.takeHeld() }) {
                let sessions = followers(of: document)
                for telling in held { telling(sessions) }
            }
        case .gate(let document):
            await attendGate(of: document)
            follows.withLock { $0.documents[document]?.isGateAttended = false }
            passReady(of: document)
        }
    }

    /// Reads the roles for the changes that wait, unless other announcements free the first in time.
    private func attendGate(of document: DocumentID) async {
        func firstWaiting() -> ChangeGate.Arrival? {
            follows.withLock { $0.documents[document]?.gate.first }
        }
        guard let first = firstWaiting() else { return }
        if !first.change.mayEndRoles {
            guard (try? await Task.sleep(for: ChangeGate.patience)) != nil else { return }
        }
        guard firstWaiting()?.number == first.number else { return }
        let last = follows.withLock(\.arrivals)
        let isAnswered = await reread(document)
        let arrivals = follows.withLock { $0.documents[document]?.gate.take(through: last) } ?? []
        if isAnswered {
            for arrival in arrivals { pass(arrival.change, size: arrival.size) }
        } else if arrivals.contains(where: \.change.mayEndRoles) {
            // All have to follow anew. Other changes are dropped, and the next digest shows the gap.
            for session in followers(of: document) {
                session.authoriseAgain(document, .unreachable)
            }
        }
    }

    /// Reads a document's context and roles, and ends the follows of those who have none. Returns
    /// false if it cannot be read at the moment.
    @discardableResult
    private func reread(_ document: DocumentID) async -> Bool {
        rereads.increment()
        let begunAt = now()
        let lookup = await access.lookup(document)
        let isAnswered = lookup != .unreachable
        if isAnswered {
            for session in followers(of: document) { session.authoriseAgain(document, lookup) }
        }
        // Only now: news must not pass while somebody without a role still follows.
        let context: Context? = if case .found(let access) = lookup { access.context } else { nil }
        follows.withLock { $0.documents[document]?.noteRead(begunAt: begunAt, context: context) }
        return isAnswered
    }

    /// Sends a digest of each document. One that is due, or that somebody has open, is read first,
    /// once for all its followers.
    package func tellDigests() async {
        let followed = follows.withLock { Array($0.documents.keys) }
        await withTaskGroup(of: Void.self) { tasks in
            for (number, document) in followed.enumerated() {
                if number >= Self.digestsAtOnceMax { await tasks.next() }
                tasks.addTask { await self.tellDigest(of: document) }
            }
        }
    }

    private func tellDigest(of document: DocumentID) async {
        let isDue = follows.withLock {
            $0.documents[document]?.isDue(now: now(), doubtedUntil: $0.doubtedUntil) == true
        }
        if isDue || !presence.people(of: document).isEmpty {
            guard await reread(document) else { return }
        }
        guard let context = follows.withLock({ $0.documents[document]?.context }) else { return }
        let text = LiveFrames.digest(document, context)
        for session in followers(of: document) { session.tellDigest(of: document, context, text) }
    }
}
