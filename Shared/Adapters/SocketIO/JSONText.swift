import Foundation

/// Takes JSON apart without changing it: numbers keep their digits, and objects their order.
package enum JSONText {
    /// The elements of an array, or nil if the text is no array in valid JSON.
    package static func elements(of text: String) -> [String]? {
        guard let array = parse(text) as? [Any] else { return nil }
        guard !array.isEmpty else { return [] }
        let bytes = Array(text.utf8)
        guard let first = bytes.firstIndex(of: UInt8(ascii: "[")),
            let last = bytes.lastIndex(of: UInt8(ascii: "]"))
        else { return nil }
        return parts(of: bytes[(first + 1)..<last])
    }

    package static func isObject(_ text: String) -> Bool { parse(text) is [String: Any] }

    /// The content of a string in JSON, or nil if it is something else.
    package static func string(_ text: String) -> String? {
        (parse("[\(text)]") as? [Any])?.first as? String
    }

    /// The text as a string in JSON.
    package static func quoted(_ text: String) -> String {
        let data = try? JSONEncoder().encode([text])
        return data.map { String(decoding: $0.dropFirst().dropLast(), as: UTF8.self) } ?? "\"\""
    }

    private static func parse(_ text: String) -> Any? {
        try? JSONSerialization.jsonObject(with: Data(text.utf8))
    }

    /// Splits at the commas that are in no string, array or object.
    private static func parts(of bytes: ArraySlice<UInt8>) -> [String] {
        var parts: [String] = []
        var start = bytes.startIndex
        var depth = 0
        var isString = false
        var isEscaped = false
        for (index, byte) in zip(bytes.indices, bytes) {
            if isString {
                if isEscaped {
                    isEscaped = false
                } else if byte == UInt8(ascii: "\\") {
                    isEscaped = true
                } else if byte == UInt8(ascii: "\"") {
                    isString = false
                }
                continue
            }
            switch byte {
            case UInt8(ascii: "\""): isString = true
            case UInt8(ascii: "["), UInt8(ascii: "{"): depth += 1
            case UInt8(ascii: "]"), UInt8(ascii: "}"): depth -= 1
            case UInt8(ascii: ",") where depth == 0:
                parts.append(trimmed(bytes[start..<index]))
                start = index + 1
            default: break
            }
        }
        return parts + [trimmed(bytes[start...])]
    }

    private static func trimmed(_ bytes: ArraySlice<UInt8>) -> String {
        String(decoding: bytes, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
