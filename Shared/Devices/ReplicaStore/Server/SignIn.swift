internal import Foundation
internal import GRDB
internal import ListCRDT
internal import NIOCore
internal import NIOHTTP1

package enum SignIn {
    private struct Credentials: Codable {
        var username, password: String
        /// Only for an account that the server has lost.
        var accessToken, refreshToken: String?
        /// Only for a new account.
        var invitation, setup: String?
    }

    /// Registers or logs in, and makes the account the folder's current one.
    ///
    /// - Parameters:
    ///   - lost: what `lostAccount` has found. The account gets this name and password.
    ///   - invitation: the token of an invitation to a list, for a new account.
    ///   - setup: the token of the set-up link, for the first administrator.
    package static func enter(
        _ folder: DataFolder, server: String, username: String, password: String, registering: Bool,
        bringingBack lost: ReplicaStore? = nil, invitation: String? = nil, setup: String? = nil
    ) async throws -> ReplicaStore {
        let path =
            lost != nil ? "/v1/users/restored" : registering ? "/v1/users" : "/v1/sessions"
        let session = try await lost?.session()
        let credentials = Credentials(
            username: username, password: password, accessToken: session?.accessToken,
            refreshToken: session?.refreshToken, invitation: invitation, setup: setup)
        let gateway = try await GatewayClient.confirmed(server)
        let sent = try await gateway.send(
            .POST, path, body: [UInt8](try JSONEncoder().encode(credentials)),
            cookie: folder.cookie(for: server))
        let answer: SessionAnswer = try gateway.decode(sent)
        try folder.keep(sent.cookies, of: server)
        return try await enter(folder, server: server, with: answer)
    }

    static func enter(_ folder: DataFolder, server: String, with answer: SessionAnswer) async throws
        -> ReplicaStore
    {
        guard let user = answer.user, let id = UserID(hex: user.id) else {
            throw DeviceError.refused("not_larder", "\(server) did not say who you are.")
        }
        let store = try await ReplicaStore.open(
            id, named: user.username, server: server, in: folder)
        try await store.keep(answer)
        try folder.setCurrent(id)
        return store
    }

    /// The folder's current account, if it has this name and the server has lost it since its
    /// backup. Nobody can log in to it then, but this device can bring it back.
    package static func lostAccount(
        of username: String, at server: String, in folder: DataFolder
    ) async throws -> ReplicaStore? {
        guard folder.currentUser != nil else { return nil }
        let store = try await ReplicaStore.current(in: folder)
        guard store.username == username.lowercased(),
            try await store.gateway().server == GatewayClient(server: server).server
        else { return nil }
        do {
            try await store.refreshSession(refused: try await store.accessToken())
            return nil
        } catch let error as DeviceError where error.kind == .refused {
            return error.code == ReplicaStore.accountLost ? store : nil
        }
    }
}

extension ReplicaStore {
    /// The server's error code for an account that it has lost since its backup.
    fileprivate static let accountLost = "account_lost"

    /// The last tokens, or nil if the session has ended.
    func session() async throws -> SessionAnswer? {
        try await read { db in
            guard let row = try db.row("SELECT accessToken, refreshToken FROM device"),
                let accessToken = try row.decode(String?.self, forColumn: "accessToken"),
                let refreshToken = try row.decode(String?.self, forColumn: "refreshToken")
            else { return nil }
            return SessionAnswer(accessToken: accessToken, refreshToken: refreshToken)
        }
    }

    fileprivate func keep(_ session: SessionAnswer?) async throws {
        try await edit { writer in
            try writer.db.run(
                """
                UPDATE device SET accessToken = ?, refreshToken = ?, username = coalesce(?, username)
                """,
                [session?.accessToken, session?.refreshToken, session?.user?.username])
        }
    }

    package func gateway() async throws -> GatewayClient {
        let server = try await read { db in
            try String.fetchOne(db, sql: "SELECT server FROM device")
        }
        guard let server else { throw DecodingFailure.malformed(.shape) }
        return GatewayClient(server: server)
    }

    /// The current access token, which may have expired.
    package func accessToken() async throws -> String? {
        try await read { db in try String.fetchOne(db, sql: "SELECT accessToken FROM device") }
    }

    /// Ends the session on this device, and on the server if that can be reached. The lists stay on
    /// the device. Throws if the server has lost the account, because only the session can bring it
    /// back.
    ///
    /// - Returns: why the session may still be open on the server, if it may.
    @discardableResult
    package func logOut() async throws -> (any Error)? {
        var failure: (any Error)?
        // A personal token is no session, and may be in use elsewhere.
        if try await session() != nil {
            do {
                let _: GatewayClient.Nothing = try await ask(
                    .DELETE, "/v1/sessions", timeout: .seconds(3))
            } catch let error as DeviceError where error.code == Self.accountLost {
                throw error
            } catch {
                if error as? DeviceError != Self.signedOut { failure = error }
            }
        }
        try await keep(nil)
        try folder.setCurrent(nil)
        return failure
    }

    /// Exchanges the refresh token for a new session after the access token was refused. This
    /// happens under a lock, because using an outdated refresh token ends the session.
    func refreshSession(refused: String?) async throws {
        guard let lock = try await folder.lock("session", patience: .seconds(10)) else {
            throw DeviceError.tryAgain(
                "busy", "Another larder is refreshing the session. Try again.")
        }
        defer { _ = lock }
        guard try await accessToken() == refused else { return }  // another process has done it
        guard let session = try await session() else { throw Self.signedOut }
        let answer = try await gateway().send(
            .POST, "/v1/sessions/refresh", body: [UInt8](try JSONEncoder().encode(session)))
        // A guest has no other way in, and their link may work again.
        guard answer.status != .unauthorized || Self.isGuest(username) else {
            try await keep(nil)
            throw Self.signedOut
        }
        guard answer.status == .ok else { throw answer.trouble }
        try await keep(try JSONDecoder().decode(SessionAnswer.self, from: Data(answer.body)))
    }

    package static let signedOut = DeviceError.refused(
        "logged_out", "Your session has ended. Log in again with: larder login NAME")

    func ask<Content: Encodable, Result: Decodable>(
        _ method: HTTPMethod, _ path: String, _ content: Content? = GatewayClient.Nothing?.none,
        idempotencyKey: String? = nil, timeout: TimeAmount = GatewayClient.patience
    ) async throws -> Result {
        let body = try content.map { [UInt8](try JSONEncoder().encode($0)) }
        return try await gateway().decode(
            send(method, path, body: body, idempotencyKey: idempotencyKey, timeout: timeout))
    }

    /// Sends a request with this person's access token. If the token has expired, it refreshes the
    /// session and tries once more.
    func send(
        _ method: HTTPMethod, _ path: String, contentType: String = "application/json",
        body: [UInt8]?, idempotencyKey: String? = nil, timeout: TimeAmount
    ) async throws -> GatewayClient.Answer {
        func send(_ token: String?) async throws -> GatewayClient.Answer {
            try await gateway().send(
                method, path, token: token, contentType: contentType, body: body,
                idempotencyKey: idempotencyKey, timeout: timeout)
        }
        let token = try await accessToken()
        let answer = try await send(token)
        guard answer.status == .unauthorized else { return answer }
        try await refreshSession(refused: token)
        return try await send(accessToken())
    }
}
