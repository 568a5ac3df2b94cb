import Bus
import Foundation
import Gateway
import GatewayHTTP
import HTTPTypes
import Synchronization
import TestSupport
import Testing

/// `round-trips.txt` has a line for each step of `RouteTour`: how many requests each round has with few
/// lists, and with many. With `LARDER_WRITE_TRANSCRIPTS=1`, the test writes it anew.
@Suite("Requests to the ring that wait for one another")
struct RoundTripTests {
    private typealias Counted = [(step: String, rounds: [Int])]

    private static let file = Checkout.file("Tests/Gateway/round-trips.txt")
    private static let listCounts = [2, 24]
    private let isRewritten = ProcessInfo.processInfo.environment["LARDER_WRITE_TRANSCRIPTS"] != nil

    private func tour(listCount: Int, expecting expected: [String: [Int]]) async throws -> Counted {
        let provider = FakeProvider()
        let now = wallClockMilliseconds()
        let counted = Mutex<Counted>([])
        try await GatewayHarness.run(provider: provider.asGatewaySees(), now: { now }) { gateway in
            var tour = RouteTour(gateway, provider, at: now, expected: expected)
            try await tour.run(listCount: listCount)
            let steps = tour.counted
            let used = Set(steps.map { String($0.step.prefix { $0 != "," }) })
            let routes = gateway.gateway.table.routes.map { "\($0.method.rawValue) \($0.path)" }
            #expect(routes.filter { !used.contains($0) } == [], "Add these to the tour.")
            counted.withLock { $0 = steps }
        }
        return counted.withLock { $0 }
    }

    @Test("No route takes more rounds than recorded, or more with more lists")
    func everyRoute() async throws {
        let recorded = isRewritten ? "" : try String(contentsOf: Self.file, encoding: .utf8)
        let lines = recorded.split(separator: "\n").map { $0.components(separatedBy: "|") }
        var tours: [Counted] = []
        for (index, count) in Self.listCounts.enumerated() {
            let expected = lines.map { columns in
                (
                    String(columns[0].dropLast()),
                    columns[index + 1].split(separator: " ").compactMap { Int($0) }
                )
            }
            tours.append(
                try await tour(
                    listCount: count, expecting: Dictionary(uniqueKeysWithValues: expected)))
        }
        var found: [String] = []
        for (few, many) in zip(tours[0], tours[1]) {
            #expect(
                few.rounds.count == many.rounds.count, "\(few.step) depends on the number of lists."
            )
            let columns = [few, many].map { $0.rounds.map { " \($0)" }.joined() }
            found.append("\(few.step) |\(columns[0]) |\(columns[1])")
        }
        if isRewritten {
            return try (found.joined(separator: "\n") + "\n").write(
                to: Self.file, atomically: true, encoding: .utf8)
        }
        let known = Set(recorded.split(separator: "\n").map(String.init))
        #expect(found.filter { !known.contains($0) } == [])
    }
}
