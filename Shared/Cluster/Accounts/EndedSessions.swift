package import ListCRDT
package import Redis
import Synchronization

/// The sessions that have ended so lately that their access tokens have not run out. Each gateway
/// and each bridge remembers them, and refuses those tokens.
///
/// They hear of them by the stream `EndedSessions.stream`, which holds no others, and from the ring
/// (`AccessTokenVerifier`).
package final class EndedSessions: Sendable {
    package static let stream = "larder:sessions-ended"
    /// For how long an access token may be accepted after its session has ended.
    static let lifetime = AccessTokens.lifetime + .seconds(2 * AccessTokens.leewaySeconds)

    private struct State {
        /// When each of them ended, in milliseconds since 1970.
        var ended: [Identifier: UInt64] = [:]
        /// How many there are when the next look for old ones is worth its time.
        var countMax = 1_000
    }

    private let state = Mutex(State())

    package init() {}

    package func contains(_ family: Identifier) -> Bool {
        state.withLock { $0.ended[family] != nil }
    }

    /// Takes an entry of the stream. Returns the session that it names.
    package func take(_ entry: StreamEntry) -> Identifier? {
        guard let family = entry.text("session").flatMap({ Identifier(hex: $0) }),
            let at = entry.id.split(separator: "-").first.flatMap({ UInt64($0) })
        else { return nil }
        note(family, at: at)
        return family
    }

    func note(_ family: Identifier, at: UInt64) {
        let lifetime = UInt64(Self.lifetime.components.seconds) * 1000
        state.withLock { state in
            state.ended[family] = at
            guard state.ended.count > state.countMax else { return }
            state.ended = state.ended.filter { at < $0.value + lifetime }
            state.countMax = 2 * state.ended.count + 1_000
        }
    }
}
