import Bus
import Foundation
import Gateway
import GatewayHTTP
import ListCRDT
import Logging
import Observability
import ServiceLifecycle
import SyncProtocol
import TestSupport
import Testing

@Suite("Syncs on their connection")
struct SyncEndpointTests {
    private static let json = "application/json"
    private static let chunked = "Transfer-Encoding: chunked"
    /// A request that Hummingbird answers, with the status 404.
    private static let other = Array(
        "GET /v1/nothing HTTP/1.1\r\nHost: larder.test\r\nX-Trace-Id: 00000000000000a9\r\n\r\n".utf8
    )

    private let list = DocumentID(high: 6, low: 6)

    /// A request that creates a list, and one that asks for it, also in JSON.
    private func requests(by user: UserID) -> (push: [UInt8], pull: [UInt8], json: [UInt8]) {
        var device = Device(Caller(user: user, username: "ada"), replica: 77)
        device.found(list, now: 1)
        let pull = SyncRequest(
            replica: ReplicaID(rawValue: 78),
            documents: [.init(id: list, kind: .list, context: Context())])
        let context = Data(Context().encoded()).base64EncodedString()
        let document = #"{"id":"\#(list.hex)","kind":"list","context":"\#(context)"}"#
        let json = #"{"replica":"000000000000004e","documents":[\#(document)]}"#
        return (device.request([list]).encoded(), pull.encoded(), Array(json.utf8))
    }

    /// - Parameter more: further fields. The length of the body is one of them if this is nil.
    private func http(
        _ token: String, _ body: [UInt8], type: String = SyncFormat.mediaType,
        trace: String = "00000000000000a1", path: String = "/v1/sync", _ more: String? = nil
    ) -> [UInt8] {
        let head = """
            POST \(path) HTTP/1.1\r\nHost: larder.test\r\nAuthorization: Bearer \(token)\r
            \(SyncFormat.protocolHeader): \(SyncFormat.protocolNumber)\r
            Content-Type: \(type)\r\nX-Trace-Id: \(trace)\r\n\(more ?? "Content-Length: \(body.count)")\r\n\r\n
            """
        return Array(head.utf8) + body
    }

    private func inChunks(_ body: [UInt8], of size: Int) -> [UInt8] {
        stride(from: 0, to: body.count, by: size).flatMap { start in
            let chunk = body[start..<min(start + size, body.count)]
            return Array("\(String(chunk.count, radix: 16))\r\n".utf8) + chunk + Array("\r\n".utf8)
        } + Array("0\r\n\r\n".utf8)
    }

    private struct Answer {
        let status: Int
        let fields: [String: String]
        let body: [UInt8]
    }

    /// Sends requests on a connection of their own, and reads this many answers.
    private func answers(_ count: Int, to bytes: [UInt8], _ port: Int) async throws -> [Answer] {
        let socket = try RawSocket(port)
        async let sending = socket.send(bytes)
        let (received, _) = await socket.read { parse($0).count >= count }
        _ = await sending
        return parse(received)
    }

    private func parse(_ bytes: [UInt8]) -> [Answer] {
        var (rest, answers) = (bytes[...], [Answer]())
        while let end = rest.firstRange(of: Array("\r\n\r\n".utf8)) {
            let lines = String(decoding: rest[..<end.lowerBound], as: UTF8.self).components(
                separatedBy: "\r\n")
            let fields = lines.dropFirst().map { line in
                let parts = line.split(separator: ":", maxSplits: 1)
                return (
                    parts[0].lowercased(),
                    parts.dropFirst().joined().trimmingCharacters(in: .whitespaces)
                )
            }
            let known = Dictionary(fields) { "\($0), \($1)" }
            let length = known["content-length"].flatMap(Int.init) ?? 0
            guard rest.endIndex - end.upperBound >= length else { break }
            let status = lines[0].split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
            answers.append(
                Answer(
                    status: status, fields: known,
                    body: Array(rest[end.upperBound...].prefix(length))))
            rest = rest[(end.upperBound + length)...]
        }
        return answers
    }

