/// UTF-8 text that is compared byte by byte. Its parts share its memory, so cutting is cheap.
package struct Text: Hashable, Sendable, ExpressibleByStringLiteral {
    package var bytes: Bytes

    package init(bytes: Bytes = Bytes()) { self.bytes = bytes }
    package init(stringLiteral literal: StaticString) { bytes = Bytes(literal) }

    @inline(never) package init(_ string: String) {
        var (content, copy) = (string, Bytes())
        content.withUTF8 { copy.append($0) }
        bytes = copy
    }

    @inline(never) package init(number: Int64) { self.init(String(number)) }

    /// Bytes that are not UTF-8 become replacement characters.
    @inline(never) package var string: String {
        bytes.withBuffer { String(decoding: $0, as: UTF8.self) }
    }
    package var isEmpty: Bool { bytes.isEmpty }
    @inline(never) package var nonEmpty: Text? { isEmpty ? nil : self }
    /// In bytes.
    package var count: Int { bytes.count }

    @inline(never) package static func + (left: Text, right: Text) -> Text {
        var sum = left
        sum += right
        return sum
    }

    @inline(never) package static func += (left: inout Text, right: Text) {
        left.bytes.append(right.bytes)
    }

    @inline(never) package func hasPrefix(_ other: Text) -> Bool {
        bytes.has(other.bytes, at: bytes.startIndex)
    }
    @inline(never) package func hasSuffix(_ other: Text) -> Bool {
        bytes.has(other.bytes, at: bytes.endIndex - other.count)
    }
    @inline(never) package func contains(_ other: Text) -> Bool { cut(at: other) != nil }

    @inline(never) package func dropFirst(_ count: Int = 1) -> Text {
        Text(bytes: bytes.dropFirst(count))
    }
    @inline(never) package func dropLast(_ count: Int = 1) -> Text {
        Text(bytes: bytes.dropLast(count))
    }

    /// Nil if the text does not begin so.
    @inline(never) package func after(_ prefix: Text) -> Text? {
        hasPrefix(prefix) ? dropFirst(prefix.count) : nil
    }

    /// The rest after the first of the prefixes that the text has.
    @inline(never) package func after(any prefixes: [Text]) -> Text? {
        for prefix in prefixes where hasPrefix(prefix) { return dropFirst(prefix.count) }
        return nil
    }

    @inline(never) package func before(_ suffix: Text) -> Text? {
        hasSuffix(suffix) ? dropLast(suffix.count) : nil
    }

    /// What stands before and after the first separator.
    @inline(never) package func cut(at separator: Text) -> (head: Text, tail: Text)? {
        for index in bytes.indices where stands(separator, at: index) {
            return around(index, separator.count)
        }
        return nil
    }

    @inline(never) package func cut(atLast separator: Text) -> (head: Text, tail: Text)? {
        for index in bytes.indices.reversed() where stands(separator, at: index) {
            return around(index, separator.count)
        }
        return nil
    }

    private func stands(_ other: Text, at index: Int) -> Bool {
        bytes[index] == other.bytes.first && bytes.has(other.bytes, at: index)
    }

    private func around(_ index: Int, _ count: Int) -> (head: Text, tail: Text) {
        (Text(bytes: bytes[..<index]), Text(bytes: bytes[(index + count)...]))
    }

    /// Keeps empty parts.
    @inline(never) package func split(_ separator: Text) -> [Text] {
        var (parts, rest): ([Text], Text) = ([], self)
        while let (head, tail) = rest.cut(at: separator) {
            parts.append(head)
            rest = tail
        }
        parts.append(rest)
        return parts
    }

    @inline(never) package func replacing(_ old: Text, with new: Text) -> Text {
        contains(old) ? split(old).joined(new) : self
    }

    /// Lines end with LF, CR or both.
    @inline(never) package var lines: [Text] {
        var (lines, rest): ([Text], Text) = ([], self)
        while let line = rest.popLine() { lines.append(line) }
        return lines
    }

    @inline(never) package mutating func popLine() -> Text? {
        guard !isEmpty else { return nil }
        let line = Text(bytes: bytes.prefix { $0 != 10 && $0 != 13 })
        bytes = bytes.dropFirst(line.count)
        if bytes.popFirst() == 13, bytes.first == 10 { bytes = bytes.dropFirst() }
        return line
    }

    /// The number, if the text is 1 to 18 Latin digits and perhaps a minus.
    @inline(never) package var integer: Int64? {
        let digits = bytes.first == 0x2D ? bytes.dropFirst() : bytes
        guard 1...18 ~= digits.count, digits.allSatisfy({ 0x30...0x39 ~= $0 }) else { return nil }
        let number = digits.reduce(0 as Int64) { 10 * $0 + Int64($1 - 0x30) }
        return digits.count == count ? number : -number
    }
}

extension [Text] {
    @inline(never) package func joined(_ separator: Text) -> Text {
        guard count != 1 else { return self[0] }
        var whole = Text()
        for (index, part) in enumerated() {
            if index > 0 { whole += separator }
            whole += part
        }
        return whole
    }

    /// Those that are not empty, with spaces between them.
    @inline(never) package var phrase: Text { filter { !$0.isEmpty }.joined(" ") }
}
