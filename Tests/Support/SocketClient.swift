internal import Foundation

/// A script that runs an official client of Socket.IO. `LARDER_TEST_PYTHON` names a Python that has
/// `python-socketio` and, within `nicegui`, the JavaScript client.
package struct SocketClient: Sendable {
    package static let python = ProcessInfo.processInfo.environment["LARDER_TEST_PYTHON"]
    private static let project = Checkout.root

    package let process: ChildProcess
    private let directory: TemporaryDirectory

    /// - Parameter script: its path in the project; Node runs what ends with `.cjs`.
    package init(_ script: String, _ arguments: String...) throws {
        guard let python = Self.python else { throw TestSupportError("no LARDER_TEST_PYTHON") }
        let file = Self.project.appending(path: script).path
        let command =
            script.hasSuffix(".py")
            ? [python, file]
            : [
                "/usr/bin/env", "SOCKET_IO_CLIENT=\(try Self.browserClient(of: python))", "node",
                "--experimental-websocket", "--no-warnings", file,
            ]
        directory = try TemporaryDirectory("socket-client")
        process = try ChildProcess(command + arguments, log: directory.file("log"))
    }

    /// What the script has printed so far.
    package var lines: [String] {
        let text = (try? String(contentsOf: directory.file("log"), encoding: .utf8)) ?? ""
        return text.split(separator: "\n").map(String.init)
    }

    /// The file of the JavaScript client within that Python's packages.
    private static func browserClient(of python: String) throws -> String {
        let library = URL(filePath: python).deletingLastPathComponent().deletingLastPathComponent()
            .appending(path: "lib")
        let version = try FileManager.default.contentsOfDirectory(atPath: library.path)
            .first { $0.hasPrefix("python") }
        return library.appending(
            path: "\(version ?? "")/site-packages/nicegui/static/socket.io.min.js"
        ).path
    }
}
