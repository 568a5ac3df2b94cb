internal import Postgres

/// Names a server's data from one restore to the next, and says which earlier data it continues.
/// A restore finds the records of access that belong to a backup by it.
package struct Lineage: Codable, Equatable, Sendable {
    /// Hexadecimal digits.
    package let id: String
    /// The lineages that this one continues, and since when, in milliseconds since 1970.
    package let ancestors: [String: UInt64]

    package init(id: String, ancestors: [String: UInt64] = [:]) {
        self.id = id
        self.ancestors = ancestors
    }

    package var begunMilliseconds: UInt64 { ancestors.values.max() ?? 0 }

    /// Whether it is that lineage, or continues it.
    package func includes(_ other: String) -> Bool { id == other || ancestors[other] != nil }

    /// Reads such as `9f3c 51ab:1797562800000`: the id, then each ancestor with its time.
    init?(text: String) {
        let words = text.split(separator: " ")
        guard let id = words.first, id.allSatisfy(\.isHexDigit) else { return nil }
        var ancestors: [String: UInt64] = [:]
        for word in words.dropFirst() {
            let parts = word.split(separator: ":")
            guard parts.count == 2, let time = UInt64(parts[1]) else { return nil }
            ancestors[String(parts[0])] = time
        }
        self.init(id: String(id), ancestors: ancestors)
    }

    /// Ids may come from files, so they are checked before they become SQL.
    func text() throws(PostgresError) -> String {
        guard ([id] + ancestors.keys).joined().allSatisfy(\.isHexDigit) else {
            throw .misuse("a lineage's id has only hexadecimal digits")
        }
        return ([id] + ancestors.map { "\($0.key):\($0.value)" }.sorted()).joined(separator: " ")
    }
}
