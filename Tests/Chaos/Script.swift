internal import Foundation
internal import TestStack
internal import TestSupport

/// Somebody who uses the JSON API, as a script or Home Assistant does. It refreshes its session all
/// the time, repeats each edit with an `Idempotency-Key` until it is answered, and logs other sessions
/// out.
actor Script {
    private struct Tokens {
        let access, refresh: String

        init(_ answer: HTTP.Answer) throws {
            guard let access = answer.json["accessToken"] as? String,
                let refresh = answer.json["refreshToken"] as? String
            else { throw TestSupportError("no session: \(answer.status) \(answer.json)") }
            (self.access, self.refresh) = (access, refresh)
        }
    }

    private static let name = "script"
    private static let patience = Duration.seconds(90)
    private static let pause = Duration.milliseconds(150)

    private let wire: Wire
    private let pulse: Pulse
    private let path: String
    private let counted: String
    private var tokens: Tokens
    /// Each round adds an item, and acquires one more of `counted`.
    private(set) var rounds = 0
    private var isEditing = false
    private var isInRound = false
    private var spare: [Tokens] = []
    private var ended: [Tokens] = []

    init(_ stack: Stack, _ wire: Wire, _ pulse: Pulse) async throws {
        (self.wire, self.pulse) = (wire, pulse)
        let person = try await Person.registered(Self.name, at: stack)
        let list = try await person.newList("the script's")
        path = "/v1/lists/\(list)"
        let item = try await person.send(
            "POST", "\(path)/items", ["name": "counted", "target": 1_000_000])
        counted = item.json["id"] as? String ?? ""
        tokens = try Tokens(await wire.logIn(Self.name))
    }

    func setEditing(_ isEditing: Bool) { self.isEditing = isEditing }

    /// Goes on until the task is cancelled.
    func run() async {
        while (try? await Task.sleep(for: Self.pause)) != nil {
            guard isEditing else { continue }
            isInRound = true
            do { try await round() } catch is CancellationError {} catch {
                pulse.report(.refused("the script: \(error)"))
                isEditing = false
            }
            isInRound = false
        }
    }

    private func round() async throws {
        try await refresh()
        try await edit("POST", "\(path)/items", ["name": "item \(rounds)"])
        try await edit("PATCH", "\(path)/items/\(counted)", ["acquire": 1])
        rounds += 1
    }

    private func refresh() async throws {
        let answer = try await insist(
            "POST", "/v1/sessions/refresh", ["refreshToken": tokens.refresh])
        if answer.status == 401 {
            pulse.report(.loggedOut)
            tokens = try Tokens(await wire.logIn(Self.name))
        } else {
            tokens = try Tokens(answer)
        }
    }

    private func edit(_ method: String, _ path: String, _ json: [String: any Sendable]) async throws
    {
        let answer = try await insist(
            method, path, json, token: tokens.access, ["Idempotency-Key": UUID().uuidString])
        guard answer.status < 300 else { throw TestSupportError("\(answer.status) \(answer.json)") }
    }

    /// Repeats a request until there is an answer that does not ask for that.
    private func insist(
        _ method: String, _ path: String, _ json: [String: any Sendable]? = nil,
        token: String? = nil, _ headers: [String: String] = [:]
    ) async throws -> HTTP.Answer {
        let deadline = ContinuousClock.now + Self.patience
        while ContinuousClock.now < deadline {
            let answer = try? await wire.send(method, path, json, token: token, headers)
            if let answer, answer.status < 500, answer.status != 429 { return answer }
            try await Task.sleep(for: Self.pause)
        }
        throw TestSupportError("\(method) \(path) was not answered")
    }

    // MARK: - Other sessions

    func openSession() async throws { spare.append(try Tokens(await wire.logIn(Self.name))) }

    /// Logs one of them out. A repeat may be told that it has ended.
    func endSession() async throws {
        guard let session = spare.popLast() else { return }
        let answer = try await insist("DELETE", "/v1/sessions", token: session.access)
        guard answer.status == 204 || answer.errorCode == "session_ended" else {
            throw TestSupportError("no log-out: \(answer.status) \(answer.json)")
        }
        ended.append(session)
    }

    // MARK: - Checking

    /// To be called when all is healed and nobody edits.
    func violations(within limit: Duration) async throws -> [Violation] {
        try await eventually(within: limit, "the script ends its round") { !self.isInRound }
        try await refresh()
        var found: [Violation] = []
        for session in ended {
            // First the access token: a refresh would tell Redis of the end again.
            let used = try await insist("GET", "/v1/sessions", token: session.access)
            let body = ["refreshToken": session.refresh]
            let refreshed = try await insist("POST", "/v1/sessions/refresh", body)
            if used.status != 401 || refreshed.status != 401 { found.append(.revived) }
        }
        let list = try await insist("GET", path, token: tokens.access)
        let items = list.json["items"] as? [[String: Any]] ?? []
        let names = items.compactMap { $0["name"] as? String }
        let quantity = items.first { $0["id"] as? String == counted }?["quantity"]
        let acquired = (quantity as? [String: Any])?["acquired"] as? Int ?? 0
        let counts =
            (0..<rounds).map { round in ("item \(round)", names.count { $0 == "item \(round)" }, 1)
            }
            + [("the amount acquired", acquired, rounds)]
        return found + counts.filter { $1 != $2 }.map { .miscounted($0, found: $1, made: $2) }
    }
}
