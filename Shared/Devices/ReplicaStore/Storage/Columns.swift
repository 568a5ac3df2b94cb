internal import Foundation
internal import GRDB
internal import ListCRDT

// How values of ListCRDT are stored in SQLite: identifiers and contexts as blobs, unsigned 64-bit
// numbers as signed integers with the same bits.

extension Identifier {
    var blob: Data { Data(bytes) }
}

extension Context {
    var blob: Data { Data(encoded()) }
}

extension [UInt8] {
    var blob: Data { Data(self) }
}

extension UInt64 {
    var column: Int64 { Int64(bitPattern: self) }
}

extension Row {
    func number(_ column: String) throws -> UInt64 {
        UInt64(bitPattern: try decode(Int64.self, forColumn: column))
    }

    func bytes(_ column: String) throws -> [UInt8] {
        [UInt8](try decode(Data.self, forColumn: column))
    }

    func identifier(_ column: String) throws -> Identifier {
        guard let identifier = Identifier(bytes: try bytes(column)) else {
            throw DecodingFailure.malformed(.shape)
        }
        return identifier
    }

    func replica(_ column: String) throws -> ReplicaID { ReplicaID(rawValue: try number(column)) }

    func context(_ column: String) throws -> Context { try Context(decoding: try bytes(column)) }
}

extension Database {
    func run(_ sql: String, _ arguments: StatementArguments = []) throws {
        try cachedStatement(sql: sql).execute(arguments: arguments)
    }

    func row(_ sql: String, _ arguments: StatementArguments = []) throws -> Row? {
        try Row.fetchOne(cachedStatement(sql: sql), arguments: arguments)
    }

    /// Much faster than a row of one column.
    func value<Value: DatabaseValueConvertible & StatementColumnConvertible>(
        _ type: Value.Type, _ sql: String, _ arguments: StatementArguments = []
    ) throws -> Value? {
        try Value.fetchOne(cachedStatement(sql: sql), arguments: arguments)
    }

    /// Much faster than mapping the rows, which are copies.
    func rows<Found>(_ sql: String, _ arguments: StatementArguments, as read: (Row) throws -> Found)
        throws -> [Found]
    {
        let cursor = try Row.fetchCursor(cachedStatement(sql: sql), arguments: arguments)
        var found: [Found] = []
        while let row = try cursor.next() { found.append(try read(row)) }
        return found
    }

    func rows(_ sql: String, _ arguments: StatementArguments = []) throws -> [Row] {
        try Row.fetchAll(cachedStatement(sql: sql), arguments: arguments)
    }
}
