import Foundation
import ReplicaStore
import TestSupport
import Testing

@Suite("Locks on files")
struct FileLockTests {
    private func isFree(_ path: String) throws -> Bool {
        guard let lock = try FileLock(path: path) else { return false }
        _ = consume lock
        return true
    }

    @Test("A lock ends with its holder, although a starting child has a copy of its descriptor")
    func inherited() throws {
        let folder = try TemporaryDirectory("lock")
        let path = folder.file("sync.lock").resolvingSymlinksInPath().path
        let lock = try FileLock(path: path)
        let descriptor = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").first
        {
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)"))
                == path
        }
        let copy = dup(try #require(descriptor.flatMap { Int32($0) }))
        defer { close(copy) }
        #expect(try !isFree(path))
        _ = consume lock
        #expect(try isFree(path))
        withExtendedLifetime(folder) {}
    }
}
