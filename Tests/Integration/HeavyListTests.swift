import Foundation
import ListCRDT
import SyncProtocol
import TestStack
import TestSupport
import Testing

extension Person {
    /// Syncs a device, and returns the status of its list.
    func sync(_ device: inout RawDevice) async throws -> SyncStatus {
        let answer = try await HTTP.send(
            "POST", "\(address)/v1/sync", token: token, bytes: device.request().encoded(),
            headers: ["Content-Type": SyncFormat.mediaType])
        guard answer.status == 200 else { return .notConfirmed }
        let part = try #require(try SyncResponse(decoding: [UInt8](answer.body)).documents.first)
        device.take(part, pushed: device.pending)
        return part.status
    }
}

extension Integration {
    @Suite("A list of more than 8 MiB")
    struct HeavyListTests {
        @Test("Eight devices ask for its news at once, and all are answered")
        func smallReads() async throws {
            try await Stack.run { stack in
                let ana = try await Person.registered("ana", at: stack)
                var device = RawDevice(list: DocumentID(ofListBy: ana.id, random: 1), of: ana.id)
                device.found("Recipes", owner: ana.id, named: ana.name, now: 1)
                let note = FieldChange.set(.note, .string(String(repeating: "x", count: 9_000)))
                for number: UInt64 in 1...1_000 {
                    let key = EntryKey(.items, EntryID(high: 1, low: number))
                    device.edit(key, [.set(.name, .string("dish")), note], now: 1)
                    if number % 50 == 0 { try #require(try await ana.sync(&device) == .ok) }
                }
                try await withThrowingTaskGroup { [device] group in
                    for _ in 0..<8 {
                        group.addTask {
                            var reader = device
                            var statuses: Set<SyncStatus> = []
                            for _ in 0..<50 { statuses.insert(try await ana.sync(&reader)) }
                            return statuses
                        }
                    }
                    for try await statuses in group { #expect(statuses == [.ok]) }
                }
            }
        }
    }
}
