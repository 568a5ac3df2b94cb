import Accounts
import Foundation
import ListCRDT
import Logging
import Redis
import TestSupport

/// Runs `body` with a private Redis and a connected client.
func withRedis(_ body: @Sendable @escaping (RedisClient, RedisServer) async throws -> Void)
    async throws
{
    let server = try await RedisServer.started()
    let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    let client = RedisClient(
        try RedisConfiguration(url: server.url), name: "accounts-test", logger: logger)
    try await client.whileRunning {
        try await eventually(within: .seconds(20), "the client is connected") {
            client.trouble == nil
        }
        try await body(client, server)
    }
}

/// Runs the work `count` times concurrently, and returns all results.
func concurrently<Result: Sendable>(_ count: Int, _ work: @Sendable @escaping (Int) async -> Result)
    async -> [Result]
{
    await withTaskGroup { group in
        for index in 0..<count { group.addTask { await work(index) } }
        return await group.reduce(into: []) { $0.append($1) }
    }
}

extension Sessions {
    init(redis: RedisClient) { self.init(documents: MemoryDocuments(), redis: redis) }

    func hasEnded(_ refreshToken: String) async throws(SessionError) -> Bool {
        try await hasEnded(refreshToken, now: 1_000)
    }

    func end(_ session: Session) async throws(SessionError) {
        try await end(own: session.family, of: session.user, now: 1_000)
    }

    func end(_ family: Identifier, of user: UserID) async throws(SessionError) -> Bool {
        try await end(family, of: user, now: 1_000)
    }

    func endAll(of user: UserID, but kept: Identifier?) async throws(SessionError) {
        try await endAll(of: user, but: kept, now: 2_000)
    }

    func all(of user: UserID) async throws(SessionError) -> [ListedSession] {
        try await all(of: user, now: 1_000)
    }

    /// Opens a session as if at `now`, from a device that does not matter.
    func open(user: UserID, username: String, now: UInt64 = 1_000) async throws(SessionError)
        -> Session
    {
        try await open(
            user: user, username: username,
            at: SessionVisit(device: "larder on desk", address: "192.0.2.1", atMilliseconds: now))
    }

    func rotate(_ refreshToken: String, now: UInt64 = 1_000) async throws(SessionError) -> Session {
        try await rotate(
            refreshToken,
            at: SessionVisit(device: "larder on lap", address: "192.0.2.2", atMilliseconds: now))
    }
}