    @Test("They are taken in both forms, up to 1 MiB, in chunks too, wherever the path is the same")
    func taken() async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let (push, pull, json) = requests(by: user)
            let large =
                [UInt8](repeating: 32, count: GatewayLimits.bodyBytesMax - json.count) + json
            let cases = [
                http(token, push), http(token, pull), http(token, json, type: Self.json),
                http(token, large, type: "Application/JSON; charset=utf-8"),
                http(token, [], Self.chunked) + inChunks(pull, of: 7),
                http(token, [], type: Self.json, Self.chunked) + inChunks(large, of: 50_000),
                http(token, pull, path: "/v1/sync?x=/y"), http(token, pull, path: "//v1/sync/"),
            ]
            for (index, request) in cases.enumerated() {
                // What comes behind shows that the request was read to its end.
                let pair = try await answers(2, to: request + Self.other, gateway.port)
                #expect(pair.map(\.status) == [200, 404], "\(index)")
                let isJSON = [2, 3, 5].contains(index)
                let answer = try #require(pair.first)
                #expect(
                    answer.fields["content-type"]
                        == (isJSON ? "application/json; charset=utf-8" : SyncFormat.mediaType))
                if !isJSON {
                    #expect(
                        try SyncResponse(decoding: answer.body).documents.map(\.status) == [.ok])
                }
            }
        }
    }

    @Test("Refusals have the form and the fields of Hummingbird's, and do not wait for the body")
    func refused() async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let pull = requests(by: user).pull
            let endless = inChunks([UInt8](repeating: 32, count: 2 << 20), of: 1 << 16).dropLast(5)
            let cases: [([UInt8], Int, String)] = [
                (http("x", [], "Content-Length: 10"), 401, "unauthorized"),
                (http(token, [], "Content-Length: 1048577"), 413, "too_large"),
                (http(token, [], Self.chunked) + endless, 413, "too_large"),
                (http(token, pull, type: "text/plain"), 415, "unsupported_media_type"),
                (
                    http(token, [], "Content-Length: 10\r\nContent-Encoding: gzip"), 415,
                    "unsupported_media_type"
                ),
                (http(token, [1, 2, 3]), 400, "malformed"),
                (http(token, [0x7b], type: Self.json), 400, "malformed"),
                (http(token, [0x7b, 0x7d], type: Self.json), 422, "invalid_field"),
                (http(token, [], Self.chunked) + Array("zz\r\n".utf8), 400, "malformed"),
            ]
            let others = try await answers(1, to: Self.other, gateway.port)
            let usual = try #require(others.first).fields.keys
            for (request, status, code) in cases {
                let found = try await answers(1, to: request, gateway.port)
                let answer = try #require(found.first)
                #expect(
                    answer.status == status && answer.fields["x-trace-id"] == "00000000000000a1")
                #expect(
                    String(decoding: answer.body, as: UTF8.self).contains(#""code":"\#(code)""#))
                #expect(answer.fields["date"]?.hasSuffix(" GMT") == true)
                let more = Set(answer.fields.keys).subtracting(usual)
                #expect(more.isSubset(of: ["www-authenticate", "connection"]))
                #expect(usual.allSatisfy { answer.fields[$0] != nil })
            }
            let refused = http(token, [UInt8](repeating: 32, count: 2 << 20))
            let after = try await answers(2, to: refused + http(token, pull), gateway.port)
            #expect(after.map(\.status) == [413, 200], "the rest of the first is skipped")
            for method in ["GET", "PUT", "OPTIONS"] {
                let answer = try await gateway.send(method, "/v1/sync", token: token)
                #expect(answer.status == 405 && answer.headers["allow"] == "POST", "\(method)")
            }
        }
    }

    @Test("What comes at once on one connection is answered in its order, whoever answers")
    func pipelined() async throws {
        try await GatewayHarness.run { gateway in
            let (token, user) = try await gateway.register("ada")
            let (push, pull, json) = requests(by: user)
            let traces = (1...5).map { "00000000000000a\($0)" }
            let all =
                http(token, push, trace: traces[0]) + http(token, pull, trace: traces[1])
                + Self.other + http(token, json, type: Self.json, trace: traces[2]) + Self.other
                + Self.other + http("x", pull, trace: traces[3])
                + http(token, pull, trace: traces[4])
            let found = try await answers(8, to: all, gateway.port)
            #expect(found.map(\.status) == [200, 200, 404, 200, 404, 404, 401, 200])
            let nothing = "00000000000000a9"
            #expect(
                found.map { $0.fields["x-trace-id"] } == [
                    traces[0], traces[1], nothing, traces[2], nothing, nothing, traces[3],
                    traces[4],
                ])
            let after = try RawSocket(gateway.port)
            for byte in http(token, pull) { _ = await after.send([byte]) }
            let (bytes, _) = await after.read { !parse($0).isEmpty }
            #expect(parse(bytes).map(\.status) == [200], "byte by byte")
        }
    }

    @Test("Who sends no more gets the whole answer, and then the connection ends")
    func ends() async throws {
        try await GatewayHarness.run { gateway in
            var (token, device, list) = try await gateway.founder()
            let text = String(repeating: "x", count: 60_000)
            let texts =
                [FieldChange.set(.name, .string("fat"))]
                + (90..<105).map { .set(Field(rawValue: $0), .string(text)) }
            for number in 0..<10 as Range<UInt64> {
                _ = try await answers(
                    1, to: http(token, device.request([list]).encoded()), gateway.port)
                device.forgetPushed()
                device.edit(list, EntryKey(.items, EntryID(high: 4, low: number)), texts, now: 1)
            }
            let pull = requests(by: device.caller.user).pull
            let cases: [([UInt8], Bool, [Int])] = [
                (http(token, pull), true, [200]),
                (
                    http(token, pull, "Connection: close\r\nContent-Length: \(pull.count)"), false,
                    [200]
                ),
                (
                    http(token, pull, "Connection: Close\r\nContent-Length: \(pull.count)"), false,
                    [200]
                ),
                (Array(http(token, pull).dropLast()), true, [400]),
                (http(token, pull) + Array("nonsense\r\n\r\n".utf8), false, [200, 400]),
            ]
            for (request, isFinished, statuses) in cases {
                let socket = try RawSocket(gateway.port, receiveBytes: 1 << 14)
                _ = await socket.send(request)
                if isFinished { socket.finishSending() }
                let (bytes, hasEnded) = await socket.read()
                #expect(hasEnded && parse(bytes).map(\.status) == statuses)
                // That is more than the system keeps for a client that is not reading.
                #expect(statuses == [400] || bytes.count > 8_000_000)
            }

            // Here the gateway hears of the end only when the answer is under way.
            let late = try RawSocket(gateway.port, receiveBytes: 1 << 14)
            _ = await late.send(http(token, pull))
            let (beginning, _) = await late.read { !$0.isEmpty }
            late.finishSending()
            let (rest, hasEnded) = await late.read()
            #expect(hasEnded && parse(beginning + rest).map(\.status) == [200])
        }
    }

    @Test(
        "A gateway that stops gives one more answer on each connection, also if it has yet to hear the end of the question"
    )
    func stop() async throws {
        // The clock stands still, so nobody's allowance fills up again.
        let now = wallClockMilliseconds()
        try await GatewayHarness.run(requestsPerSecond: 1, now: { now }) { harness in
            let (ada, ben) = (
                try await harness.register("ada").token, try await harness.register("ben")
            )
            let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let server = GatewayServer(
                harness.gateway, listen: HostPort(host: "127.0.0.1", port: 0), logger: logger)
            let group = ServiceGroup(services: [server], logger: logger)
            async let end: Void = group.run()
            let port = try await server.boundAddress().port
            let (hasty, slow, idle) = (
                try RawSocket(port), try RawSocket(port), try RawSocket(port)
            )
            let requests = [[UInt8]](repeating: http(ada, [1]), count: 100)
            _ = await hasty.send(Array(requests.joined()))
            let (first, _) = await hasty.read { parse($0).last?.status == 429 }
            let question = http(ben.token, self.requests(by: ben.user).pull)
            _ = await slow.send(question)
            _ = await slow.read { !parse($0).isEmpty }
            _ = await slow.send(question.dropLast())
            _ = await idle.send(Self.other)
            _ = await idle.read { !parse($0).isEmpty }
            await group.triggerGracefulShutdown()
            #expect(await idle.read().hasEnded)
            _ = await slow.send(question.suffix(1))
            let (answer, isOver) = await slow.read()
            #expect(isOver)
            #expect(parse(answer).map(\.status) == [200])
            try await end
            let (rest, hasEnded) = await hasty.read()
            #expect(hasEnded && parse(first + rest).count < requests.count)
        }
    }
}
