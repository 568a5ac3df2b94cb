internal import Bus
internal import Foundation
internal import Ring
internal import Synchronization
internal import TestStack
internal import TestSupport

/// Who owns the shards of the ring, as the leases in Redis say, and how long a shard had no owner.
final class Owners: Sendable {
    private let stack: Stack
    private let shards: [ShardID]
    private let longest = Mutex(Duration.zero)
    private let killed = Mutex(Set<String>())

    init(_ stack: Stack, _ shards: [ShardID]) { (self.stack, self.shards) = (stack, shards) }

    /// Kills a worker. Its leases last for a while, but from now on its shards have no owner.
    func kill(_ worker: String) async throws {
        let name = try instance(of: worker)
        try await stack.end(worker, SIGKILL)
        killed.withLock { _ = $0.insert(name) }
    }

    /// The instance that owns each shard. Nil if there is none.
    func now() async throws -> [ShardID: String?] {
        // Each line is like `1) "storage-replica-4f3a"` or `2) (nil)`.
        let leases = shards.map { stack.storedName(of: Keys.lease($0)) }
        let lines = try await stack.askRedis(["--no-raw", "MGET"] + leases)
            .split(separator: "\n")
        guard lines.count == shards.count else { throw TestSupportError("\(lines)") }
        let killed = killed.withLock { $0 }
        let owners = lines.map { line -> String? in
            let words = line.split(separator: "\"", omittingEmptySubsequences: false)
            guard words.count > 1, !words[1].isEmpty, !killed.contains(String(words[1])) else {
                return nil
            }
            return String(words[1])
        }
        return Dictionary(uniqueKeysWithValues: zip(shards, owners))
    }

    /// Waits until so many workers share all shards.
    func settle(on count: Int) async throws {
        try await eventually(
            within: .seconds(60), every: .milliseconds(50), "\(count) workers share the shards"
        ) {
            let owners = try await now().values
            return !owners.contains(nil) && Set(owners).count == count
        }
    }

    /// The instance name of a process, which changes with every start.
    func instance(of worker: String) throws -> String {
        let words = stack.log(of: worker).split(separator: "\n").last?.split(separator: " ") ?? []
        guard words.count > 2 else { throw TestSupportError("\(worker) has logged nothing") }
        return String(words[2])
    }

    /// Measures how long shards are without an owner while `body` runs.
    func watch(_ body: () async throws -> Void) async throws {
        let watching = Task {
            var since: [ShardID: ContinuousClock.Instant] = [:]
            while !Task.isCancelled {
                let owners = (try? await now()) ?? [:]
                for (shard, owner) in owners {
                    since[shard] = owner == nil ? since[shard] ?? .now : nil
                }
                if let first = since.values.min() {
                    longest.withLock { $0 = max($0, first.duration(to: .now)) }
                }
                try? await Task.sleep(for: .milliseconds(50))
            }
        }
        defer { watching.cancel() }
        try await body()
    }

    var summary: String {
        let seconds = longest.withLock { $0 / .seconds(1) }
        return "a shard had no owner for \(Double(Int(seconds * 10)) / 10) s at most"
    }
}
