internal import ListCRDT
internal import ReplicaStore
internal import Synchronization
internal import TestStack
internal import TestSupport

/// A reader who follows a list by WebSocket during the whole run, and reconnects whenever the
/// connection ends.
final class LiveWatch: Sendable {
    /// The age at which an access token is replaced. It is valid for longer.
    private static let tokenAge = Duration.seconds(600)
    private static let pause = Duration.milliseconds(300)

    private let address: String
    private let wire: Wire
    private let changes = Atomic(0)
    private let last = Mutex("nothing")

    init(_ address: String, _ wire: Wire) {
        self.address = address
        self.wire = wire
    }

    /// The number of live updates so far.
    var changeCount: Int { changes.load(ordering: .relaxed) }

    /// The last message or error, which tells why updates do not come.
    var lastNews: String { last.withLock { $0 } }

    /// Follows the list until the task is cancelled. Faults end the connection sooner or later, so
    /// errors are ignored and only updates count.
    func run(_ list: DocumentID, as person: Person) async {
        var (token, since) = (person.token, ContinuousClock.now)
        repeat {
            if since.duration(to: .now) > Self.tokenAge,
                let fresh = try? await wire.token(of: person.name)
            {
                (token, since) = (fresh, .now)
            }
            let live = LiveConnection(address: address, token: token)
            do {
                try await live.run(following: list, since: Context()) { message in
                    switch message {
                    case .change: changes.add(1, ordering: .relaxed)
                    // The bridge could not ask the ring whether the person may follow the list.
                    case .error, .unfollowed: throw TestSupportError("not followed: \(message)")
                    default: last.withLock { $0 = String("\(message)".prefix(200)) }
                    }
                }
            } catch { last.withLock { $0 = "\(error)" } }
        } while (try? await Task.sleep(for: Self.pause)) != nil
    }
}
