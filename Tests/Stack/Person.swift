package import ListCRDT
internal import TestSupport

/// A registered user who calls the HTTP API.
package struct Person: Sendable {
    package let name: String
    /// The id of their account.
    package let user: String
    package let token: String
    package let address: String

    package var id: UserID { UserID(hex: user) ?? .zero }

    package static func registered(_ name: String, at stack: Stack) async throws -> Person {
        try await entered(name, by: "/v1/users", expecting: 201, stack)
    }

    /// A new session of somebody who has registered.
    package static func loggedIn(_ name: String, password: String? = nil, at stack: Stack)
        async throws -> Person
    {
        try await entered(name, password: password, by: "/v1/sessions", expecting: 200, stack)
    }

    private static func entered(
        _ name: String, password: String? = nil, by path: String, expecting status: Int,
        _ stack: Stack
    ) async throws -> Person {
        let answer = try await HTTP.send(
            "POST", stack.address + path,
            json: ["username": name, "password": password ?? "a password of \(name)"])
        guard answer.status == status, let token = answer.json["accessToken"] as? String,
            let user = (answer.json["user"] as? [String: Any])?["id"] as? String
        else {
            throw TestSupportError("\(name) has no session: \(answer.status) \(answer.json)")
        }
        return Person(name: name, user: user, token: token, address: stack.address)
    }

    /// A read that the shards did not answer in time is repeated, as the API asks of its clients.
    package func send(_ method: String, _ path: String, _ json: [String: any Sendable]? = nil)
        async throws
        -> HTTP.Answer
    {
        for _ in 0..<(method == "GET" ? 3 : 0) {
            let answer = try await HTTP.send(method, address + path, token: token, json: json)
            if answer.errorCode != "not_confirmed" { return answer }
        }
        return try await HTTP.send(method, address + path, token: token, json: json)
    }

    package func newList(_ name: String) async throws -> String {
        let answer = try await send("POST", "/v1/lists", ["name": name])
        guard let id = answer.json["id"] as? String else {
            throw TestSupportError("no list \(name): \(answer.status) \(answer.json)")
        }
        return id
    }

    package func add(_ item: String, to list: String) async throws -> HTTP.Answer {
        try await send("POST", "/v1/lists/\(list)/items", ["name": item])
    }

    /// The names of a list's items, read from the server.
    package func items(of list: String) async throws -> [String] {
        let answer = try await send("GET", "/v1/lists/\(list)")
        guard answer.status == 200, let items = answer.json["items"] as? [[String: Any]] else {
            throw TestSupportError("list \(list) was not read: \(answer.status) \(answer.json)")
        }
        return items.compactMap { $0["name"] as? String }
    }

    /// Invites another person into a list, and has them accept.
    package func share(_ list: String, with other: Person, as role: String = "editor") async throws
    {
        let invitation = try await send("POST", "/v1/lists/\(list)/invitations", ["role": role])
        let token = invitation.json["token"] as? String ?? ""
        let answer = try await other.send("POST", "/v1/invitations/\(token)")
        guard answer.status == 200 else {
            throw TestSupportError(
                "\(other.name) is not let in: \(invitation.status), \(answer.status) \(answer.json)"
            )
        }
    }
}
