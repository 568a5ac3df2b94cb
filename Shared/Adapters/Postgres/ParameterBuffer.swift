/// The parameters of one statement in binary form, one after the other, with the tables of pointers
/// that libpq expects.
///
/// A connection keeps one buffer and refills it for each statement, so that sending soon needs no
/// further allocations.
struct ParameterBuffer {
    private static let bytesKept = 1 << 20
    /// The protocol counts parameters in 16 bits, and the server takes messages of up to 1 GiB.
    private static let parametersMax = 65_535
    private static let bytesMax = 1 << 30

    private var bytes: [UInt8] = []
    private var offsets: [Int?] = []
    private var lengths: [Int32] = []
    private var formats: [Int32] = []
    private var pointers: [UnsafePointer<CChar>?] = []

    /// Throws if the protocol cannot carry these parameters. Check every step before sending the
    /// first.
    static func check(_ parameters: [PostgresParameter]) throws(PostgresError) {
        guard parameters.count <= parametersMax else {
            throw .misuse(
                "\(parameters.count) parameters in one statement; the most is \(parametersMax): send arrays"
            )
        }
        guard parameters.reduce(0, { $0 + $1.byteCount }) <= bytesMax else {
            throw .misuse(
                "the parameters of one statement exceed \(bytesMax) bytes: send fewer rows")
        }
    }

    mutating func fill(_ parameters: [PostgresParameter]) {
        bytes.removeAll(keepingCapacity: bytes.capacity <= Self.bytesKept)
        // With this byte an empty value still has an address; libpq reads a null pointer as NULL.
        bytes.append(0)
        offsets.removeAll(keepingCapacity: true)
        lengths.removeAll(keepingCapacity: true)
        for parameter in parameters {
            let start = bytes.count
            encode(parameter)
            offsets.append(parameter.typeID == TypeID.unspecified ? nil : start)
            lengths.append(Int32(truncatingIfNeeded: bytes.count - start))
        }
    }

    /// Calls `body` with the tables that `PQsendQueryPrepared` takes, valid during the call.
    mutating func withTables<R>(
        _ body: (
            _ count: Int32, _ values: UnsafePointer<UnsafePointer<CChar>?>?,
            _ lengths: UnsafePointer<Int32>?,
            _ formats: UnsafePointer<Int32>?
        ) -> R
    ) -> R {
        while formats.count < offsets.count { formats.append(1) }
        return bytes.withUnsafeBytes { bytes in
            let start = bytes.bindMemory(to: CChar.self).baseAddress
            pointers.removeAll(keepingCapacity: true)
            for offset in offsets { pointers.append(offset.flatMap { start?.advanced(by: $0) }) }
            return body(Int32(offsets.count), pointers, lengths, formats)
        }
    }

    private mutating func encode(_ parameter: PostgresParameter) {
        switch parameter {
        case .null: break
        case .smallint(let value): append(value)
        case .int(let value): append(value)
        case .bool(let value): bytes.append(value ? 1 : 0)
        case .text(let value): append(value)
        case .bytes(let value): bytes.append(contentsOf: value)
        case .smallintArray(let values):
            encodeArray(of: TypeID.int2, values) { buffer, value in buffer.append(value) }
        case .intArray(let values):
            encodeArray(of: TypeID.int8, values) { buffer, value in buffer.append(value) }
        case .textArray(let values):
            encodeArray(of: TypeID.text, values) { buffer, value in buffer.append(value) }
        case .bytesArray(let values):
            encodeArray(of: TypeID.bytes, values) { buffer, value in
                buffer.bytes.append(contentsOf: value)
            }
        }
    }

    /// Writes the number of dimensions (0 if empty), whether there are NULLs, the elements' type,
    /// the size, the lower bound, and then each element after its length.
    private mutating func encodeArray<Element>(
        of type: UInt32, _ values: [Element], _ encode: (inout Self, Element) -> Void
    ) {
        append(Int32(values.isEmpty ? 0 : 1))
        append(Int32(0))
        append(type)
        guard !values.isEmpty else { return }
        append(Int32(truncatingIfNeeded: values.count))
        append(Int32(1))
        for value in values {
            let lengthAt = bytes.count
            append(Int32(0))
            encode(&self, value)
            let length = UInt32(truncatingIfNeeded: bytes.count - lengthAt - 4)
            for index in 0..<4 {
                bytes[lengthAt + index] = UInt8(truncatingIfNeeded: length >> (24 - 8 * index))
            }
        }
    }

    private mutating func append(_ value: some FixedWidthInteger) {
        withUnsafeBytes(of: value.bigEndian) { bytes.append(contentsOf: $0) }
    }

    private mutating func append(_ text: String) {
        bytes.append(contentsOf: text.utf8)
    }
}

extension PostgresParameter {
    /// An upper bound of the binary form's size.
    fileprivate var byteCount: Int {
        switch self {
        case .null, .smallint, .int, .bool: 8
        case .text(let value): value.utf8.count
        case .bytes(let value): value.count
        case .smallintArray(let values): 20 + 6 * values.count
        case .intArray(let values): 20 + 12 * values.count
        case .textArray(let values): values.reduce(20) { $0 + 4 + $1.utf8.count }
        case .bytesArray(let values): values.reduce(20) { $0 + 4 + $1.count }
        }
    }
}
