/// A named statement. Each connection prepares it at its first use, and afterwards sends only its
/// name.
///
/// A name must always stand for the same SQL text and the same parameter types; both are checked.
package struct Statement: Sendable, Hashable {
    package let name: String
    package let sql: String

    package init(_ name: String, _ sql: String) {
        self.name = name
        self.sql = sql
    }

    /// For SQL that is made as the program runs. It is sent and planned at each use.
    package init(unnamed sql: String) { self.init("", sql) }
}

/// The statements that are prepared on one connection.
///
/// Names on the server are never reused, so a preparation that failed, or that the server has
/// forgotten, cannot be mistaken for another. A parameter that was NULL when its statement was
/// prepared has no type yet. When it first has a value, the statement is prepared again with that
/// type.
struct PreparedStatements {
    static let countMax = 1_000

    enum Resolution: Equatable {
        case prepared(String)
        case prepare(String, types: [UInt32])
        /// Sent as text each time, as a pooler needs it.
        case unnamed
    }

    private struct Prepared {
        let sql: String
        let types: [UInt32]
        let serverName: String
        var confirmed = false
    }

    private var byName: [String: Prepared] = [:]
    private var unconfirmed: [String] = []
    private var serial = 0

    /// Returns the name to execute, and whether to prepare it first. A preparation counts as soon
    /// as it is sent, so later steps of the same pipeline can use it.
    mutating func resolve(
        _ statement: Statement, _ parameters: [PostgresParameter]
    ) throws(PostgresError) -> Resolution {
        guard let known = byName[statement.name] else {
            return try add(statement, types: parameters.map(\.typeID))
        }
        guard known.sql == statement.sql else {
            throw .misuse("two statements are named \(statement.name); give each its own name")
        }
        if known.types.elementsEqual(parameters.lazy.map(\.typeID)) {
            return .prepared(known.serverName)
        }
        let types = parameters.map(\.typeID)
        guard let merged = merge(known.types, types) else {
            throw .misuse(
                "statement \(statement.name) was first used with other types of parameters")
        }
        return merged == known.types
            ? .prepared(known.serverName) : try add(statement, types: merged)
    }

    mutating func confirm(serverName: String) {
        guard let name = unconfirmed.first(where: { byName[$0]?.serverName == serverName }) else {
            return
        }
        byName[name]?.confirmed = true
    }

    /// Call after each pipeline. Preparations that did not succeed are repeated next time.
    mutating func forgetUnconfirmed() {
        for name in unconfirmed where byName[name]?.confirmed == false { byName[name] = nil }
        unconfirmed.removeAll(keepingCapacity: true)
    }

    /// Call for a new connection, and when the server has forgotten its prepared statements.
    mutating func forgetAll() {
        byName.removeAll(keepingCapacity: true)
        unconfirmed.removeAll(keepingCapacity: true)
    }

    private mutating func add(_ statement: Statement, types: [UInt32]) throws(PostgresError)
        -> Resolution
    {
        guard byName.count < Self.countMax || byName[statement.name] != nil else {
            throw .misuse(
                "more than \(Self.countMax) named statements; names must not be made up as the program runs"
            )
        }
        serial += 1
        let serverName = "\(statement.name).\(serial)"
        byName[statement.name] = Prepared(sql: statement.sql, types: types, serverName: serverName)
        unconfirmed.append(statement.name)
        return .prepare(serverName, types: types)
    }

    /// Combines two lists of types, where an unspecified type takes the other's. Nil if they
    /// contradict each other.
    private func merge(_ known: [UInt32], _ new: [UInt32]) -> [UInt32]? {
        guard known.count == new.count else { return nil }
        var merged = known
        for (index, type) in new.enumerated()
        where type != TypeID.unspecified && type != known[index] {
            guard known[index] == TypeID.unspecified else { return nil }
            merged[index] = type
        }
        return merged
    }
}
