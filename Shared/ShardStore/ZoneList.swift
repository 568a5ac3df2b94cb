package import Ring

/// The Postgres servers that hold the shards, and the zones that they are in. What is in one zone
/// fails together, so each server is a zone of its own.
///
/// There are always three zones at least, since each document has three copies. Fewer servers share
/// them: a single one has all three. If a zone gets a server of its own later, its shards are
/// filled from their other copies.
package struct ZoneList: Hashable, Sendable, CustomStringConvertible {
    package static let expected = "zone=url,zone=url,… or url,url,…, with different zones"

    private static let zonesMin = 3

    private let servers: [(zone: Zone, url: String)]

    package init(single url: String) {
        servers = Self.filled(Zone("z1").map { [($0, url)] } ?? [])
    }

    /// Parses a comma-separated list. A server without a name is named after its position: z1, z2,
    /// …
    package init?(argument: String) {
        var servers: [(zone: Zone, url: String)] = []
        for (index, item) in Self.items(in: argument).enumerated() {
            let cut = item.firstIndex(of: "=").flatMap { item[..<$0].contains("/") ? nil : $0 }
            let name = cut.map { String(item[..<$0]) } ?? "z\(index + 1)"
            let url = cut.map { item[item.index(after: $0)...] } ?? item
            guard let zone = Zone(name), !servers.contains(where: { $0.zone == zone }),
                url.hasPrefix("postgres")
            else { return nil }
            servers.append((zone, String(url)))
        }
        guard !servers.isEmpty else { return nil }
        self.servers = Self.filled(servers)
    }

    /// A URL may have commas itself, between hosts or in its password. So a comma separates servers
    /// only where another URL begins.
    private static func items(in list: String) -> [Substring] {
        list.split(separator: /,+(?:$|(?=[^=\/@?:,]*=?[^=\/@?:,]+:\/\/))/)
    }

    /// Adds the zones that are missing, named after the first numbers that are free.
    private static func filled(_ named: [(zone: Zone, url: String)]) -> [(zone: Zone, url: String)]
    {
        let names = Set(named.map(\.zone))
        let free = (named.count + 1...named.count + zonesMin).compactMap { Zone("z\($0)") }.filter {
            !names.contains($0)
        }
        let missing = zip(free.prefix(max(0, zonesMin - named.count)), 0...)
        return named + missing.map { ($0, named[$1 % named.count].url) }
    }

    /// Names only the zones, because the addresses may contain passwords.
    package var description: String { servers.map(\.zone.name).joined(separator: ",") }

    package var zones: [Zone] { servers.map(\.zone) }

    package func url(of zone: Zone) -> String? { servers.first { $0.zone == zone }?.url }

    /// Shards are dealt to the zones in turn: shard 1 to the first, shard 2 to the second, …
    package func zone(ofShard number: Int) -> Zone { servers[(number - 1) % servers.count].zone }

    package static func == (left: ZoneList, right: ZoneList) -> Bool {
        left.servers.elementsEqual(right.servers, by: ==)
    }

    package func hash(into hasher: inout Hasher) {
        for server in servers { hasher.combine(server.url) }
    }
}
