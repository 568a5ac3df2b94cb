import Foundation
import ListCRDT
import Testing

@Suite("CalDAV while the server is in trouble")
struct CalDAVTests {
    private func logIn(_ session: String, at gateway: GatewayHarness) async throws -> [String:
        String]
    {
        let token = try await gateway.send(
            "POST", "/v1/tokens", #"{"name":"tasks"}"#, token: session
        ).text("token")
        return ["Authorization": "Basic " + Data("ada:\(token)".utf8).base64EncodedString()]
    }

    @Test("A list that cannot be read is never left out, even if it is cached")
    func unreachable() async throws {
        try await GatewayHarness.run { gateway in
            let ada = try await gateway.register("ada").token
            let list = try #require(DocumentID(hex: await gateway.groceries(of: ada)))
            let headers = try await logIn(ada, at: gateway)
            #expect(
                try await gateway.send("PROPFIND", "/v1/caldav/lists/", headers: headers).status
                    == 207)
            gateway.ring.isReachable(list, false)
            #expect(
                try await gateway.send("PROPFIND", "/v1/caldav/lists/", headers: headers).status
                    == 503)
        }
    }

    @Test("A client that asks too often gets 503, since a 429 would disable its lists")
    func busy() async throws {
        try await GatewayHarness.run(requestsPerSecond: 1) { gateway in
            let headers = try await logIn(gateway.register("ada").token, at: gateway)
            var status = 207
            for _ in 1...1_000 where status == 207 {
                status = try await gateway.send("PROPFIND", "/v1/caldav/", headers: headers).status
            }
            #expect(status == 503)
        }
    }
}
