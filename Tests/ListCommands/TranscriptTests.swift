import Foundation
import ListCRDT
import ListCommands
import TestSupport
import Testing

@Suite("List commands")
struct TranscriptTests {
    private static let folder = Checkout.file("Tests/ListCommands/transcripts")

    private static func names() throws -> [String] {
        let files = try FileManager.default.contentsOfDirectory(atPath: folder.path)
        return files.filter { $0.hasSuffix(".txt") && $0 != "start.txt" }.map {
            String($0.dropLast(4))
        }.sorted()
    }

    private static func read(_ name: String) throws -> [[String]] {
        try String(contentsOf: folder.appending(path: name), encoding: .utf8)
            .split(separator: "\n\n").map { $0.split(separator: "\n").map(String.init) }
    }

    @Test(
        "Transcripts give the same rows and writes in memory and with SQLite",
        arguments: try names())
    func transcripts(name: String) async throws {
        var digests: [String] = []
        for transcript in try Self.read("\(name).txt") {
            let lines = try Self.read("start.txt")[0] + transcript.dropFirst()
            let digest = try await Player.play(lines, on: MemoryHost.self)
            #expect(try await Player.play(lines, on: SQLiteHost.self) == digest, "\(transcript[0])")
            digests.append("\(digest) \(transcript[0])")
        }
        if ProcessInfo.processInfo.environment["LARDER_WRITE_TRANSCRIPTS"] != nil {
            try Data((digests.joined(separator: "\n") + "\n").utf8).write(
                to: Self.folder.appending(path: "\(name).writes"))
        }
        #expect(try digests == Self.read("\(name).writes")[0])
    }

    @Test(
        "A photo goes to the side that lacks it, and again if its upload has not ended",
        arguments: [true, false])
    func photos(mayEdit: Bool) {
        let ids = (0...5).map { Identifier(high: 0, low: $0) }
        let plan = PhotoPlan(
            referenced: ids[...4] + [ids[0]], local: [0, 1, 2, 5].map { ids[$0] },
            remote: Array(ids[1...3]), unconfirmed: [ids[2]], mayEdit: mayEdit)
        #expect(
            [plan.uploads, plan.downloads, plan.missing].map { $0.map(\.low) }
                == (mayEdit ? [[0, 2], [3], [4]] : [[], [3], []]))
    }
}
