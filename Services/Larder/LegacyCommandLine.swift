import ArgumentParser
import ReplicaStore

/// `--password` of version 0.1.0, for `register` and `login`.
struct LegacyPasswordOption: ParsableArguments {
    @Option(help: ArgumentHelp("The password. Prefer LARDER_PASSWORD.", visibility: .hidden))
    var password: String?

    func warn() {
        guard password != nil else { return }
        Terminal.err(
            """
            larder: warning: everybody on this machine can see --password in the list of \
            processes. Type the password when asked, or give it in LARDER_PASSWORD or on \
            standard input.
            """)
    }
}

/// The last column of `larder shards list` in version 0.1.0. Anti-entropy needs no hints, so none
/// is ever pending.
enum LegacyHintsColumn {
    static func appended(to table: [[String]]) -> [[String]] {
        table.enumerated().map { index, row in row + [index == 0 ? "HINTS" : "0"] }
    }
}
