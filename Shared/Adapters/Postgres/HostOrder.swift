import Synchronization

/// The hosts of an address that names several, and which to try first. libpq passes over a host that
/// refuses. It leaves one that is silent to us, because we connect without blocking.
struct HostOrder: Sendable {
    /// By the hosts. Shared by all connections, so that only the first one waits for a silent host.
    private static let firsts = Mutex<[[String]: Int]>([:])

    private let lists: [(keyword: String, values: [String])]

    init(_ settings: [String: String]) {
        lists = ["host", "hostaddr", "port"].compactMap { keyword in
            let values = settings[keyword]?.split(separator: ",", omittingEmptySubsequences: false)
            return values.flatMap { $0.count > 1 ? (keyword, $0.map(String.init)) : nil }
        }
    }

    var count: Int { lists.first?.values.count ?? 1 }

    var first: Int { Self.firsts.withLock { $0[key] ?? 0 } }

    func passOver(_ silent: Int) { Self.firsts.withLock { $0[key] = (silent + 1) % count } }

    /// Keywords and values for libpq, with this host first.
    func parameters(from first: Int) -> [(keyword: String, value: String)] {
        lists.map { ($0, ($1.dropFirst(first) + $1.prefix(first)).joined(separator: ",")) }
    }

    private var key: [String] { lists.flatMap(\.values) }
}
