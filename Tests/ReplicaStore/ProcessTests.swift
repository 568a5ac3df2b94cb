import Foundation
import GRDB
import ListCRDT
import ReplicaStore
import TestSupport
import Testing

/// Finds the program `larder`, which the build puts beside the tests.
enum Program {
    static let path: String? = {
        let bundles = CommandLine.arguments.filter { $0.hasSuffix(".xctest") }.map {
            URL(fileURLWithPath: $0)
        }
        let folders =
            (bundles + [Bundle.main.bundleURL, Bundle.main.executableURL].compactMap { $0 }).flatMap
        {
            [$0, $0.deletingLastPathComponent()]
        }
        return folders.map { $0.appendingPathComponent("larder").path }
            .first { FileManager.default.isExecutableFile(atPath: $0) }
    }()

    static func start(_ arguments: [String], data: String) throws -> ChildProcess {
        try ChildProcess(
            [try #require(path)] + arguments + ["--data", data, "--offline"],
            log: URL(filePath: "/dev/null"))
    }
}

@Suite("Several processes on one data folder", .enabled(if: Program.path != nil))
struct ProcessTests {
    @Test("Commands that add at the same time all succeed, and no dot is used twice")
    func together() async throws {
        let server = ModelServer()
        let device = try await Device(server)
        let list = try await device.newList("Party")
        // No numbers: the first "item 7" on a list means seven items.
        let names = ["ale", "bread", "cake", "dates", "eggs", "figs", "grapes", "ham"]
        let processes = try names.map {
            try Program.start(["add", "Party", $0], data: device.folder.path)
        }
        for process in processes {
            #expect(try await process.exitStatus(within: .seconds(120)) == 0)
        }
        #expect(Set(try await device.names(list)) == Set(names))
        try await device.sync()
        #expect(server.document(list)?.context.dotCount == 10)
    }

    /// Keeps an import's second transaction from ending, however late the kill comes.
    private static let stall = """
        CREATE TRIGGER stall AFTER INSERT ON document WHEN (SELECT count(*) FROM document) > 510
        BEGIN
            SELECT (WITH RECURSIVE ever(n) AS (SELECT 1 UNION ALL SELECT n FROM ever)
                    SELECT count(*) FROM ever);
        END
        """

    /// Whether another connection is in a transaction that writes.
    private static func isLocked(_ database: Database) throws -> Bool {
        do {
            try database.execute(sql: "BEGIN IMMEDIATE; ROLLBACK")
            return false
        } catch DatabaseError.SQLITE_BUSY {
            return true
        }
    }

    @Test(
        "An import killed in the middle leaves whole lists, and run again makes each exactly once")
    func killed() async throws {
        let server = ModelServer()
        let device = try await Device(server)
        let file = device.folder.path + "/baskets.csv"
        let text = (0..<1_200).map { "milk \($0),bread,butter" }.joined(separator: "\n")
        try text.write(toFile: file, atomically: true, encoding: .utf8)
        let database = try DatabaseQueue(
            path: try DataFolder(path: device.folder.path).storePath(of: Device.alice))
        try await database.write { try $0.execute(sql: Self.stall) }
        let process = try Program.start(["import", file], data: device.folder.path)
        try await eventually(within: .seconds(60), "the first lists are stored") {
            try await !device.store.lists().isEmpty
        }
        try await eventually(within: .seconds(60), "the next transaction has begun") {
            try await database.writeWithoutTransaction { try Self.isLocked($0) }
        }
        try await process.end(SIGKILL)
        try await database.write { try $0.execute(sql: "DROP TRIGGER stall") }
        let half = try await device.store.lists()
        #expect(half.count == 500)
        #expect(half.allSatisfy { $0.itemCount == 3 && $0.pending == 5 })
        let again = try Program.start(["import", file], data: device.folder.path)
        #expect(try await again.exitStatus(within: .seconds(600)) == 0)
        let lists = try await device.store.lists()
        #expect(Set(lists.map(\.name)).count == 1_200)
        #expect(lists.count == 1_200)
        #expect(lists.allSatisfy { $0.itemCount == 3 })
    }
}
