/// A JSON value. Objects keep the order of their members, and numbers stay as they were written.
package enum JSON: Sendable {
    package typealias Member = (Text, JSON)

    case null
    case bool(Bool)
    case number(Text)
    case string(Text)
    case array([JSON])
    case object([Member])

    @inline(never) package init(_ string: String?) {
        self = string.map { .string(Text($0)) } ?? .null
    }
    @inline(never) package init(number: Int64?) {
        self = number.map { .number(Text(number: $0)) } ?? .null
    }
    /// True, or else null.
    @inline(never) package init(flag: Bool) { self = flag ? .bool(true) : .null }

    /// An object of those members that are not null.
    @inline(never) package init(members: [Member]) {
        self = .object(members.filter { !$0.1.isNull })
    }

    /// Null if there is no such member.
    @inline(never) package subscript(key: Text) -> JSON {
        members?.first { $0.0 == key }?.1 ?? .null
    }

    package var isNull: Bool { if case .null = self { true } else { false } }
    package var isTrue: Bool { if case .bool(true) = self { true } else { false } }
    @inline(never) package var text: Text? {
        if case .string(let text) = self { text } else { nil }
    }
    /// Nil also if it is empty.
    @inline(never) package var string: String? { text?.nonEmpty?.string }
    @inline(never) package var integer: Int64? {
        if case .number(let text) = self { text.integer } else { nil }
    }
    @inline(never) package var elements: [JSON]? {
        if case .array(let all) = self { all } else { nil }
    }
    @inline(never) package var members: [Member]? {
        if case .object(let all) = self { all } else { nil }
    }

    @inline(never) package func written(indented: Bool = false) -> Text {
        var text = Text()
        write(to: &text, margin: indented ? "\n" : nil)
        return text
    }

    private func write(to text: inout Text, margin: Text?) {
        switch self {
        case .null: text += "null"
        case .bool(let truth): text += truth ? "true" : "false"
        case .number(let digits): text += digits
        case .string(let content): Self.quote(content, to: &text)
        case .array(let all): Self.write(all.map { (nil, $0) }, "[", "]", to: &text, margin)
        case .object(let all): Self.write(all.map { ($0.0, $0.1) }, "{", "}", to: &text, margin)
        }
    }

    private static func write(
        _ parts: [(key: Text?, value: JSON)], _ open: Unicode.Scalar, _ close: Unicode.Scalar,
        to text: inout Text, _ margin: Text?
    ) {
        let inner = margin.map { $0 + "  " }
        text.append(open)
        for (index, part) in parts.enumerated() {
            if index > 0 { text.append(",") }
            if let inner { text += inner }
            if let key = part.key {
                quote(key, to: &text)
                text.append(":")
                if inner != nil { text.append(" ") }
            }
            part.value.write(to: &text, margin: inner)
        }
        if let margin, !parts.isEmpty { text += margin }
        text.append(close)
    }

    private static func quote(_ content: Text, to text: inout Text) {
        var rest = content
        text.append("\"")
        while let scalar = rest.popFirst() {
            switch scalar.value {
            case 10: text += "\\n"
            case 0..<0x20:
                text += scalar.value < 0x10 ? "\\u000" : "\\u001"
                text.bytes.append(Text("0123456789abcdef").bytes[Int(scalar.value & 0xF)])
            case 0x22, 0x5C:
                text.append("\\")
                text.append(scalar)
            default: text.append(scalar)
            }
        }
        text.append("\"")
    }
}
