import Larder
import ListCRDT
import ListFiles
import ReplicaStore
import SyncProtocol
import Synchronization
import Testing

/// Lets a test answer in the model server's place. It ends a sync that would spin.
private final class Stubborn: SyncTransport {
    typealias Answer = @Sendable (SyncRequest.Part, _ round: Int) -> SyncResponse.Part?

    let rounds = Mutex(0)
    private let server: ModelServer
    private let answer: Answer

    init(_ server: ModelServer, _ answer: @escaping Answer) {
        (self.server, self.answer) = (server, answer)
    }

    func exchange(_ request: SyncRequest, timeout: Duration) async throws(SyncFailure)
        -> SyncResponse
    {
        let round = rounds.withLock { rounds in
            rounds += 1
            return rounds
        }
        guard round <= 200 else { throw .refused("it spins") }
        let parts = request.documents.flatMap { part in
            answer(part, round).map { [$0] }
                ?? server.answer(
                    SyncRequest(replica: request.replica, documents: [part]), of: Device.alice
                ).documents
        }
        return SyncResponse(serverTimeMilliseconds: server.clock.now, documents: parts)
    }
}

@Suite("A server that does not take what it is sent")
struct StubbornServerTests {
    private static let statuses = (UInt8.min...UInt8.max).compactMap(SyncStatus.init)
    private let server = ModelServer()

    private func device(adding names: [String]) async throws -> (Device, DocumentID) {
        let device = try await Device(server)
        let list = try await device.newList("Groceries")
        try await device.sync()
        for name in names { try await device.add(name, to: list) }
        return (device, list)
    }

    @Test(
        "Whatever it answers to pushes and to pulls, a sync soon ends, and the edit is kept and shown",
        arguments: statuses, [nil] + statuses)
    func anyAnswer(toPush: SyncStatus, toPull: SyncStatus?) async throws {
        for known: UInt64 in [0, 1_000] {
            let (device, list) = try await device(adding: ["milk"])
            let transport = Stubborn(server) { part, _ in
                let status = part.delta == nil ? toPull : toPush
                return status.map { .init(id: part.id, status: $0, knownCounter: known) }
            }
            let report = try await SyncEngine(store: device.store, transport: transport)
                .run(.only([list]), patience: .zero)
            #expect(transport.rounds.withLock { $0 } <= 25)
            let status = try await device.store.status()
            #expect(report.pending + status.refused.count == 1)
            #expect(
                report.outcome != .complete || !(status.refused.isEmpty && status.troubles.isEmpty))
        }
    }

    @Test("A network's log-in page counts as no answer")
    func captivePortal() {
        #expect(throws: SyncFailure.unreachable("What answered is not the server.")) {
            try GatewayTransport.response(in: Array("\n<html>Log in</html>".utf8))
        }
    }

    @Test("A clock that stays wrong is named, and the pauses grow")
    func clock() async throws {
        let (device, list) = try await device(adding: ["milk"])
        let transport = Stubborn(server) { part, _ in
            part.delta == nil ? nil : .init(id: part.id, status: .clockAhead)
        }
        let report = try await SyncEngine(store: device.store, transport: transport)
            .run(.only([list]), patience: .seconds(2))
        #expect("\(report.outcome)".contains("clock may be wrong"))
        #expect(transport.rounds.withLock { $0 } <= 27)
    }

    @Test("Of forty edits the one that it refuses is set aside, and the others arrive")
    func oneRefused() async throws {
        let names = (0..<40).map { "item \($0)" }
        let (device, list) = try await device(adding: names)
        let transport = Stubborn(server) { part, _ in
            let isBad = part.delta?.entries.contains {
                $0.value.versions.first?.fields[.name] == .string("item 17")
            }
            return isBad == true ? .init(id: part.id, status: .invalid) : nil
        }
        _ = try await SyncEngine(store: device.store, transport: transport)
            .run(.only([list]), patience: .zero)
        #expect(try await device.store.status().refused.map(\.item) == ["item 17"])
        #expect(server.document(list)?.list.items.map(\.name) == names.filter { $0 != "item 17" })
    }

    @Test(
        "A file beyond a limit imports nothing, wherever the list stands in it",
        arguments: [(20_001, 0), (1_800, 9_000), (1, 10_001)])
    func importLimits(items: Int, noteLength: Int) async throws {
        let device = try await Device(server)
        let note = String(repeating: "x", count: noteLength)
        let rows =
            ["list,name,note"] + (0..<501).map { "small \($0),milk," }
            + (0..<items).map { "large,dish \($0),\(note)" }
        await #expect(throws: (any Error).self) {
            let lists = try FileList.all(in: rows.joined(separator: "\n"))
            _ = try await ListImport(lists, prefix: "List", username: "alice")
                .run(into: device.store) { _ in }
        }
        #expect(try await device.store.pendingCount() == 0)
    }
}
