/// One entry of a stream: its id (`milliseconds-sequence`) and its fields in order.
package struct StreamEntry: Sendable {
    package let id: String
    package let fields: [(name: String, value: [UInt8])]

    package init(id: String, fields: [(name: String, value: [UInt8])]) {
        self.id = id
        self.fields = fields
    }

    package subscript(name: String) -> [UInt8]? {
        fields.first { $0.name == name }?.value
    }

    /// Bytes of all names and values.
    var byteCount: Int { fields.reduce(0) { $0 + $1.name.utf8.count + $1.value.count } }

    /// Compares ids by their numbers: as text, `10-0` would come before `9-0`.
    static func isEarlier(_ id: String, than other: String) -> Bool {
        let (parts, others) = (id.split(separator: "-"), other.split(separator: "-"))
        return parts.compactMap { UInt64($0) }.lexicographicallyPrecedes(
            others.compactMap { UInt64($0) })
    }

    /// The lowest id that can follow `id`.
    static func successor(of id: String) -> String {
        let parts = id.split(separator: "-")
        guard parts.count == 2, let sequence = UInt64(parts[1]) else { return id }
        return "\(parts[0])-\(sequence &+ 1)"
    }

    /// The highest id that can precede `id`, if any can.
    static func predecessor(of id: String) -> String? {
        let parts = id.split(separator: "-").compactMap { UInt64($0) }
        guard parts.count == 2, parts != [0, 0] else { return nil }
        return "\(parts[1] == 0 ? parts[0] - 1 : parts[0])-\(parts[1] &- 1)"
    }

    /// A field's value if it is valid UTF-8.
    package func text(_ name: String) -> String? {
        self[name].flatMap { String(validating: $0, as: UTF8.self) }
    }
}

extension RedisCommand {
    /// Adds an entry, whose id the server chooses. `maxLength` is about how many entries the stream
    /// keeps; nil leaves it to the caller to remove old ones.
    package static func xadd(
        _ stream: String, _ fields: [(String, RedisArgument)], maxLength: Int? = nil
    ) -> RedisCommand {
        var arguments: [RedisArgument] = []
        arguments.reserveCapacity(5 + 2 * fields.count)
        arguments.append(.string(stream))
        if let maxLength { arguments += ["MAXLEN", "~", .int(Int64(maxLength))] }
        arguments.append("*")
        for (name, value) in fields {
            arguments.append(.string(name))
            arguments.append(value)
        }
        return RedisCommand("XADD", arguments: arguments)
    }
}

/// The entries in a reply. An entry that was removed while it was pending comes as an id without
/// fields.
struct StreamReply {
    var entries: [StreamEntry] = []
    var trimmed: [String] = []
    /// The last id in the reply, removed or not.
    var lastID: String?

    /// Reads a list of `[id, fields or nil]`.
    init(_ list: RedisValue?) {
        for each in list?.array ?? [] {
            guard let pair = each.array, pair.count == 2, let id = pair[0].string else { continue }
            lastID = id
            if let flat = pair[1].array {
                entries.append(StreamEntry(id: id, fields: Self.pairs(flat)))
            } else {
                trimmed.append(id)
            }
        }
    }

    /// Reads the reply to XREAD or XREADGROUP of one stream: `[[key, list]]`, or nil when nothing
    /// came.
    init(ofRead reply: RedisValue) {
        self.init(reply.array?.first?.array?.last)
    }

    private static func pairs(_ flat: [RedisValue]) -> [(name: String, value: [UInt8])] {
        stride(from: 0, to: flat.count - 1, by: 2).map { index in
            (flat[index].string ?? "", flat[index + 1].bytes ?? [])
        }
    }
}
