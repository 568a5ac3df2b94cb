import Accounts
import Bus
import Foundation
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Ring
import Testing

@Suite("CalDAV for lists that are put away, and while the server is in trouble")
struct CalDAVTests {
    private func logIn(_ session: String, at gateway: GatewayHarness) async throws -> [String:
        String]
    {
        let token = try await gateway.send(
            "POST", "/v1/tokens", #"{"name":"tasks"}"#, token: session
        ).text("token")
        return ["Authorization": "Basic " + Data("ada:\(token)".utf8).base64EncodedString()]
    }

    /// Changes what a user's shelf says about a list, as their device would.
    private func mark(
        _ list: DocumentID, as field: Field, _ isSet: Bool, for user: UserID,
        at gateway: GatewayHarness
    ) async throws {
        let rates = RequestRates(perSecond: 0, writtenBytesPerDay: GatewayLimits.writtenBytesPerDay)
        let library = Library(ring: gateway.ring, rates: rates, now: wallClockMilliseconds)
        let key = EntryKey(.items, list)
        _ = try await library.edit(
            .shelfDocument(user), .shelf, at: key, reading: .whole,
            by: Caller(user: user, username: "ada")
        ) { edit in
            edit.change(key, [.set(field, .bool(isSet))])
        }
    }

    @Test(
        "An archived list or a template answers 404 to every request, and comes back as it was",
        arguments: [Field.archived, .template])
    func putAway(field: Field) async throws {
        let now = wallClockMilliseconds()
        try await GatewayHarness.run(now: { now }) { gateway in
            let ada = try await gateway.register("ada")
            let list = try #require(DocumentID(hex: await gateway.groceries(of: ada.token)))
            let login = try await logIn(ada.token, at: gateway)
            let calendar = "/v1/caldav/lists/\(list.hex)/"
            let task = calendar + "jam.ics"
            let jam =
                "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:jam\nSUMMARY:jam\nEND:VTODO\nEND:VCALENDAR\n"
            let report = #"<sync-collection xmlns="DAV:"/>"#
            func send(_ method: String, _ path: String, _ body: String? = nil) async throws
                -> GatewayHarness.Answer
            {
                let headers = login.merging(["Destination": calendar + "plums.ics"]) { $1 }
                return try await gateway.send(method, path, body, headers: headers)
            }
            try #require(try await send("PUT", task, jam).status == 201)
            let before = try await send("REPORT", calendar, report)

            try await mark(list, as: field, true, for: ada.user, at: gateway)
            let requests: [(method: String, path: String, body: String?)] = [
                ("PROPFIND", calendar, nil), ("PROPPATCH", calendar, nil), ("GET", calendar, nil),
                ("REPORT", calendar, report), ("PROPFIND", task, nil), ("GET", task, nil),
                ("PUT", task, jam), ("MOVE", task, nil), ("DELETE", task, nil),
            ]
            for (method, path, body) in requests {
                #expect(try await send(method, path, body).status == 404, "\(method) \(path)")
            }

            try await mark(list, as: field, false, for: ada.user, at: gateway)
            let after = try await send("REPORT", calendar, report)
            #expect(after.status == 207 && after.body == before.body)
        }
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
