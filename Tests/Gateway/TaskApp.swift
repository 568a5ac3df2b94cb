import Foundation
import ListCRDT
import Testing

/// Ada has two shopping lists, and a task app.
struct TaskApp: Sendable {
    let gateway: GatewayHarness
    let session, home, party: String
    let user: UserID
    private var login = ""

    static func run(_ body: @escaping @Sendable (TaskApp) async throws -> Void) async throws {
        try await GatewayHarness.run { gateway in
            let (session, user) = try await gateway.register("ada")
            var lists: [String] = []
            for name in ["Home", "Party"] {
                let json = #"{"name":"\#(name)","kind":"shopping"}"#
                lists.append(
                    try await gateway.send("POST", "/v1/lists", json, token: session).text("id"))
            }
            let app = TaskApp(
                gateway: gateway, session: session, home: lists[0], party: lists[1], user: user)
            try await body(app.withNewToken())
        }
    }

    func withNewToken(_ json: String = #"{"name":"tasks"}"#) async throws -> TaskApp {
        let token = try await gateway.send("POST", "/v1/tokens", json, token: session).text("token")
        var app = self
        app.login = "Basic " + Data("ada:\(token)".utf8).base64EncodedString()
        return app
    }

    static func todo(_ uid: String, _ lines: String...) -> String {
        (["BEGIN:VCALENDAR", "BEGIN:VTODO", "UID:\(uid)"] + lines + ["END:VTODO", "END:VCALENDAR"])
            .joined(separator: "\n")
    }

    @discardableResult
    func dav(
        _ method: String, _ list: String, _ file: String = "", _ body: String? = nil,
        etag: String? = nil
    ) async throws -> GatewayHarness.Answer {
        var headers = ["Authorization": login]
        headers["If-Match"] = etag
        return try await gateway.send(
            method, "/v1/caldav/lists/\(list)/\(file)", body, headers: headers)
    }

    @discardableResult
    func api(_ method: String, _ path: String, _ json: String? = nil) async throws
        -> GatewayHarness.Answer
    {
        let answer = try await gateway.send(method, "/v1/lists/" + path, json, token: session)
        try #require(answer.status < 300, "\(answer.json)")
        return answer
    }

    /// Unfolded.
    func text(_ list: String, _ file: String) async throws -> String {
        let answer = try await dav("GET", list, file)
        try #require(answer.status == 200)
        return String(decoding: answer.body, as: UTF8.self).replacing("\r\n ", with: "")
            .replacing("\r\n", with: "\n")
    }

    /// The files that have changed, those that are gone, and the next token.
    func changes(_ list: String, since token: String = "") async throws
        -> (changed: [String], removed: [String], token: String)
    {
        let report = """
            <sync-collection xmlns="DAV:"><sync-token>\(token)</sync-token>\
            <prop><getetag/></prop></sync-collection>
            """
        let answer = try await dav("REPORT", list, "", report)
        try #require(answer.status == 207)
        let xml = String(decoding: answer.body, as: UTF8.self)
        let responses = xml.components(separatedBy: "<d:href>").dropFirst()
        func files(hasETag: Bool) -> [String] {
            responses.filter { $0.contains("getetag") == hasETag }.map {
                String($0.prefix { $0 != "<" }.split(separator: "/").last ?? "")
            }
        }
        let next = try #require(xml.firstMatch(of: /<d:sync-token>(.*?)</)).1
        return (files(hasETag: true), files(hasETag: false), String(next))
    }

    func document(_ list: String) throws -> Document {
        try #require(DocumentID(hex: list).flatMap(gateway.ring.document))
    }

    func items(_ list: String) throws -> [ItemView] { try document(list).list.items }

    func onlyTask(of list: String) async throws -> (file: String, text: String) {
        let file = try #require(await changes(list).changed.first)
        return (file, try await text(list, file))
    }

    func makeList() async throws -> String {
        let json = #"{"name":"Market","kind":"shopping"}"#
        return try await gateway.send("POST", "/v1/lists", json, token: session).text("id")
    }

    /// Moves all items from each of these lists to the next, and returns the lists.
    func transfer(along lists: [String]) async throws -> [String] {
        for (source, target) in zip(lists, lists.dropFirst()) {
            try await transfer(from: source, to: target)
        }
        return lists
    }

    /// Moves all items by the API.
    func transfer(from source: String, to target: String) async throws {
        let ids = try items(source).map(\.id.hex)
        try await api("POST", "\(source)/transfer", #"{"to":"\#(target)","items":\#(ids)}"#)
    }
}
