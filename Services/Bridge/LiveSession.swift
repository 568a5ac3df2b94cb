package import Accounts
import Bus
import ListCRDT
import Ring
import Synchronization

/// The live connection of one device: what is sent to it, and when the connection ends. What the
/// device asks for is in `LiveSession+Requests.swift`.
package final class LiveSession: Sendable {
    static let tokenPatience = Duration.seconds(10)
    /// A device that has not read anything for this long, although data is waiting, is
    /// disconnected.
    static let writePatience = Duration.seconds(30)
    private static let pingInterval = Duration.seconds(20)
    /// The first ping after this long checks the token again, so that happens within a minute.
    private static let tokenTrust = Duration.seconds(30)

    struct State {
        var claims: AccessClaims?
        var guestView: GuestView?
        var linkExpiresMilliseconds: UInt64?
        /// The token that the claims are of.
        var token: String?
        /// When the last check of the token began that the ring answered.
        var checkedAt: ContinuousClock.Instant
        /// When the device last gave its token up, by leaving the namespace of Socket.IO.
        var leftAt: ContinuousClock.Instant?
        var followed: Set<DocumentID> = []
        /// The documents that the device says it has open. Only those that it may follow count.
        var open: Set<DocumentID> = []
        /// Everything that waits to be sent. While a follow is being authorised, the document's
        /// changes are held back here: they are sent if it is granted and dropped if not.
        var pending: LivePending
        var ending: LiveEnding?
        var isPingDue = false
        /// Bytes that are being written at the moment.
        var bytesInFlight = 0
        /// Bytes waiting for this device, as last reported to the hub.
        var bytesCounted = 0
        /// When the current write began, if one is waiting for the device.
        var writingSince: ContinuousClock.Instant?

        /// Whether it has no token, and has not just left the namespace.
        var lacksToken: Bool {
            claims == nil && leftAt.map { .now - $0 >= LiveSession.tokenPatience } ?? true
        }

        /// Whether the session follows the document and has been authorised to.
        func follows(_ document: DocumentID) -> Bool {
            followed.contains(document) && !pending.isHeld(document)
        }
    }

    let number: UInt64
    let form: LiveForm
    let hub: LiveHub
    let verifier: AccessTokenVerifier
    let onWelcome: @Sendable () -> Void
    let state: Mutex<State>
    let feed = ItemFeed()
    private let signal = AsyncSignal()

    /// - Parameter onWelcome: called when the device has shown a valid token.
    package init(
        hub: LiveHub, verifier: AccessTokenVerifier, form: LiveForm = .plain,
        onWelcome: @escaping @Sendable () -> Void
    ) {
        state = Mutex(State(checkedAt: hub.now(), pending: LivePending(form)))
        number = hub.presence.newSession()
        self.form = form
        self.hub = hub
        self.verifier = verifier
        self.onWelcome = onWelcome
    }

    // MARK: - Sending to the device

    package func say(_ message: String) { add { $0.add(message) } }

    /// Says something that has the protocol's form already.
    func say(asItIs text: String) { add { $0.add(asItIs: text) } }

    private func add(_ body: (inout LivePending) -> Void) {
        state.withLock { state in
            guard state.ending == nil else { return }
            body(&state.pending)
            checkRoom(&state)
        }
        signal.raise()
    }

    func pass(_ change: LiveChange, _ text: ChangeText, size: Int) {
        state.withLock { state in
            guard state.followed.contains(change.document), state.ending == nil else { return }
            switch state.guestView?.passing(change) ?? .all {
            case .all: state.pending.add(change, text, size: size)
            case .part(let part): state.pending.add(part, ChangeText(part), size: size)
            case .nothing: break
            }
            checkRoom(&state)
        }
        signal.raise()
        feed.look(at: change.document, for: self)
    }

    func tellPresence(of document: DocumentID, _ text: String) {
        state.withLock { state in
            guard state.follows(document), state.ending == nil else { return }
            state.pending.setPresence(document, text)
            checkRoom(&state)
        }
        signal.raise()
    }

    func tellDigest(of document: DocumentID, _ context: Context, _ text: String) {
        if state.withLock({ $0.follows(document) }) { say(text) }
        feed.look(at: document, unless: context, for: self)
    }

    /// Says which documents are followed, and sends their changes from now on, those that were held
    /// back first. Leaves out those of which the follow has ended meanwhile: the device has been
    /// told so, and would otherwise wait for changes that never come.
    ///
    /// - Parameter tell: says so, of the documents that are left.
    /// - Returns: these documents.
    func grant(
        _ documents: [DocumentID], _ tell: (inout LivePending, [DocumentID]) -> Void
    ) -> [DocumentID] {
        let followed = state.withLock { state -> [DocumentID] in
            guard state.ending == nil else { return [] }
            let followed = documents.filter(state.followed.contains)
            tell(&state.pending, followed)
            for document in followed { state.pending.release(document) }
            checkRoom(&state)
            return followed
        }
        signal.raise()
        return followed
    }

    private func checkRoom(_ state: inout State) {
        guard isTooMuch(&state) || state.pending.isOverflowing, state.ending == nil else { return }
        state.ending = .tooSlow
        state.pending = LivePending()
        _ = isTooMuch(&state)
    }

    /// Reports to the hub how much is waiting. Returns whether the device has to be disconnected.
    private func isTooMuch(_ state: inout State) -> Bool {
        let bytes = state.pending.bytes + state.bytesInFlight
        defer { state.bytesCounted = bytes }
        return hub.isTooMuch(bytes, more: bytes - state.bytesCounted)
    }

    func end(_ ending: LiveEnding) {
        state.withLock { if $0.ending == nil { $0.ending = ending } }
        signal.raise()
    }

    // MARK: - Running the connection

    /// Reads and writes until either side closes the connection.
    package func run(_ line: some LiveLine) async {
        await withTaskGroup { group in
            group.addTask { await line.read(for: self) }
            group.addTask { await self.write(to: line) }
            group.addTask { await self.keepTime() }
            await group.next()
            group.cancelAll()
        }
        feed.end()
        let (followed, session) = state.withLock { state in
            state.pending = LivePending()
            state.bytesInFlight = 0
            state.ending = state.ending ?? .gone
            _ = isTooMuch(&state)
            return (state.followed, state.claims?.family)
        }
        if let session { hub.connected.leave(self, of: session) }
        hub.presence.leave(number)
        for document in followed { hub.unfollow(document, self) }
    }

    /// Writes what is waiting. Changes that arrive while a write is slow are merged.
    private func write(to line: some LiveLine) async {
        while await signal.wait() {
            if let expiry = state.withLock(\.linkExpiresMilliseconds), BusClock.now >= expiry {
                end(.endedLink)
            }
            do {
                let (ending, isWelcome) = state.withLock { ($0.ending, $0.claims != nil) }
                if let ending { return try await line.close(ending, isWelcome: isWelcome) }
                let (texts, isPingDue) = state.withLock { Self.take(&$0) }
                for part in LivePending.parts(of: texts) {
                    state.withLock { $0.writingSince = .now }
                    try await line.write(part)
                    state.withLock { $0.writingSince = nil }
                }
                if isPingDue { try await line.ping() }
                state.withLock { state in
                    state.bytesInFlight = 0
                    checkRoom(&state)
                }
            } catch {
                // The connection is broken. The task that reads from it ends as well.
                return
            }
        }
    }

    private static func take(_ state: inout State) -> (texts: [String], isPingDue: Bool) {
        let bytes = state.pending.bytes
        let texts = state.pending.take()
        state.bytesInFlight = bytes - state.pending.bytes
        defer { state.isPingDue = false }
        return (texts, state.isPingDue)
    }

    /// Closes the connection if the device shows no token in time, lets its token expire or stops
    /// reading. Otherwise it sends a ping at intervals.
    private func keepTime() async {
        guard (try? await Task.sleep(for: Self.tokenPatience)) != nil else { return }
        if state.withLock(\.lacksToken) { end(.noToken) }
        while !isStuck {
            guard (try? await Task.sleep(for: Self.pingInterval)) != nil else { return }
            await checkToken()
            let now = BusClock.now
            let isExpired = state.withLock { state in
                state.isPingDue = true
                return state.claims.map { $0.expiresMilliseconds < now } ?? state.lacksToken
            }
            if isExpired { end(.expiredToken) }
            signal.raise()
        }
    }

    /// Asks the ring whether the session, personal token or link still holds, if that is due. Its end
    /// is announced through Redis, which may lose that. The claims of a personal token are renewed.
    package func checkToken() async {
        let begunAt = hub.now()
        let due = state.withLock { begunAt - $0.checkedAt >= Self.tokenTrust ? $0.token : nil }
        guard let token = due else { return }
        let refusal: LiveEnding?
        do throws(AccessTokenError) {
            let claims = try await verifier.confirm(token, now: BusClock.now)
            state.withLock { if $0.token == token { $0.claims = claims } }
            refusal = await hub.access.refusal(of: claims)
        } catch { refusal = LiveEnding(error) }
        // If the ring is silent, the next ping asks again.
        guard refusal != .uncheckedToken, state.withLock(\.token) == token else { return }
        if let refusal { return end(refusal) }
        state.withLock { $0.checkedAt = begunAt }
    }

    private var isStuck: Bool {
        state.withLock { state in
            state.writingSince.map { $0.duration(to: .now) > Self.writePatience } ?? false
        }
    }
}
