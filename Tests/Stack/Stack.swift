internal import Foundation
internal import Synchronization
package import TestSupport

/// A complete Larder deployment for tests: a private Redis, private Postgres servers, and every
/// service as a process of its own, on free ports.
package final class Stack: Sendable {
    package struct Layout: Sendable {
        package var shards = 6
        /// The number of Postgres servers. If there are fewer than three, they share three zones.
        package var zones = 1
        /// Postgres servers after those, which are named z1/b, z2/b and z3/b.
        package var furtherServers = 0
        /// The number of storage workers, which share the shards.
        package var workers = 3
        package var routers = 1
        package var bridges = 1
        package var redis = RedisServer.Options(appendOnly: true, memoryMegabytes: 512)
        /// A Redis that fails over, in place of the single one.
        package var redisGroup: RedisGroup.Kind?
        /// More settings for each Postgres.
        package var postgres = ["max_connections": "200"]
        /// More environment variables for every service.
        package var environment: [String: String] = [:]
        /// How many seconds the clocks of services are ahead at first, by the service's name.
        package var clocks: [String: Int] = [:]
        /// Programs to run in place of a service, by the service's name.
        package var programs: [String: String] = [:]
        /// A folder with `larderd` and `larder` of a release, to run in place of this build.
        package var release: String?

        package init() {}

        package var replicas: [String] { (1...workers).map { "storage-replica-\($0)" } }
        package var ringRouters: [String] {
            ["ring-router"] + (1..<max(routers, 1)).map { "ring-router-\($0 + 1)" }
        }
        /// The services other than storage workers, in the order in which they start.
        package var others: [String] { ringRouters + ["sync-batcher", "gateway"] + liveBridges }
        package var liveBridges: [String] {
            ["bridge"] + (1..<max(bridges, 1)).map { "bridge-\($0 + 1)" }
        }
        package var services: [String] { replicas + others }
    }

    package let layout: Layout
    /// It does not run if there is a `redisGroup`.
    package let redis: RedisServer
    package let redisGroup: RedisGroup?
    package let zones: [PostgresServer]
    package let directory: TemporaryDirectory
    package let gatewayPort: Int
    /// The WebSocket port of each bridge, by the bridge's name.
    private let livePorts: [String: Int]
    private let processes = Mutex<[String: ChildProcess]>([:])
    private let healthPorts: [String: Int]

    package var postgres: PostgresServer { zones[0] }
    package var address: String { "http://127.0.0.1:\(gatewayPort)" }
    package var livePort: Int { livePort(of: "bridge") }
    package func livePort(of bridge: String) -> Int { livePorts[bridge] ?? 0 }
    package var liveAddress: String { "ws://127.0.0.1:\(livePort)/v1/live" }

    private init(_ layout: Layout) async throws {
        self.layout = layout
        var options = layout.redis
        options.users = try await RedisUsers.lines()
        redis = try RedisServer(options)
        if let kind = layout.redisGroup {
            redisGroup = try await RedisGroup.started(kind)
        } else {
            redisGroup = nil
            if layout.clocks[Stack.redisClock] == nil { try await redis.start() }
        }
        var zones: [PostgresServer] = []
        for _ in 0..<(layout.zones + layout.furtherServers) {
            zones.append(try await PostgresServer.started(.init(settings: layout.postgres)))
        }
        self.zones = zones
        directory = try TemporaryDirectory("larder-stack")
        gatewayPort = try LoopbackPort.free()
        livePorts = Dictionary(
            uniqueKeysWithValues: try layout.liveBridges.map { ($0, try LoopbackPort.free()) })
        var ports: [String: Int] = [:]
        for name in layout.services { ports[name] = try LoopbackPort.free() }
        healthPorts = ports
    }

    /// Starts everything, and returns when all services are ready. Call `stop()` at the end.
    package static func started(_ layout: Layout = Layout()) async throws -> Stack {
        let stack = try await Stack(layout)
        do {
            try await stack.prepareClocks()
            for name in layout.services { try stack.start(name) }
            for name in layout.services { try await stack.awaitReady(name) }
        } catch {
            await stack.fail()
            throw error
        }
        return stack
    }

    /// Prints the end of each service's log, and stops everything.
    private func fail() async {
        for name in layout.services { print("── \(name)\n\(log(of: name).suffix(2_000))") }
        await stop()
    }

    /// Runs `body` with all services, and stops them afterwards. If `body` throws, it prints the
    /// end of each service's log.
    package static func run(_ layout: Layout = Layout(), _ body: (Stack) async throws -> Void)
        async throws
    {
        let stack = try await started(layout)
        do {
            try await body(stack)
            try stack.checkLogs()
        } catch {
            await stack.fail()
            throw error
        }
        await stack.stop()
    }

    // MARK: - Processes

    /// - Parameter program: runs in place of the service this time.
    package func start(_ name: String, program: String? = nil) throws {
        let service =
            ["storage-replica", "ring-router", "bridge"].first { name.hasPrefix($0) } ?? name
        var command = [Programs.path(program ?? layout.programs[name] ?? service)]
        if let release = layout.release { command = ["\(release)/larderd", service] }
        if name == "gateway" { command += ["--listen", "127.0.0.1:\(gatewayPort)"] }
        if let port = livePorts[name] { command += ["--listen", "127.0.0.1:\(port)"] }
        let environment = environment.merging([
            "LARDER_HEALTH_LISTEN": "127.0.0.1:\(healthPorts[name] ?? 0)",
            "LARDER_REDIS_URL": redisURL(of: service),
        ]) { $1 }.merging(clockVariables(of: name)) { $1 }
        let child = try ChildProcess(
            command, environment: environment, log: directory.file("\(name).log"))
        processes.withLock { $0[name] = child }
    }

    /// The address of Redis, with the name and password of a service's own user.
    package func redisURL(of user: String) -> String {
        let password = RedisUsers.password(of: user)
        return redisGroup?.url(as: user, password: password)
            ?? redis.url(as: user, password: password)
    }

    package var postgresURLs: String {
        zones.enumerated().map { number, server in
            let name = number < layout.zones ? "z\(number + 1)" : "z\(number - layout.zones + 1)/b"
            return "\(name)=\(server.url)"
        }.joined(separator: ",")
    }

    /// The environment of an operator.
    package var environment: [String: String] {
        let ours = [
            "LARDER_REDIS_URL": redisURL(of: "operator"),
            "LARDER_POSTGRES_URLS": postgresURLs,
            "LARDER_RING_SHARDS": "\(layout.shards)",
            "LARDER_SIGNING_KEY": directory.file("signing-key").path, "LARDER_SERVER": address,
            "LARDER_REGISTRATION": "open",
        ]
        return ours.merging(layout.environment) { $1 }
    }

    package func end(_ name: String, _ signal: Int32) async throws {
        guard let child = processes.withLock({ $0.removeValue(forKey: name) }) else { return }
        try await child.end(signal)
    }

    package func signal(_ name: String, _ signal: Int32) {
        processes.withLock { $0[name] }?.signal(signal)
    }

    /// Sends SIGSTOP, and returns when the process has stopped.
    package func pause(_ name: String) async throws {
        guard let child = processes.withLock({ $0[name] }) else {
            throw TestSupportError("\(name) does not run")
        }
        try await child.pause()
    }

    package func isRunning(_ name: String) -> Bool {
        processes.withLock { $0[name] }?.isRunning ?? false
    }

    package func processID(of name: String) -> Int32? { processes.withLock { $0[name] }?.processID }

    package func log(of name: String) -> String {
        (try? String(contentsOf: directory.file("\(name).log"), encoding: .utf8)) ?? ""
    }

    package func stop() async {
        for name in layout.others.reversed() + layout.replicas { try? await end(name, SIGTERM) }
        try? await redis.stop()
        try? await redisGroup?.stop()
        for zone in zones { try? await zone.stop() }
    }

    // MARK: - Inspecting

    package func awaitReady(_ name: String) async throws {
        try await eventually(within: .seconds(60), every: .milliseconds(50), "\(name) is ready") {
            await self.isReady(name)
        }
    }

    package func isReady(_ name: String) async -> Bool { await readiness(of: name)?.status == 200 }

    /// The answer of a service's readiness endpoint, which also tells the reasons.
    package func readiness(of name: String) async -> HTTP.Answer? {
        await HTTP.get("http://127.0.0.1:\(healthPorts[name] ?? 0)/readyz")
    }

    /// Where a service serves its health and metrics, as host:port.
    package func healthAddress(of name: String) -> String { "127.0.0.1:\(healthPorts[name] ?? 0)" }

    /// A service's metrics in the Prometheus text format.
    package func metrics(of name: String) async -> String {
        let answer = await HTTP.get("http://127.0.0.1:\(healthPorts[name] ?? 0)/metrics")
        return answer.map { String(decoding: $0.body, as: UTF8.self) } ?? ""
    }

    /// Sends Redis a command as the tests' own user, who may do everything.
    package func askRedis(_ words: String...) async throws -> String { try await askRedis(words) }

    package func askRedis(_ words: [String]) async throws -> String {
        guard let group = redisGroup else { return try await RedisUsers.ask(redis, words) }
        return try await group.ask(group.primary(of: ""), words)
    }

    /// Runs the command line, `larder`, and waits for its end.
    ///
    /// - Parameter person: whose data folder it uses.
    @discardableResult
    package func larder(
        _ arguments: String..., as person: String? = nil, environment more: [String: String] = [:]
    ) async throws -> CommandResult {
        try await larder(arguments, as: person, environment: more)
    }

    package func larder(
        _ arguments: [String], as person: String? = nil, environment more: [String: String] = [:]
    ) async throws -> CommandResult {
        var environment = environment
        if let person { environment["LARDER_DATA"] = directory.file("data-\(person)").path }
        return try await CommandResult.of(
            layout.release.map { "\($0)/larder" } ?? Programs.path("larder"), arguments,
            environment: environment.merging(more) { $1 })
    }
}

/// Finds the built programs, which lie beside the tests' own.
package enum Programs {
    package static func path(_ name: String) -> String {
        URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: name)
            .path
    }
}
