package enum JSONFailure: Error, Sendable {
    /// The text ends within the value.
    case cutOff
    case malformed(line: Int)
    /// Beyond `depthMax` or `valuesMax`.
    case tooComplex
}

extension JSON {
    package static let depthMax = 32
    package static let valuesMax = 4_000_000

    /// Reads one value (RFC 8259).
    package init(parsing text: Text) throws(JSONFailure) {
        var parser = JSONParser(whole: text, rest: text.bytes)
        self = try parser.value(depth: 0)
        guard parser.peek() == nil else { throw parser.failure }
    }
}

private struct JSONParser {
    let whole: Text
    var rest: Bytes
    var count = 0

    var failure: JSONFailure {
        rest.isEmpty ? .cutOff : .malformed(line: (whole.dropLast(rest.count) + " ").lines.count)
    }

    mutating func peek() -> UInt8? {
        rest.advance(
            to: rest.firstIndex { $0 != 32 && $0 != 10 && $0 != 13 && $0 != 9 } ?? rest.endIndex)
        return rest.first
    }

    private mutating func take(_ sign: Unicode.Scalar) -> Bool {
        guard peek() == UInt8(ascii: sign) else { return false }
        _ = rest.popFirst()
        return true
    }

    mutating func value(depth: Int) throws(JSONFailure) -> JSON {
        count += 1
        guard depth <= JSON.depthMax, count <= JSON.valuesMax else { throw .tooComplex }
        if take("\"") { return .string(try string()) }
        if take("[") {
            var elements: [JSON] = []
            while !take("]") {
                guard elements.isEmpty || take(",") else { throw failure }
                elements.append(try value(depth: depth + 1))
            }
            return .array(elements)
        }
        guard take("{") else { return try word() }
        var members: [JSON.Member] = []
        while !take("}") {
            guard members.isEmpty || take(","), take("\"") else { throw failure }
            let key = try string()
            guard take(":") else { throw failure }
            members.append((key, try value(depth: depth + 1)))
        }
        return .object(members)
    }

    private mutating func word() throws(JSONFailure) -> JSON {
        let word = Text(bytes: rest.prefix { $0 > 32 && $0 != 0x2C && $0 != 0x5D && $0 != 0x7D })
        rest = rest.dropFirst(word.count)
        let isNumber =
            word.last?.digit != nil
            && word.bytes.allSatisfy { 0x2B...0x39 ~= $0 && $0 != 0x2F || $0 | 0x20 == 0x65 }
        if isNumber { return .number(word) }
        switch word {
        case "true": return .bool(true)
        case "false": return .bool(false)
        case "null": return .null
        default: throw failure
        }
    }

    private mutating func string() throws(JSONFailure) -> Text {
        var escaped: Text?
        while true {
            let plain = Text(bytes: rest.prefix { $0 != 0x22 && $0 != 0x5C && $0 != 10 })
            rest = rest.dropFirst(plain.count)
            guard rest.first != 10, let end = rest.popFirst() else { throw failure }
            if end == 0x22 { return escaped.map { $0 + plain } ?? plain }
            if escaped == nil { escaped = Text() }
            escaped? += plain
            let scalar = try escape()
            escaped?.append(scalar)
        }
    }

    private mutating func escape() throws(JSONFailure) -> Unicode.Scalar {
        switch rest.popFirst().map(Unicode.Scalar.init) {
        case "n": return "\n"
        case "r": return "\r"
        case "t": return "\t"
        case "b": return "\u{8}"
        case "f": return "\u{C}"
        case "\"": return "\""
        case "/": return "/"
        case "\\": return "\\"
        case "u":
            let high = try codeUnit()
            guard 0xD800..<0xDC00 ~= high, rest.starts(with: [0x5C, 0x75]),
                let low = Text(bytes: rest.dropFirst(2).prefix(4)).hexadecimal,
                0xDC00..<0xE000 ~= low
            else { return Unicode.Scalar(high) ?? "\u{FFFD}" }
            rest = rest.dropFirst(6)
            return Unicode.Scalar(0x10000 + (high & 0x3FF) << 10 + low & 0x3FF) ?? "\u{FFFD}"
        default: throw failure
        }
    }

    private mutating func codeUnit() throws(JSONFailure) -> UInt32 {
        guard rest.count >= 4 else { throw .cutOff }
        guard let unit = Text(bytes: rest.prefix(4)).hexadecimal else { throw failure }
        rest = rest.dropFirst(4)
        return unit
    }
}

extension Text {
    /// The number, if the text is 1 to 8 hexadecimal digits.
    package var hexadecimal: UInt32? {
        guard 1...8 ~= count else { return nil }
        var number: UInt32 = 0
        for byte in bytes {
            guard 0x30...0x39 ~= byte || 0x61...0x66 ~= byte | 0x20 else { return nil }
            number = number << 4 | UInt32(byte & 0xF + (byte > 0x39 ? 9 : 0))
        }
        return number
    }
}
