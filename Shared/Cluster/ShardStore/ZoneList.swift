package import Ring

/// The Postgres servers that hold the shards, and the zones that they are in. What is in one zone
/// fails together. A zone has one server, or several that share its shards.
///
/// There are always three zones at least, since each document has three copies. Fewer servers share
/// them: a single one has all three. If a zone gets a server of its own later, its shards are
/// filled from their other copies.
package struct ZoneList: Hashable, Sendable, CustomStringConvertible {
    package static let expected =
        "zone=url,zone=url,… or url,url,…, with different names; zone/name=url adds a server to a zone"

    private static let zonesMin = 3

    private typealias Server = (id: ServerID, url: String)

    private let all: [Server]

    package init(single url: String) { all = Self.filled(ServerID("z1").map { [($0, url)] } ?? []) }

    /// Parses a comma-separated list. A server without a name is named after its position among the
    /// zones: z1, z2, …
    package init?(argument: String) {
        var all: [Server] = []
        for item in Self.items(in: argument) {
            let cut = item.firstIndex(of: "=").flatMap { item[..<$0].contains("://") ? nil : $0 }
            let name = cut.map { String(item[..<$0]) } ?? "z\(all.count(where: \.id.isFirst) + 1)"
            let url = cut.map { item[item.index(after: $0)...] } ?? item
            guard let id = ServerID(name), !all.contains(where: { $0.id == id }),
                url.hasPrefix("postgres")
            else { return nil }
            all.append((id, String(url)))
        }
        guard !all.isEmpty else { return nil }
        self.all = Self.filled(all)
    }

    /// A URL may have commas itself, between hosts or in its password. So a comma separates servers
    /// only where another URL begins.
    private static func items(in list: String) -> [Substring] {
        list.split(separator: /,+(?:$|(?=[^=\/@?:,]*(?:\/[^=\/@?:,]*=|=?)[^=\/@?:,]+:\/\/))/)
    }

    /// Adds the zones that are missing, named after the first numbers that are free.
    private static func filled(_ named: [Server]) -> [Server] {
        var zones: Set<Zone> = []
        let firsts = (named.filter(\.id.isFirst) + named).filter {
            zones.insert($0.id.zone).inserted
        }
        let free = (firsts.count + 1...firsts.count + zonesMin).compactMap { Zone("z\($0)") }
            .filter { !zones.contains($0) }
        let missing = zip(free.prefix(max(0, zonesMin - firsts.count)), 0...)
        return named + missing.map { (ServerID($0), firsts[$1 % firsts.count].url) }
    }

    /// Names only the servers, because the addresses may contain passwords.
    package var description: String { servers.map(\.name).joined(separator: ",") }

    package var servers: [ServerID] { all.map(\.id) }

    package func url(of server: ServerID) -> String? { all.first { $0.id == server }?.url }

    /// Shards are dealt to the zones in turn: shard 1 to the first, shard 2 to the second, … The
    /// servers of a zone take turns likewise.
    package func server(ofShard number: Int) -> ServerID {
        var seen: Set<Zone> = []
        let zones = servers.map(\.zone).filter { seen.insert($0).inserted }
        let (turn, place) = (number - 1).quotientAndRemainder(dividingBy: zones.count)
        let ofZone = servers.filter { $0.zone == zones[place] }
        return ofZone[turn % ofZone.count]
    }

    package static func == (left: ZoneList, right: ZoneList) -> Bool {
        left.all.elementsEqual(right.all, by: ==)
    }

    package func hash(into hasher: inout Hasher) {
        for server in all { hasher.combine(server.url) }
    }
}
