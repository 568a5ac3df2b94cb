internal import Foundation

/// The parts of a Redis address. `URLComponents` alone reads no list of hosts.
struct RedisURL {
    enum Kind: String { case single = "", sentinel, cluster }

    let kind: Kind
    let isSecure: Bool
    let endpoints: [RedisEndpoint]
    let user: String?
    let password: String?
    /// The name of the primary, for sentinels.
    let name: String
    let database: Int
    private let query: [URLQueryItem]

    init(_ text: String) throws(RedisConfigurationError) {
        guard let mark = text.firstRange(of: "://") else { throw Kind.single.malformed }
        let scheme = text[..<mark.lowerBound].split(maxSplits: 1) { "+-".contains($0) }
        guard let base = scheme.first, base == "redis" || base == "rediss",
            let kind = Kind(rawValue: scheme.dropFirst().joined())
        else { throw Kind.single.malformed }
        let authority = text[mark.upperBound...].prefix { !"/?#".contains($0) }
        // The rest of such a password would be taken for a host or a path, and shown in errors.
        let tail = text[authority.endIndex...]
        let values = tail.firstRange(of: /[?&](ca|sentinel_\w+)=/)?.lowerBound ?? tail.endIndex
        guard !tail[..<values].contains("@") else {
            throw RedisConfigurationError(
                "in a Redis address, write a password's / as %2F, its ? as %3F and its # as %23")
        }
        let login = authority.lastIndex(of: "@").map { authority[...$0] } ?? authority.prefix(0)
        let urls = authority[login.endIndex...]
            .split(separator: ",", omittingEmptySubsequences: false)
            .map { URLComponents(string: "redis://\(login)\($0)\(text[authority.endIndex...])") }
        endpoints = urls.compactMap { url in
            let port = url?.port ?? (kind == .sentinel ? 26379 : 6379)
            guard let host = url?.host, !host.isEmpty, (1...65_535).contains(port) else {
                return nil
            }
            return RedisEndpoint(host: host.trimmingCharacters(in: ["[", "]"]), port: port)
        }
        guard let url = urls[0], endpoints.count == urls.count else { throw kind.malformed }
        guard kind != .single || endpoints.count == 1 else {
            throw RedisConfigurationError(
                "an address with several hosts begins with redis+sentinel:// or redis+cluster://")
        }
        self.kind = kind
        isSecure = base == "rediss"
        user = url.user.flatMap { $0.isEmpty ? nil : $0 }
        password = url.password
        query = url.queryItems ?? []
        (name, database) = try Self.path(of: url, kind)
        let known = ["ca"] + (kind == .sentinel ? ["sentinel_username", "sentinel_password"] : [])
        if kind != .single, !query.allSatisfy({ known.contains($0.name) }) {
            throw RedisConfigurationError(
                "the parameters of this Redis address are \(known.joined(separator: ", "))")
        }
    }

    subscript(parameter: String) -> String? { query.first { $0.name == parameter }?.value }

    private static func path(of url: URLComponents, _ kind: Kind) throws(RedisConfigurationError)
        -> (name: String, database: Int)
    {
        var path = url.path.drop { $0 == "/" }
        var name = url.fragment ?? ""
        if kind == .sentinel, name.isEmpty {
            name = String(path.prefix { $0 != "/" })
            path = path.dropFirst(name.count + 1)
            if name.isEmpty { throw kind.malformed }
        }
        guard let database = path.isEmpty ? 0 : Int(path), database >= 0 else {
            throw RedisConfigurationError(
                "the path of a Redis address is the number of a database, not “\(path)”")
        }
        guard kind != .cluster || database == 0 else {
            throw RedisConfigurationError("a Redis cluster has only the database 0")
        }
        return (name, database)
    }
}

extension RedisURL.Kind {
    fileprivate var malformed: RedisConfigurationError {
        let example =
            switch self {
            case .single: "redis://user:password@host:6379/0 (or rediss:// for TLS)"
            case .sentinel: "redis+sentinel://user:password@host:26379,host:26379/name-of-primary"
            case .cluster: "redis+cluster://user:password@host:6379,host:6379"
            }
        return RedisConfigurationError("a Redis address looks like \(example)")
    }
}
