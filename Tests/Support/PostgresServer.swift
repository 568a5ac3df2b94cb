import Foundation
import Synchronization

/// A private Postgres with a port and a folder of its own. It listens on TCP only, trusts every
/// user, and ends with this object.
package final class PostgresServer: Sendable {
    package struct Options: Sendable {
        /// Without it the server is faster, and loses data when the machine crashes (not when only
        /// the server does).
        package var fsync = true
        /// More settings, named as in postgresql.conf.
        package var settings: [String: String] = [:]

        package init(fsync: Bool = true, settings: [String: String] = [:]) {
            self.fsync = fsync
            self.settings = settings
        }
    }

    package let port: Int
    package let options: Options
    package let directory: TemporaryDirectory
    private let process = Mutex<ChildProcess?>(nil)

    /// Prepares a server with an empty database, but does not start it.
    package init(_ options: Options = Options()) throws {
        self.options = options
        directory = try TemporaryDirectory("postgres")
        port = try LoopbackPort.free()
    }

    deinit {
        process.withLock { child in family(of: child).forEach { Foundation.kill($0, SIGKILL) } }
    }

    /// Starts a server, and returns when it accepts connections.
    package static func started(_ options: Options = Options()) async throws -> PostgresServer {
        let server = try PostgresServer(options)
        try await server.start()
        return server
    }

    package var url: String { "postgres://postgres@127.0.0.1:\(port)/postgres" }

    /// Starts the server, and returns when it accepts connections. After a stop it has the same
    /// port and data as before.
    package func start() async throws {
        if !FileManager.default.fileExists(atPath: data.path) {
            try await run(["/bin/cp", "-a", template.value.path, data.path])
        }
        let child = try ChildProcess(
            asServerUser + [bin("postgres"), "-D", data.path] + arguments,
            log: directory.file("log"))
        process.withLock { $0 = child }
        try await eventually(within: .seconds(30), "Postgres accepts connections on port \(port)") {
            guard child.isRunning else { throw TestSupportError("Postgres ended: \(log)") }
            let status =
                (try? String(contentsOf: data.appending(path: "postmaster.pid"), encoding: .utf8))
                ?? ""
            return status.hasPrefix("\(child.processID)\n") && status.contains("\nready")
        }
    }

    /// Closes all connections, rolls back open transactions, and writes everything to disk.
    package func stop() async throws {
        let child = take()
        try await child?.end(SIGINT)
    }

    /// Kills the server and all its processes at once, as a crash would.
    package func kill() async throws {
        guard let child = take() else { return }
        // A stopped server cannot start more processes while they are listed.
        try await child.pause()
        let family = family(of: child)
        family.forEach { Foundation.kill($0, SIGKILL) }
        try await child.end(SIGKILL)
        try await eventually(within: .seconds(20), "the server's processes are gone") {
            family.allSatisfy { ProcessState(of: $0) == .ended }
        }
    }

    /// Stops the server's processes without ending them: connections stay open and new ones are
    /// accepted, but nothing is answered.
    package func pause() async throws {
        guard let child = process.withLock({ $0 }) else { return }
        // A stopped server cannot start more processes while they are listed.
        try await child.pause()
        let family = family(of: child)
        family.forEach { Foundation.kill($0, SIGSTOP) }
        try await eventually(within: .seconds(20), "the server's processes stand still") {
            family.allSatisfy { ProcessState(of: $0) != .other }
        }
    }

    package func resume() {
        process.withLock { child in family(of: child).forEach { Foundation.kill($0, SIGCONT) } }
    }

    /// Copies all data, for `returnToCopy`. The server must not run.
    package func copyData() async throws {
        try await Self.replace(copy, by: data)
    }

    /// Gives the server the data that it had at the last `copyData`, as a restored backup does. It
    /// must not run.
    package func returnToCopy() async throws {
        try await Self.replace(data, by: copy)
    }

    /// Gives the server an empty database in the place of its own. It must not run.
    package func forgetData() async throws {
        try await Self.replace(data, by: template.value)
    }

    /// Copies what is in the folder, and not the folder: it may be a link to another disk.
    private static func replace(_ folder: URL, by other: URL) async throws {
        let script =
            #"test -d "$2" && mkdir -p "$1" && find "$1/" -mindepth 1 -delete && cp -a "$2/." "$1/""#
        try await run(["/bin/sh", "-c", script, "replace", folder.path, other.path])
    }

    /// 0 while the server does not run.
    package var processID: Int32 { process.withLock { $0?.processID } ?? 0 }

    package var log: String {
        (try? String(contentsOf: directory.file("log"), encoding: .utf8)) ?? ""
    }

    private var data: URL { directory.file("data") }
    private var copy: URL { directory.file("copy") }

    private func take() -> ChildProcess? {
        process.withLock { process in
            defer { process = nil }
            return process
        }
    }

    private var arguments: [String] {
        let ours = [
            "listen_addresses": "127.0.0.1", "port": "\(port)", "unix_socket_directories": "",
            "fsync": options.fsync ? "on" : "off", "shared_buffers": "32MB",
            "max_connections": "60",
        ]
        let settings = ours.merging(options.settings) { $1 }
        return settings.sorted { $0.key < $1.key }.flatMap { ["-c", "\($0.key)=\($0.value)"] }
    }
}

/// An initialised data folder. Every server of this process begins with a copy of it, and it is
/// removed when the process ends.
private let templateURL = URL(filePath: NSTemporaryDirectory()).appending(
    path: "larder-postgres-template-\(getpid())")

private let template = Task {
    try FileManager.default.createDirectory(at: templateURL, withIntermediateDirectories: true)
    atexit { try? FileManager.default.removeItem(at: templateURL) }
    if !asServerUser.isEmpty {
        try FileManager.default.setAttributes(
            [.ownerAccountName: "postgres"], ofItemAtPath: templateURL.path)
    }
    let options = [
        "--no-sync", "--auth=trust", "--username=postgres", "--encoding=UTF8", "--locale=C.UTF-8",
    ]
    try await run(asServerUser + [bin("initdb"), "-D", templateURL.path] + options)
    return templateURL
}

/// The prefix for commands when the tests run as root, since Postgres refuses to run as root.
private let asServerUser =
    getuid() == 0
    ? ["/usr/bin/setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"] : []

/// The path of a program of the newest Postgres that is installed.
private func bin(_ name: String) -> String {
    let root = "/usr/lib/postgresql"
    let versions = (try? FileManager.default.contentsOfDirectory(atPath: root)) ?? []
    let newest = versions.compactMap { Int($0) }.max()
    return newest.map { "\(root)/\($0)/bin/\(name)" } ?? "/usr/bin/\(name)"
}

/// The server's process and its children.
private func family(of child: ChildProcess?) -> [Int32] {
    guard let child else { return [] }
    let list = "/proc/\(child.processID)/task/\(child.processID)/children"
    let children = (try? String(contentsOfFile: list, encoding: .utf8)) ?? ""
    return [child.processID] + children.split(separator: " ").compactMap { Int32($0) }
}
