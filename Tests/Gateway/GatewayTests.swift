import Foundation
import ListCRDT
import SyncProtocol
import Testing

@Suite("The gateway over HTTP")
struct GatewayTests {
    @Test("Every refusal has one form, and every answer a trace")
    func refusals() async throws {
        try await GatewayHarness.run { gateway in
            let (token, _) = try await gateway.register("ada")
            let large = [UInt8](repeating: 0x20, count: (1 << 20) + 1)
            let answers: [(GatewayHarness.Answer, Int, String)] = [
                (try await gateway.send("GET", "/nowhere"), 404, "not_found"),
                (
                    try await gateway.send("DELETE", "/v1/lists", token: token), 405,
                    "method_not_allowed"
                ),
                (try await gateway.send("GET", "/v1/lists"), 401, "unauthorized"),
                (
                    try await gateway.send("GET", "/v1/lists", token: "nonsense"), 401,
                    "unauthorized"
                ),
                (try await gateway.send("POST", "/v1/lists", "{", token: token), 400, "malformed"),
                (
                    try await gateway.send("POST", "/v1/lists", #"{"name":7}"#, token: token), 422,
                    "invalid_field"
                ),
                (
                    try await gateway.send("POST", "/v1/lists", #"{"name":" "}"#, token: token),
                    422, "invalid_field"
                ),
                (
                    try await gateway.send(
                        "POST", "/v1/lists", "{}", token: token, type: "text/plain"), 415,
                    "unsupported_media_type"
                ),
                (
                    try await gateway.send(
                        "POST", "/v1/sync", "{}", token: token, type: "text/plain"), 415,
                    "unsupported_media_type"
                ),
                (
                    try await gateway.send(
                        "POST", "/v1/sync", token: token, type: SyncFormat.mediaType, bytes: [9]),
                    400, "malformed"
                ),
                (
                    try await gateway.send("POST", "/v1/lists", token: token, bytes: large), 413,
                    "too_large"
                ),
                (
                    try await gateway.send("GET", "/v1/lists/xyz", token: token), 404,
                    "list_not_found"
                ),
                (
                    try await gateway.send(
                        "GET", "/v1/lists/\(DocumentID(high: 1, low: 1).hex)", token: token), 404,
                    "list_not_found"
                ),
                (try await gateway.send("GET", "/v1/endpoints"), 503, "unavailable"),
                (
                    try await gateway.send("POST", "/v1/invitations/abc", token: token), 404,
                    "invitation_not_found"
                ),
            ]
            for (answer, status, code) in answers {
                #expect(answer.status == status, "\(code)")
                #expect(answer.code == code)
                #expect(answer.error["message"] is String)
                #expect(answer.error["retryable"] as? Bool == (status == 503))
                #expect(answer.headers["x-trace-id"]?.count == 16)
                #expect((answer.headers["retry-after"] != nil) == (status == 503))
            }
            #expect(answers[1].0.headers["allow"] == "GET, POST")
        }
    }

    @Test("Sync in both forms is one; when no document comes through it is a 503 as a whole")
    func sync() async throws {
        try await GatewayHarness.run { gateway in
            let (token, device, id) = try await gateway.founder()
            let request = device.request([id])
            gateway.ring.isWritable(id, false)
            let binary = {
                try await gateway.send(
                    "POST", "/v1/sync", token: token, type: SyncFormat.mediaType,
                    bytes: request.encoded())
            }
            let lost = try await binary()
            #expect(
                lost.status == 503 && lost.code == "not_confirmed"
                    && lost.headers["retry-after"] == "1")
            gateway.ring.isWritable(id, true)
            let saved = try SyncResponse(decoding: [UInt8](try await binary().body))
            #expect(saved.documents.map(\.status) == [.ok])
            let none = Data(Context().encoded()).base64EncodedString()
            let wanted = #"{"id":"\#(id.hex)","kind":"list","context":"\#(none)"}"#
            let ask = #"{"replica":"\#(device.replica.hex)","documents":[\#(wanted)]}"#
            let asked = try await gateway.send("POST", "/v1/sync", ask, token: token)
            let part = try #require(asked.array("documents").first)
            #expect(part["status"] as? String == "ok")
            #expect(
                part["context"] as? String
                    == Data(saved.documents[0].context.encoded()).base64EncodedString())
            let delta = try #require((part["delta"] as? String).flatMap { Data(base64Encoded: $0) })
            var copy = Document(kind: .list)
            copy.merge(try Delta(decoding: [UInt8](delta)))
            #expect(copy == device.documents[id])
            let nothing = try await gateway.send(
                "POST", "/v1/sync", #"{"replica":"\#(device.replica.hex)","documents":[]}"#,
                token: token)
            #expect(nothing.status == 200)
        }
    }
}
