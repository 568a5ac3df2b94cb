import Foundation
import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("Accounts and roles, over all services")
    struct AccessTests {
        private func account(_ stack: Stack, _ name: String, _ method: String = "users")
            async throws -> HTTP.Answer
        {
            try await HTTP.send(
                "POST", "\(stack.address)/v1/\(method)",
                json: ["username": name, "password": "a password of \(name)"])
        }

        @Test("Of many who register one name at once, one gets it")
        func uniqueNames() async throws {
            try await SharedStack.run { stack, names in
                let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                    for _ in 0..<8 { group.addTask { try await account(stack, names.ana).status } }
                    return try await group.reduce(into: [Int]()) { $0.append($1) }
                }
                #expect(statuses.count { $0 == 201 } == 1, "\(statuses)")
                #expect(statuses.allSatisfy { [201, 409, 429, 503].contains($0) }, "\(statuses)")
                #expect(try await account(stack, names.ana, "sessions").status == 200)
                #expect(
                    try await account(stack, "nobody", "sessions").errorCode == "wrong_credentials")
            }
        }

        @Test(
            "Whoever has logged in on a device does so again while strangers at the same address guess; a new device waits"
        )
        func guesses() async throws {
            try await Stack.run { stack in
                let password = ["LARDER_PASSWORD": "a password of ana"]
                #expect(
                    try await stack.larder("register", "ana", as: "home", environment: password)
                        .status == 0)
                for _ in 0..<12 {
                    _ = try await HTTP.send(
                        "POST", "\(stack.address)/v1/sessions",
                        json: ["username": "ana", "password": "a wrong guess"])
                }
                let fresh = try await stack.larder("login", "ana", as: "new", environment: password)
                #expect(
                    fresh.status == 75 && fresh.errors.contains("Too many attempts"), "\(fresh)")
                _ = try await stack.larder("logout", as: "home")
                #expect(
                    try await stack.larder("login", "ana", as: "home", environment: password).status
                        == 0)
                #expect(stack.log(of: "gateway").contains("log-in failed address=127.0.0.1 "))
            }
        }

        @Test("A refresh token works until its successor is used; then it ends the session")
        func refresh() async throws {
            try await SharedStack.run { stack, names in
                let first = try #require(
                    try await account(stack, names.ana).json["refreshToken"] as? String)
                let address = "\(stack.address)/v1/sessions/refresh"
                _ = try await HTTP.send("POST", address, json: ["refreshToken": first])
                let again = try await HTTP.send("POST", address, json: ["refreshToken": first])
                let next = try #require(again.json["refreshToken"] as? String)
                let second = try await HTTP.send("POST", address, json: ["refreshToken": next])
                #expect(second.status == 200)
                #expect(
                    try await HTTP.send("POST", address, json: ["refreshToken": first]).status
                        == 401)
                let rotated = try #require(second.json["refreshToken"] as? String)
                #expect(
                    try await HTTP.send("POST", address, json: ["refreshToken": rotated]).status
                        == 401)
            }
        }

        @Test("Strangers see nothing, viewers change nothing, a revoked editor's edits are refused")
        func roles() async throws {
            try await SharedStack.run { stack, names in
                var tokens: [String: String] = [:]
                var users: [String: String] = [:]
                for name in [names.ana, names.bob, names.carl] {
                    let json = try await account(stack, name).json
                    tokens[name] = json["accessToken"] as? String
                    users[name] = (json["user"] as? [String: Any])?["id"] as? String
                }
                func send(
                    _ name: String, _ method: String, _ path: String,
                    _ json: [String: any Sendable]? = nil
                )
                    async throws -> HTTP.Answer
                {
                    try await HTTP.send(
                        method, stack.address + "/v1/" + path, token: tokens[name], json: json)
                }
                let list = try #require(
                    try await send(names.ana, "POST", "lists", ["name": "Groceries"]).json["id"]
                        as? String)
                #expect(try await send(names.carl, "GET", "lists/\(list)").status == 403)
                for (name, role) in [(names.bob, "editor"), (names.carl, "viewer")] {
                    let token = try #require(
                        try await send(
                            names.ana, "POST", "lists/\(list)/invitations", ["role": role]
                        )
                        .json["token"]
                            as? String)
                    #expect(try await send(name, "POST", "invitations/\(token)").status == 200)
                }
                #expect(try await send(names.carl, "GET", "lists/\(list)").status == 200)
                #expect(
                    try await send(names.carl, "POST", "lists/\(list)/items", ["name": "milk"])
                        .status
                        == 403)
                #expect(
                    try await send(names.bob, "POST", "lists/\(list)/items", ["name": "milk"])
                        .status
                        == 201)
                #expect(
                    try await send(
                        names.bob, "POST", "lists/\(list)/invitations", ["role": "editor"]
                    )
                    .status == 403)
                let bob = try #require(users[names.bob])
                #expect(
                    try await send(names.ana, "DELETE", "lists/\(list)/members/\(bob)").status
                        == 204)
                try await eventually(within: .seconds(5), "the revoked editor is refused") {
                    try await send(names.bob, "POST", "lists/\(list)/items", ["name": "bread"])
                        .status
                        == 403
                }
            }
        }
    }
}
