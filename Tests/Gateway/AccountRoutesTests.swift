import ListCRDT
import Testing

@Suite("Accounts over HTTP")
struct AccountRoutesTests {
    @Test("Registering, logging in, refreshing, logging out")
    func accounts() async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let again = try await gateway.send(
                "POST", "/v1/users", #"{"username":"Ada","password":"another horse"}"#)
            #expect(again.code == "username_taken")
            let weak = try await gateway.send(
                "POST", "/v1/users", #"{"username":"bob","password":"short"}"#)
            #expect(weak.code == "weak_password")
            let wrong = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"ada","password":"wrong"}"#)
            #expect(wrong.status == 401 && wrong.code == "wrong_credentials")
            let unknown = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"eve","password":"wrong"}"#)
            #expect(unknown.code == "wrong_credentials")
            let session = try await gateway.send(
                "POST", "/v1/sessions", #"{"username":"ADA","password":"correct horse"}"#)
            #expect(session.status == 200)
            #expect((session.json["user"] as? [String: Any])?["id"] as? String == user.hex)
            let refresh = #"{"refreshToken":"\#(session.text("refreshToken"))"}"#
            let refreshed = try await gateway.send("POST", "/v1/sessions/refresh", refresh)
            #expect(refreshed.status == 200)
            let next = #"{"refreshToken":"\#(refreshed.text("refreshToken"))"}"#
            #expect(try await gateway.send("POST", "/v1/sessions/refresh", next).status == 200)
            #expect(
                try await gateway.send("POST", "/v1/sessions/refresh", refresh).code
                    == "session_ended")
            #expect(try await gateway.send("DELETE", "/v1/sessions", token: token).status == 204)
        }
    }

    @Test("One of many who register the same name at once gets it")
    func concurrentRegistration() async throws {
        try await GatewayHarness.run { gateway in
            let statuses = try await withThrowingTaskGroup(of: Int.self) { group in
                for index in 0..<8 {
                    group.addTask {
                        let body = #"{"username":"ada","password":"password of \#(index)"}"#
                        // Whoever waits too long for the others is told to try again.
                        while true {
                            let status = try await gateway.send("POST", "/v1/users", body).status
                            if status != 503 { return status }
                        }
                    }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            #expect(statuses.sorted() == [201] + Array(repeating: 409, count: 7))
        }
    }
}
