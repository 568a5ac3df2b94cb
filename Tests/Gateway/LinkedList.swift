import Foundation
import GatewayHTTP
import ListCRDT
import SyncProtocol
import Testing

/// Ada's list with a link for anyone.
struct LinkedList {
    struct Guest {
        let answer: GatewayHarness.Answer

        var token: String { answer.text("accessToken") }
        var pass: String { answer.text("refreshToken") }
        var id: String { (answer.json["user"] as? [String: String])?["id"] ?? "" }
        var username: String { (answer.json["user"] as? [String: String])?["username"] ?? "" }

        func device(_ replica: UInt32 = 1) throws -> Device {
            Device(
                Caller(user: try #require(UserID(hex: id)), username: username), replica: replica)
        }
    }

    var gateway: GatewayHarness
    let ada: (token: String, user: UserID)
    let id: DocumentID
    var link: GatewayHarness.Answer

    var path: String { "/v1/lists/\(id.hex)" }

    var stored: Document { gateway.ring.document(id) ?? Document(kind: .list) }

    init(_ gateway: GatewayHarness, _ body: String = #"{"role":"editor"}"#) async throws {
        self.gateway = gateway
        let ada = try await gateway.register("ada")
        let list = try await gateway.groceries(of: ada.token)
        (self.ada, id) = (ada, try #require(DocumentID(hex: list)))
        link = try await gateway.send("POST", "/v1/lists/\(list)/links", body, token: ada.token)
    }

    func enter(_ name: String?, with token: String? = nil, after earlier: Guest? = nil) async throws
        -> Guest
    {
        let body = [
            "token": token ?? link.text("token"), "name": name, "refreshToken": earlier?.pass,
        ].compactMapValues { $0 }
        let json = String(decoding: try JSONEncoder().encode(body), as: UTF8.self)
        return Guest(answer: try await gateway.send("POST", "/v1/guests", json))
    }

    func refresh(_ guest: Guest) async throws -> Guest {
        let body = #"{"refreshToken":"\#(guest.pass)"}"#
        return Guest(answer: try await gateway.send("POST", "/v1/sessions/refresh", body))
    }

    @discardableResult
    func owner(_ method: String, _ below: String = "", _ body: String? = nil) async throws
        -> GatewayHarness.Answer
    {
        try await gateway.send(method, path + below, body, token: ada.token)
    }

    func add(_ name: String, as token: String) async throws -> GatewayHarness.Answer {
        try await gateway.send("POST", "\(path)/items", #"{"name":"\#(name)"}"#, token: token)
    }

    /// A new device of Ada's makes edits, and sends them in one push, which is returned.
    @discardableResult
    func offline(seeing seen: Document? = nil, _ edit: (inout Device) -> Void) async throws -> Delta
    {
        var device = Device(
            Caller(user: ada.user, username: "ada"), replica: .random(in: 100...(.max)))
        device.documents[id] = seen ?? stored
        edit(&device)
        let request = device.request([id])
        let answer = try await gateway.send(
            "POST", "/v1/sync", token: ada.token, type: SyncFormat.mediaType,
            bytes: request.encoded())
        #expect(try SyncResponse(decoding: Array(answer.body)).documents.first?.status == .ok)
        return try #require(request.documents[0].delta)
    }

    func names() async throws -> [String] {
        try await owner("GET", "/members").array("members").compactMap { $0["username"] as? String }
            .sorted()
    }

    func status(of request: SyncRequest, as guest: Guest) async throws -> SyncStatus? {
        let answer = try await gateway.send(
            "POST", "/v1/sync", token: guest.token, type: SyncFormat.mediaType,
            bytes: request.encoded())
        return try SyncResponse(decoding: Array(answer.body)).documents.first?.status
    }
}
