/// Addresses of databases as providers hand them out.
enum PostgresURL {
    /// Parameters of Prisma, which libpq refuses. They are about Prisma's own tables and pool. Those
    /// about TLS are not among them: ignoring one would weaken it.
    private static let foreign: Set<Substring> = [
        "schema", "pgbouncer", "connection_limit", "pool_timeout", "socket_timeout",
        "statement_cache_size",
    ]

    /// The address for libpq, and whether it says that a pooler stands before the server.
    static func read(_ url: String) throws(PostgresError) -> (url: String, isPooled: Bool) {
        guard let scheme = url.firstRange(of: "://") else { return (url, false) }
        // As for libpq, a password ends at the first @, and may contain a question mark.
        let rest = url[scheme.upperBound...]
        let hosts = rest.prefix { $0 != "/" }.firstIndex(of: "@") ?? rest.startIndex
        // The rest of such a password would be taken for a host or a database, and shown in errors.
        guard !url[hosts...].dropFirst().prefix(while: { $0 != "?" }).contains("@") else {
            throw .misuse(
                "in the address of a database, write a password's @ as %40 and its / as %2F")
        }
        guard let mark = url[hosts...].firstIndex(of: "?") else { return (url, false) }
        let parameters = url[mark...].dropFirst().split(separator: "&")
        let kept = parameters.filter { !foreign.contains($0.prefix { $0 != "=" }) }
        let query = kept.isEmpty ? "" : "?\(kept.joined(separator: "&"))"
        return (url[..<mark] + query, parameters.contains("pgbouncer=true"))
    }
}
