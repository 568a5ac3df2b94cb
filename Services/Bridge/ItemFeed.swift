import ListCRDT
import Observability
import Ring
import Synchronization

/// Keeps one connection's copies of lists exact, by `ItemsMessage`.
///
/// Changes may be lost or come in any order, and one that loses against another has no effect. So a
/// change or a digest only says when to look. What is sent comes from the shards.
final class ItemFeed: Sendable {
    private struct Copy {
        /// Tells it from an earlier follow of the same list.
        let number: Int
        var version: Context
        var isTold = false
    }

    private struct State {
        var copies: [DocumentID: Copy] = [:]
        var count = 0
        var due: [DocumentID] = []
        var task: Task<Void, Never>?
        var isEnded = false
    }

    private static let itemsAtOnceMax = 500
    /// What may wait for the device before it is sent more.
    private static let waitingBytesMax = 32 << 10
    /// Between two looks, in which changes add up, and after one that has failed.
    private static let pause = Duration.milliseconds(20)
    private static let retryPause = Duration.seconds(1)

    private let state = Mutex(State())

    /// - Parameter version: of the device's copy; empty if it has none.
    func begin(_ list: DocumentID, at version: Context, for session: LiveSession) {
        state.withLock { state in
            state.count += 1
            state.copies[list] = Copy(number: state.count, version: version)
        }
        look(at: list, for: session)
        // Changes do not arrive until the subscription has reached the sync-batchers.
        Task {
            try? await Task.sleep(for: FollowedDocument.subscribing)
            look(at: list, for: session)
        }
    }

    func drop(_ list: DocumentID) { state.withLock { $0.copies[list] = nil } }

    func end() {
        state.withLock { state in
            state.isEnded = true
            return state.task
        }?.cancel()
    }

    /// Does nothing for a list of which the device keeps no copy, or one of this version.
    func look(at list: DocumentID, unless version: Context? = nil, for session: LiveSession) {
        state.withLock { state in
            guard let copy = state.copies[list], copy.version != version, !state.isEnded else {
                return
            }
            if !state.due.contains(list) { state.due.append(list) }
            if state.task == nil { state.task = Task { await self.run(session) } }
        }
    }

    private func run(_ session: LiveSession) async {
        while let (list, copy) = next() {
            let isDone = await RequestExecutor.run { await update(list, copy, session) }
            if !isDone { look(at: list, for: session) }
            try? await Task.sleep(for: isDone ? Self.pause : Self.retryPause)
        }
    }

    private func next() -> (DocumentID, Copy)? {
        state.withLock { state in
            while !state.due.isEmpty, !state.isEnded {
                let list = state.due.removeFirst()
                if let copy = state.copies[list] { return (list, copy) }
            }
            state.task = nil
            return nil
        }
    }

    /// Returns false if the shards did not answer. Items may be newer than the version that is sent with
    /// them, and are then sent again.
    private func update(_ list: DocumentID, _ copy: Copy, _ session: LiveSession) async -> Bool {
        let reader = session.hub.items
        guard let news = await reader.news(of: list, since: copy.version) else { return false }
        if copy.isTold, news.version == copy.version { return true }
        let before = news.isWhole ? Context() : copy.version
        for start in stride(from: 0, to: max(1, news.keys.count), by: Self.itemsAtOnceMax) {
            let keys = Array(news.keys[start...].prefix(Self.itemsAtOnceMax))
            guard let lookup = await reader.items(keys, of: list) else { return false }
            guard session.authoriseAgain(list, lookup), case .found(let found) = lookup else {
                return true
            }
            let messages = ItemsMessage.telling(keys, of: list, found.document)
            for (index, var message) in messages.enumerated() {
                let isLast = index == messages.count - 1 && start + keys.count == news.keys.count
                let version = isLast ? news.version : before
                message.reset = news.isWhole && start == 0 && index == 0
                message.version = version.isEmpty ? "" : LiveFrames.base64(version.encoded())
                guard await hasRoom(session), note(version, of: list, copy) else { return true }
                session.say(LiveFrames.items(message))
            }
        }
        return true
    }

    /// Waits for a slow device. Returns false if its connection ends.
    private func hasRoom(_ session: LiveSession) async -> Bool {
        while session.state.withLock({ $0.pending.bytes + $0.bytesInFlight > Self.waitingBytesMax })
        {
            guard (try? await Task.sleep(for: Self.pause)) != nil else { return false }
        }
        return !Task.isCancelled
    }

    /// Returns false if the follow has ended.
    private func note(_ version: Context, of list: DocumentID, _ copy: Copy) -> Bool {
        state.withLock { state in
            guard state.copies[list]?.number == copy.number else { return false }
            state.copies[list] = Copy(number: copy.number, version: version, isTold: true)
            return true
        }
    }
}
