import Accounts
import Crypto
import Foundation
import Gateway
import GatewayDocuments
import GatewayHTTP
import ListCRDT
import SyncProtocol
import Testing

/// Uses every route of a gateway once or more, and counts the rounds of each request to the ring.
/// Remembered roles are forgotten before each, as after a pause.
struct RouteTour {
    typealias Answer = GatewayHarness.Answer

    private static let password = #""password":"correct horse""#
    /// The example of RFC 8291.
    private static let pushKeys = """
        "keys":{"auth":"BTBZMqHH6r4Tts7J_aSIgg","p256dh":"BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcx\
        aOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"}
        """
    /// The segments of a JPEG without a picture.
    private static let jpeg: [UInt8] = [
        0xFF, 0xD8, 0xFF, 0xC0, 0, 11, 8, 1, 0, 1, 0, 1, 1, 0x11, 0, 0xFF, 0xDA, 0, 8, 1, 1, 0, 0,
        63, 0, 1, 0xFF, 0xD9,
    ]

    let gateway: GatewayHarness
    let provider: FakeProvider
    /// The time at which the gateway's clock stands.
    let startMilliseconds: UInt64
    /// By the names of the steps.
    let expected: [String: [Int]]
    private(set) var counted: [(step: String, rounds: [Int])] = []
    /// What the parameters of paths stand for.
    private var values: [String: String] = [:]
    private var ada = (token: "", user: UserID.zero)
    private var lists: [DocumentID] = []

    init(
        _ gateway: GatewayHarness, _ provider: FakeProvider, at now: UInt64,
        expected: [String: [Int]]
    ) {
        self.gateway = gateway
        self.provider = provider
        self.expected = expected
        startMilliseconds = now
    }

    /// - Parameter listCount: how many lists the account has, besides those of the steps.
    mutating func run(listCount: Int) async throws {
        ada = try await gateway.register("ada")
        for _ in 0..<listCount {
            lists.append(try #require(DocumentID(hex: await gateway.groceries(of: ada.token))))
        }
        values["list"] = lists[0].hex
        try await service()
        try await syncing()
        try await listsAndItems()
        try await photos()
        try await sharing()
        try await notifications()
        try await tokensAndCalDAV()
        try await signOn()
        try await administration()
        try await sessions()
        try await ownAccount()
    }

    /// - Parameter step: a method, a path as in the table of routes, and perhaps a remark after a comma.
    /// - Parameter refusal: the status, if the request is to fail.
    @discardableResult
    private mutating func step(
        _ step: String, _ json: String? = nil, as token: String? = nil, query: String = "",
        type: String = "application/json", bytes: [UInt8]? = nil, headers: [String: String] = [:],
        refusal: Int? = nil
    ) async throws -> Answer {
        let words = step.prefix { $0 != "," }.split(separator: " ").map(String.init)
        let path = values.reduce(words[1]) { $0.replacing("{\($1.key)}", with: $1.value) } + query
        let token = headers["Authorization"] == nil ? token ?? ada.token : nil
        let answer = try await count(step) { [gateway] in
            try await gateway.send(
                words[0], path, json, token: token, type: type, bytes: bytes, headers: headers)
        }
        try #require(
            refusal.map { $0 == answer.status } ?? (answer.status < 300),
            "\(step): \(answer.status) \(String(decoding: answer.body, as: UTF8.self))")
        return answer
    }

    private mutating func count<Output: Sendable>(
        _ step: String, _ request: @escaping @Sendable () async throws -> Output
    ) async throws -> Output {
        gateway.gateway.access.forgetAll()
        let (output, rounds) = try await gateway.ring.rounds.count(
            expecting: expected[step] ?? [], request)
        counted.append((step, rounds))
        return output
    }

    private mutating func service() async throws {
        try await step("GET /")
        try await step("GET /v1/openapi.json")
        try await step("GET /v1/health", refusal: 503)
        try await step("GET /v1/endpoints", refusal: 503)
    }

