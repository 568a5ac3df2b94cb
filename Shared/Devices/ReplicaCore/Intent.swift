package import ListCRDT

/// What an operation was meant to do to its entry. This is enough to do it again under another dot.
package enum Intent: Hashable, Sendable {
    case change([FieldChange])
    /// Deletes the entry. An item of a list leaves by `FieldChange.removal` instead.
    case remove
    /// Deletes the entry as it was earlier. What has reached it since stays.
    case removeAsOf(Entry)

    package var removes: Bool {
        guard case .change(let changes) = self else { return true }
        return changes.contains { $0.removesItem }
    }

    package var adopts: Bool {
        guard case .change(let changes) = self else { return false }
        for case .adopt in changes { return true }
        return false
    }

    package func encoded() -> [UInt8] {
        var writer = ByteWriter()
        switch self {
        case .change(let changes):
            writer.varint(UInt64(changes.count))
            for change in changes { change.write(to: &writer) }
        case .remove: break
        case .removeAsOf(let earlier):
            writer.varint(0)
            writer.raw(earlier.encoded())
        }
        return writer.bytes
    }

    package init(decoding bytes: [UInt8]) throws(DecodingFailure) {
        guard !bytes.isEmpty else {
            self = .remove
            return
        }
        if bytes[0] == 0, bytes.count > 1 {
            self = .removeAsOf(try Entry(decoding: Array(bytes.dropFirst())))
            return
        }
        var reader = ByteReader(bytes)
        var changes: [FieldChange] = []
        for _ in 0..<(try reader.varint()) { changes.append(try FieldChange(from: &reader)) }
        try reader.finish()
        self = .change(changes)
    }
}

extension FieldChange {
    fileprivate func write(to writer: inout ByteWriter) {
        switch self {
        case .set(let field, let value):
            writer.byte(0)
            writer.varint(UInt64(field.rawValue))
            value.write(to: &writer)
        case .setTarget(let field, let target):
            writer.byte(1)
            writer.varint(UInt64(field.rawValue))
            writer.signed(target)
        case .add(let field, let amount):
            writer.byte(2)
            writer.varint(UInt64(field.rawValue))
            writer.signed(amount)
        case .moveTarget(let target):
            writer.byte(3)
            writer.varint(UInt64(Field.quantity.rawValue))
            writer.signed(target)
        case .settle(let amount):
            writer.byte(5)
            writer.varint(UInt64(Field.quantity.rawValue))
            writer.signed(amount)
        case .adopt(let adopted):
            writer.byte(4)
            writer.varint(UInt64(Field.adopted.rawValue))
            let versions = adopted.indices.map {
                Version(dot: Dot(ReplicaID(rawValue: 1), UInt64($0 + 1)), fields: adopted[$0])
            }
            writer.bytes(Entry(versions: versions).encoded())
            writer.varint(0)
        case .countsNoEdit:
            writer.byte(6)
            writer.varint(UInt64(Field.edits.rawValue))
        }
    }

    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        let tag = try reader.byte()
        guard let number = UInt16(exactly: try reader.varint()) else { throw .malformed(.number) }
        let field = Field(rawValue: number)
        switch tag {
        case 0: self = .set(field, try Value(from: &reader))
        case 1: self = .setTarget(field, try reader.signed())
        case 2: self = .add(field, try reader.signed())
        case 3: self = .moveTarget(try reader.signed())
        case 4:
            // The app passes an entry as it is stored, and then the values that are to be different.
            let entry = try Entry(decoding: try reader.bytes())
            var values: [(Field, Value)] = []
            for _ in 0..<(try reader.varint()) {
                values.append(
                    (Field(rawValue: UInt16(try reader.byte())), try Value(from: &reader)))
            }
            self.init(adopting: entry, but: values)
        case 5: self = .settle(try reader.signed())
        case 6: self = .countsNoEdit
        default: throw .malformed(.tag)
        }
    }
}

extension Value {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .null: writer.byte(0)
        case .bool(let truth): writer.byte(truth ? 2 : 1)
        case .int(let number):
            writer.byte(3)
            writer.signed(number)
        case .string(let text):
            writer.byte(4)
            writer.string(text)
        case .bytes(let bytes):
            writer.byte(5)
            writer.bytes(bytes)
        }
    }

    fileprivate init(from reader: inout ByteReader) throws(DecodingFailure) {
        switch try reader.byte() {
        case 0: self = .null
        case 1: self = .bool(false)
        case 2: self = .bool(true)
        case 3: self = .int(try reader.signed())
        case 4: self = .string(try reader.string())
        case 5: self = .bytes(try reader.bytes())
        default: throw .malformed(.tag)
        }
    }
}
