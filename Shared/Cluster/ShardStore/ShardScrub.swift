internal import ListCRDT
package import Postgres

/// Reads all rows and indexes of a shard in small steps. Postgres verifies the checksum of each page
/// that it takes from the disk. For servers without checksums, small values are also decoded.
package struct ShardScrub: Sendable {
    package struct Damage: Sendable {
        package let reason: String
        fileprivate let step: Step?
    }

    fileprivate struct Step: Sendable {
        let table: String
        let statement: Statement
        var parameters: [PostgresParameter] = []
        var decode: Decode?
    }

    fileprivate typealias Decode = @Sendable ([UInt8]) throws -> Void
    private struct Found: Error { let damage: Damage }

    private static let stepPages: Int64 = 16
    private static let stepIndexRows = 10_000
    private static let encodedColumns: [String: (name: String, decode: Decode)] = [
        "document": ("context", { _ = try Context(decoding: $0) }),
        "entry": ("state", { _ = try Entry(decoding: $0) }),
        "operation": ("delta", { _ = try EntryDelta(decoding: $0) }),
    ]
    private static let tables = Statement(
        "scrub_tables",
        """
        SELECT quote_ident(relname), coalesce(pg_relation_size(oid), 0) / current_setting('block_size')::bigint
        FROM pg_class WHERE relnamespace = to_regnamespace(current_schema()) AND relkind = 'r' ORDER BY 1
        """)
    /// The first column of each index of a table, its type, the index's id, and which rows it has.
    private static let indexes = Statement(
        "scrub_indexes",
        """
        SELECT pg_get_indexdef(indexrelid, 1, true), format_type(atttypid, atttypmod), indexrelid::text,
            coalesce(pg_get_expr(indpred, indrelid), 'true')
        FROM pg_index JOIN pg_attribute ON attrelid = indexrelid AND attnum = 1
        WHERE indrelid = to_regclass($1::text) ORDER BY 1
        """)

    private let connection: PostgresConnection
    private let slowdown: Int

    package static func configuration(_ schema: ShardSchema, server url: String)
        throws(PostgresError) -> PostgresConfiguration
    {
        var configuration = try schema.configuration(server: url)
        configuration.applicationName = "larder-scrub"
        configuration.statementTimeout = .seconds(300)
        configuration.reconnectTimeout = .zero
        configuration.settings.append(("enable_sort", "off"))
        return configuration
    }

    /// - Parameter slowdown: after each step it rests so many times as long as the step took.
    package init(_ connection: PostgresConnection, slowdown: Int = 0) {
        (self.connection, self.slowdown) = (connection, slowdown)
    }

    /// Returns the first damage. Throws if the shard cannot be read for another reason.
    package func run() async throws -> Damage? {
        try await finding {
            for row in try await connection.query(Self.tables).rows {
                let table = try row[0].text()
                try await readRows(of: table, pages: try row[1].int())
                for index in try await connection.query(Self.indexes, .text(table)).rows {
                    try await readIndex(index, of: table)
                }
            }
        }
    }

    /// Repeats the step that has found a damage.
    package func confirm(_ damage: Damage) async throws -> Damage? {
        guard let step = damage.step else { return try await run() }
        do { return try await finding { try await take(step) } } catch PostgresError.server(
            "42P01", _)
        {
            return nil  // The table is gone.
        }
    }

    private func finding(_ body: () async throws -> Void) async throws -> Damage? {
        do {
            try await body()
            return nil
        } catch let found as Found {
            return found.damage
        } catch let error as PostgresError where error.isDamage {
            return Damage(reason: "\(error)", step: nil)
        }
    }

    /// `record_send` also reads the values that are stored outside the table, such as photos.
    private func readRows(of table: String, pages: Int64) async throws {
        let column = Self.encodedColumns[table]
        let value = column.map {
            "CASE WHEN length(\($0.name)) BETWEEN 1 AND 2000 THEN \($0.name) END"
        }
        let statement = Statement(
            "scrub_\(table)",
            """
            SELECT \(value ?? "NULL::bytea"), length(record_send(whole)) FROM \(table) AS whole
            WHERE ctid >= $1::text::tid AND ctid < $2::text::tid
            """)
        for page in stride(from: 0, to: max(1, pages), by: Int(Self.stepPages)) {
            let range: [PostgresParameter] = [page, page + Self.stepPages].map {
                .text("(\($0),0)")
            }
            try await take(
                Step(table: table, statement: statement, parameters: range, decode: column?.decode))
        }
    }

    /// A step ends with all rows of its last value, since the next begins behind that value.
    private func readIndex(_ index: PostgresRow, of table: String) async throws {
        let (column, type, id) = try (index[0].text(), index[1].text(), index[2].text())
        let isIndexed = try index[3].text()
        var last: String?
        repeat {
            let sql = """
                SELECT last::text, (SELECT count(*) FROM \(table) WHERE \(column) = last) FROM (
                    SELECT \(column) AS last FROM \(table)
                    WHERE \(isIndexed) \(last == nil ? "" : "AND \(column) > $1::text::\(type)")
                    ORDER BY 1 OFFSET \(Self.stepIndexRows) LIMIT 1) AS step
                """
            let step = Step(
                table: table,
                statement: Statement("scrub_\(id)_\(last == nil ? "first" : "next")", sql),
                parameters: last.map { [.text($0)] } ?? [])
            last = try await take(step).rows.first?[0].text()
        } while last != nil
    }

    @discardableResult
    private func take(_ step: Step) async throws -> PostgresResult {
        let found = { (reason: String) in
            Found(damage: Damage(reason: "table \(step.table): \(reason)", step: step))
        }
        let began = ContinuousClock.now
        let result: PostgresResult
        do { result = try await connection.pipeline([(step.statement, step.parameters)])[0] } catch
        {
            if error.isDamage { throw found("\(error)") }
            throw error
        }
        if let decode = step.decode {
            for row in result.rows where !row[0].isNull {
                do { try decode(try row[0].bytes()) } catch {
                    throw found("a row cannot be decoded")
                }
            }
        }
        if slowdown > 0 { try await Task.sleep(for: began.duration(to: .now) * slowdown) }
        return result
    }
}