    private mutating func syncing() async throws {
        var device = Device(Caller(user: ada.user, username: "ada"), replica: 7)
        let shelf = device.request([.shelfDocument(ada.user)], kind: .shelf)
        let all = device.request(lists)
        let list = DocumentID(ofListBy: ada.user, random: 1)
        device.found(list, now: 1)
        for (what, request) in [
            ("the shelf", shelf), ("all lists", all), ("a push", device.request([list])),
        ] {
            let answer = try await step(
                "POST /v1/sync, \(what)", type: SyncFormat.mediaType, bytes: request.encoded())
            #expect(
                try SyncResponse(decoding: Array(answer.body)).documents.allSatisfy {
                    $0.status == .ok
                })
        }
    }

    private mutating func listsAndItems() async throws {
        func key(_ text: String) -> [String: String] { ["Idempotency-Key": text] }
        try await step("GET /v1/lists")
        try await step("GET /v1/storage")
        let recipe = try await step("POST /v1/lists", #"{"name":"Soup","kind":"recipe"}"#).text(
            "id")
        let other = try await step("POST /v1/lists, keyed", #"{"name":"Other"}"#, headers: key("a"))
        _ = try await gateway.send(
            "POST", "/v1/lists/\(recipe)/items", #"{"name":"leek"}"#, token: ada.token)
        try await step("GET /v1/lists/{list}")
        try await step("PATCH /v1/lists/{list}", #"{"name":"Food"}"#)
        try await step("GET /v1/lists/{list}/room")

        let items = "/v1/lists/{list}/items"
        let milk = try await step("POST \(items)", #"{"name":"milk"}"#).text("id")
        let figs = try await step("POST \(items), keyed", #"{"text":"figs"}"#, headers: key("b"))
        try await step("POST \(items), repeated", #"{"text":"figs"}"#, headers: key("b"))
        values["item"] = milk
        try await step("PATCH \(items)/{item}", #"{"checked":true}"#)
        try await step("PATCH \(items)/{item}, keyed", #"{"checked":false}"#, headers: key("c"))
        try await step(
            "POST /v1/lists/{list}/transfer",
            #"{"to":"\#(other.text("id"))","items":["\#(figs.text("id"))"]}"#)
        try await step("POST /v1/lists/{list}/ingredients", #"{"recipe":"\#(recipe)"}"#)
        values["recipe"] = recipe
        try await step("DELETE /v1/lists/{list}/ingredients/{recipe}")
        try await step("GET /v1/lists/{list}/products")
        values["shop"] = try await step("POST /v1/lists/{list}/shops", #"{"name":"Market"}"#).text(
            "id")
        try await step("PATCH /v1/lists/{list}/shops/{shop}", #"{"name":"Corner"}"#)
        try await step("DELETE /v1/lists/{list}/shops/{shop}")
        try await step("GET /v1/lists/{list}/history")
        let since = gateway.ring.nextTime
        try await step("DELETE \(items)/{item}")
        try await step("GET /v1/lists/{list}/revert", query: "?since=\(since)")
        try await step("POST /v1/lists/{list}/revert", #"{"since":"\#(since)"}"#)
        _ = try await gateway.send(
            "POST", "/v1/lists/\(lists[0].hex)/items", #"{"name":"rice","checked":true}"#,
            token: ada.token)
        try await step("POST /v1/lists/{list}/clear", "{}")

        values["list"] = recipe
        try await step("DELETE /v1/lists/{list}")
        try await step("DELETE /v1/trash/{list}")
        try await step("DELETE /v1/trash")
        values["list"] = lists[0].hex
    }

    private mutating func photos() async throws {
        let added = try await gateway.send(
            "POST", "/v1/lists/\(lists[0].hex)/items", #"{"name":"tea"}"#, token: ada.token)
        values["item"] = added.text("id")
        values["photo"] = Identifier(bytes: Array(SHA256.hash(data: Self.jpeg).prefix(16)))?.hex
        try await step("PUT /v1/lists/{list}/photos/{photo}", type: "image/jpeg", bytes: Self.jpeg)
        try await step(
            "PUT /v1/lists/{list}/items/{item}/photo", type: "image/jpeg", bytes: Self.jpeg)
        try await step("GET /v1/lists/{list}/items/{item}/photo")
        try await step("GET /v1/lists/{list}/photos")
        try await step("GET /v1/lists/{list}/photos/{photo}")
        try await step("DELETE /v1/lists/{list}/items/{item}/photo")
    }

    private mutating func sharing() async throws {
        let ben = try await gateway.register("ben")
        let editor = #"{"role":"editor"}"#
        values["token"] = try await step("POST /v1/lists/{list}/invitations", editor).text("token")
        try await step("GET /v1/invitations/{token}")
        try await step("POST /v1/invitations/{token}", as: ben.token)
        try await step("GET /v1/lists/{list}/members")
        values["user"] = ben.user.hex
        try await step("PUT /v1/lists/{list}/members/{user}", #"{"role":"viewer"}"#)
        values["list"] = lists[1].hex
        try await step("POST /v1/lists/{list}/members", #"{"membersOf":"\#(lists[0].hex)"}"#)
        try await step("DELETE /v1/lists/{list}/members/{user}")

        let link = try await step("POST /v1/lists/{list}/links", editor)
        let token = #""token":"\#(link.text("token"))""#
        try await step("GET /v1/lists/{list}/links")
        let guest = try await step("POST /v1/guests", "{\(token)}").text("accessToken")
        try await step("GET /v1/lists/{list}, as a guest", as: guest)
        try await step("POST /v1/guests, with a name", #"{\#(token),"name":"Gil"}"#)
        try await step("POST /v1/links/join", "{\(token)}", as: ben.token)
        values["link"] = link.text("id")
        try await step("DELETE /v1/lists/{list}/links/{link}")
        values["list"] = lists[0].hex

        // Ben is a viewer of this list, and says that the servers have lost an edit of his.
        var device = Device(Caller(user: ben.user, username: "ben"), replica: 8)
        device.edit(lists[0], EntryKey(.items, .zero), [.set(.name, .string("tea"))], now: 1)
        var offer = device.request([lists[0]])
        offer.documents[0].isReturn = true
        try await step(
            "POST /v1/sync, a viewer's copy", as: ben.token, type: SyncFormat.mediaType,
            bytes: offer.encoded())
        values["copy"] = try await step("GET /v1/copies").array("copies").first?["id"] as? String
        try await step("POST /v1/copies/{copy}")
    }

    private mutating func notifications() async throws {
        let browser = #""endpoint":"https://fcm.googleapis.com/send/1",\#(Self.pushKeys)"#
        let wishes = lists.map { #"{"id":"\#($0.hex)","occasions":[]}"# }.joined(separator: ",")
        let renewal = try await step("GET /v1/notifications").text("renewal")
        // With a subscription it makes the same read, and then waits for a sync-batcher.
        try await step("POST /v1/notifications/test", refusal: 404)
        try await step("PUT /v1/notifications/subscription", #"{\#(browser),"lists":[\#(wishes)]}"#)
        try await step("POST /v1/notifications/renewal", #"{\#(browser),"renewal":"\#(renewal)"}"#)
        try await step("DELETE /v1/notifications/subscription")
        try await step("POST /v1/lists/{list}/shopping")
    }

    private mutating func tokensAndCalDAV() async throws {
        let ids = lists.map { #""\#($0.hex)""# }.joined(separator: ",")
        let made = try await step("POST /v1/tokens", #"{"name":"tasks","lists":[\#(ids)]}"#)
        let token = made.text("token")
        try await step(
            "POST /v1/lists/{list}/items, with a rarely used token", #"{"name":"oats"}"#, as: token)
        try await step("GET /v1/tokens/current", as: token)
        try await step("GET /v1/tokens")

        let login = ["Authorization": "Basic " + Data("ada:\(token)".utf8).base64EncodedString()]
        let (calendar, task) = ("/v1/caldav/lists/{list}/", "/v1/caldav/lists/{list}/jam.ics")
        func todo(_ summary: String) -> String {
            [
                "BEGIN:VCALENDAR", "VERSION:2.0", "BEGIN:VTODO", "UID:jam", "SUMMARY:\(summary)",
                "END:VTODO",
                "END:VCALENDAR", "",
            ].joined(separator: "\r\n")
        }
        try await step("OPTIONS /v1/caldav/", headers: login)
        try await step("PROPFIND /v1/caldav/principal/", headers: login)
        try await step("PROPFIND /v1/caldav/lists/, the first time", headers: login)
        try await step("PROPFIND /v1/caldav/lists/", headers: login)
        try await step("PROPFIND \(calendar)", headers: login)
        try await step("PROPPATCH \(calendar)", headers: login)
        try await step(
            "REPORT \(calendar)", #"<sync-collection xmlns="DAV:"/>"#, type: "text/xml",
            headers: login)
        try await step("PUT \(task), new", todo("jam"), type: "text/calendar", headers: login)
        var known = login
        known["If-Match"] = try await step("GET \(task)", headers: login).headers["etag"]
        try await step(
            "PUT \(task), changed", todo("plum jam"), type: "text/calendar", headers: known)
        let listed = try await step(
            "PROPFIND \(calendar), for its token", headers: login.merging(["Depth": "0"]) { $1 })
        try await step(
            "PUT \(task), without an ETag", todo("jam"), type: "text/calendar", headers: login)
        let since = try #require(
            String(decoding: listed.body, as: UTF8.self).firstMatch(of: /<d:sync-token>(.*?)</)
        ).1
        try await step(
            "REPORT \(calendar), after a change",
            #"<sync-collection xmlns="DAV:"><sync-token>\#(since)</sync-token></sync-collection>"#,
            type: "text/xml", headers: login)
        let renamed = "\(calendar)plums.ics"
        let destination = ["Destination": renamed.replacing("{list}", with: values["list"] ?? "")]
        try await step("MOVE \(task)", headers: login.merging(destination) { $1 })
        try await step("DELETE \(renamed)", headers: login)

        values["tokenId"] = made.text("id")
        try await step("DELETE /v1/tokens/{tokenId}")
    }

    private mutating func signOn() async throws {
        @Sendable func open(_ path: String, in browser: Browser) async throws -> (String, Browser) {
            var browser = browser
            return (try await browser.open(path), browser)
        }
        try await step("GET /v1/setup")
        try await step("GET /v1/oidc/provider")
        try await step("GET /v1/oidc/links")
        try await step("POST /v1/oidc/links", "{\(Self.password)}")
        let (page, away) = try await count("GET /v1/oidc") { [gateway] in
            try await open("/v1/oidc", in: Browser(gateway: gateway))
        }
        let callback = try provider.logIn(at: page, as: "1", called: "cleo")
        let (_, back) = try await count("GET /v1/oidc/callback") {
            try await open(callback, in: away)
        }
        try await step("POST /v1/oidc/sessions", "{}", headers: ["Cookie": back.cookie])
    }

    private mutating func administration() async throws {
        let key = try await AccessTokenIssuer(gateway.key)
            .issue(user: .operators, username: "operator", family: .zero, now: startMilliseconds)
        values["username"] = "ben"
        try await step("GET /v1/admin", as: key)
        try await step("PATCH /v1/admin", #"{"registration":"open"}"#, as: key)
        try await step("POST /v1/admin/checks", as: key)
        try await step("POST /v1/admin/rollback", as: key)
        try await step("GET /v1/admin/users", as: key)
        try await step("PATCH /v1/admin/users/{username}", #"{"administrator":true}"#, as: key)
        values["username"] = "cleo"
        let reset = try await step("POST /v1/admin/users/{username}/reset", as: key).text("token")
        try await step("POST /v1/resets", #"{"token":"\#(reset)",\#(Self.password)}"#)
        try await step("DELETE /v1/admin/users/{username}", as: key)
    }

    private mutating func sessions() async throws {
        let login = #"{"username":"ada",\#(Self.password)}"#
        let second = try await step("POST /v1/sessions", login)
        let refreshed = try await step(
            "POST /v1/sessions/refresh", #"{"refreshToken":"\#(second.text("refreshToken"))"}"#)
        try await step("DELETE /v1/sessions", as: refreshed.text("accessToken"))
        _ = try await gateway.send("POST", "/v1/sessions", login)
        let all = try await step("GET /v1/sessions").array("sessions")
        values["session"] = all.first { $0["current"] as? Bool == false }?["id"] as? String
        try await step("DELETE /v1/sessions/{session}")
        try await step("DELETE /v1/sessions/others")
    }

    private mutating func ownAccount() async throws {
        let dora = try await step("POST /v1/users", #"{"username":"dora",\#(Self.password)}"#)
        gateway.ring.lose(.accountDocument(try Username("dora")))
        let tokens =
            #""accessToken":"\#(dora.text("accessToken"))","refreshToken":"\#(dora.text("refreshToken"))""#
        try await step(
            "POST /v1/users/restored", #"{"username":"dora",\#(Self.password),\#(tokens)}"#)
        try await step("PUT /v1/username", #"{"username":"ida",\#(Self.password)}"#)
        try await step("PUT /v1/password", #"{\#(Self.password),"newPassword":"another horse"}"#)
        try await step("POST /v1/deletion", #"{"password":"another horse"}"#)
    }
}
