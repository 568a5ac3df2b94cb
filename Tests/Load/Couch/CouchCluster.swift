internal import Foundation
internal import TestStack
internal import TestSupport

/// CouchDB nodes on the loopback with one database, `lists`. Every node has a copy, and a write is
/// answered when most have synced it to disk.
struct CouchCluster {
    /// With one shard, all writers share a commit. Two are the default.
    static let shardCounts = [1, 2]

    let ports: [Int]
    private let shards: Int
    private let folder: TemporaryDirectory
    private let password = UUID().uuidString
    private var processes: [ChildProcess] = []

    var processIDs: [Int32] { processes.map(\.processID) }
    var database: String { "http://127.0.0.1:\(ports[0])/lists" }

    static func running<Result>(
        _ home: String, nodes: Int, shards: Int, _ body: (CouchCluster) async throws -> Result
    ) async throws -> Result {
        var cluster = CouchCluster(
            ports: try (0..<nodes).map { _ in try LoopbackPort.free() }, shards: shards,
            folder: try TemporaryDirectory("couch"))
        // If anything throws, the processes end with their objects.
        try cluster.start(home)
        try await cluster.join()
        let result = try await body(cluster)
        for process in cluster.processes.reversed() { try await process.end(SIGKILL) }
        return result
    }

    /// As the administrator.
    @discardableResult
    func send(_ method: String, _ path: String, _ json: [String: any Sendable]? = nil) async throws
        -> [String: Any]
    {
        let login = Data("admin:\(password)".utf8).base64EncodedString()
        let answer = try await HTTP.send(
            method, "http://127.0.0.1:\(ports[0])\(path)", json: json,
            headers: ["Authorization": "Basic \(login)"])
        guard answer.status / 100 == 2 else {
            throw TestSupportError("CouchDB: \(method) \(path): \(answer.status) \(answer.json)")
        }
        return answer.json
    }

    /// The size of the database's files on all nodes.
    func diskBytes() throws -> Double {
        try FileManager.default.subpathsOfDirectory(atPath: folder.url.path)
            .filter { $0.contains("/lists.") && $0.hasSuffix(".couch") }
            .reduce(0) {
                let file = try FileManager.default.attributesOfItem(atPath: folder.file($1).path)
                return $0 + Double(file[.size] as? UInt64 ?? 0)
            }
    }

    private mutating func start(_ home: String) throws {
        let names = try LoopbackPort.free()
        guard
            let erlang = try FileManager.default.contentsOfDirectory(atPath: home)
                .first(where: { $0.hasPrefix("erts-") })
        else { throw TestSupportError("\(home) has no Erlang") }
        processes.append(
            try ChildProcess(
                ["\(home)/\(erlang)/bin/epmd", "-address", "127.0.0.1", "-port", "\(names)"],
                log: folder.file("epmd.log")))
        for port in ports {
            let (settings, arguments) = (folder.file("\(port).ini"), folder.file("\(port).args"))
            try Data(self.settings(port).utf8).write(to: settings)
            try Data(self.arguments(port).utf8).write(to: arguments)
            let environment = [
                "ERL_EPMD_PORT": "\(names)", "COUCHDB_ARGS_FILE": arguments.path,
                "COUCHDB_INI_FILES": "\(home)/etc/default.ini \(settings.path)",
            ]
            processes.append(
                try ChildProcess(
                    ["\(home)/bin/couchdb"], environment: environment,
                    log: folder.file("\(port).log")))
        }
    }

    private func join() async throws {
        for port in ports {
            try await eventually(within: .seconds(60), "CouchDB answers") {
                await HTTP.get("http://127.0.0.1:\(port)/_up")?.status == 200
            }
        }
        for port in ports.dropFirst() {
            try await send("PUT", "/_node/_local/_nodes/n\(port)@127.0.0.1", [:])
        }
        try await eventually(within: .seconds(60), "the nodes of CouchDB have met") {
            let nodes = try await send("GET", "/_membership")["all_nodes"] as? [String]
            return nodes?.count == ports.count
        }
        try await send("PUT", "/_users")
        try await send("PUT", "/lists")
        // Anybody may write, so that it spends no time on logins.
        try await send("PUT", "/lists/_security", [:])
        let quorum = try await send("GET", "/lists")["cluster"] as? [String: Int]
        guard quorum?["n"] == ports.count, quorum?["w"] == ports.count / 2 + 1 else {
            throw TestSupportError("CouchDB's quorum is \(quorum ?? [:])")
        }
    }

    private func settings(_ port: Int) -> String {
        """
        [couchdb]
        database_dir = \(folder.file("\(port)").path)
        view_index_dir = \(folder.file("\(port)").path)
        [cluster]
        q = \(shards)
        n = \(ports.count)
        [chttpd]
        port = \(port)
        bind_address = 127.0.0.1
        backlog = 1024
        [log]
        level = error
        [admins]
        admin = \(password)

        """
    }

    /// Its own defaults, but that idle schedulers do not spin: the nodes share the cores.
    private func arguments(_ port: Int) -> String {
        """
        -name n\(port)@127.0.0.1 -setcookie \(password) -start_epmd false
        -kernel inet_dist_use_interface {127,0,0,1} -kernel error_logger silent
        -sasl sasl_error_logger false -kernel prevent_overlapping_partitions false
        +SDio 16 +Bd -noinput +sbwt none +sbwtdcpu none +sbwtdio none

        """
    }
}
