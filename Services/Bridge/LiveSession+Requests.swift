import Accounts
import Bus
import Foundation
package import ListCRDT
import Observability
package import Ring
import SyncProtocol
import Synchronization

/// What the device asks for: to show its token, to follow lists, and to say which it has open.
extension LiveSession {
    static let followsMax = 1_000
    /// Documents of one follow request that are authorised at the same time.
    private static let followsAtOnceMax = 8

    /// - Parameter answer: how the device wants to be answered.
    func hear(_ text: String, answer: LiveAnswer = .messages) async {
        guard let request = LiveRequest(text) else {
            return fail(
                "malformed",
                "This is no request: {\"token\"}, {\"follow\"}, {\"unfollow\"} or {\"open\"}.",
                answer)
        }
        await hear(request, answer)
    }

    /// A task keeps the largest stack that it has needed until it ends. A request needs 10 KiB, so
    /// it gets a task of its own, and the connection's task stays small.
    func hear(_ request: LiveRequest, _ answer: LiveAnswer) async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.handle(request, answer) }
        }
    }

    private func handle(_ request: LiveRequest, _ answer: LiveAnswer) async {
        if case .welcome = answer { return await take(request.token ?? "", answer) }
        if let token = request.token { await take(token, answer) }
        guard let claims = state.withLock({ $0.claims }) else {
            return fail("unauthenticated", "Send {\"token\": …} first.", answer)
        }
        if let follows = request.follow { await follow(follows, claims, answer) }
        if let lists = request.unfollow { unfollow(lists, answer) }
        if let lists = request.open { open(lists, answer) }
    }

    /// Forgets who the device is and what it follows. It has the usual time to show a token again.
    func leave() {
        let followed = state.withLock { state in
            state.open = []
            return state.followed
        }
        for document in followed.sorted() { drop(document) }
        let claims = state.withLock { state in
            state.leftAt = .now
            state.token = nil
            return state.claims.take()
        }
        if let claims { hub.connected.leave(self, of: claims.family) }
    }

    func fail(_ code: String, _ message: String, _ answer: LiveAnswer) {
        if case .welcome = answer { return end(.badToken) }
        tell(LiveFrames.error(.init(code: code, message: message)), answer)
    }

    /// Says a message, or answers with it.
    private func tell(_ message: String, _ answer: LiveAnswer) {
        if let text = answer.text(message) { say(asItIs: text) } else { say(message) }
    }

    private func take(_ token: String, _ answer: LiveAnswer) async {
        guard hub.isClockSet() else { return end(.uncheckedToken) }
        do throws(AccessTokenError) {
            let claims = try await verifier.verify(token, now: BusClock.now, anew: true)
            let view: GuestView?
            let until: UInt64?
            switch await hub.access.admission(of: claims) {
            case .admitted(let found, let time): (view, until) = (found, time)
            case .refused(let ending): return end(ending)
            }
            let last = state.withLock { state in
                let last = state.claims
                if last?.user ?? claims.user == claims.user {
                    state.claims = claims
                    state.guestView = view
                    state.linkExpiresMilliseconds = until
                    state.token = token
                }
                return last
            }
            if let last {
                guard last.user == claims.user else { return end(.otherPerson) }
                hub.connected.leave(self, of: last.family)
            }
            hub.connected.enter(self, of: claims.family)
            // It may have ended after its token was verified, and before this was noted.
            if verifier.ended.contains(claims.family) { return endWithSession() }
            onWelcome()
            welcome(claims, answer)
            dropFollows(beyond: claims.scope)
        } catch { end(LiveEnding(error)) }
    }

    /// What an earlier token allowed does not last with one that is for fewer lists.
    private func dropFollows(beyond scope: TokenScope?) {
        guard let scope else { return }
        let lost = state.withLock(\.followed).filter { !scope.covers($0) }.sorted()
        for document in lost { drop(document) }
        if lost.isEmpty { return }
        say(LiveFrames.unfollowed(lost.map { .init(list: $0.hex, reason: "revoked") }))
    }

    private func welcome(_ claims: AccessClaims, _ answer: LiveAnswer) {
        let expires = claims.expiresMilliseconds
        if let text = answer.text(LiveFrames.renewed(expiresMilliseconds: expires)) {
            return say(asItIs: text)
        }
        if case .welcome(let packet) = answer { say(asItIs: packet) }
        say(
            LiveFrames.ready(
                user: claims.user, username: claims.username, expiresMilliseconds: expires))
    }

    func endWithSession() {
        end(
            state.withLock {
                $0.claims?.guest != nil
                    ? .endedLink : $0.claims?.scope == nil ? .endedSession : .revokedToken
            })
    }

    // MARK: - Following

    /// What became of one list that the device asked to follow.
    private enum Outcome: Sendable {
        /// - Parameter copy: the version of the device's items in JSON, if it wants these.
        case granted(DocumentID, LiveFrames.Followed, copy: Context?)
        case failed(LiveFrames.Failure)
    }

    private func follow(
        _ requests: [LiveRequest.Follow], _ claims: AccessClaims, _ answer: LiveAnswer
    ) async {
        await withTaskGroup(of: Outcome.self) { group in
            var outcomes: [Outcome] = []
            /// Bytes of what the device lacks, in the one answer for all lists.
            var bytes = 0
            func take(_ outcome: Outcome) {
                guard case .answer = answer else { return tell([outcome], answer) }
                var outcome = outcome
                if case .granted(let document, var followed, let copy) = outcome {
                    bytes += followed.delta?.utf8.count ?? 0
                    // The device sees from the context that it is behind.
                    if bytes > LiveAccess.weightMax { followed.delta = nil }
                    outcome = .granted(document, followed, copy: copy)
                }
                outcomes.append(outcome)
            }
            for (number, request) in requests.enumerated() {
                if number >= Self.followsAtOnceMax, let next = await group.next() { take(next) }
                guard !Task.isCancelled else { return }
                group.addTask { await RequestExecutor.run { await self.follow(request, claims) } }
            }
            for await outcome in group { take(outcome) }
            if case .answer = answer { tell(outcomes, answer) }
        }
    }

    private func follow(_ request: LiveRequest.Follow, _ claims: AccessClaims) async -> Outcome {
        guard let document = DocumentID(hex: request.list),
            request.items != true || !document.isShelf
        else {
            return .failed(
                .init(code: "malformed", message: "This is no list's id.", list: request.list))
        }
        guard claims.covers(document) else {
            return .failed(
                .init(
                    code: "forbidden", message: "This token is for other lists.", list: document.hex
                ))
        }
        let context = request.context.flatMap { Data(base64Encoded: $0) }.flatMap {
            try? Context(decoding: [UInt8]($0))
        }
        // A replica would merge changes by outdated rules. Scripts for Socket.IO send a context too.
        let keepsReplica = form == .plain && context != nil && request.items != true
        if keepsReplica, request.protocol ?? 1 < SyncFormat.protocolNumber {
            let advice =
                "This program is too old for the server. Update it to the server's version."
            return .failed(.init(code: "update_required", message: advice, list: document.hex))
        }
        // The session follows the document before reading it, so that no change is missed in
        // between. Changes that arrive meanwhile are held back until the follow is granted.
        let isRoom = state.withLock { state in
            guard state.followed.count < Self.followsMax, state.followed.insert(document).inserted
            else { return false }
            state.pending.hold(document)
            return true
        }
        guard isRoom || state.withLock({ $0.followed.contains(document) }) else {
            return .failed(
                .init(
                    code: "too_many", message: "At most \(Self.followsMax) lists a connection.",
                    list: request.list))
        }
        hub.follow(document, self)
        let copy = request.items == true ? context ?? Context() : nil
        let finding = await hub.access.find(
            document, for: claims, since: copy == nil ? context : nil)
        return outcome(document, finding, copy: copy)
    }

    private func outcome(_ document: DocumentID, _ finding: LiveAccess.Finding, copy: Context?)
        -> Outcome
    {
        switch finding {
        case .granted(let role, let context, let delta):
            hub.note(context, of: document, grantedTo: self)
            return .granted(
                document,
                .init(
                    list: document.hex, role: "\(role)",
                    context: LiveFrames.base64(context.encoded()),
                    delta: delta.map { LiveFrames.base64($0.encoded()) }), copy: copy)
        case .forbidden:
            drop(document)
            return .failed(
                .init(
                    code: "forbidden", message: "You may not see this list.", list: document.hex))
        case .unreachable:
            drop(document)
            return .failed(
                .init(
                    code: "not_reachable", message: "The list cannot be read now; try again.",
                    list: document.hex))
        }
    }

    /// Tells the device what became of lists that it asked to follow, and begins to send their
    /// changes.
    private func tell(_ outcomes: [Outcome], _ answer: LiveAnswer) {
        var found: [DocumentID: LiveFrames.Followed] = [:]
        var copies: [DocumentID: Context] = [:]
        var failures: [LiveFrames.Failure] = []
        for outcome in outcomes {
            switch outcome {
            case .granted(let document, let followed, let copy):
                (found[document], copies[document]) = (followed, copy)
            case .failed(let failure): failures.append(failure)
            }
        }
        let followed = grant(found.keys.sorted()) { pending, documents in
            let following = documents.compactMap { found[$0] }
            if let text = answer.text(LiveFrames.followed(following, failures)) {
                return pending.add(asItIs: text)
            }
            if !following.isEmpty { pending.add(LiveFrames.following(following)) }
            for failure in failures { pending.add(LiveFrames.error(failure)) }
        }
        for document in followed {
            feed.drop(document)
            if let copy = copies[document] { feed.begin(document, at: copy, for: self) }
            let people = hub.presence.people(of: document)
            if !people.isEmpty { tellPresence(of: document, LiveFrames.presence(document, people)) }
        }
        if !followed.isEmpty { tellWhatIsOpen() }
    }

    private func unfollow(_ lists: [String], _ answer: LiveAnswer) {
        for document in lists.compactMap(DocumentID.init(hex:)) { drop(document) }
        tell(LiveFrames.unfollowed(lists.map { .init(list: $0, reason: "asked") }), answer)
    }

    private func drop(_ document: DocumentID) {
        state.withLock { state in
            state.followed.remove(document)
            state.pending.drop(document)
        }
        feed.drop(document)
        tellWhatIsOpen()
        hub.unfollow(document, self)
    }

    private func open(_ lists: [String], _ answer: LiveAnswer) {
        let documents = lists.compactMap(DocumentID.init(hex:))
        guard documents.count == lists.count else {
            return fail("malformed", "What is open are ids of lists.", answer)
        }
        guard documents.count <= PresenceBoard.openMax else {
            return fail(
                "too_many", "At most \(PresenceBoard.openMax) lists are open at once.", answer)
        }
        state.withLock { $0.open = Set(documents) }
        tellWhatIsOpen()
        if let text = answer.text("{}") { say(asItIs: text) }
    }

    /// Reports which documents the device has open, leaving out those that it does not follow or is
    /// not authorised to.
    private func tellWhatIsOpen() {
        // This is done within the lock, so that the last report always has the latest state.
        let tells = state.withLock { state -> [PresenceBoard.OpenList] in
            guard let claims = state.claims, claims.guest?.isNamed != false, state.ending == nil
            else { return [] }
            let person = PresentPerson(user: claims.user, username: claims.username)
            return hub.presence.open(number, person, state.open.filter(state.follows))
        }
        for tell in tells {
            let text = LiveFrames.presence(tell.list, tell.people)
            hub.tell(of: tell.list, size: text.utf8.count) { _ in
                self.tellPresence(of: tell.list, text)
            }
        }
    }

    /// Ends the follow if the person has no role in the document any more. Returns whether they
    /// still follow it.
    @discardableResult
    package func authoriseAgain(_ document: DocumentID, _ lookup: AccessLookup) -> Bool {
        guard let claims = state.withLock(\.claims) else { return false }
        if lookup.role(of: claims, in: document) != nil { return true }
        drop(document)
        let reason = if case .unreachable = lookup { "not_reachable" } else { "revoked" }
        say(LiveFrames.unfollowed([.init(list: document.hex, reason: reason)]))
        if claims.guest != nil, lookup != .unreachable { end(.endedLink) }
        return false
    }
}
