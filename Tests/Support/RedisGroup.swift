import Foundation
import Synchronization

/// A private Redis that fails over: three servers under three sentinels, or a cluster of three
/// primaries with a replica each. They are started by the script that compose uses, and end with this
/// object.
package final class RedisGroup: Sendable {
    package enum Kind: String, Sendable, CaseIterable { case sentinel, cluster }

    /// With which the servers log in to each other.
    package static let peerPassword = "peer"

    package let kind: Kind
    /// The ports of the servers that hold data.
    package let nodes: [Int]
    package let sentinels: [Int]
    private let names: [Int: String]
    private let environment: [String: String]
    private let directory: TemporaryDirectory
    private let processes = Mutex<[Int: ChildProcess]>([:])

    private init(_ kind: Kind, silence: Duration) throws {
        self.kind = kind
        directory = try TemporaryDirectory("redis-group")
        nodes = try (0..<(kind == .cluster ? 6 : 3)).map { _ in try LoopbackPort.free() }
        sentinels = try (0..<(kind == .cluster ? 0 : 3)).map { _ in try LoopbackPort.free() }
        var names: [Int: String] = [:]
        for port in nodes + sentinels {
            names[port] =
                "127.0.0.1:\(port)" + (kind == .cluster ? "@\(try LoopbackPort.free())" : "")
        }
        self.names = names
        environment = RedisUsers.passwords.merging([
            "LARDER_REDIS_NODES": nodes.compactMap { names[$0] }.joined(separator: " "),
            "LARDER_REDIS_SENTINELS": sentinels.compactMap { names[$0] }.joined(separator: " "),
            "LARDER_REDIS_SETTINGS": "user tests on >tests ~* &* +@all",
            "LARDER_REDIS_PEER_PASSWORD": Self.peerPassword,
            "LARDER_REDIS_BIND": "127.0.0.1",
            "LARDER_REDIS_FAILOVER_MILLISECONDS": "\(Int(silence / .milliseconds(1)))",
        ]) { $1 }
    }

    /// Returns when every primary has its replicas.
    ///
    /// - Parameter silence: after which a server counts as failed.
    package static func started(_ kind: Kind, silence: Duration = .seconds(3)) async throws
        -> RedisGroup
    {
        let group = try RedisGroup(kind, silence: silence)
        for port in group.nodes + group.sentinels { try group.start(port) }
        try await group.awaitWhole()
        return group
    }

    /// By default as a user that may do everything.
    package func url(as user: String = "tests", password: String = "tests") -> String {
        let hosts = (kind == .cluster ? nodes : sentinels).map { "127.0.0.1:\($0)" }
        return "redis+\(kind)://\(user):\(password)@\(hosts.joined(separator: ","))"
            + (kind == .sentinel ? "/larder" : "")
    }

    // MARK: - Processes

    package func start(_ port: Int) throws {
        let script = Checkout.file("compose/servers/larder-redis-group")
        let folder = directory.file("\(port)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let role = sentinels.contains(port) ? "sentinel" : kind == .cluster ? "node" : "member"
        let own = ["LARDER_REDIS_SELF": names[port] ?? "", "LARDER_REDIS_FOLDER": folder.path]
        let child = try ChildProcess(
            [script.path, role], environment: environment.merging(own) { $1 },
            log: directory.file("\(port).log"))
        processes.withLock { $0[port] = child }
    }

    package func kill(_ port: Int) async throws {
        try await processes.withLock { $0.removeValue(forKey: port) }?.end(SIGKILL)
    }

    package func pause(_ port: Int) async throws {
        try await processes.withLock { $0[port] }?.pause()
    }

    /// Lets those go on that were paused, and starts those that were killed.
    package func heal() throws {
        for port in nodes + sentinels {
            guard let process = processes.withLock({ $0[port] }) else {
                try start(port)
                continue
            }
            process.signal(SIGCONT)
        }
    }

    package func stop() async throws { for port in sentinels + nodes { try await kill(port) } }

    package func log(of port: Int) -> String {
        (try? String(contentsOf: directory.file("\(port).log"), encoding: .utf8)) ?? ""
    }

    /// Moves a key's slot to another primary of the cluster, a few keys at a time.
    package func moveSlot(of key: String) async throws {
        let from = try await primary(of: key)
        var to = from
        for other in ["a", "b", "c"] where to == from { to = try await primary(of: other) }
        let slot = try await ask(from, ["CLUSTER", "KEYSLOT", key])
        let source = try await ask(from, ["CLUSTER", "MYID"])
        let target = try await ask(to, ["CLUSTER", "MYID"])
        try await ask(to, ["CLUSTER", "SETSLOT", slot, "IMPORTING", source])
        try await ask(from, ["CLUSTER", "SETSLOT", slot, "MIGRATING", target])
        try await eventually(within: .seconds(60), "the keys of slot \(slot) have moved") {
            let keys = try await ask(from, ["CLUSTER", "GETKEYSINSLOT", slot, "10"])
            if keys.isEmpty { return true }
            let move = ["MIGRATE", "127.0.0.1", "\(to)", "", "0", "5000"]
            let login = ["AUTH2", "tests", "tests"]
            try await ask(from, move + login + ["KEYS"] + keys.components(separatedBy: "\n"))
            return false
        }
        for node in [to, from] {
            try await ask(node, ["CLUSTER", "SETSLOT", slot, "NODE", target])
        }
        try await eventually("slot \(slot) is at \(to)") { try await primary(of: key) == to }
    }

    // MARK: - Inspecting

    /// What redis-cli prints, errors included. It follows a cluster's redirections.
    @discardableResult
    package func ask(_ port: Int, _ words: [String]) async throws -> String {
        let user = sentinels.contains(port) ? "peer" : "tests"
        let answer = try await CommandResult.of(
            "/usr/bin/redis-cli", ["-c", "-p", "\(port)", "--user", user] + words,
            environment: ["REDISCLI_AUTH": user == "peer" ? Self.peerPassword : "tests"])
        return answer.output.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// The port of the primary that has a key. All servers must be running.
    package func primary(of key: String) async throws -> Int {
        var told = ""
        if kind == .sentinel {
            told = try await ask(sentinels[0], ["SENTINEL", "GET-MASTER-ADDR-BY-NAME", "larder"])
        } else {
            let answer = try await CommandResult.of(
                "/usr/bin/redis-cli", ["-p", "\(nodes[0])", "--user", "tests", "EXISTS", key],
                environment: ["REDISCLI_AUTH": "tests"])
            told = answer.output.hasPrefix("MOVED") ? answer.output : "\(nodes[0])"
        }
        guard let port = told.split(whereSeparator: { !$0.isNumber }).last.flatMap({ Int($0) })
        else { throw TestSupportError("no primary has \(key): \(told)") }
        return port
    }

    /// The ports of the servers that follow a primary and have its data.
    package func replicas(of primary: Int) async throws -> [Int] {
        try await ask(primary, ["INFO", "replication"]).matches(of: /port=(\d+),state=online/)
            .compactMap { Int($0.output.1) }
    }

    /// Waits until all servers have their roles and know of each other, so that any one may fail.
    package func awaitWhole() async throws {
        do {
            try await eventually(within: .seconds(90), every: .milliseconds(200), "Redis is whole")
            {
                try await kind == .cluster ? isClusterWhole() : areSentinelsWhole()
            }
        } catch {
            let logs = (nodes + sentinels).map { "── \($0)\n\(log(of: $0).suffix(1_500))" }
            throw TestSupportError("\(error)\n\(logs.joined(separator: "\n"))")
        }
    }

    private func isClusterWhole() async throws -> Bool {
        var views: Set<[Substring]> = []
        for node in nodes {
            let known = try await ask(node, ["CLUSTER", "NODES"])
            guard known.ranges(of: "slave").count == 3, !known.contains("fail"),
                try await ask(node, ["CLUSTER", "INFO"]).contains(/state:ok\s+\w+_assigned:16384/),
                try await ask(node, ["ROLE"]).contains(/^master|\nconnected/)
            else { return false }
            views.insert(known.matches(of: /(?m)^(\w+) \S+ \S*slave/).map(\.output.1).sorted())
        }
        return views.count == 1
    }

    private func areSentinelsWhole() async throws -> Bool {
        var primaries: Set<String> = []
        for sentinel in sentinels {
            let primary = try await ask(sentinel, ["SENTINEL", "MASTER", "larder"])
            let replicas = try await ask(sentinel, ["SENTINEL", "REPLICAS", "larder"])
            guard primary.contains("flags\nmaster\n"), primary.contains("num-other-sentinels\n2"),
                replicas.ranges(of: "flags\nslave\n").count == 2,
                replicas.ranges(of: "master-link-status\nok").count == 2
            else { return false }
            primaries.formUnion(primary.matches(of: /\nport\n(\d+)/).map { String($0.output.1) })
        }
        guard primaries.count == 1, let port = primaries.first.flatMap({ Int($0) }) else {
            return false
        }
        return try await replicas(of: port).count == 2
    }
}
