internal import Synchronization

/// The version of the running program.
package enum Release {
    package static let version = "0.7.0-dev"

    /// What `--version` prints: `0.3.0 (1a2b3c4)`.
    package static var description: String {
        "\(version) (\(commit.withLock { $0 } ?? "unknown commit"))"
    }

    /// Called by `Launch` before arguments are parsed. A constant in this module would make every
    /// commit recompile all services.
    package static func identify(commit built: String?) { commit.withLock { $0 = built } }

    private static let commit = Mutex<String?>(nil)
}
