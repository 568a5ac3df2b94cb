package import NIOCore

/// Writes itself as JSON. For what is sent by the thousand, where `JSONEncoder` is ten times slower.
package protocol JSONWritable {
    func write(to json: inout JSONWriter)
}

package protocol JSONObject: JSONWritable {
    func writeFields(to json: inout JSONWriter)
}

package struct JSONWriter {
    /// Reserved for each object of an array, so that a long one is not copied as it grows.
    private static let objectBytes = 1 << 10

    private var bytes = ByteBuffer()
    fileprivate var isFirstField = true

    package static func bytes(of value: some JSONWritable) -> ByteBuffer {
        var json = JSONWriter()
        value.write(to: &json)
        return json.bytes
    }

    /// Nil is written as null.
    package mutating func field(_ name: StaticString, _ value: (some JSONWritable)?) {
        key(name)
        if let value { value.write(to: &self) } else { literal("null") }
    }

    // The usual types, without the cost of generics.

    package mutating func field(_ name: StaticString, _ text: String?) {
        guard let text else { return key(name, then: "null") }
        key(name)
        quote(text)
    }

    package mutating func field(_ name: StaticString, _ texts: [String]) {
        if texts.isEmpty { return key(name, then: "[]") }
        key(name)
        for index in texts.indices {
            literal(index == 0 ? "[" : ",")
            quote(texts[index])
        }
        literal("]")
    }

    /// An array, whose elements are made one at a time.
    package mutating func field<Element>(
        _ name: StaticString, _ all: [Element], _ make: (Element) -> some JSONWritable
    ) {
        key(name)
        bytes.reserveCapacity(min(all.count * Self.objectBytes, 16 << 20))
        literal("[")
        for index in all.indices {
            if index > 0 { literal(",") }
            make(all[index]).write(to: &self)
        }
        literal("]")
    }

    private mutating func key(_ name: StaticString, then value: StaticString = "") {
        write(isFirstField ? "\"" : ",\"", name.raw, "\":", value)
        isFirstField = false
    }

    /// One write to the buffer costs more than copying these few bytes.
    private mutating func write(
        _ before: StaticString, _ content: UnsafeRawBufferPointer, _ after: StaticString,
        _ last: StaticString = ""
    ) {
        let count = before.raw.count + content.count + after.raw.count + last.raw.count
        bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: count) { room in
            var end = 0
            func copy(_ part: UnsafeRawBufferPointer) {
                UnsafeMutableRawBufferPointer(rebasing: room[end...]).copyMemory(from: part)
                end += part.count
            }
            copy(before.raw)
            copy(content)
            copy(after.raw)
            copy(last.raw)
            return end
        }
    }

    fileprivate mutating func literal(_ text: StaticString) { bytes.writeStaticString(text) }

    fileprivate mutating func number(_ value: Int64) { bytes.writeString(String(value)) }

    fileprivate mutating func quote(_ text: String) {
        var (text, opening) = (text, "\"" as StaticString)
        text.withUTF8 { content in
            var rest = UnsafeRawBufferPointer(content)
            while let stop = rest.firstIndex(where: { $0 < 0x20 || $0 == 0x22 || $0 == 0x5C }) {
                write(opening, .init(rebasing: rest[..<stop]), "")
                escape(rest[stop])
                (rest, opening) = (.init(rebasing: rest[(stop + 1)...]), "")
            }
            write(opening, rest, "\"")
        }
    }

    private mutating func escape(_ byte: UInt8) {
        switch byte {
        case 0x22: literal(#"\""#)
        case 0x5C: literal(#"\\"#)
        case 8: literal(#"\b"#)
        case 9: literal(#"\t"#)
        case 10: literal(#"\n"#)
        case 12: literal(#"\f"#)
        case 13: literal(#"\r"#)
        default:
            literal(byte < 16 ? #"\u000"# : #"\u00"#)
            bytes.writeString(String(byte, radix: 16))
        }
    }
}

extension JSONObject {
    package func write(to json: inout JSONWriter) {
        json.literal("{")
        json.isFirstField = true
        writeFields(to: &json)
        json.isFirstField = false
        json.literal("}")
    }
}

extension String: JSONWritable {
    package func write(to json: inout JSONWriter) { json.quote(self) }
}

extension Bool: JSONWritable {
    package func write(to json: inout JSONWriter) { json.literal(self ? "true" : "false") }
}

extension Int64: JSONWritable {
    package func write(to json: inout JSONWriter) { json.number(self) }
}

extension StaticString {
    fileprivate var raw: UnsafeRawBufferPointer {
        .init(start: utf8Start, count: utf8CodeUnitCount)
    }
}
