import Foundation
import GatewayHTTP
import HTTPTypes
import Hummingbird
import LarderKit
import ListCRDT
import Logging
import Observability
import ReplicaStore
import SyncProtocol
import TestSupport
import Testing

@Suite("Clients that speak an older protocol")
struct UpdateRequiredTests {
    private static let advice = "Update it."

    private func push(
        _ request: SyncRequest, speaking spoken: String?, _ token: String, _ gateway: GatewayHarness
    ) async throws -> GatewayHarness.Answer {
        try await gateway.send(
            "POST", "/v1/sync", token: token, type: SyncFormat.mediaType, bytes: request.encoded(),
            syncProtocol: spoken)
    }

    @Test("The gateway tells them to update, and applies nothing until they have")
    func gate() async throws {
        try await GatewayHarness.run { gateway in
            let (token, device, list) = try await gateway.founder()
            let request = device.request([list])
            let older = (1..<SyncFormat.protocolNumber).map { Optional("\($0)") }
            for spoken in [nil] + older {
                let answer = try await push(request, speaking: spoken, token, gateway)
                let error = try #require(answer.json["error"] as? [String: Any])
                #expect(answer.status == 426)
                #expect(error["code"] as? String == "update_required")
                #expect(error["retryable"] as? Bool == false)
                #expect((error["message"] as? String)?.contains("unsent edits are kept") == true)
            }
            #expect(gateway.ring.document(list) == nil)
            let current = "\(SyncFormat.protocolNumber)"
            #expect(try await push(request, speaking: current, token, gateway).status == 200)
            #expect(gateway.ring.document(list) != nil)
        }
    }

    @Test("So it does if they send the media type of their release")
    func formerMediaType() async throws {
        try await GatewayHarness.run { gateway in
            let (token, device, list) = try await gateway.founder()
            let answer = try await gateway.send(
                "POST", "/v1/sync", token: token, type: "application/vnd.larder.sync",
                bytes: device.request([list]).encoded(), syncProtocol: nil)
            #expect(answer.status == 426)
        }
    }

    @Test("A device keeps its edits, and tries again, if the gateway refuses its media type")
    func olderGateway() async throws {
        let directory = try TemporaryDirectory("device")
        defer { withExtendedLifetime(directory) {} }
        let folder = try DataFolder(path: directory.url.path)
        try await GatewayHarness.run { gateway in
            let replica = try await SignIn.enter(
                folder, server: "http://127.0.0.1:\(gateway.port)", username: "ada",
                password: "correct horse", registering: true)
            let store = LarderStore(replica: replica)
            _ = try await replica.edit { try $0.newList(named: "Groceries", username: "ada") }
            let pending = try await store.status().pending
            try await withServer(refusing: APIError(.unsupportedMediaType, "")) { older in
                _ = try await ReplicaStore.open(
                    replica.user, named: "ada", server: older, in: folder)
                let error = await #expect(throws: LarderError.self) {
                    try await store.sync(patience: .zero)
                }
                #expect(error?.kind == .unavailable)
                #expect(error?.description.contains("has to be updated") == true)
            }
            let status = try await store.status()
            #expect(pending > 0 && status.pending == pending && status.refusals.isEmpty)
        }
    }

    @Test("A higher number passes, and what is no number is malformed")
    func otherNumbers() async throws {
        try await GatewayHarness.run { gateway in
            let (token, device, list) = try await gateway.founder()
            let request = device.request([list])
            for spoken in ["two", "0", "-2", "2.0"] {
                let answer = try await push(request, speaking: spoken, token, gateway)
                #expect(answer.status == 400, "\(spoken)")
            }
            let next = "\(SyncFormat.protocolNumber + 1)"
            #expect(try await push(request, speaking: next, token, gateway).status == 200)
        }
    }

    @Test(
        "LarderKit passes the advice on, stops following, and later delivers what has waited",
        .timeLimit(.minutes(5)))
    func kit() async throws {
        let directory = try TemporaryDirectory("device")
        defer { withExtendedLifetime(directory) {} }
        let folder = try DataFolder(path: directory.url.path)
        try await GatewayHarness.run { gateway in
            let address = "http://127.0.0.1:\(gateway.port)"
            let replica = try await SignIn.enter(
                folder, server: address, username: "ada", password: "correct horse",
                registering: true)
            let store = LarderStore(replica: replica)
            _ = try await replica.edit { try $0.newList(named: "Groceries", username: "ada") }
            let list = try await store.list(named: "Groceries")
            let pending = try await store.status().pending
            try await withServer(refusing: APIError(.updateRequired, Self.advice)) { newer in
                _ = try await ReplicaStore.open(
                    replica.user, named: "ada", server: newer, in: folder)
                let ofSync = await #expect(throws: LarderError.self) { try await store.sync() }
                let ofChanges = await #expect(throws: LarderError.self) {
                    for try await _ in try await store.changes(of: list) {}
                }
                for error in [ofSync, ofChanges] {
                    #expect(error?.kind == .refused && error?.code == "update_required")
                    #expect(error?.description == Self.advice)
                }
            }
            let status = try await store.status()
            #expect(pending > 0 && status.pending == pending && status.refusals.isEmpty)
            _ = try await ReplicaStore.open(replica.user, named: "ada", server: address, in: folder)
            #expect(try await store.sync().pending == 0)
        }
    }

    /// Runs `body` with the address of a server that refuses every sync.
    private func withServer(refusing refusal: APIError, _ body: (String) async throws -> Void)
        async throws
    {
        let router = Router()
        router.post("/v1/sync") { _, _ in refusal.response }
        let port = OneShot<Int>()
        let server = Application(
            router: router, configuration: .init(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { port.settle(.success($0.localAddress?.port ?? 0)) },
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        try await withThrowingTaskGroup { group in
            group.addTask { try await server.run() }
            defer { group.cancelAll() }
            try await body("http://127.0.0.1:\(try await port.value())")
        }
    }
}
